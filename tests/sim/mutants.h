/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Single faults in the code that keeps the rules of docs/design/PROTOCOL.md: each drops one rule at one
 * place, where MUTANT(name) stands. The simulator must notice every one (make check-mutants).
 * The simulators compile the product with this file in front (-include); see base/mutant.h.
 */
#ifndef VX_TESTS_SIM_MUTANTS_H
#define VX_TESTS_SIM_MUTANTS_H

/*
 * X(name, where, what is dropped, why nobody can notice: NULL or an argument)
 * core: in the code that is released; model: in the simulator's model of a shell, because the
 * real one has files, disks and connections around it.
 */
#define MUTANTS(X) \
	X(R1_CLOSE, CORE, "the loss of a member closes the view", NULL) \
	X(R1_GHOST, CORE, "a member that totem does not name left, whatever CPG says", NULL) \
	X(R2_EPOCH, CORE, "'done' of a step counts in its own epoch only", \
	  "one sender keeps its order: its words of a view come before its HELLO") \
	X(R2_CLOSED, CORE, "messages of transactions count in an open view only", \
	  "the second line: a closed view hands no port traffic on") \
	X(R2_PORT, MODEL, "port traffic counts in its own epoch only", \
	  "one sender keeps its order: its words of a view come before its HELLO") \
	X(R3_RING, CORE, "an RSTART counts in the ring that it names", \
	  "its coordinator takes the round up again in the new ring (R3_OWN)") \
	X(R3_LOWER, CORE, "a member ignores an RSTART of a lower epoch", NULL) \
	X(R3_FRESH, CORE, "a fresh node ignores an RSTART of a lower epoch than a member's", \
	  "a fresh node begins only when no member speaks: the two hardly meet") \
	X(R3_LAST, CORE, "the last RSTART in the stream counts", NULL) \
	X(R3_CANCEL, CORE, "who delivers another one's RSTART ends its own round", NULL) \
	X(R3_OWN, CORE, "whose RSTART is the last one coordinates", NULL) \
	X(R3_AGAIN, CORE, "an open view goes along with a member that closed it", NULL) \
	X(R3_FORGET, CORE, "a membership event forgets whom I follow", NULL) \
	X(R4_STOP, CORE, "HELLO comes after the stop", NULL) \
	X(R4_CLAIM, CORE, "an own claim under way is waited for before HELLO to another one", NULL) \
	X(R4_DRAIN, MODEL, "vxiod waits for I/O in flight", NULL) \
	X(R4_WRITES, MODEL, "vxconfigd waits for its writes to the copies", NULL) \
	X(R5_QUORUM, CORE, "a coordinator has quorum", NULL) \
	X(R5_RINGS, CORE, "CPG and quorum speak of one ring", NULL) \
	X(R5_HELLO, CORE, "HELLO of all is awaited", NULL) \
	X(R5_SURVEY, CORE, "the epoch is above what the copies hold", \
	  "the claim finds the higher epoch too, and goes above it") \
	X(R5_DURABLE, CORE, "members of the durable view are asked about", NULL) \
	X(R5_AGAIN, CORE, "after fencing the copies are read again", \
	  "what the second survey would find is in the way of the claim, or two quorums made it (R5_ANOTHER)") \
	X(R5_ANOTHER, CORE, "another view found then begins it all again", \
	  "two coordinators at once need two quorums; who was paused: R5_PAUSED") \
	X(R5_PAUSED, CORE, "who finds those it heard in another view begins it all again", \
	  "its NEWVIEW reaches nobody; the claim that is in the way leads to a new view") \
	X(R5_CLAIM, CORE, "the claim is written", NULL) \
	X(R5_MAJORITY, CORE, "the claim is on a majority", NULL) \
	X(R6_PROOF, CORE, "fencing is proven", NULL) \
	X(R5_PROVEN, CORE, "who is named by the second survey only is proven off too", \
	  "who made the newer view that the first one found had proven that already") \
	X(R6_OLD, CORE, "a fencing told before a look is no proof", NULL) \
	X(R6_PENDING, CORE, "a fencing that was under way at the look is no proof", NULL) \
	X(R6_ASKED, CORE, "a look from before somebody was watched does not count", \
	  "an answer comes sooner than a node boots") \
	X(R6_APART, CORE, "a fencer that was apart asks the others before it is looked at", NULL) \
	X(R6_SELF, CORE, "a member says that it is watched only after its own query", NULL) \
	X(R6_LIFE, CORE, "a fencing of another life is no proof", \
	  "the view without a life, or the HELLO of the next one, ends its watch") \
	X(R6_LEFT, CORE, "of a HELLO's leavers only those of an installed view are proven off", NULL) \
	X(R6_PAST, CORE, "who left is proven off in that life only", NULL) \
	X(R6_HELLO, CORE, "who says HELLO was not ended by a fencing told before", \
	  "fencing ends a node: only a device or an administrator that lies leads there") \
	X(R7_FOLLOW, CORE, "NEWVIEW is from whom I follow", NULL) \
	X(R7_RING, CORE, "NEWVIEW is of my ring", \
	  "whom I follow is forgotten with the ring (R3_FORGET)") \
	X(R7_STORE, CORE, "the epoch is stored before the steps", NULL) \
	X(R8_LET_GO, CORE, "who let go of its volumes is no master", NULL) \
	X(R8_STAYS, CORE, "the master stays", \
	  "any member may be the master of the next view") \
	X(R9_ONE, CORE, "who follows somebody does not begin", \
	  "a round of the model is shorter than the stagger, but for fencing, whose proof stays") \
	X(R9_PRESTOP, CORE, "the commit stage ends before RSTART", NULL) \
	X(R9_FRESH, CORE, "a fresh node leaves it to members to begin", \
	  "members ignore its round, and the master begins before anybody counts as mute") \
	X(R10_BARRIER, CORE, "a step waits for all", NULL) \
	X(R10_ACCUMULATE, CORE, "leavers accumulate", NULL) \
	X(R10_UNFOLDED, CORE, "leavers stay in the list if nobody folds", NULL) \
	X(R10_COLD, CORE, "a cold view folds every slot", NULL) \
	X(R10_PRESENT, CORE, "who is present is no leaver", NULL) \
	X(R10_SLOT, CORE, "a leaver's slot is given away after the fold", NULL) \
	X(R11_ECHO, CORE, "silence is judged only while Corosync delivers", NULL) \
	X(R11_STALL, CORE, "the limit of an abort allows for a stall of Corosync", NULL) \
	X(R12_OPEN, MODEL, "a clean leave clears the map", NULL) \
	X(R12_FOLD, MODEL, "no clean leave during a reconfiguration", NULL) \
	X(R12_BEGIN, MODEL, "a master that is about to leave begins no transaction", NULL) \
	X(R12_AGAIN, MODEL, "... nor does a vxconfigd that comes back meanwhile", \
	  "the second line: LEAVE waits for what it writes (R12_STOP)") \
	X(R12_STEPS, CORE, "no clean leave while a step runs", NULL) \
	X(R12_STOP, CORE, "who leaves has no write on its way to the copies", NULL) \
	X(R12_ROUND, CORE, "who said that it goes coordinates nothing any more", NULL) \
	X(R12_COPIES, CORE, "that nobody is left stands on one copy, as the last write", NULL) \
	X(R12_LAST, CORE, "of those who leave at the same time one is the last, and says that nobody is left", NULL) \
	X(R12_JOINER, CORE, "a joiner that gives up after HELLO says so", \
	  "it costs its fencing") \
	X(R13_WAIT, CORE, "an abort that is not proven is no word", NULL) \
	X(R13_STALL, CORE, "an abort that did not wait for a vxiod that stalled is no word", NULL) \
	X(R13_WORD, CORE, "after an abort there is recovery", NULL) \
	X(R14_STALE, CORE, "who meets a higher epoch aborts", NULL) \
	X(R14_LEFT_OUT, CORE, "who is left out of a view aborts", \
	  "a coordinator takes in all whose HELLO it awaited") \
	X(R15_FREEZE, CORE, "without quorum the gate is shut", NULL) \
	X(R15_RSTART, CORE, "without quorum the own RSTART begins nothing", NULL) \
	X(R15_NEWVIEW, CORE, "who loses quorum still takes the NEWVIEW of whom it followed", \
	  "quorum must go between a NEWVIEW and its delivery, which is too rare here: test_cpg_quorum.c does it") \
	X(R15_VIEW, CORE, "a view that is made without quorum is closed", NULL) \
	X(R16_GATE, MODEL, "vxiod shuts the gate when vxclustd is lost", NULL) \
	X(R17_SILENT, MODEL, "after stop a client is silent until the next view", \
	  "the second line: what it was doing is void with the view") \
	X(R38_CLAIM, CORE, "a round in which I/O runs reserves no epoch", NULL) \
	X(R38_RSTART, CORE, "an ordinary round stops all I/O", NULL) \
	X(R38_QUORUM, CORE, "a node without quorum stops all I/O", NULL) \
	X(R57_FENCED, CORE, "a node that is only shut out does not count as fenced", NULL) \
	X(R38_RING, CORE, "shared volumes stop while a lost member is in totem's ring", NULL) \
	X(R19_PRESENT, CORE, "who is made master is in the view", \
	  "a membership event ends the round: who was in the view has said HELLO") \
	X(R19_LEAVING, CORE, "who is made master does not want to leave", \
	  "it costs two reconfigurations and nothing else") \
	X(R20_CLAIM, CORE, "of two nodes the other one's claim is looked for", NULL) \
	X(R20_LOWER, CORE, "... also below the own one", NULL) \
	X(R20_FRESH, CORE, "a fencing from before it was seen last is no proof", NULL) \
	X(R20_TAIL, CORE, "two nodes never claim the same epoch", NULL) \
	X(R20_ONCE, CORE, "a survey tells each open claim once", \
	  "a group tells two at most: it takes more groups than are here to crowd one out") \
	X(R21_RANGE, CORE, "who does not speak the protocol is refused", NULL) \
	X(R21_UPGRADE, CORE, "the protocol is raised to what all members speak", NULL) \
	X(R22_LOOK, CORE, "a view for a joiner waits until it is known whether it may join", \
	  "it costs a reconfiguration: who cannot take part aborts in step 4") \
	X(R23_ALL, CORE, "all answers that were kept are handed over", NULL) \
	X(T1_UP, CORE, "every vxconfigd is up", \
	  "the second line: the queue of requests looks before (kick)") \
	X(T2_NO, CORE, "one 'no' ends it", NULL) \
	X(T2_ALL, CORE, "all votes are awaited", NULL) \
	X(T3_QUIESCE, CORE, "volumes in use are quiesced", NULL) \
	X(T3_PREPARED, CORE, "all are prepared", NULL) \
	X(T4_WRITE, CORE, "the write comes before COMMIT", NULL) \
	X(T5_ACK, CORE, "ACK is awaited before the change is applied", NULL) \
	X(T5_ALL, CORE, "ACK of all is awaited", NULL) \
	X(T6_TIME, CORE, "a vote that does not come ends it", \
	  "no vxconfigd of the model is silent for ever: test_vxconfigd_txn.c") \
	X(T7_MAJORITY, CORE, "a write is on a majority", NULL) \
	X(T7_FAILED, CORE, "a write that failed is not committed", NULL) \
	X(T7_ASK, CORE, "who is stuck asks for a new view", NULL) \
	X(T7_SPOILED, CORE, "after a failed write nothing more of its epoch is written", \
	  "the second line: the core writes nothing more until the new view") \
	X(T8_STATEFUL, CORE, "stateful is who runs the newest epoch", NULL) \
	X(T8_NEWEST, CORE, "the newest content that runs is the base", \
	  "who is one behind has seen its COMMIT: the result is the same") \
	X(T8_BEHIND, CORE, "a pending transaction counts where the base runs", NULL) \
	X(T8_SEEN, CORE, "COMMIT seen completes it", NULL) \
	X(T8_DECIDED, CORE, "the old master's majority write completes it", NULL) \
	X(T8_ALL, MODEL, "the states of all are heard, not only the own one", NULL) \
	X(T9_CHECKPOINT, MODEL, "the checkpoint comes before the resume", NULL) \
	X(T10_READ, MODEL, "who runs another content, or none, reads it", NULL) \
	X(T10_HASH, MODEL, "who cannot get the content does not go on", \
	  "the second line: nobody reads another content") \
	X(T11_TWICE, MODEL, "a request that is known is not done again", NULL) \
	X(T11_REACH, CORE, "who missed something since it began does not say 'aborted'", NULL) \
	X(T11_WAITS, CORE, "what waits is not said to be aborted", \
	  "the second line: the master that has it does not say how far back it knows") \
	X(T11_ASK, MODEL, "only a settled master says 'aborted'", \
	  "who has the group has the pending transaction too") \
	X(T11_ASIDE, MODEL, "what is begun again in the new view is not told to have failed", NULL) \
	X(T11_TOLD, MODEL, "what a content says has failed is not begun again", NULL) \
	X(T12_MEMORY, CORE, "nothing older than what somebody remembers is run", NULL) \
	X(T15_ALL, MODEL, "all that share a transaction are completed with it", NULL) \
	X(T15_AGAIN, MODEL, "what a new view gave up is not tried again", NULL) \
	X(T15_UNKNOWN, MODEL, "of what may be completed by others nothing is said", NULL) \
	X(T13_JOIN, MODEL, "a vxconfigd that comes back asks the master", \
	  "the second line: without the group its vote is no") \
	X(T20_SEEN, CORE, "a change whose COMMIT was seen is run while its group is disabled", NULL) \
	X(T20_DEPUTY, CORE, "who runs a disabled group folds its maps for a master that does not", NULL) \
	X(T17_CLAIM, CORE, "a group that nobody runs is taken in a view that has claimed it", NULL) \
	X(T17_LATE, CORE, "whom copies name that the survey did not see is proven off before they are written", NULL) \
	X(D1_CHECKSUM, CORE, "a block whose checksum is wrong is none", NULL) \
	X(D6_PLACE, CORE, "each of two nodes claims in a block of its own", NULL) \
	X(D8_SLOT, CORE, "a checkpoint is not written over the newest one", NULL) \
	X(D8_ORDER, CORE, "the body is on the disk before its header", NULL) \
	X(D10_CHAIN, CORE, "records of an older checkpoint do not continue a newer one", \
	  "the second line: their epoch or seq is another one") \
	X(D11_MISSED, CORE, "a copy that missed a write gets no further record", NULL) \
	X(D12_MAJORITY, CORE, "a majority of the copies can be read", NULL) \
	X(D13_NEWEST, CORE, "the newest content counts, not a stale one", NULL) \
	X(D13_END, CORE, "records behind what was committed are left out", NULL) \
	X(D15_NEWEST, CORE, "the durable view is the newest checkpoint's", NULL) \
	X(D16_CLAIM, CORE, "a checkpoint is not written below another one's claim", \
	  "the second line: who claims has the proof that others write no more (R4, R6)") \
	X(D16_NEWER, CORE, "nothing is written over a newer content", \
	  "the second line: who claims has the proof that others write no more (R4, R6)") \
	X(D20_IDLE, CORE, "a write that is late is waited for before HELLO", NULL)

