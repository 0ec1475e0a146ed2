// SPDX-License-Identifier: GPL-2.0-or-later
/* What a configuration says about the exported disks that are missing. */
#include "vxconfigd/metadata/group/missing_hosts.h"

#include "base/model/plex.h"
#include "base/model/volume.h"
#include "base/text.h"

void missing_hosts_name(const Vx__Config *config, disk_test_fn *is_seen, void *ctx, char *out,
			size_t size)
{
	out[0] = '\0';
	for_each_disk (dm, config) {
		if (dm->host[0] != '\0' && !dm->removed && !is_seen(ctx, dm->diskid) &&
		    !text_list_has(out, dm->host)) {
			text_append(out, size, "%snode %s", out[0] != '\0' ? " and " : "",
				    dm->host);
		}
	}
}

static const Vx__Dm *plex_find_missing(const Vx__Config *config, const Vx__Plex *plex,
				       disk_test_fn *is_seen, void *ctx)
{
	for_each_subdisk_of (sd, config, plex) {
		if (!is_seen(ctx, subdisk_disk(config, sd)->diskid)) {
			return subdisk_disk(config, sd);
		}
	}
	return NULL;
}

struct outdated volume_find_outdated(const Vx__Config *config, const Vx__Vol *vol,
				     disk_test_fn *is_seen, void *ctx)
{
	struct outdated found = { NULL, NULL };

	for_each_plex_of (plex, config, vol) {
		const Vx__Dm *missing = plex_find_missing(config, plex, is_seen, ctx);

		if (plex->is_log) {
			continue;
		}
		if (plex_is_current(vol, plex) && missing == NULL) {
			return (struct outdated){ NULL, NULL };
		}
		if (plex_is_current(vol, plex)) {
			found.newer_disk = missing;
		} else if (missing == NULL && (found.plex == NULL || !plex_is_attaching(plex))) {
			found.plex = plex;
		}
	}
	return found.plex != NULL && found.newer_disk != NULL ? found
							      : (struct outdated){ NULL, NULL };
}

const Vx__Vol *missing_hosts_find_outdated(const Vx__Config *config, disk_test_fn *is_seen,
					   void *ctx, const char **out_host)
{
	for_each_volume (vol, config) {
		const struct outdated found = volume_find_outdated(config, vol, is_seen, ctx);

		if (found.plex != NULL && found.newer_disk->host[0] != '\0') {
			*out_host = found.newer_disk->host;
			return vol;
		}
	}
	return NULL;
}
