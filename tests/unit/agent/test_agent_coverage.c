// SPDX-License-Identifier: GPL-2.0-or-later
/* agent/fence_methods and agent/coverage: when does fencing by reservations protect a disk (R26)?
 */
#include "agent/pacemaker/coverage.h"

#include <check.h>
#include <stdio.h>
#include <string.h>

#include "agent/pacemaker/fence_text.h"
#include "base/errors.h"
#include "base/limits.h"
#include "tests/unit/lib/suite.h"

#define PAIR(set, name, value) "<" set "><nvpair name='" name "' value='" value "'/></" set ">"
#define DISKS(list) PAIR("instance_attributes", "devices", list)
#define STOPPED PAIR("meta_attributes", "target-role", "Stopped")
#define DEVICE(id, type, body) \
	"<primitive id='" id "' class='stonith' type='" type "'>" body "</primitive>"
#define LEVEL(target, devices) "<fencing-level " target " devices='" devices "'/>"
#define POWER DEVICE("power", "fence_ipmilan", "")
#define SCSI DEVICE("scsi", "fence_scsi", DISKS("/x,/y"))
#define MPATH DEVICE("mpath", "fence_mpath", DISKS(" /y , /z"))
#define FABRIC DEVICE("switch", "fence_brocade", "")
#define AZURE(value) \
	DEVICE("azure", "fence_azure_arm", PAIR("instance_attributes", "network-fencing", value))
#define NAMED \
	"<template id='other'><instance_attributes id='s'>" \
	"<nvpair id='p' name='devices' value='/x'/></instance_attributes><meta_attributes id='m'>" \
	"<nvpair name='provides' value='unfencing'/></meta_attributes></template>"
#define ALL "target-pattern='.*'"

static const struct {
	const char *resources, *levels, *methods;
} configurations[] = {
	{ POWER, "", "" },
	{ POWER SCSI, "", "scsi: /x /y;" },
	{ SCSI MPATH, "", "scsi: /x /y;mpath: /y /z;" },
	{ DEVICE("lvm", "fence_scsi", ""), "", "lvm:;" },
	{ "<clone>" SCSI "</clone>", "", "scsi: /x /y;" },
	{ DEVICE("scsi", "fence_scsi", DISKS("/x") STOPPED), "", "" },
	{ "<group>" SCSI STOPPED "</group>", "", "" },
	{ "<template id='t' type='fence_mpath'>" DISKS("/x") "</template>"
							     "<primitive id='p' template='t'/>",
	  "", "p: /x;" },
	{ "<group>" DEVICE("scsi", "fence_scsi", "") DISKS("/x") "</group>", "", "scsi: /x;" },
	{ DEVICE("scsi", "fence_scsi", "<instance_attributes id-ref='s'/>") NAMED, "",
	  "scsi: /x;" },
	{ DEVICE("scsi", "fence_scsi",
		 "<instance_attributes><nvpair id-ref='p'/></instance_attributes>") NAMED,
	  "", "scsi: /x;" },
	{ DEVICE("own", "fence_own", "<meta_attributes id-ref='m'/>") NAMED, "", "own:;" },
	{ POWER SCSI, LEVEL(ALL, "power") LEVEL(ALL, "scsi"), "scsi: /x /y;" },
	{ POWER SCSI, LEVEL(ALL, "scsi,power"), "" },
	{ POWER SCSI, LEVEL("target='a'", "scsi,power"), "scsi: /x /y;" },
	{ POWER SCSI, LEVEL("target='a'", "power") LEVEL("target-pattern='^b'", "power"), "" },
	{ POWER SCSI,
	  LEVEL("target='a'", "power") LEVEL("target-attribute='rack' target-value='2'", "power"),
	  "" },
	{ SCSI MPATH, LEVEL("target='a'", "scsi,mpath") LEVEL("target='b'", "scsi,mpath"),
	  "scsi,mpath: /x /y /y /z;" },
	{ SCSI DEVICE("ping", "fence_heuristics_ping", ""), LEVEL(ALL, "ping,scsi"),
	  "ping,scsi: /x /y;" },
	{ DEVICE("ping", "fence_heuristics_ping", ""), "", "" },
	{ FABRIC, "", "switch:;" },
	{ DEVICE("own", "fence_own", PAIR("meta_attributes", "provides", "unfencing")), "",
	  "own:;" },
	{ AZURE("on"), "", "azure:;" },
	{ AZURE("off"), "", "" },
	{ POWER AZURE("on"), LEVEL(ALL, "azure,power"), "" },
};

