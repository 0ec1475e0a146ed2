// SPDX-License-Identifier: GPL-2.0-or-later
/* Draws faults as lines of a script. At most one disk of a run is damaged for good. */
#include "tests/lifesim/draw_fault.h"

#include "base/limits.h"
#include "base/text.h"
#include "tests/lifesim/copies.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/player.h"

static bool has_permanent_damage;
static uint32_t due_kinds;

/* What the lines of one fault have in common. */
struct draft {
	uint32_t kinds;
	const char *trigger;
	uint64_t after_us;
	const struct host *host;
	const struct san_disk *disk;
	unsigned int for_ms;
};

static unsigned int below(uint64_t limit)
{
	return (unsigned int)random_below(FOR_FAULTS, limit);
}

__attribute__((format(printf, 2, 3))) static void emit(const struct draft *draft,
						       const char *format, ...)
{
	char line[SCRIPT_LINE_SIZE];
	va_list args;

	va_start(args, format);
	vsnprintf(line, sizeof(line), format, args);
	va_end(args);
	if (draft->trigger != NULL) {
		text_append(line, sizeof(line), " on=\"%s\"", draft->trigger);
	}
	play("fault %s after=%.3fms", line, (double)draft->after_us / MS);
}

static void draw_blackout(const struct draft *draft)
{
	for (unsigned int i = 0; i < world.host_count; i++) {
		emit(draft, "crash hosts=%s for=%ums", world.host[i].node, 1000 + below(10000));
	}
	struct draft later = *draft;

	later.after_us += 10 * MS;
	emit(&later, "caches");
}

/* The disk that was away still has the lock of the former owner when the hosts boot. */
static void draw_transfer(struct draft draft)
{
	const unsigned int away_ms = below(6000);

	emit(&draft, "disk disks=%s for=%ums", draft.disk->name, away_ms);
	emit(&draft, "race lag=100ms");
	draft.after_us += away_ms * MS;
	draw_blackout(&draft);
}

/* The other hosts may keep one disk that the rival cannot reach. */
static void draw_seizure(const struct draft *draft)
{
	const unsigned int kept = below(2) << (draft->disk - san.disk);
	const unsigned int others = ((1u << san.disk_count) - 1) & ~kept;

	for (unsigned int i = 0; i < world.host_count; i++) {
		const unsigned int lost = i == draft->host->index ? kept : below(2) * others;

		if (lost != 0) {
			emit(draft, "path hosts=%s disks=%s for=%ums", world.host[i].node,
			     script_words(DISK_WORDS, lost), draft->for_ms);
		}
	}
	emit(draft, "seizure hosts=%s", draft->host->node);
}

static void draw_damage(const struct draft *draft, enum fault_kind kind)
{
	uint64_t offset = DISK_PUBLIC_OFFSET + below(2048) * VX_SECTOR;
	/* Logs are so small that chance alone would hardly ever hit one. */
	const struct san_disk *of_log =
		kind != FAULT_death && below(100) < 40 ? copies_find_only_log(&offset) : NULL;
	const char *disk = (of_log ?: draft->disk)->name;

	if (kind == FAULT_writes && (has_permanent_damage || below(2) == 0)) {
		emit(draft, "writes disks=%s for=%ums", disk, draft->for_ms);
	} else if (!has_permanent_damage && kind == FAULT_sector) {
		has_permanent_damage = true;
		emit(draft, "sector disks=%s offset=%llu", disk, (unsigned long long)offset);
	} else if (!has_permanent_damage) {
		has_permanent_damage = true;
		emit(draft, "%s disks=%s", fault_forms[kind].name, disk);
	}
	if (kind == FAULT_writes && (draft->kinds & 1u << FAULT_blackout) != 0 && below(2) == 0) {
		draw_blackout(draft); /* Dirty logs must then be merged. */
	}
}

