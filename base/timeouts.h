/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Every time-out of vxha, with the timeline that they must fit.
 *
 * S is the stall that Corosync tolerates: its running token plus consensus time-outs. For so long it may
 * deliver nothing, and then either reports a loss or goes on with the same members. S is 8 s with Corosync's
 * defaults on three nodes and 66 s with a token of 30 s. vxclustd reads S from Corosync, follows it across a
 * reload, and sends it to vxiod and vxconfigd (RingTiming).
 *
 * A quorum device adds its sync_timeout (30 s by default) to S. After each change of the ring Corosync reports
 * the members at once, but lets no client send, and says nothing of quorum, until corosync-qdevice has
 * answered or that time is over.
 *
 * A time-out is of one of three kinds:
 *
 *   - It waits for a message that Corosync must deliver, or its end aborts the node. S is added to it; it is
 *     marked "+ S" below.
 *   - It judges another node (VX_MUTE_MS). It counts only while Corosync delivers this node's own packets.
 *   - It waits for something local, or only paces a retry. It does not depend on Corosync.
 *
 * A node dies at 0:
 *
 *      0 s   the node is gone; a write that needs a transaction waits (VX_PARK_MS + S)
 *      S     Corosync reports the loss; views close, and I/O stops but for the volumes of V206
 *      S     Pacemaker starts to fence; survivors send RSTART and HELLO (milliseconds)
 *     +x s   fencing (stonith-timeout, 60 s by default in Pacemaker)
 *     +0.1 s Pacemaker's fencer tells of it: all I/O stops, copies are read and claimed, NEWVIEW
 *     +0.1 s steps 3 to 6, I/O resumes
 *
 * A vxclustd hangs at 0 while its Corosync runs. Its vxiod kills it after VX_SAFETY_MS + S, or VX_SAFETY_MIN_MS (R29),
 * without the quorum device's part of S, in which Corosync answers its clients. A
 * reconfiguration before then cannot go on without its HELLO; its vxiod writes on in the view that it has, and that is
 * safe: no other view can be made without its HELLO or a proof of its fencing.
 *
 *      0 s   somebody joins or is lost: RSTART; all others say HELLO
 *      8 s   no word of the hung one for VX_MUTE_MS of delivery: Pacemaker is asked to fence it
 *     16 s   still there (a start that waits for us holds up Pacemaker's policy): the fencer is
 * told +x s   fencing; Corosync tells the loss, the round begins again without it
 *
 * A vxiod that hangs is killed by its vxclustd after VX_IOD_SILENT_MS (R56), and its node aborts.
 *
 * A vxiod waits for a disk that hangs at 0. Its vxclustd lives and says BUSY, so nobody calls
 * it mute; it ends itself, and does not wait for that vxiod a second time (R13).
 *
 *      0 s   somebody joins or is lost: RSTART; step 1 of the hung one does not end
 *  S+30 s    VX_STEP_STALL_MS: its node asks to be fenced (terminate), and leaves without a word
 *  S+33 s    nothing under way (a start that waits for us, as above): VX_FENCE_ASK_SOON_MS, asked again
 *  S+38 s    still nothing: VX_FENCE_AGAIN_MS, the fencer is told
 * told +x s  fencing; the round goes on without it
 *
 * What must hold:
 *   - no survivor takes over before the proof of fencing: no time-out replaces a proof;
 *   - a step's time-out counts from its last progress, and ends the node that is slow, no other;
 *   - the order that the end of this file asserts;
 *   - the agent's start time-out (200 s) > VX_JOIN_MS.
 */
#ifndef VX_BASE_TIMEOUTS_H
#define VX_BASE_TIMEOUTS_H

#define VX_RING_STALL_MAX_MS 3600000 /* S counts up to this, so that sums cannot overflow */
#define VX_QDEVICE_SYNC_MS 30000 /* Corosync's default of quorum.device.sync_timeout */
#define VX_LOCK_SETTLE_MS 150 /* T22: an import waits so long before it reads its labels back */
#define VX_LOCK_SETTLE_MAX_MS 2000 /* ... and at most so much longer on slow disks */
#define VX_LEASE_RENEW_MS 1000 /* D43: between two renewals of a disk's lease */
#define VX_LEASE_VALID_MS 4000 /* ... a host uses the disk for so long after one has begun */
#define VX_LEASE_WAIT_MS 5500 /* ... and a new owner waits so long; the rest is for writes in flight */
#define VX_LEASE_POLL_MS 50 /* a transfer that waits for a lease looks again */
#define VX_LEASE_BID_MS 20000 /* vxiod gives up a bid that its disks do not decide */
#define VX_OWNER_WATCH_MS 2500 /* T23: so long a host watches for a sign of the owner's life */
#define VX_OWNER_LOOK_MS 250 /* ... between two scans meanwhile */
#define VX_FENCED_SKEW_S 86400 /* T22: a fencing so long before an import is another, older one */
#define VX_STATUS_PING_MS 1500 /* vxstatus: for the daemons of the other nodes */
#define VX_STATUS_ANSWER_MS 3000 /* ... and for each daemon of this node */
#define VX_NOTIFY_POLL_MS 250 /* vxnotify: between two brief questions */
#define VX_NOTIFY_REFRESH_MS 10000 /* ... and two full ones, if nothing changes */
#define VX_HOOK_MS 30000 /* one hook of vxnotify */
#define VX_SETTINGS_TOOL_MS 20000 /* vxclustadm settings: one tool of Corosync, Pacemaker or sbd */
#define VX_CHECK_MS 30000	  /* vxdctl check: > 2 x VX_DISK_ANSWER_MS + VX_IO_REPORT_MS */
#define VX_CHECK_CONF_MS 5000	  /* ... then vxha.conf and the names of its disks */
#define VX_FENCE_LOOK_MS 1000	  /* between two looks whether a fencing is under way */
#define VX_PROVISIONAL_MS 2000	  /* R57: for so long a provisional view waits for the sessions of instant snapshots, */
#define VX_PROVISIONAL_POLL_MS 5  /* ... and so often it looks */
#define VX_FENCE_SURVEY_MS 2000	  /* R39: between two surveys while I/O goes on during a fencing */
#define VX_FENCE_OVERDUE_MS 60000 /* Pacemaker's default stonith-timeout: after it a confirmation by hand is advised */
#define VX_FENCE_STUCK_MS 90000	  /* a fencing under way for so long: its originator is gone */
#define VX_FENCE_APART_MS 2000	  /* the other nodes tell a fencer that was apart what is under way; again after a stall */
#define VX_FENCE_ASK_MS 8000	  /* nothing pending or done by then: Pacemaker is held up, the fencer is told */
#define VX_FENCE_ASK_SOON_MS 3000 /* of a node that runs, but whose vxclustd is gone: Pacemaker is asked (terminate) */
#define VX_FENCE_ASK_COLD_MS 35000 /* in place of both if the node may be booting, or starting after a loss of quorum */
#define VX_START_YIELD_MS 3000	  /* startnode --yield: after this, Pacemaker may be holding the other starts back */
#define VX_FENCE_AGAIN_MS 5000	  /* asked, and still nothing pending: the fencer itself is told */
#define VX_FENCE_CALL_MS 5000	/* a look, above VX_FENCE_APART_MS; then the helper is replaced */
#define VX_TOOL_MS 20000	/* one tool of Pacemaker (attrd_updater, crm_resource, crm_mon) */
#define VX_FENCE_TOOL_MS 120000 /* stonith_admin may take this much longer than stonith-timeout and its delay */
#define VX_MONITOR_NOW_MS 30000 /* the monitor of vxclust that a failed node asks for (R50) */
#define VX_CIB_QUERY_MS 5000	/* node names and fencing policy; after that the last known ones count */
#define VX_CIB_REFRESH_MS 20000 /* ... they are read again so often, */
#define VX_CIB_UNFENCED_MS 3000 /* ... and so often while fencing is disabled */
#define VX_CIB_LOAD_MS 2000	/* the whole configuration; after that Pacemaker's saved copy counts */
#define VX_CIB_WATCH_MS 2000	/* the fencing helper looks whether that copy has changed */
#define VX_COVERAGE_MS 13000	/* vxclustadm coverage: above VX_DISK_ANSWER_MS, below VX_VOTE_MS */
#define VX_SAFETY_MS 2000	/* + S: vxiod kills a vxclustd that has not answered for so long (R29), */
#define VX_SAFETY_MIN_MS 10000	/* ... but no sooner than this */
#define VX_SAFETY_SLOW_MS 20000 /* + S: the same if the kernel may be holding that vxclustd up */
#define VX_SAFETY_TICK_MS 5000	/* between two signs of life of vxconfigd (R56) */
#define VX_WATCH_TICK_MS 1000	/* R29 and R56 count these ticks; vxiod shows its life with each */
#define VX_IOD_SILENT_MS 20000	   /* R56: vxclustd kills a vxiod that has sent nothing for so long, */
#define VX_CONFIGD_SILENT_MS 40000 /* ... and a vxconfigd */
#define VX_MEMBER_PROBE_MS 1000 /* R40: the least time between two rounds of probes through Corosync */
#define VX_MEMBER_SLACK_MS 2000 /* ... and what a new ring may take after the stall */
#define VX_FENCED_DRAIN_MS 500	/* a node that is fenced and runs on resets itself if its writes last longer */
#define VX_ATTRIBUTES_AGAIN_MS 2000 /* after a restart of Pacemaker the node attributes are set again, */
#define VX_ATTRIBUTES_AGAIN_MAX_MS 128000 /* ... twice as late each time, up to this */
#define VX_SHUTDOWN_LEAVE_MS 2500 /* Corosync shuts down, and waits 5 s: a leave that takes longer becomes an abort */
#define VX_ADM_ANSWER_MS 10000	/* vxclustadm waits for a word of vxclustd */
#define VX_RSTART_STAGGER_MS 2000 /* the next in seniority starts if the senior one did not */
#define VX_RSTART_FRESH_MS 1500	  /* fresh nodes let members speak first */
#define VX_ROUND_MS 20		  /* an answer for a client waits so long for those of the others (R23) */
#define VX_BUSY_MS 2000		  /* who lets others wait says that it goes on */
#define VX_MUTE_MS 8000		  /* no word at all: that vxclustd hangs; longer if Corosync stalls */
#define VX_JOIN_AGAIN_MS 1000	  /* who was refused for a reason that may pass tries again */
#define VX_JOIN_AGAIN_MAX_MS 15000 /* ... twice as late each time, to this */
#define VX_ABORTS_AT_ONCE 3	   /* who aborted by itself joins again at once so often; then after */
#define VX_ABORT_AGAIN_MS 30000	   /* ... that, */
#define VX_ABORT_AGAIN_MAX_MS 240000 /* ... twice as late each time, to this */
#define VX_ABORT_FORGET_MS 600000  /* ... until it has been well for so long */
#define VX_DISKS_LATE_MS 30000	   /* after a boot the ways to some disks may come later than the node */
#define VX_LOOKOUT_MS 10000	  /* between two looks for a disk that a group misses */
#define VX_LOOKOUT_SOON_MS 500	  /* ... the first one after a new view */
#define VX_BACKUP_PAUSE_MS 200	  /* the writer of backups rests at least this long between two rounds, */
#define VX_BACKUP_PAUSE_MAX_MS 5000 /* ... and at most this long */
#define VX_BACKUP_RETRY_MS 30000  /* after a backup that could not be written */
#define VX_BACKUP_EXIT_MS 3000	  /* an ending vxconfigd waits for the last backups */
#define VX_BACKGROUND_AGAIN_MS 5000	  /* until the master repeats a background change that has achieved nothing */
#define VX_GONE_MS 1000		  /* so long no disk has come or gone before any counts as lost (V58) */
#define VX_HEARTBEAT_MS 1000	  /* between two heartbeats of a disk; well below the 4 s after which a region is cleared */
#define VX_HEARTBEAT_LATE_MS 1500 /* D57: a heartbeat without an answer for so long makes all nodes scan */
#define VX_HEARTBEAT_GAP_MS 3500  /* a longer pause between two heartbeats interrupts their run (V78) */
#define VX_HEALTH_LOOK_MS 1000	  /* V97: the errors of a disk within this time count once */
#define VX_HEALTH_RETURN_MS 6000  /* ... and not at all so soon after the disk was away */
#define VX_HEALTH_STRIKES_MS 3600000 /* ... and three of them within this time make it failing */
#define VX_HEALTH_ROUND_MS 10000  /* ... its speed is compared with its mirror's over this time */
#define VX_HEAL_CHECK_MS 3000	  /* the master asks all nodes whether the disks of failed plexes are back */
#define VX_REATTACH_BACKOFF_MS 10000 /* a disk that fails again after a reattach waits this long, */
#define VX_REATTACH_BACKOFF_MAX_MS 3600000 /* ... twice as long each time, up to this, */
#define VX_REATTACH_FORGET_MS 600000 /* ... until its plexes have stayed attached for this long */
#define VX_SIGHT_AGAIN_MS 2000	  /* another master was asked for, and may have been refused */
#define VX_HEIR_MS 20000	  /* so long a master that follows one that is gone gives way to who sees more disks */
#define VX_SWITCH_MS 20000	  /* a new master was asked for, and nothing has begun; + S */
#define VX_SWITCH_WAIT_MS 60000	  /* setmaster waits so long for a transaction or a reconfiguration to end */
#define VX_SWITCH_RETRY_MS 200	  /* ... and asks the master again at this interval */
#define VX_SWITCH_PORT_MS 3000	  /* so long after a view, a member's vxconfigd may not have announced itself yet */
#define VX_STEP_STALL_MS 30000	  /* a local part of a step without progress: this node aborts; + S */
#define VX_CONFIGD_HANG_MS 8000	  /* vxconfigd hangs in a step: a new one is started */
#define VX_CONFIGD_START_MS 1000  /* vxconfigd is started again, twice as late each time */
#define VX_CONFIGD_STARTS_MS 60000 /* ... VX_CONFIGD_STARTS_MAX times in so long, not more */
#define VX_JOIN_MS 180000	  /* join of a node, start to member (CVMTimeout is 200 s) */
#define VX_REGISTER_MS 60000	  /* vxiod and vxconfigd must be there by then; + S */
#define VX_ABSENT_MS 10000	  /* a joiner waits for a Corosync or Pacemaker that does not run: it may be starting */
#define VX_DRAIN_MS 20000	  /* issued I/O of suspended volumes */
#define VX_VOTE_MS 15000	  /* votes and "prepared" of a transaction, its new logs; + S */
#define VX_SLOW_LOG_MS 30000	  /* ... and for its new logs once more, while the disks answer (T6); + S */
#define VX_ACK_MS 20000		  /* acknowledgements of a commit; + S */
#define VX_IOD_WAIT_MS 5000	  /* vxconfigd waits for a vxiod that is not there */
#define VX_SUSPEND_MS 12000   /* vxiod drains the volumes of one transaction; below VX_VOTE_MS */
#define VX_FREEZE_MS 12000    /* a node freezes the file systems of a snapshot; below VX_VOTE_MS */
#define VX_FROZEN_MS 30000    /* ... and thaws them this long after it began, at the latest */
#define VX_SNAPSHOT_POLL_MS 100 /* a utility asks whether a snapshot mirror is ready */
#define VX_IO_REPORT_MS 5000  /* vxtask, vxstat: reports of the other nodes */
#define VX_STOP_WAIT_MS 5000  /* vxdctl stop waits this long for the daemon's end */
#define VX_STOP_LINGER_MS 100 /* vxdctl stop: answer and word to the cluster go out first */
#define VX_KILL_MS 5000	      /* vxconfigd -k: the running one ends, or is killed */
#define VX_KILL_POLL_MS 50
#define VX_READY_MS 5000      /* changes wait for a vxconfigd that came back and is not ready yet */
#define VX_WANT_RETRY_MS 5000 /* vxconfigd tries a change of its own again */
#define VX_REJOIN_MS 2000     /* a vxconfigd that came back tries again to read the groups */
#define VX_LEAVE_POLL_MS 50   /* vxconfigd looks whether transactions ended before it leaves */
#define VX_STEP_PROGRESS_MS 1000 /* vxconfigd says that a step goes on */
#define VX_WAIT_TELL_MS 3000	 /* vxconfigd says what a request waits for, again and again */
#define VX_WAIT_MUTE_MS 7500	 /* a utility: its vxconfigd, which tells of a mute master, is mute */
#define VX_IPC_CONNECT_MS 10000	 /* a utility waits for a daemon to take its connection */
#define VX_CONFIGD_MUTE_MS 3000	 /* vxclustadm daemons: less patience with vxconfigd */
#define VX_IPC_CALL_MS 120000	 /* a utility waits for an answer or progress */
#define VX_IPC_RETRY_MS 200	 /* a daemon connects again to its server */
#define VX_OUTCOME_ASK_MS 60000	 /* a utility that lost its answer asks for the outcome so long */
#define VX_OUTCOME_RETRY_MS 500	 /* ... so often */
#define VX_GATE_GRACE_MS 10000	 /* vxclustd is gone: after that suspended I/O fails */
#define VX_WATCHDOG_MS 1000	 /* keep-alive to systemd */
#define VX_RESOURCE_MS 15000 /* vxclustadm resourcestate: half the time-out of a monitor */
#define VX_RESOURCE_LEAST_MS 1000 /* ... for one question, even when that time is up */
#define VX_DISK_ANSWER_MS 10000	 /* a read of a label; then the disk counts as not answering */
#define VX_DISK_SLOW_MS 5000	 /* ... and after so long as slow (D58), */
#define VX_DISK_SLOW_SHOWN_MS 30000 /* ... for so long: > VX_LOOKOUT_MS + VX_DISK_ANSWER_MS */
#define VX_COPY_ANSWER_MS 15000	 /* a copy's part of a read or write; less than VX_ACK_MS */
#define VX_COPY_SILENT_MS 5000	 /* ... and of its disk's silence, once a majority has answered (D57) */
#define VX_COPY_SLOW_MS 50000	 /* ... and of a change on disks that answer slowly (D58); below VX_PARK_MS */
#define VX_SILENCE_POLL_MS 250	 /* a scan or a write of the copies looks at the clocks of its disks */
#define VX_PARK_MS 60000	 /* a write waits for its plex's detach: > VX_VOTE_MS + VX_ACK_MS; + S + outage_wait_s */
#define VX_POOL_WAIT_MS 60000	 /* V62: a mirror or a snapshot waits for space in a full pool */
#define VX_LOCAL_MS 5000	 /* writes fail here since one plex did, and on no other node; then one tries again */
#define VX_DISTRUST_MS 10000	 /* V212: a plex that has failed a write and is not detached is read again */
#define VX_OUTAGE_LOOK_MS 1000	 /* between two questions to all nodes: are the disks away? */
#define VX_OUTAGE_KNOWN_MS 3000	 /* after a yes nothing is tried: > VX_OUTAGE_LOOK_MS + VX_DRL_TICK_MS */
#define VX_OUTAGE_DOUBT_MS 5000	 /* a request that failed waits for the first yes */
#define VX_SOURCE_PROBE_MS 5000 /* V93: a utility reads the source of a snapshot's copy for at most so long */
#define VX_SCRUB_ALL_S (UINT64_C(90) * 24 * 60 * 60) /* V177: between two scrubs that compare everything */
#define VX_POOL_RETRY_MS 10000 /* D59: between two views that try to enable a group whose pool was full */
#define VX_REFUSAL_MS 600000 /* D48: a disk that refused a write gets no new configuration copy for so long */
#define VX_REFUSAL_RETRY_MS 60000 /* D48: between two views that try to enable a group on such disks */
#define VX_OUTAGE_AFTER_MS 20000 /* ... and after the last one: > VX_LOOKOUT_MS + VX_LOCAL_MS */
#define VX_COW_RETRY_MS 250	 /* after an error, until the next node tries the copy (V136) */
#define VX_COW_TRIES 4		 /* of them at least, before a snapshot is given up */
#define VX_COW_REST_MS 5000	 /* until it is tried again after that */
#define VX_COW_READ_WAIT_MS 8000 /* a read waits for a table: > VX_LOCAL_MS, because a new one is written first */
#define VX_COW_LIST_MS 1000	 /* until a copy asks again for the listing of a lost block (V144) */
#define VX_COW_ALONE_MS 1000	 /* no other node has asked for a copy, before a writer becomes the coordinator (V183) */
#define VX_COW_STAY_MS 60000	 /* the age of a session before that, once an error has made the role move on */
#define VX_COW_GROW_MS 10000	 /* a write waits for the growth of a full cache */
#define VX_DISK_SCAN_MS 100	 /* V170: an I/O thread looks for late transfers */
#define VX_DISK_LATE_MS 300	 /* ... which have had no answer for so long; a late read is repeated */
#define VX_DISK_LAG_MS 10000	 /* ... and whose wait is remembered for at least so long */
#define VX_DISK_PROBE_MS 1000	 /* between two probes of a disk */
#define VX_DISK_PROBE_VALID_MS 3000 /* the answer to a probe counts: > 2 * VX_DISK_PROBE_MS */
#define VX_HOLE_MS 250		 /* V173: one hole should take so long; well below what VX_LEASE_WAIT_MS leaves */
#define VX_HOLE_POLL_MS 5	 /* ... and one that waits for another thread's looks again; divides VX_DISK_SCAN_MS */
#define VX_DRL_TICK_MS 500	 /* dirty regions are looked at for clearing */
#define VX_DRL_AGE_TICKS 8	 /* a region without a write for that long is cleared */
#define VX_DRL_KEEP_TICKS 64	 /* V122: ... or for up to so long, while writes keep waiting for marks */
#define VX_LINK_SILENT_MS 5000	 /* V189: a data link without an answer for so long is down */
#define VX_PATH_SILENT_MS 1500	 /* V197: a connection without an answer for so long ends, and another link is tried */
#define VX_PATH_ERRORS_MS 1000	 /* ... the same for a link on which handshakes have failed for so long */
#define VX_PATH_PROBE_MS 10000	 /* ... between two probes of a link that works */
#define VX_PATH_RETURN_MS 5000	 /* ... the data go back to a better link that has answered for so long */
#define VX_PATH_LASTING_MS 10000 /* ... by then Corosync has usually noticed a dead link too */
#define VX_LINKS_POLL_MS 2000	 /* R37: between two queries of Corosync's links, while a node exports disks */
#define VX_PARTITION_REPORT_MS 1000	 /* T35: between two reports of a member, while any member cannot reach a host */
#define VX_PARTITION_SETTLE_MS 4000	 /* ... the reports stay the same for so long before the master chooses a partition */
#define VX_PARTITION_WAITING_MS 10000 /* ... a write that is younger has probably begun after the failure, and waits */
#define VX_PARTITION_WRITING_MS 30000 /* ... a node counts as writing for so long after a write */
#define VX_LINK_RETRY_MS 1000	 /* ... and is tried again at least this often */
#define VX_HANDSHAKE_MS 3000	 /* ... each message of its handshake arrives within this time */
#define VX_LEAVE_ASK_MS 250	 /* R32: a node with exported disks asks this often whether it may leave, */
#define VX_LEAVE_UNANSWERED_MS 30000 /* ... and leaves if it gets no answer for so long */
#define VX_LEAVE_GATHER_MS 1000 /* T31: a leave waits so long for the other nodes to ask too, */
#define VX_LEAVE_ASKED_MS 3000 /* ... and a node counts as leaving for so long after it has asked */
#define VX_LEAVE_LOOK_MS 1000 /* R35: a leave that waits asks Pacemaker for its work this often, */
#define VX_LEAVE_HELD_MS 1500 /* ... stops waiting for the stops of other nodes when it has held them up for so long, */
#define VX_LEAVE_YIELD_MS 2500 /* ... and gives way after so long */
#define VX_LEAVE_PERMIT_MS 10000 /* ... no other one may for so long, or until the next view */
#define VX_SHIP_SETTLE_MS 500	 /* V194: errors on the old paths may still be reported for so long */
#define VX_QUARANTINE_MS 5000 /* R33: an exported disk that holds up a view for so long counts as failed */
#define VX_FSS_HOLD_MS 6000	 /* V193: + S; a write stays in the log, with exported disks. > 4 * VX_HEARTBEAT_MS */
#define VX_IN_USE_MS 100	 /* after a request of an application resyncs hold back so long */
#define VX_PROGRESS_MS 2000	 /* vxiod says what a step waits for; less than VX_STEP_STALL_MS */
#define VX_SIGNATURE_PROBE_MS 2000 /* V102: a new volume is searched for an old signature */
#define VX_MODPROBE_MS 20000 /* vxiod has the ublk driver loaded; after that it does without */
#define VX_COMPARE_CHECK_MS 1000 /* V100: a comparison shows its progress, and notices a choice */
#define VX_COMPARE_LOG_MS 30000	 /* ... but prints a line only this often if it has no terminal */
#define VX_VERIFY_POLL_MS 200	 /* vxvol verify asks whether the comparison has ended */
#define VX_RESUME_POINT_MIN_MS 10000 /* between two records of how far a copy has come (V120), */
#define VX_RESUME_POINT_MAX_MS 300000 /* ... and when it has run for long */
#define VX_TASK_MS 1000		 /* progress of a resync is told to the other nodes */
#define VX_DEVICE_WAIT_MS 2000	 /* the answer to a load waits for devices that come or go */
#define VX_DEVICE_RETRY_MS 5000	 /* vxiod looks again whether the way of a device is free */
#define VX_CACHE_INSPECT_MS 5000 /* V101: after this, a page cache that cannot be inspected counts as dirty */
#define VX_BLOCK_LOOK_MS 1000	  /* a leave waits: who uses the block devices? */
#define VX_KILLED_MS 250	  /* is who waits at a shut gate being killed? */
#define VX_NBD_NEGOTIATE_MS 10000 /* an NBD client chooses its export */

#define VX_ORDER(shorter, longer, why) _Static_assert((shorter) < (longer), why)

VX_ORDER(3 * VX_BUSY_MS, VX_MUTE_MS, "one late message is no silence");
VX_ORDER(VX_SAFETY_MIN_MS, VX_SAFETY_SLOW_MS, "a vxclustd that is held up gets more time");
VX_ORDER(3 * VX_SAFETY_TICK_MS, VX_IOD_SILENT_MS, "one late sign of life is no hang");
VX_ORDER(VX_IOD_SILENT_MS, VX_STEP_STALL_MS, "a hung vxiod is ended before its node is fenced for it");
VX_ORDER(VX_STEP_PROGRESS_MS, VX_CONFIGD_HANG_MS, "a vxconfigd that works does not count as hung");
VX_ORDER(2 * VX_CONFIGD_HANG_MS, VX_STEP_STALL_MS, "a hung vxconfigd is replaced before its node aborts");
VX_ORDER(VX_PROGRESS_MS, VX_STEP_STALL_MS, "vxiod reports progress before its step counts as stalled");
VX_ORDER(VX_FENCE_APART_MS, VX_FENCE_CALL_MS, "a fencer that asks its peers does not count as hung");
VX_ORDER(VX_SUSPEND_MS, VX_VOTE_MS, "a node says why it cannot suspend before the master gives up");
VX_ORDER(VX_FREEZE_MS, VX_VOTE_MS, "a node says why it cannot freeze before the master gives up");
VX_ORDER(VX_COVERAGE_MS, VX_VOTE_MS, "the coverage is known before the vote is due");
VX_ORDER(VX_DISK_ANSWER_MS, VX_COVERAGE_MS, "one silent disk does not fail the coverage");
VX_ORDER(VX_COPY_ANSWER_MS, VX_ACK_MS, "a silent copy does not make an acknowledgement overdue");
VX_ORDER(VX_LOOKOUT_MS + VX_DISK_ANSWER_MS, VX_DISK_SLOW_SHOWN_MS, "a slow disk is shown from scan to scan");
VX_ORDER(VX_VOTE_MS + VX_ACK_MS, VX_PARK_MS, "a held write outlasts the transaction that detaches its plex");
VX_ORDER(VX_COPY_SLOW_MS, VX_PARK_MS, "a held write outlasts a change on slow disks");
VX_ORDER(VX_VOTE_MS + VX_SLOW_LOG_MS, VX_PARK_MS, "a held write outlasts a new log on slow disks");
VX_ORDER(VX_OUTAGE_LOOK_MS + VX_DRL_TICK_MS, VX_OUTAGE_KNOWN_MS, "no request is tried between two confirmations");
VX_ORDER(VX_OUTAGE_LOOK_MS, VX_OUTAGE_DOUBT_MS, "a failed request outlasts the question about an outage");
VX_ORDER(VX_LOOKOUT_MS + VX_LOCAL_MS, VX_OUTAGE_AFTER_MS, "a queued request outlasts the search for the last disks");
VX_ORDER(VX_LOCAL_MS, VX_COW_READ_WAIT_MS, "a read outlasts the time in which no table can be written");
VX_ORDER(VX_COW_GROW_MS + VX_POOL_WAIT_MS, 4 * VX_PARK_MS, "a snapshot is given up before a write to its origin");
VX_ORDER(2 * VX_DISK_PROBE_MS, VX_DISK_PROBE_VALID_MS, "one late probe leaves the last answer valid");
VX_ORDER(VX_LEASE_VALID_MS + VX_HOLE_MS, VX_LEASE_WAIT_MS, "a new owner outlasts the old one's last write");
VX_ORDER(VX_HEARTBEAT_GAP_MS, VX_DRL_AGE_TICKS * VX_DRL_TICK_MS, "a mark outlasts the pause between two heartbeats");
VX_ORDER(4 * VX_HEARTBEAT_MS, VX_FSS_HOLD_MS, "a write stays in the log until a heartbeat follows it");
VX_ORDER(VX_PATH_SILENT_MS, VX_LINK_SILENT_MS, "another link is tried before a host counts as unreachable");

#endif