/* The same for docs/design/DESIGN.md and the simulator of the data path: X(name, what is dropped). */
#define DATA_MUTANTS(X) \
	X(V4_DRAIN, "a hold waits for what is in flight") \
	X(V5_OVERLAP, "overlapping writes run one after the other") \
	X(V7_PARK, "a write that did not reach a plex waits for its detach") \
	X(V8_STOPPED, "I/O of a volume that was stopped meanwhile fails") \
	X(V9_EDGES, "what is in a block beside a small write stays") \
	X(V10_MARK, "a write waits for its mark") \
	X(V10_STUCK, "also where a mark stays from an older log") \
	X(V10_READ, "also where the own map could not be read") \
	X(V11_FLUSH, "a mark is taken back after a flush") \
	X(V11_BUSY, "a mark is not taken back under a write") \
	X(V12_STUCK, "the mark of a write that failed stays") \
	X(V12_HEARD, "who has heard less of failed writes makes nothing clean") \
	X(V14_DAMAGE, "what does not decode is dirty") \
	X(V15_FOLD, "the recovery map has the marks of a leaver before its map is cleared") \
	X(V16_CLEAN, "who leaves with marks that stay says so") \
	X(V16_LOAD, "who lets its volumes go loads none") \
	X(V18_READ, "the recovery map is read after a loss") \
	X(V18_OWN, "the own map is read anew when it was folded") \
	X(V20_ACK, "a window is acknowledged when no write is in it") \
	X(V20_WRITE, "nobody writes in a window") \
	X(V22_READ, "what is to be recovered is read from the source") \
	X(V24_FLUSH, "a copy is flushed before its bit is cleared") \
	X(V26_FULL, "a volume without a log is dirty after a loss") \
	X(V31_WRITES, "a plex that is being attached takes every write") \
	X(V32_LIVE, "a new log has what the others have") \
	X(V32_FLUSH, "plexes that have had no log are flushed before one comes") \
	X(V33_NEW, "new space is dirty") \
	X(V33_DIRTY, "a log keeps what is dirty when it gets other regions") \
	X(V33_DONE, "a resync that ended was of the volume as long as it is") \
	X(V35_CLEAN, "a volume that becomes CLEAN is flushed") \
	X(V36_LOAD, "a suspension waits for an earlier change") \
	X(V38_KEEP, "a mark that is taken back stays as a change") \
	X(V39_FOLD, "changes of a map that another one writes stay") \
	X(V40_ALL, "an attach begins with the changes of all maps") \
	X(V45_RESUME, "what was suspended waits for the load that was told before it goes on") \
	X(V54_WAITS, "no write ends while an overdue one may land on a plex in use") \
	X(V54_WINDOW, "a window stays while an overdue copy may land on a plex in use") \
	X(V54_BUFFER, "the buffer of an overdue transfer is not used again") \
	X(V54_SETTLED, "a plex with an overdue write is not attached") \
	X(V74_RESERVE, "a volume has its reserve when the pool is empty") \
	X(V74_SHARE, "a volume borrows no more than it leaves to the others") \
	X(V74_BUDGET, "the I/O threads hold no more chunks than the pool has") \
	X(V75_KEEP, "a request with a timed-out transfer stays with its volume") \
	X(V76_IN_USE, "a chunk is released only when all of its requests are free") \
	X(V76_PINNED, "a chunk is unregistered before it is released") \
	X(V111_MARKED, "the grains of a marked region are not saved") \
	X(V111_FLUSH, "the entries are durable before their coarse bit is cleared") \
	X(V111_FAILED, "a coarse bit stays unless all log plexes have its entries") \
	X(V112_COARSE, "a coarse bit counts as written") \
	X(V112_UNION, "the coarse bits of all log plexes count") \
	X(V112_FOLD, "the recovery map takes over the coarse bits of a departed node") \
	X(V112_SAVE, "those bits are cleared only when they have entries") \
	X(V113_DAMAGE, "a damaged block of a change map counts as written") \
	X(V113_KEEP, "a save keeps the other entries of its blocks") \
	X(V114_HELD, "what the volume held before its change maps counts as written") \
	X(V114_ORDER, "a discard outweighs only the writes of earlier generations") \
	X(V115_ACK, "the owner learns the unsaved grains of a window") \
	X(V115_HOLE, "a plex that is being attached gets zeroes for unwritten grains") \
	X(V115_LENGTH, "a detached plex lacks the space that was new or blank") \
	X(V116_SOURCE, "the source of blank space is zeroed too") \
	X(V117_COPY, "a new log plex gets the change maps") \
	X(V117_CONVERT, "a converted log keeps the changes of its generation") \
	X(V110_LOG, "change maps end with the last log") \
	X(V119_ZEROES, "a copy punches a hole only where all that it has read is zero") \
	X(V120_AHEAD, "a resume point covers only regions that are copied") \
	X(V120_DETACH, "a resume point ends when its plex misses a write") \
	X(V178_KEEP, "a log that has missed a merge keeps the marks and coarse bits of the node's own slot") \
	X(V14_UNION, "the recovery map has the bits of all log plexes") \
	X(V179_FULL, "marks that do not fit into the list are written as whole regions") \
	X(V180_FOLD, "a merge names a new fine map") \
	X(V180_EARLIER, "a merge keeps the parts that needed recovery before") \
	X(V182_DURABLE, "each write to a write-through device is durable")