static void methods_make(const char *resources, const char *levels, struct fence_methods *out)
{
	char xml[4096];

	snprintf(xml, sizeof(xml),
		 "<configuration><nodes><node uname='a'/><node uname='b'>%s</node></nodes>"
		 "<resources>%s</resources><fencing-topology>%s</fencing-topology></configuration>",
		 PAIR("instance_attributes", "rack", "2"), resources, levels);
	ck_assert_int_eq(fence_methods_parse(xml, strlen(xml), out), 0);
}

START_LOOP_TEST(methods_are_those_that_leave_the_node_running, 0, VX_COUNT_OF(configurations))
{
	struct fence_methods methods;
	char text[256] = "";
	FILE *out = fmemopen(text, sizeof(text), "w");

	ck_assert_ptr_nonnull(out);
	methods_make(configurations[_i].resources, configurations[_i].levels, &methods);
	for (size_t i = 0; i < methods.count; i++) {
		fprintf(out, "%s:", methods.method[i].name);
		for (size_t k = 0; k < methods.method[i].disk_count; k++) {
			fprintf(out, " %s", methods.method[i].disk[k]);
		}
		fputc(';', out);
	}
	fclose(out);
	ck_assert_str_eq(text, configurations[_i].methods);
	fence_methods_free(&methods);
}
END_TEST

START_TEST(a_configuration_that_is_cut_off_is_an_error)
{
	static const char xml[] = "<configuration><resources>" SCSI;
	struct fence_methods methods;

	ck_assert_int_eq(fence_methods_parse(xml, strlen(xml), &methods), -VX_E_SYNTAX);
	ck_assert_uint_eq(methods.count, 0);
}
END_TEST

#define UNSUPPORTED (-1)
#define UNREADABLE (-2)

static const struct {
	const char *resources, *disk;
	int type;
	const char *reason; /* NULL: it is covered */
} disks[] = {
	{ SCSI, "/x", 5, NULL },
	{ SCSI, "/y", 7, NULL },
	{ SCSI, "/x", UNREADABLE, NULL },
	{ POWER, "/z", UNSUPPORTED, NULL },
	{ SCSI MPATH, "/y", 5, NULL },
	{ SCSI, "/z", 5, "not among the devices of fence device scsi" },
	{ SCSI, "/z", UNREADABLE, "not among the devices" },
	{ SCSI MPATH, "/x", 5, "not among the devices of fence device mpath" },
	{ SCSI, "/x", 0, "is not reserved" },
	{ SCSI, "/x", 1, "is not reserved" },
	{ SCSI, "/x", UNSUPPORTED, "has no SCSI-3 reservations" },
	{ FABRIC, "/z", UNSUPPORTED, NULL },
	{ AZURE("1"), "/z", UNSUPPORTED, "stays attached" },
	{ DEVICE("aws", "fence_aws_vpc_net", ""), "/z", 5, "stays attached" },
};

START_LOOP_TEST(a_disk_is_covered_if_each_method_lists_it_and_it_is_reserved, 0, VX_COUNT_OF(disks))
{
	Vx__Reservation reservation = VX__RESERVATION__INIT;
	struct fence_methods methods;
	char reason[VX_REASON_MAX];

	reservation.supported = disks[_i].type >= 0;
	reservation.type = reservation.supported ? (uint32_t)disks[_i].type : 0;
	methods_make(disks[_i].resources, "", &methods);
	ck_assert_int_eq(coverage_holds(&methods, disks[_i].disk,
					disks[_i].type == UNREADABLE ? NULL : &reservation, reason),
			 disks[_i].reason == NULL);
	ck_assert_msg(disks[_i].reason == NULL || strstr(reason, disks[_i].reason) != NULL, "%s",
		      reason);
	fence_methods_free(&methods);
}
END_TEST

