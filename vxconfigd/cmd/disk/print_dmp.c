// SPDX-License-Identifier: GPL-2.0-or-later
/* The listings of vxdmpadm. */
#include "vxconfigd/cmd/disk/print_dmp.h"

#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "vxconfigd/cmd/print/output.h"

#define RULE "======================================================================"

const char *dmp_node_enclosure(const struct dmp_node *node)
{
	return node->enclosure != NULL ? node->enclosure : node->hardware.enclosure;
}

/* VxVM's parsers skip the header and the rule below it. */
static struct table *dmp_table(const char *header)
{
	static const struct table_column column[] = { { 16, false }, { 12, false }, { 12, false },
						      { 12, false }, { 12, false }, { 10, false },
						      { 5, false } };
	struct table *table = table_new(column, VX_COUNT_OF(column));

	table_words(table, header);
	return table;
}

static void dmp_table_print(struct table *table, FILE *out)
{
	char *text = NULL;
	size_t size = 0;
	FILE *buffer = memory_stream(&text, &size);

	table_print(table, buffer);
	fclose(buffer);

	int header = (int)strcspn(text, "\n");

	fprintf(out, "%.*s\n" RULE "%s", header, text, text + header);
	free(text);
}

static const char *dmp_state(bool enabled)
{
	return enabled ? "ENABLED" : "DISABLED";
}

static const char *dmp_type(const struct dmp_node *node)
{
	return node->hardware.product[0] != '\0' ? node->hardware.enclosure : "Disk";
}

static bool dmp_same_enclosure(const struct dmp_node *a, const struct dmp_node *b)
{
	return strcmp(dmp_node_enclosure(a), dmp_node_enclosure(b)) == 0;
}

void print_dmp_enclosures(const struct dmp_node *node, size_t count, FILE *out)
{
	struct table *table =
		dmp_table("ENCLR_NAME ENCLR_TYPE ENCLR_SNO STATUS ARRAY_TYPE LUN_COUNT FIRMWARE");

	for (size_t i = 0; i < count; i++) {
		size_t first = count;
		size_t luns = 0;
		bool connected = false;

		for (size_t k = count; k > 0; k--) {
			if (dmp_same_enclosure(&node[k - 1], &node[i])) {
				first = k - 1;
				luns++;
				connected |= node[k - 1].hardware.enabled_count > 0;
			}
		}
		if (first == i) {
			table_cell(table, "%s", dmp_node_enclosure(&node[i]));
			table_cell(table, "%s", dmp_type(&node[i]));
			table_cell(table, "-");
			table_cell(table, "%s", connected ? "CONNECTED" : "DISCONNECTED");
			table_cell(table, "-");
			table_cell(table, "%zu", luns);
			table_cell(table, "-");
			table_end_row(table);
		}
	}
	dmp_table_print(table, out);
}

/* Returns the first path that has the controller of this one and leads to the same enclosure. */
static const struct hardware_path *dmp_scan_controller(const struct dmp_node *node, size_t count,
						       const struct dmp_node *owner,
						       const struct hardware_path *path,
						       size_t *out_paths, bool *out_enabled)
{
	const struct hardware_path *first = NULL;

	for (size_t i = 0; i < count; i++) {
		for (size_t k = 0; k < node[i].hardware.path_count; k++) {
			const struct hardware_path *other = &node[i].hardware.path[k];

			if (dmp_same_enclosure(&node[i], owner) &&
			    strcmp(other->controller, path->controller) == 0) {
				first = first ?: other;
				*out_enabled |= other->enabled;
				++*out_paths;
			}
		}
	}
	return first;
}

void print_dmp_controllers(const struct dmp_node *node, size_t count, FILE *out)
{
	struct table *table = dmp_table("CTLR_NAME ENCLR_TYPE STATE ENCLR_NAME PATH_COUNT");

	for (size_t i = 0; i < count; i++) {
		for (size_t k = 0; k < node[i].hardware.path_count; k++) {
			const struct hardware_path *path = &node[i].hardware.path[k];
			bool enabled = false;
			size_t paths = 0;

			if (dmp_scan_controller(node, count, &node[i], path, &paths, &enabled) !=
			    path) {
				continue;
			}
			table_cell(table, "%s", path->controller);
			table_cell(table, "%s", dmp_type(&node[i]));
			table_cell(table, "%s", dmp_state(enabled));
			table_cell(table, "%s", dmp_node_enclosure(&node[i]));
			table_cell(table, "%zu", paths);
			table_end_row(table);
		}
	}
	dmp_table_print(table, out);
}

