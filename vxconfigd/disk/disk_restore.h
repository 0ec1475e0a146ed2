/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds out which disk a device without a label was, and writes the label again (D34). */
#ifndef VX_VXCONFIGD_DISK_RESTORE_H
#define VX_VXCONFIGD_DISK_RESTORE_H

#include "vxconfigd/disk/disk.h"

enum restore_proof {
	RESTORE_OTHER,	  /* the device is known to be something else */
	RESTORE_UNPROVEN, /* nothing shows what the device is */
	RESTORE_PROVEN,	  /* the device is the disk */
};

/* What a node knows about one disk and one device. No member is NULL; "" means not known. */
struct restore_evidence {
	const char *diskid;	 /* of the disk that lacks its device */
	const char *udid;	 /* of the device */
	const char *known_udid;	 /* the device on which the node last found the disk */
	const char *last_id;	 /* the disk that the node last found on the device */
	const char *salvaged_id; /* the disk id in the surviving blocks of the device */
};

/* Decides from the evidence alone whether the device is the disk. Pure. */
enum restore_proof restore_judge(const struct restore_evidence *evidence);

/* The same, with the evidence of the last scan and of the node's local state. */
enum restore_proof disk_restore_proof(const struct disk_set *set, const char *diskid,
				      const struct disk *device);

/* Returns the id of the disk that the node last found on the device with this UDID, or "". */
const char *disk_last_id_on(const struct disk_set *set, const char *udid);
/* Returns true if the device can be read, and has no valid label. */
bool disk_lacks_label(const struct disk *device);

/* Fills in all of a label that the records determine. Returns 0 or -VX_E_INVAL. Pure. */
[[nodiscard]] int disk_label_of_record(const Vx__Dg *dg, const Vx__Dm *dm,
				       struct disk_label *out_label);

struct disk_restore {
	const struct disk *device;
	struct disk_label label; /* the writer fills in its origin */
	bool force;		 /* overwrite the signature of another program */
	bool dry_run;
};

/*
 * Reads the device again, and writes blocks 0 and 1 only. It refuses a device that has a valid
 * label, is too small, or holds blocks of another disk; and, with -VX_E_EXISTS, a foreign
 * signature. Callbacks are as in disk.h.
 */
void disk_label_restore(struct disk_set *set, const struct disk_restore *restore,
			void (*done)(void *ctx, int error, const char *reason), void *ctx);

/*
 * Reads the newest checkpoint of a device without a label. checkpoint is NULL if none survives,
 * and valid during the callback.
 */
void disk_checkpoint_salvage(struct disk_set *set, const struct disk *device,
			     void (*done)(void *ctx, const Vx__Checkpoint *checkpoint), void *ctx);

/* For the scan, in a worker thread: fills in device->salvaged of a device without a label. */
void disk_salvage_ids(struct disk_io *io, struct disk *device);

/* For the scan: logs each device that has lost its label since the scan before. */
void disk_log_lost_labels(const struct disk_set *set, struct disk *const *before, size_t count);

#endif