static void draw_kind(const struct draft *draft, enum fault_kind kind)
{
	const char *host = draft->host->node, *disk = draft->disk->name;
	const unsigned int other =
		(draft->host->index + 1 + below(world.host_count - 1)) % world.host_count;

	switch (kind) {
	case FAULT_crash:
		emit(draft, "crash hosts=%s for=%ums", host, draft->for_ms);
		break;
	case FAULT_blackout:
		draw_blackout(draft);
		break;
	case FAULT_daemon:
		emit(draft, "daemon hosts=%s daemon=%s", host,
		     script_words("vxconfigd " DAEMON_WORDS, 1u << below(4)));
		break;
	case FAULT_interrupt:
		emit(draft, "interrupt");
		break;
	case FAULT_path:
		emit(draft, "path hosts=%s disks=%s for=%ums",
		     (draft->disk->host ?: draft->host)->node, disk, draft->for_ms);
		break;
	case FAULT_link:
	case FAULT_cable:
		emit(draft, "%s hosts=%s peers=%s way=%s for=%ums", fault_forms[kind].name, host,
		     below(2) == 0 ? world.host[other].node : "all",
		     script_words(WAY_WORDS, 1u << below(WAY_COUNT)), draft->for_ms);
		break;
	case FAULT_disk:
		emit(draft, "disk disks=%s for=%ums", disk, draft->for_ms);
		break;
	case FAULT_outage:
		emit(draft, "outage for=%ums", draft->for_ms);
		break;
	case FAULT_stall:
		emit(draft, "stall hosts=%s disks=%s for=%ums", host, disk, below(4000));
		break;
	case FAULT_clock:
		emit(draft, "clock hosts=%s lag=%ums", host, below(1200000));
		break;
	case FAULT_rival:
		emit(draft, "rival hosts=%s", host);
		break;
	case FAULT_race:
		emit(draft, "race lag=100ms");
		break;
	case FAULT_transfer:
		draw_transfer(*draft);
		break;
	case FAULT_seizure:
		draw_seizure(draft);
		break;
	case FAULT_rename:
		emit(draft, "rename hosts=%s name=%s%u.example.org", host, host, faults.begun);
		break;
	case FAULT_twin:
		emit(draft, "twin hosts=%s name=%s", host, world.host[other].name);
		break;
	case FAULT_site:
		if (faults.pending == 0) {
			emit(draft, "site lag=%ums", below(20000));
		}
		break;
	case FAULT_death:
	case FAULT_writes:
	case FAULT_sector:
		draw_damage(draft, kind);
		break;
	case FAULT_wipe:
	case FAULT_decay:
	case FAULT_rollback:
		due_kinds |= 1u << kind;
		break;
	case FAULT_hang:
		emit(draft, "hang hosts=%s disks=%s for=%ums", below(2) == 0 ? host : "all", disk,
		     draft->for_ms);
		break;
	case FAULT_slow:
		emit(draft, "slow hosts=%s disks=%s lag=%ums for=%ums",
		     below(2) == 0 ? host : "all", below(2) == 0 ? disk : "all", 100 + below(1400),
		     draft->for_ms);
		break;
	case FAULT_pool:
	case FAULT_holes:
	case FAULT_nospace:
		emit(draft, "%s disks=%s for=%ums", fault_forms[kind].name, disk, draft->for_ms);
		break;
	case FAULT_caches:
	case FAULT_KIND_COUNT:
		break;
	}
}

void draw_fault(uint32_t kinds, uint64_t within_us, const char *trigger)
{
	struct draft draft = { .kinds = kinds, .trigger = trigger };
	enum fault_kind kind = FAULT_KIND_COUNT;

	while (kinds != 0 && (kinds & 1u << kind) == 0) {
		kind = below(FAULT_KIND_COUNT);
	}
	draft.after_us = 1 + below(within_us);
	draft.host = host_any(FOR_FAULTS) ?: world.host;
	draft.disk = &san.disk[below(san.disk_count)];
	draft.for_ms = below(100) < 30 ? 1 + below(2000) : 1000 * (2 + below(60));
	draw_kind(&draft, kind);
}

bool draw_fault_take_due(enum fault_kind kind)
{
	const bool was_due = (due_kinds & 1u << kind) != 0;

	due_kinds &= ~(1u << kind);
	return was_due;
}