/* md5sum gives 0cc1... for "a", 92eb... for "b", 4a8a... for "c" and f966... for "lab". */
#define KEYED(type, name, value) DEVICE("keyed", type, PAIR("instance_attributes", name, value))
#define HASHED KEYED("fence_scsi", "key_value", "hash")
#define MAPPED KEYED("fence_mpath", "pcmk_host_map", "a:1;b:0x2;c=1f")
#define FIXED(id, node, key) \
	DEVICE(id, "fence_mpath", \
	       PAIR("instance_attributes", "pcmk_host_list", node) \
		       PAIR("instance_attributes", "key", key))

static const struct {
	const char *resources, *fenced;
	uint64_t key[3];
	const char *reason; /* NULL: the keys are right */
} keys[] = {
	{ SCSI, "b", { 0xf9660000, 0xf9660002 }, NULL },
	{ SCSI, "b", { 0xf9660000, 0xf9660001 }, "still has the key 0xf9660001 of node b" },
	{ SCSI, NULL, { 0xf9660000, 0xf9660001, 0xf9660002 }, NULL },
	/* The second of four nodes was removed, and the agent has taken its key instead of b's. */
	{ SCSI, "b", { 0xf9660000, 0xf9660002, 0xf9660003 }, "has the key 0xf9660003 of no node" },
	{ SCSI, NULL, { 0xf9660000, 0xf9660002, 0xf9660003 }, "key_value=hash" },
	{ HASHED, "b", { 0xf9660cc1, 0xf9664a8a, 0xf9660003 }, NULL },
	{ HASHED, "b", { 0xf9660cc1, 0xf96692eb }, "still has the key 0xf96692eb" },
	{ MAPPED, "b", { 0x1, 0x1f }, NULL },
	{ MAPPED, "b", { 0x1, 0x2 }, "still has the key 0x2" },
	{ MAPPED, "c", { 0x1f }, "still has the key 0x1f" },
	{ FIXED("one", "a", "7") FIXED("two", "b", "8"), "b", { 0x7 }, NULL },
	{ FIXED("one", "a", "7") FIXED("two", "b", "8"), "b", { 0x7, 0x8 }, "key 0x8" },
};

START_LOOP_TEST(a_fencing_counts_only_if_the_key_is_gone, 0, VX_COUNT_OF(keys))
{
	char *node[] = { "a", "b", "c" };
	const struct fence_cluster cluster = { "lab", node, VX_COUNT_OF(node) };
	Vx__Reservation reservation = VX__RESERVATION__INIT;
	struct fence_methods methods;
	char reason[VX_REASON_MAX] = "";

	reservation.key = (uint64_t *)keys[_i].key;
	while (reservation.n_key < VX_COUNT_OF(keys[_i].key) &&
	       reservation.key[reservation.n_key] != 0) {
		reservation.n_key++;
	}
	methods_make(keys[_i].resources, "", &methods);
	ck_assert_int_eq(
		coverage_keys_hold(&methods, &cluster, keys[_i].fenced, &reservation, reason),
		keys[_i].reason == NULL);
	ck_assert_msg(keys[_i].reason == NULL || strstr(reason, keys[_i].reason) != NULL, "%s",
		      reason);
	fence_methods_free(&methods);
}
END_TEST

START_TEST(a_listed_path_that_leads_nowhere_matches_no_disk)
{
	struct fence_methods methods;
	char reason[VX_REASON_MAX];

	methods_make(SCSI, "", &methods);
	methods.method[0].disk[0][0] = '\0';
	ck_assert(!coverage_holds(&methods, "", NULL, reason));
	fence_methods_free(&methods);
}
END_TEST

START_TEST(the_helper_passes_on_the_whole_reason)
{
	const struct fence_word sent = {
		.what = FENCE_UNCOVERED, .node = { "c" }, .error = -VX_E_AGAIN, .reason = "no  key"
	};
	struct fence_word got;
	char text[VX_FENCE_TEXT_MAX];

	ck_assert_uint_gt(fence_text_word(text, &sent), 0);
	ck_assert_int_eq(fence_text_read_word(text, &got), 0);
	ck_assert_int_eq(got.what, FENCE_UNCOVERED);
	ck_assert_str_eq(got.node[0], "c");
	ck_assert_int_eq(got.error, -VX_E_AGAIN);
	ck_assert_str_eq(got.reason, "no  key");
}
END_TEST