/* The same for the simulator of a disk group's life: X(name, what is dropped). */
#define LIFE_MUTANTS(X) \
	X(R30_CUT, "a host cuts the connections of a node that has left the ring") \
	X(R31_VIEW, "a host cuts all connections before a new view begins") \
	X(R31_SILENT, "a stopping node does not wait for a host that has stopped answering") \
	X(T29_LEAVER, "a view detaches the plexes of a host that has left, even if it is back") \
	X(D61_COPIES, "each host has equally many configuration copies") \
	X(D62_EXCUSED, "a disk is not stale because its host stopped before the last node") \
	X(D62_RETURNED, "a close generation counts again for a disk whose host is back") \
	X(T30_PROOF, "a host that leaves gets only the changes when it returns") \
	X(T30_STAMP, "a disk must show the close generation of its handover") \
	X(T30_CARRY, "a later close generation does not hide a missed handover") \
	X(T30_LAST, "a volume stops when its last up-to-date plex leaves") \
	X(T31_UNLOGGED, "mirrors without a log are CLEAN when their group is closed") \
	X(T34_KEEP, "a mirror that has missed no write is up to date") \
	X(T34_WRITTEN, "the change maps must show that it has missed none") \
	X(T34_LOG, "its host's log is valid again too") \
	X(T34_PROOF, "the plex that a waiting volume starts without keeps its fast resync") \
	X(T30_STOPPED, "the plex of a stopped volume keeps its fast resync too") \
	X(T31_TURNS, "on a SAN the nodes with mirrors without a log leave in turn") \
	X(T31_CLOSE, "hosts that stop together close their groups together") \
	X(T31_LAST, "the last host with disks closes the group, although other nodes stay") \
	X(T31_CLOSED, "the views of such a stop leave the closed groups alone") \
	X(T31_COPIES, "the close gives the hosts that left earlier their copies back") \
	X(T32_START, "a volume that has waited for a host starts by itself") \
	X(T32_LOGS, "a join keeps the logs of a volume that waits for a host") \
	X(T33_CLOSED, "a host that starts late after a close gets only the changes") \
	X(T33_HEARTBEAT, "a host that starts late after a power loss gets only the changes") \
	X(T33_COUNT, "its disk must show the heartbeat that the other disks list") \
	X(R35_STARTING, "a host does not leave while Pacemaker is starting another") \
	X(R36_RECLAIM, "a host that has lost its local state exports its disks again") \
	X(R32_WAIT, "a node does not leave while others need its disks") \
	X(R32_LOG, "a node does not leave with the last log of a mirror that is returning") \
	X(R32_TURN, "one node with exported disks leaves at a time") \
	X(V194_SCAN, "an I/O error detaches no plex whose disk another node can reach") \
	X(V194_HUNG, "a disk whose path hangs is not used through another node") \
	X(R34_DEFER, "a node that has too few copies of a group fences nobody for it") \
	X(R33_WAIT, "an exported disk that hangs holds up no view") \
	X(R33_FAIL, "such a disk takes no I/O until it has finished the old one") \
	X(V189_DOUBT, "a write that was sent does not fail before the host has cut its connection") \
	X(V189_REPLACE, "a new connection is served only after the I/O of the old one has ended") \
	X(V197_MOVE, "the data move to another link when theirs fails") \
	X(V197_RETURN, "they go back when their own link works again") \
	X(V197_LARGE, "a link that loses large packets carries no data") \
	X(V198_LIMIT, "a connection on the token's link has a small send buffer") \
	X(V199_REQUIRE, "a connection is encrypted if the host wants that") \
	X(R37_RELOAD, "the key changes with a reload of Corosync") \
	X(R37_AGREE, "a new key is used only when all nodes have it") \
	X(R37_REMEMBER, "a node that restarts before a reload still has the key in use") \
	X(R37_REVOKE, "the connections of a replaced key end") \
	X(T36_QUEUE, "the master drops the request of its own utility that has ended") \
	X(T36_RELAY, "a slave forwards no request of a utility that has ended") \
	X(T36_FORWARDED, "the master drops a request that a slave withdraws") \
	X(T36_VOTE, "the node of a withdrawn request votes against its proposal") \
	X(T36_LEFT, "the master drops the requests of a node that has left") \
	X(T36_RESTART, "the master drops the requests of a vxconfigd that was replaced") \
	X(T36_IMPORT, "a withdrawn import changes nothing while it is planned") \
	X(T36_DISK, "a withdrawn command writes to no further disk") \
	X(T35_HOLD, "a node that cannot reach a host has none of its plexes detached") \
	X(T35_COPIES, "a master that may be in the losing partition moves no configuration copy") \
	X(T35_MASTER, "the master's role moves to the winning partition") \
	X(T35_WRITER, "of two equal partitions the one with the writing applications wins") \
	X(T35_STAY, "a partition that was chosen stays, whoever writes") \
	X(V200_WAIT, "the I/O of a node that is cut off waits") \
	X(V200_FLUSH, "so does a flush that has not reached its disk") \
	X(V200_BUFFER, "so does a write whose request has left its other buffer to an earlier read") \
	X(V200_SNAPSHOT, "a node that is cut off fails no write for the sake of a snapshot") \
	X(V201_LOSER, "the monitor fails on a node that is cut off") \
	X(V202_MAPS, "a checkpoint ends with its change maps") \
	X(V202_RECORD, "a checkpoint counts only while the configuration records it") \
	X(V202_SHRINK, "a checkpoint ends when its volume shrinks") \
	X(V203_OPEN, "nobody opens a volume whose restore is unfinished") \
	X(V204_YIELD, "a backup does not hold up a deport") \
	X(V205_OTHER, "another volume of the same name displaces no backup") \
	X(V201_WINNER, "it does not fail in the winning partition for a volume that has stayed in the other") \
	X(V191_DURABLE, "a write is durable if all plexes are on other hosts") \
	X(V191_HOLE, "a hole in an array with a cache is made again after a flush") \
	X(V191_ARRAY, "a write to a disk that no host exports is durable") \
	X(V191_FLUSHED, "writes that a transaction has flushed fail no later flush") \
	X(V191_REMOVAL, "a volume on local disks is flushed before it gives up a mirror") \
	X(V191_REATTACH, "a flush reports lost writes even after the node's own plex is attached again") \
	X(V191_FLUSH, "a flush fails if the only host with a write that was not flushed has restarted") \
	X(V192_LOGS, "the logs of a volume lie on the hosts of its mirrors") \
	X(V192_IMPLIED, "a volume without a tag has its mirrors on different hosts") \
	X(V192_STAY, "a plex that grows or moves stays on its host") \
	X(V192_RELOCATE, "hot relocation puts no mirror on the host of another") \
	X(V192_MIRROR_LOGS, "a volume that gets a mirror gets a log on each host") \
	X(V195_WARNING, "a command warns if it leaves all mirrors on one host") \
	X(V195_STATUS, "a volume with all mirrors on one host is not fully redundant") \
	X(V196_AWAY, "a host that is away gets its mirror later") \
	X(V196_PRESENT, "the hosts that are present get the mirrors first") \
	X(V193_HOLD, "the log keeps a write for longer than the loss of a node goes unnoticed") \
	X(V193_WATCH, "the other nodes watch the heartbeats of the master's disks") \
	X(D39_NEWER, "a disk that went on without the others is not used") \
	X(D40_REFUSE, "an import that sees both sides is refused") \
	X(D41_HOLDER, "a clone of a host is another holder of the leases") \
	X(D42_BID, "of two simultaneous bids for a lease at most one wins") \
	X(D43_QUORUM, "an owner without half of the copies reads no mirror") \
	X(D43_WAIT, "a new owner waits until the former one must have stopped") \
	X(D48_REFUSAL, "a copy on a disk that refuses writes counts as inaccessible") \
	X(D50_KEEP, "a takeover leaves the labels of moving disks alone") \
	X(D51_IDENTITY, "a moved volume still reads its logs") \
	X(D52_TRUST, "change maps stay trusted in another group") \
	X(D53_LASTED, "a snapshot that returns is copied in full unless both maps have lasted") \
	X(D56_IMPORT, "a node that has seen a fork does not import the old side") \
	X(D56_RESUME, "a node that has seen a fork does not resume the old side") \
	X(R13_IMPORT, "an import ends if its node aborts while it reads the copies") \
	X(T25_FINISH, "the master finishes a move between groups") \
	X(T26_FROZEN, "a pending move keeps conflicting changes out") \
	X(T27_PROOF, "a move is undone only if all labels name the source") \
	X(T28_DRAIN, "a deport waits until the nodes have written their logs") \
	X(V160_REFUSED, "the status says why the nodes refuse the step of a relayout") \
	X(V161_APART, "the new mirror of a relayout shares no disk with the other mirrors") \
	X(V163_REPEAT, "a request whose subvolume has gone begins again") \
	X(V151_WHOLE, "a site is detached as a whole") \
	X(V151_START, "a volume that starts leaves its mirror at a detached site out") \
	X(V157_FILL, "a plex that joins a stopped volume is filled before it is read") \
	X(V157_SOURCE, "only a volume without a data plex takes a plex as its content") \
	X(D44_GUARD, "vxconfigd writes no copy on a disk whose lease it has lost") \
	X(R55_STOP, "the I/O of a member without quorum fails when Pacemaker waits for a stop") \
	X(R55_RETURN, "a node that Pacemaker has stopped for lack of quorum gets the time to start again") \
	X(R36_NAME, "the export of a dead disk ends when a new one gets its name") \
	X(R32_SITE, "a host does not wait for the resync of a site that cannot return") \
	X(T14_RESTART, "the restarted vxconfigd of a member need not see all disks") \
	X(T14_NEEDED, "a host with the last up-to-date plex of a volume joins although it misses a disk") \
	X(R56_ALONE, "a vxconfigd that hangs is killed on the only member too") \
	X(V200_LEFT, "a write that needs a snapshot's copy waits on when the host that was cut off leaves") \
	X(T14_NEWEST, "the member that remembers the newest configuration of a disabled group becomes master") \
	X(V77_FULL, "no plex is reattached on a disk that has no room for its heartbeat") \
	X(V55_VIEW, "a failed request waits for the confirmation of an outage also after a long reconfiguration") \
	X(V214_BLIND, "an origin does not wait for a cache that no node reaches") \
	X(D22_RESTARTED, "a member whose vxconfigd has restarted goes on with half of the copies") \
	X(R56_WATCH, "vxclustd kills a daemon that hangs") \
	X(D71_HALF, "half of the copies start a group if all nodes are members") \
	X(D71_REMEMBER, "each of those nodes must remember the group") \
	X(D71_ALL, "no node of the cluster may be missing for that") \
	X(D72_OUTDATED, "a forced import is refused on disks that are known to be out of date") \
	X(D72_CHOSEN, "a chosen side overrides what the nodes remember, also in a disabled group") \
	X(D48_FULL, "a disk without room for its copy counts as one that refuses writes") \
	X(V55_VOLUME, "a volume waits for its last mirror, although other disks of its group are there") \
	X(V7_OUTAGE, "a held write waits for its detach as long as for an outage") \
	X(T45_JOIN, "a group that has a resource is off on a node that joins") \
	X(T45_IMPORT, "such a group is off on all nodes after an import") \
	X(T45_KEEP, "a member keeps its mode of such a group when its vxconfigd has lost its runtime state") \
	X(T46_LATER, "a stored fencing does not clear a lock that was taken after it") \
	X(T22_NEWEST, "the newest configuration decides between labels that disagree") \
	X(T23_WATCH, "only -C takes a group from an owner that is alive") \
	X(T24_IDENTITY, "a host with a new name keeps its groups") \
	X(V24_RESCUE, "the only plex is copied also if its disk refuses a flush") \
	X(V37_REFUSAL, "a disk that refuses writes is detached under either policy") \
	X(V55_MIXED, "a volume on shared disks waits for the SAN, although its group has exported disks") \
	X(V193_SITE, "the slaves read the heartbeats of all disks at the master's site") \
	X(V55_PRIVATE, "a private group waits through an outage") \
	X(V96_GATE, "vxiod uses a disk only while it has the lease") \
	X(V97_FAILING, "a disk that fails its I/O is marked") \
	X(V98_INHERIT, "a new mirror inherits the unreadable sectors") \
	X(V98_READ, "a read of a listed sector fails") \
	X(V98_WRITE, "a write takes a sector off the list before it is acknowledged") \
	X(V86_MIRRORS, "a restore keeps every mirror of the snapshot") \
	X(V92_ROLE, "a snapshot mirror does not count as a mirror that stays") \
	X(V93_SOURCE, "a plex is overwritten only from a source that can be read") \
	X(V93_LENGTH, "a restore keeps the end of the snapshot") \
	X(V100_UNDECIDED, "the mirrors of an old backup wait for a comparison or a choice") \
	X(V118_MERGE, "the plexes of a snapshot return with its own changes undone") \
	X(V130_ORDER, "a snapshot falls back on the plexes of its origin, not on a later restore") \
	X(V131_PRESERVE, "a write waits until every snapshot has the old data") \
	X(V131_RESTORE, "a restore overwrites only what the other snapshots have") \
	X(V132_TABLE, "a copy is in the table on disk before the origin is overwritten") \
	X(V133_LOAD, "a node reads a table that it lacks before the round runs") \
	X(V134_VERIFY, "a read through a link is repeated if its place has changed") \
	X(V134_ACK, "a write waits until the nodes that read know of the copy") \
	X(V135_SWEEP, "a slot is free only if no snapshot needs it") \
	X(V136_INVALID, "an invalid snapshot gives errors") \
	X(V137_OWN, "a refresh also undoes what was written to the snapshot") \
	X(V137_WRITTEN, "the end of a fill keeps the record of an application's writes") \
	X(V138_GUARD, "a command that takes away what a link depends on is refused") \
	X(V141_LINKS, "a volume depends on the source and the store of its link") \
	X(V146_RUNNING, "the forced import of a group that the members still run keeps its snapshots and maps") \
	X(V146_MAJORITY, "a forced import keeps the links only if it has read a majority of the copies") \
	X(V93_FORCE, "-f does not overwrite or remove the last accessible copy") \
	X(V143_COPY, "a cache grows while one of its plexes is being attached or moved") \
	X(V55_ANEW, "a volume that has had an error of its own waits for the end of a later outage") \
	X(V143_FAILING, "a cache grows on its failing disk if no other disk may take it") \
	X(V143_COLUMN, "a column grows on a disk that it shares with another column") \
	X(V143_MISSING, "a detached plex grows on its missing disk") \
	X(V143_SITE, "a new volume gets its mirror at a missing site later") \
	X(V141_STORE, "an implicit cache or a map volume gets the mirrors of its owner") \
	X(V142_POINT, "usesite keeps only the snapshots from before the detach") \
	X(V142_RESTORE, "the snapshots of a volume under restore outlast usesite") \
	X(V142_STORE, "a snapshot is lost if its cache goes back in time without its origin") \
	X(D57_SCAN, "a scan does not wait again for a disk that has been silent") \
	X(D57_COPIES, "a change does not wait for a silent copy once a majority has it") \
	X(D57_HALF, "a change and a view do not wait for silent copies once half of them have answered") \
	X(D57_ALL_NODES, "a late heartbeat starts the clock of its disk on all nodes") \
	X(D20_WITHDRAW, "a write to a copy that has not been sent holds up no view") \
	X(D60_TEST, "a disk that keeps its data under a hole gets none") \
	X(V17_DETACHED, "a STOP does not wait for a late write to a log that is detached") \
	X(V178_KNOWN, "a worker's job leaves out a log that is known to hang") \
	X(R11_OWN_DISK, "a requested reconfiguration waits for a disk inside a host") \
	X(V136_HELD, "a store that waits for the detach of a log does not count as hanging") \
	X(R11_SAN, "no node aborts for a shared disk that hangs for all nodes") \
	X(R11_OWN_PATH, "a node whose own paths hang gives way to the others") \
	X(R11_ALONE, "a node that waits for a disk aborts only for the sake of another member") \
	X(V178_WAIT, "a reconfiguration leaves out a log that hangs") \
	X(R38_RESERVATIONS, "all I/O stops if a fencing may leave the node running") \
	X(R39_SURVEY, "a node stops its I/O when it finds that others have gone on without it") \
	X(V206_SHARED, "with the default setting, a volume that other nodes can write stops") \
	X(V206_LOCAL, "a volume on exported disks stops during a fencing") \
	X(V206_SAN, "a volume on shared disks goes on during a fencing, also in a group with exported disks") \
	X(R57_CLOSE, "a provisional view closes after its last step") \
	X(R57_HALF, "half of the configuration copies shut no node out") \
	X(R57_SHARED, "a node is not shut out of a shared disk") \
	X(R57_UNFENCED, "the volumes outside the scope wait until a node that is shut out is fenced") \
	X(R57_SCOPE, "a provisional view resumes only the volumes of the scope") \
	X(R57_OPEN, "a provisional view grants no first open of an exclusive volume") \
	X(R57_SESSION, "a provisional view begins the sessions of the instant snapshots") \
	X(R58_STALE, "a node that others may have gone on without reads no disabled group") \
	X(V78_IGNORE, "a returning mirror without a proof is copied in full") \
	X(V206_SUSPENDED, "a suspended volume stays so until the next view") \
	X(V206_WINDOW, "a resync's window stays set during a fencing") \
	X(V206_SOURCE, "during a fencing, a shared volume is read from its source") \
	X(V207_EXPIRE, "no wait of a request expires during a fencing") \
	X(V208_CLAIM, "the node that alone can write an origin makes the copies for it") \
	X(V208_MONITOR, "the monitor reads no instant snapshot, unless it is told to") \
	X(V208_SESSION, "a snapshot's coordinator goes on during a fencing") \
	X(V208_ERROR, "an error during a fencing costs no snapshot") \
	X(V208_TARGET, "a full-sized snapshot takes the copies for an origin that goes on") \
	X(R28_RESTARTED, "a member whose vxconfigd has restarted also finds that it was fenced") \
	X(V62_ANEW, "each shortage of a store's pool gets the whole wait") \
	X(V134_IDLE, "a node that has stopped reading a snapshot ceases to be a reader") \
	X(V206_OWN, "the window of a node's own resync ends with its last copy") \
	X(V206_OUTAGE, "a volume that waits out an outage is suspended for a fencing") \
	X(V207_FLUSH, "during a fencing, no flush is sent to disks that have just failed a request") \
	X(V62_SNAPSHOT, "a snapshot waits for space in a full pool as a mirror does") \
	X(T6_SLOW, "a new log on slow disks gets more time, and no view is requested") \
	X(T6_ONCE, "a log that was too slow even then is not tried again") \
	X(D58_SLOW, "a disk that answers slowly stays accessible") \
	X(D58_COPIES, "a change waits for copies that answer slowly") \
	X(V9_REJECTED, "a disk that rejects a hole gets zeroes, and keeps its plex") \
	X(V62_LOG, "a write of the log is repeated in a full pool, however slow its other plex is") \
	X(V62_MAPS, "a full pool does not cost the change maps") \
	X(V173_TURNS, "a node has one hole in flight on a disk") \
	X(V170_GROUP, "the clocks of all hanging disks of a group run together") \
	X(V171_AVOID, "a read goes to a plex whose disks are not late") \
	X(V171_REPEAT, "a late read is repeated on another plex") \
	X(V171_LAST, "a request does not risk its last buffer on a late disk") \
	X(V171_ERROR, "the error of a read that was repeated is still reported") \
	X(V172_LAG, "a disk is not given up for a mirror that is as slow") \
	X(V172_MAPS, "a job on the change maps waits no longer than a write") \
	X(V172_CACHE, "a hanging cache holds up its origin no longer than a mirror") \
	X(V210_ROOM, "copies ahead of a writer leave room in the cache for the writes that wait") \
	X(V210_UNREADABLE, "a copy ahead of a writer that cannot be read is dropped") \
	X(V144_SALVAGE, "a source that cannot be read costs no snapshot") \
	X(V144_LIST, "the target of a copy lists the blocks that its source has lost") \
	X(V144_RESTORE, "a write that needs the failed cache itself costs no snapshot") \
	X(V144_TRIES, "a write to an origin without disks fails, however long each node waits for them") \
	X(V144_REWRITE, "a fill copies what its target lists as lost") \
	X(V144_PROBE, "a snapshot is given up only for a write whose own region answers") \
	X(V145_COST, "a restore that would overflow a cache needs -f") \
	X(V88_FOLLOW, "a command that waits finds its records again after a rename") \
	X(V132_FLUSH, "the copies are flushed before the table names them") \
	X(V132_DURABLE, "the table passes the caches of the disks") \
	X(V131_DISCARD, "a discard copies no old data") \
	X(V136_REFUSED, "a snapshot is not given up while no growth of its cache can commit") \
	X(V136_LOCAL, "the tries of a copy outlast the time in which a node fails its writes untried") \
	X(T26_COPIES, "the master adds no configuration copy during a move between groups") \
	X(V139_LAYERS, "a snapshot of a layered volume covers the parts that wait in its subvolumes") \
	X(V140_OWN, "the changes between two snapshots include what was written to them") \
	X(V94_WARNING, "a volume does not join its snapshot on a disk unsaid") \
	X(V95_FINISH, "the master finishes a refresh or a restore") \
	X(D56_LEASES, "a host that has seen a fork takes no lease on the old side") \
	X(R29_SOON, "a vxclustd with real-time priority is killed soon after it hangs") \
	X(R29_PRIORITY, "a vxclustd without that priority gets more time") \
	X(V143_CLEAR, "a cache that grows has no marks to recover") \
	X(V33_HEAD, "a resize rewrites the maps of a log in one transfer") \
	X(V33_UNSAVED, "a log that gets other regions keeps what the change maps lack") \
	X(V143_SAVE, "a cache that grows does not wait until its maps are saved") \
	X(V117_SECTOR, "a bad sector in the change maps does not block a new log") \
	X(V11_NO_LOG, "a volume without a log reports a failed flush until its plex is detached") \
	X(V14_SECTOR, "a start rewrites an unreadable block of the only log plex") \
	X(V93_SCAN, "the master scans the disks before a command takes a mirror away") \
	X(V93_MEND, "vxmend does not give up the last accessible plex for a missing one") \
	X(D48_MOVE, "a pending move tries a disk again that has refused a write") \
	X(D40_DEPORTED, "a side that was deported can be chosen while the other one disables the group") \
	X(T27_TARGET, "the source of a split keeps its records unless the target has had them") \
	X(D59_RESERVE, "a checkpoint allocates the blocks that the next changes need") \
	X(D59_RETRY, "the master tries again to enable a group whose pool was full") \
	X(V116_OLD, "what the maps say of new space from before a shrink does not count") \
	X(V251_CONTENT, "a verb whose name does not say so overwrites a known signature only with -f") \
	X(V250_USER, "a volume that is open on any node is not shrunk") \
	X(V252_RESTORE, "a write during a restore does not reach the snapshot") \
	X(V253_TIE, "a repair without a majority or a checksum chooses no version") \
	X(V174_CHOSEN, "a repair copies from the plex that the administrator has chosen") \
	X(V174_MAJORITY, "a repair lets the majority of the plexes win") \
	X(V175_DISCARD, "nofmr also distrusts the discards that the maps have recorded") \
	X(V175_HELD, "nofmr copies the grains that the maps call unwritten") \
	X(V220_FOUND, "a verification records a difference before it is repaired") \
	X(V220_LASTS, "a grain counts as changed for as long as its plexes differ") \
	X(V220_EQUAL, "a grain whose plexes are equal again stops counting as changed") \
	X(V220_RECOVERY, "the recovery of a region that was reported as out of sync counts as a change") \
	X(V220_CHECKSUM, "the record of a difference leaves the checksums valid") \
	X(V220_REGIONS, "a log without change maps gets a repair into its FastResync map") \
	X(V221_REPAIRED, "two snapshots in one cache may differ in a shared block that was repaired") \
	X(V221_DIFFERS, "the same while the mirrors of their origin are known to differ") \
	X(V176_GENERATION, "a verification begins a generation for its checksums") \
	X(V176_WRITE, "a checksum counts only while the maps show no write since") \
	X(D39_ERASE, "a disk that a group takes back loses the other side's copy") \
	X(D39_FREE, "a group takes back a disk that the other side of a fork has removed") \
	X(T22_FREE, "a disk without a group has no lock that could stop an import") \
	X(D48_RETRY, "the master tries again to enable a group whose disks refused writes") \
	X(V139_CACHE, "a restore flushes the cache that has the writes to its source") \
	X(V230_JOIN, "a joining node learns who holds a volume") \
	X(D3_UNREADABLE, "a disk stays in use when one block of its label cannot be read") \
	X(V23_NARROW, "a read succeeds if the mirrors have different bad blocks in its range") \
	X(D21_UNREADABLE, "a configuration copy with an unreadable sector is repaired") \
	X(V232_LOSS, "the device is writable before the fencing of its holder has ended") \
	X(V232_ASK, "an open finds the device writable if the holder has just unmounted it") \
	X(V234_FLUSH, "an unmount ends when the devices of the other nodes are writable") \
	X(V234_READ, "a read of an exclusive volume that has just become free returns when the device is writable") \
	X(V235_NEW, "a new volume is exclusive") \
	X(V236_TWO, "a volume that two nodes use does not become exclusive") \
	X(V236_KEEP, "the node that uses a volume has its lease when it becomes exclusive") \
	X(V237_FALLBACK, "a mount that has found the device read-only fails") \
	X(V238_PROTOCOL, "no volume is examined while a node of an earlier release may be away") \
	X(V238_MOUNT, "a writable mount makes a volume of an earlier release exclusive, at any protocol") \
	X(V238_ONCE, "a volume that several nodes were reading stays shared when they have stopped") \
	X(V101_KEEP, "the cached writes of a container reach the volume") \
	X(V101_DIRTY, "no other node gets a volume for which this one has cached writes") \
	X(V240_READ, "new space reads as zeroes before the pass has reached it") \
	X(V240_WRITE, "a write to new space waits for the pass") \
	X(V241_PLEX, "a plex that is detached during the pass lacks the zeroes") \
	X(V241_COLUMN, "a growth zeroes what the subvolumes had beyond the end of their volume") \
	X(V241_AGAIN, "a growth zeroes what was written to blank space before a shrink") \
	X(V242_WAIT, "I/O to blank space waits for its zeroes") \
	X(V241_COARSE, "a growth zeroes the new space under the last coarse bit of the former length") \
	X(V243_MOVE, "a resize that is aborted leaves the log of a volume with blank space as it was") \
	X(V242_FENCING, "the only writer zeroes its blank space by itself during a fencing") \
	X(V243_ERROR, "a write error does not detach the last log of blank space") \
	X(V243_LAST, "nor does the absence of its disk") \
	X(V243_ROLLBACK, "a rollback of its disk does") \
	X(V243_DAMAGE, "a damaged log does not make blank space count as written") \
	X(V243_SECTOR, "a log with a bad block is detached when a merge needs that block") \
	X(V243_LOAD, "a node that can read no log of blank space waits for one") \
	X(V243_STOPPED, "a stopped volume with blank space does not have its logs written anew") \
	X(V244_UNDECIDED, "blank space that has lost its maps is not used") \
	X(V244_IMPORT, "nor is new space after an import that is not trusted") \
	X(V146_RESTORE, "vxconfigrestore keeps the links only from a backup that is known to be the last") \
	X(V243_MARKS, "no mark covers blank space that is not zeroed") \
	X(V244_PLEX, "a pass ends when its volume gets a plex with data") \
	X(V211_FROZEN, "a suspended volume is flushed") \
	X(V211_IDLE, "an idle mirror without a log is flushed") \
	X(V212_READ, "a plex on which a write has failed is not read") \
	X(V212_WINDOW, "no resync copies from such a plex") \
	X(V213_REPORT, "no plex is detached for a connection of an earlier view") \
	X(V213_RETRY, "what has failed for such a connection runs again in the next view") \
	X(V58_HEARTBEAT, "a disk that has lost a heartbeat is a failed disk") \
	X(D25_HEARTBEAT, "a disk that shows less than another lists for it is stale at a start") \
	X(V58_WATCH, "a disk that fails and returns while the view is closed is detached") \
	X(R40_PAUSE, "a node that wakes from a pause starts no write") \
	X(R40_CLOSED, "such a node gets no new lease in a closed view") \
	X(V214_VOTE, "a cache that no node can write loses a mirror, and no snapshot") \
	X(V214_RETURN, "a snapshot waits for the only disk of its cache for a while") \
	X(V214_SOURCE, "an origin that hangs for a while costs no snapshot") \
	X(V214_LINK, "a snapshot waits for the data link to its cache") \
	X(V214_ORIGIN, "a snapshot waits while only a node without the origin reaches its cache") \
	X(V184_FREED, "no node writes to the log of a volume that has been removed") \
	X(V184_LEAVER, "the space of a log is not freed while a node is closing its volume") \
	X(V184_VOTED, "a node that has voted for freeing a log does not begin to close its volume") \
	X(V183_PATH, "a hanging path of the next coordinator costs no snapshot") \
	X(V11_ALL_PATHS, "a node that loses all its paths while it has marks costs no mirror") \
	X(V183_FAMILY, "the stores that one write may need have one coordinator") \
	X(V40_CRASH, "after a crash only the marked regions are copied") \
	X(T35_VOTE, "a node that is cut off refuses no change for the disks that it cannot reach") \
	X(V183_BEGIN, "a session runs only when all its coordinators have opened their stores")

enum mutant {
	MUTANT_NONE,
#define MUTANT_ENUM(name, ...) MUTANT_##name,
	MUTANTS(MUTANT_ENUM)
		MUTANT_COUNT,
	DATA_MUTANTS(MUTANT_ENUM)
		DATA_MUTANT_END,
	LIFE_MUTANTS(MUTANT_ENUM)
#undef MUTANT_ENUM
};

#define VX_MUTANTS
extern enum mutant vx_mutant;
#define MUTANT(name) (vx_mutant == MUTANT_##name)

#endif
