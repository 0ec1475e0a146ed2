// SPDX-License-Identifier: GPL-2.0-or-later
// The JSON of vxstatus(8), vxnotify(8) and vxstat(8), and the part of cockpit.js that the page uses. Only tsc reads this file.

interface Status {
	schema: number;
	time_ms: number;
	node: string;
	health: string;
	problems: Problem[];
	daemons: { name: string; state: string }[];
	cluster: { name: string; state: string; reason: string; quorate: boolean; master: string; frozen: boolean; waits_for: string };
	nodes: ClusterNode[];
	groups: Group[];
	volumes: Volume[];
	disks: Disk[];
	tasks: Task[];
	sites?: Site[];
	snapshots: Snapshot[];
	restores: Restore[];
	caches: SnapshotCache[];
	reconfigurations: Reconfiguration[];
}

interface Problem { id: string; severity: string; object: string; text: string; remedy: string }
interface Site { group: string; name: string; state: string; alone: string; reason: string }
interface ClusterNode { name: string; id: number; state: string; role: string; local: boolean; silent: boolean }
interface Group { name: string; shared: boolean; state: string; reason: string; activation: string; size_bytes: number; free_bytes: number }
interface Subdisk { name: string; disk: string; offset_bytes: number; size_bytes: number }
interface Plex { name: string; log: boolean; state: string; layout: string; subdisks: Subdisk[] }

interface Volume {
	group: string;
	name: string;
	parent: string;
	state: string;
	redundancy: string;
	mirrors: number;
	mirrors_up_to_date: number;
	waits_for: string;
	goes_on: boolean;
	size_bytes: number;
	comment: string;
	plexes: Plex[];
}

interface Snapshot { group: string; name: string; origin: string; type: string; cache: string; state: string; reason: string; percent: number }
interface Restore { group: string; name: string; source: string; state: string; reason: string; percent: number }
interface SnapshotCache { group: string; name: string; volume: string; state: string; snapshots: number; size_bytes: number; used_bytes: number; limit_bytes: number; percent: number }

interface Disk {
	group: string;
	name: string;
	device: string;
	state: string;
	spare: boolean;
	size_bytes: number;
	free_bytes: number;
	paths: { node: string; state: string }[];
}

interface Task { id: number; type: string; state: string; group: string; volume: string; plex: string; percent: number; bytes_per_s: number; left_ms: number }
interface Reconfiguration { time_ms: number; epoch: number; cause: string; done: boolean; freeze_ms: number; quorum_ms: number; fencing_ms: number; own_ms: number }
interface ClusterEvent { time_ms: number; event: string; severity: string; text: string; automatic?: boolean }

interface Counters { reads: number; writes: number; read_blocks: number; write_blocks: number; read_ns: number; write_ns: number }
interface StatReport { interval_ms?: number; objects: (Counters & { group: string; name: string })[] }

/** One report of vxstat. Its times are by the browser's clock, and `busy` has only the volumes that had I/O. */
interface Sample { from_ms: number; to_ms: number; seconds: number; total: Counters; busy: Map<string, Counters> }

/** What the user has chosen. */
interface View { filter: string; page: number; volume: string; expanded: Set<string> }

type Tone = "ok" | "busy" | "warning" | "critical" | "unknown" | "off";
type Child = Node | string | false;

interface SpawnError { problem: string | null; exit_status: number | null; message: string }
interface Spawned extends Promise<string> {
	stream(callback: (text: string) => void): void;
	close(problem: string): void;
}

declare const cockpit: {
	hidden: boolean;
	permission(options: { admin: true }): { addEventListener(type: "changed", listener: () => void): void };
	spawn(argv: string[], options: { superuser: "try"; err: "out" }): Spawned;
	addEventListener(type: "visibilitychange", listener: () => void): void;
};
