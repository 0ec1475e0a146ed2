// SPDX-License-Identifier: GPL-2.0-or-later
/* Prints the flags and tags of disks. A spare has no other flag. */
#include "vxconfigd/cmd/print/print_policy.h"

#include "vxconfigd/cmd/print/print_table.h"
#include "vxconfigd/metadata/record/record.h"

const char *print_policy_words(bool spare, bool nohotuse, bool reserve)
{
	static const char *const words[2][2] = { { "", " reserved" },
						 { " nohotuse", " nohotuse reserved" } };

	return spare ? " spare" : words[nohotuse][reserve];
}

const char *print_policy_state(const Vx__Dm *dm)
{
	if (dm->failing) {
		return "FAILING";
	}
	if (dm->spare || dm->reserve) {
		return dm->spare ? "SPARE" : "RESERVED";
	}
	return dm->nohotuse ? "NOHOTUSE" : "-";
}

const char *print_policy_letters(const Vx__FreeExtent *extent)
{
	static const char *const letters[2][2] = { { "", "r" }, { "n", "nr" } };

	return extent->spare ? "s" : letters[extent->nohotuse != 0][extent->reserve != 0];
}

void json_policy(struct json_object *object, bool spare, bool nohotuse, bool reserve)
{
	json_add_bool(object, "spare", spare);
	json_add_bool(object, "nohotuse", nohotuse);
	json_add_bool(object, "reserve", reserve);
}

void print_policy_tags(Vx__Tag *const *tag, size_t count, FILE *out)
{
	for (size_t i = 0; i < count; i++) {
		fputs("tag:      ", out);
		print_text(tag[i]->name, out);
		fputs(tag[i]->value[0] != '\0' ? "=" : "", out);
		print_text(tag[i]->value, out);
		fputc('\n', out);
	}
}

void json_policy_tag_list(struct json_object *object, Vx__Tag *const *tag, size_t count)
{
	struct json_object *list = json_list(object, "tags");

	for (size_t i = 0; i < count; i++) {
		struct json_object *entry = json_entry(list);

		json_add_text(entry, "name", tag[i]->name);
		json_add_text(entry, "value", tag[i]->value);
	}
}

const char *print_policy_plex_name(const Vx__Config *config, uint64_t rid)
{
	const Vx__Plex *plex = config_plex_rid(config, rid);

	return plex != NULL ? plex->name : "-";
}