void print_dmp_paths(const struct dmp_node *node, size_t count, FILE *out)
{
	struct table *table =
		dmp_table("NAME STATE[A] PATH-TYPE[M] DMPNODENAME ENCLR-NAME CTLR ATTRS");

	for (size_t i = 0; i < count; i++) {
		for (size_t k = 0; k < node[i].hardware.path_count; k++) {
			const struct hardware_path *path = &node[i].hardware.path[k];

			TABLE_ROW(table, path->name, dmp_state(path->enabled), "-", node[i].name,
				  dmp_node_enclosure(&node[i]), path->controller, "-");
		}
	}
	dmp_table_print(table, out);
}

void print_dmp_nodes(const struct dmp_node *node, size_t count, FILE *out)
{
	struct table *table = dmp_table("NAME STATE ENCLR-TYPE PATHS ENBL DSBL ENCLR-NAME");

	for (size_t i = 0; i < count; i++) {
		const struct disk_hardware *hardware = &node[i].hardware;

		table_cell(table, "%s", node[i].name);
		table_cell(table, "%s", dmp_state(hardware->enabled_count > 0));
		table_cell(table, "%s", dmp_type(&node[i]));
		table_cell(table, "%zu", hardware->path_count);
		table_cell(table, "%zu", hardware->enabled_count);
		table_cell(table, "%zu", hardware->path_count - hardware->enabled_count);
		table_cell(table, "%s", dmp_node_enclosure(&node[i]));
		table_end_row(table);
	}
	dmp_table_print(table, out);
}

static void dmp_print_pair(const char *key, const char *value, FILE *out)
{
	fprintf(out, "%-15s = ", key);
	print_text(value, out);
	fputc('\n', out);
}

void print_dmp_details(const struct dmp_node *node, size_t count, FILE *out)
{
	for (size_t i = 0; i < count; i++) {
		const struct disk_hardware *hardware = &node[i].hardware;

		dmp_print_pair("dmpdev", node[i].name, out);
		dmp_print_pair("state", hardware->enabled_count > 0 ? "enabled" : "disabled", out);
		dmp_print_pair("enclosure", dmp_node_enclosure(&node[i]), out);
		dmp_print_pair("vid", hardware->vendor, out);
		dmp_print_pair("pid", hardware->product, out);
		fprintf(out,
			"num_paths       = %zu\n###path         = name state type transport ctlr\n",
			hardware->path_count);
		for (size_t k = 0; k < hardware->path_count; k++) {
			char text[3 * HARDWARE_NAME_SIZE];

			snprintf(text, sizeof(text), "%s %s - - %s", hardware->path[k].name,
				 hardware->path[k].enabled ? "enabled" : "disabled",
				 hardware->path[k].controller);
			dmp_print_pair("path", text, out);
		}
		fputs(i + 1 < count ? "\n" : "", out);
	}
}

void print_dmp_json(const struct dmp_node *node, size_t count, FILE *out)
{
	struct json_object *root = json_object_new_object();
	struct json_object *list = json_list(root, "dmpnodes");

	for (size_t i = 0; i < count; i++) {
		const struct disk_hardware *hardware = &node[i].hardware;
		struct json_object *entry = json_entry(list);

		json_add_text(entry, "name", node[i].name);
		json_add_text(entry, "enclosure", dmp_node_enclosure(&node[i]));
		json_add_text(entry, "vendor", hardware->vendor);
		json_add_text(entry, "product", hardware->product);

		struct json_object *paths = json_list(entry, "paths");

		for (size_t k = 0; k < hardware->path_count; k++) {
			struct json_object *path = json_entry(paths);

			json_add_text(path, "name", hardware->path[k].name);
			json_add_text(path, "controller", hardware->path[k].controller);
			json_add_bool(path, "enabled", hardware->path[k].enabled);
		}
	}
	json_print(root, out);
}
