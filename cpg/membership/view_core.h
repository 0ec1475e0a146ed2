/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The inside of the view core, shared by view*.c only. */
#ifndef VX_CPG_VIEW_CORE_H
#define VX_CPG_VIEW_CORE_H

#include "cpg/membership/steps.h"
#include "cpg/membership/view.h"

/* Each state, with what an administrator reads about it. */
#define VIEW_COORDS(X) \
	X(IDLE, "") \
	X(PRESTOP, "the master finishes the changes that have begun") \
	X(HELLO, "the cluster waits for all nodes to suspend their I/O") \
	X(SURVEY, "this node reads the configuration copies") \
	X(FENCE, "the cluster waits for a lost node to be fenced") \
	X(RESURVEY, "this node reads the configuration copies again after the fencing") \
	X(CLAIM, "this node writes to the configuration copies") \
	X(VERIFY, "this node checks that the other node does not go on alone") \
	X(SENT, "this node announces the new list of members")

/*
 * What the coordinator does (R5, R9):
 *
 *   IDLE -> PRESTOP -> HELLO -> SURVEY -> FENCE -> RESURVEY -> CLAIM -> VERIFY -> SENT -> IDLE
 *             (open view)          |   (nobody to fence)        ^ |
 *                                  +----------------------------+ +-> SURVEY (a higher claim)
 *   RESURVEY -> HELLO: another view appeared
 *   SURVEY -> CLAIM: also if the lost members are shut out, for a provisional view (R57)
 *   SURVEY, FENCE -> HELLO: I/O has gone on, and must stop before the claim (R38)
 *   VERIFY: only where two nodes have quorum each (R20); -> HELLO: the other one claims too
 *   any -> IDLE: membership event, another coordinator followed, abort
 */
enum view_coord {
#define VIEW_ENUM(name, text) VC_##name,
	VIEW_COORDS(VIEW_ENUM)
#undef VIEW_ENUM
		VC_COUNT
};

enum view_stop { STOP_NOT, STOP_WAITING, STOP_DONE };

/* What one member of the ring said in its HELLO. */
struct view_hello {
	bool here, member, let_go, ran, io_runs;
	uint32_t protocol;
	uint64_t epoch;
	struct view_member self;
};

/* R22: a fresh node that asked whether it may join. */
struct view_ask {
	struct view_member self;
	enum { ASK_NEW, ASK_LOOKING, ASK_ADMITTED, ASK_REFUSED } state;
	uint64_t token;
};

/* R6: a life that may have to be proven off (view_proof.c). */
struct view_life {
	uint32_t nodeid;
	uint64_t incarnation; /* 0: the other one of two (R20) */
	enum { LIFE_BLIND, LIFE_SEES, LIFE_FENCED } state;
	bool asked; /* the look under way was asked for after it became BLIND */
	bool self_watched; /* Its HELLO said that no earlier fencing of it is pending. */
	uint32_t pending; /* looks in a row at which a fencing of the node was under way */
};

/* R11: how far the present window of silence has come (view_watch.c). */
enum view_mute { MUTE_LISTENING, MUTE_FIRST_ECHO, MUTE_GRACE, MUTE_LAST_ECHO };

enum view_pending { PENDING_NOT, PENDING, PENDING_STUCK };

/* R19: who is to become master, and who asked for it. */
struct view_switch {
	uint32_t by, nodeid; /* 0: nobody */
	uint64_t incarnation;
};

struct view_core {
	enum view_state state;
	uint32_t nodeid;
	struct view_member self;
	int32_t preference;  /* for the next view (R8) */
	uint64_t last_epoch; /* highest epoch ever seen */
	uint64_t tokens;     /* last token given out */

	/* the ring */
	struct view_node node[VX_NODES_MAX]; /* members of the CPG group */
	size_t node_count;
	uint32_t totem[VX_NODES_MAX * 2];
	size_t totem_count;
	struct view_ring cpg_ring, quorum_ring;
	bool have_ring, quorate;
	bool was_without_quorum; /* R55: since its last view, so Pacemaker may have stopped other members */

	/* the view */
	struct view view; /* as installed */
	bool have_view, open, stored, settled;
	bool ran;				   /* it came to the last step once since it joined (R10) */
	bool was_settled;			   /* ... and to its end */
	struct view_leaver left[2 * VX_NODES_MAX]; /* not yet recovered (R10) */
	size_t left_count;
	struct view_leaver
		word[2 * VX_NODES_MAX]; /* who said LEAVE, how; until it is out of the view */
	size_t word_count;
	bool reconf_wanted; /* a new view was asked for */
	bool upgrade_wanted; /* R21: the next view runs the highest protocol of all members */

	struct view_switch switch_asked; /* as the stream says; all members know it */
	struct view_switch switching; /* the master's: to be done, or being done in switch_round */
	uint32_t switch_round;

	/* who wants to join (R22) */
	struct view_ask ask[VX_NODES_MAX];
	size_t ask_count;
	bool member_speaks;	       /* this fresh node leaves it to the members to begin */
	uint32_t may_pass_ms;	       /* refused, and it may pass in that time: try again */

	/* whom I follow (R3) */
	bool following, given_up; /* it hangs, or quorum went: its NEWVIEW counts still */
	uint32_t follow_nodeid, follow_pid, follow_round;
	uint64_t follow_epoch;
	enum view_stop stop;
	uint64_t stop_token;
	enum view_io io; /* R38: what the stops since the last settled view may have left running */
	bool has_gone_on; /* R57: the provisional view has resumed its volumes, and nothing has stopped them */
	bool hello_sent; /* in this round */
	bool hello_said; /* since it joins */

	/* coordinating (R5) */
	enum view_coord coord;
	uint32_t round;
	uint64_t coord_token;
	struct view_hello hello[VX_NODES_MAX]; /* by index in node[] */
	struct view_leaver
		gone[4 * VX_NODES_MAX]; /* everybody known to have left: own, HELLOs, durable */
	size_t gone_count;
	uint64_t max_epoch, survey_epoch;
	bool surveyed;
	bool coord_failed; /* its last survey or claim did */
	bool can_shut_out; /* R57: as the survey has said */
	bool shut_out_failed; /* in this round */

	/* two_node (R20) */
	uint32_t peer; /* the other node; 0: a majority is needed */
	bool contested;
	uint64_t own_claim[2]; /* the last ones of this process */
	uint64_t known_claim[VX_OPEN_CLAIMS_MAX]; /* open ones that the survey of this round showed; 0: none */
	struct view next;      /* the view being made */

	/* who is off (R6) */
	struct view_life life[5 * VX_NODES_MAX + 1];
	struct view_past past[VX_PAST_MAX]; /* the latest first */
	size_t life_count;
	uint64_t look_token; /* 0: none is under way */
	bool apart;	     /* the fencer may have missed what others began */
	bool look_apart;     /* ... and the look under way mends that */
	bool look_waits, look_failed;
	bool ask_due; /* Pacemaker is asked after the next look */

	/* who waits for whom (R11) */
	bool busy;
	enum view_mute mute;
	uint32_t stall_ms; /* that Corosync tolerates */
	bool heard[VX_NODES_MAX];     /* by index in node[]: since others began to wait */
	bool disks_hang[VX_NODES_MAX]; /* by index in view.member[]: as its last BUSY has said */
	uint32_t asked[VX_NODES_MAX]; /* Pacemaker was asked to fence these since the last change */
	size_t asked_count;

	/* steps 3 to 6 */
	enum step step;
	uint64_t step_token;	   /* of STORE before the first one */
	uint64_t done[STEP_COUNT]; /* bit = index in view.member */

	/* leaving, aborting */
	uint64_t leave_token;
	bool let_go; /* vxiod has no shared volumes any more */
	bool leave_ready, leave_decided; /* decided: nothing new begins here; it stops, and goes */
	bool leave_closes; /* the last one: it is writing "no members" */
	bool left_behind;  /* it aborts because of R14 */
	bool leave_said;   /* LEAVE(clean) is in the stream */
	uint32_t ready[VX_NODES_MAX]; /* members of this view that are, in the order of the stream */
	size_t ready_count;
	bool leave_unclean; /* as LEAVE(aborted), for what this node wrote needs recovery */
	char reason[VX_REASON_MAX];
};

/* view_util.c */
struct view_effect *view_fx(struct view_effects *fx, enum view_effect_type type);
void view_fx_timer(struct view_effects *fx, enum view_timer timer, uint32_t delay_ms);
void view_fx_timer_cancel(struct view_effects *fx, enum view_timer timer);
void view_fx_mark(struct view_effects *fx, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
struct view_packet *view_fx_send(struct view_core *core, struct view_effects *fx,
				 enum view_packet_type type);
uint64_t view_token(struct view_core *core);
bool view_ring_equal(const struct view_ring *a, const struct view_ring *b);
bool view_in_totem(const struct view_core *core, uint32_t nodeid);
int view_node_index(const struct view_core *core, uint32_t nodeid, uint32_t pid);
void view_leaver_add(struct view_leaver *list, size_t *count, size_t max,
		     const struct view_leaver *leaver);
const struct view_leaver *view_leaver_find(const struct view_leaver *list, size_t count,
					   uint32_t nodeid, uint64_t incarnation);
bool view_outdated(const struct view_core *core, const struct view_member *durable, size_t count);
const char *view_coord_text(enum view_coord coord);
/* A view must always hold this; an assert of the whole core after each event. */
void view_check(const struct view_core *core);

/* view_leave.c */
void view_state_set(struct view_core *core, enum view_state state);
void view_abort(struct view_core *core, struct view_effects *fx, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
void view_gone(struct view_core *core, struct view_effects *fx, enum view_how how);
void view_join_end(struct view_core *core, struct view_effects *fx);
bool view_is_left_behind(const struct view_core *core, const struct view_packet *packet);
void view_on_leave(struct view_core *core, const char *reason, struct view_effects *fx);
void view_on_ready(struct view_core *core, const struct view_packet *packet);
/* Leaves, if all that it waits for has come. */
void view_leave_try(struct view_core *core, struct view_effects *fx);
void view_on_leave_cancel(struct view_core *core, struct view_effects *fx);
void view_on_left(struct view_core *core, const struct view_event *event, struct view_effects *fx);
void view_on_closed(struct view_core *core, const struct view_event *event);
/* R13: "aborted" is the word of a node whose I/O is proven to be over. Another one leaves without the
 * word, and asks to be fenced. */
void view_abort_end(struct view_core *core, struct view_effects *fx, bool proven);
void view_on_aborted(struct view_core *core, const struct view_event *event,
		     struct view_effects *fx);
void view_on_leave_packet(struct view_core *core, const struct view_packet *packet,
			  struct view_effects *fx);

/* view.c */
void view_unfollow(struct view_core *core);
bool view_quorum_lost(const struct view_core *core);
void view_freeze(struct view_core *core, struct view_effects *fx);
/* Gate shut and nothing in flight, asked once until the next view resumes (R4). */
void view_stop_begin(struct view_core *core, struct view_effects *fx);
/* R38: stops again if more than that may be running. */
void view_limit_io(struct view_core *core, enum view_io io, struct view_effects *fx);
/* R57: closes a provisional view that has settled. The volumes that it has resumed go on. */
void view_await_fencing(struct view_core *core, struct view_effects *fx);
bool view_is_master(const struct view_core *core);

/* view_switch.c */
/* Tells the others, if they know it otherwise, whether this node wants to leave, and whether it is ready to. */
void view_leaving_tell(struct view_core *core, struct view_effects *fx);
void view_on_leaving_packet(struct view_core *core, const struct view_packet *packet);
void view_on_setmaster(struct view_core *core, uint32_t nodeid, struct view_effects *fx);
void view_on_setmaster_packet(struct view_core *core, const struct view_packet *packet,
			      struct view_effects *fx);
void view_on_refused(struct view_core *core, const struct view_packet *packet,
		     struct view_effects *fx);
/* The master's vxconfigd says no. */
void view_switch_refuse(struct view_core *core, const char *reason, struct view_effects *fx);
/* Who becomes master in the round that I coordinate; 0: R8 decides. */
uint32_t view_switch_master(const struct view_core *core);

/* view_admit.c */
void view_ask_send(struct view_core *core, struct view_effects *fx);
void view_on_ask(struct view_core *core, const struct view_packet *packet, struct view_effects *fx);
void view_on_refuse(struct view_core *core, const struct view_packet *packet,
		    struct view_effects *fx);
void view_on_admitted(struct view_core *core, const struct view_event *event,
		      struct view_effects *fx);
void view_refuse_protocol(struct view_core *core, const struct view_member *joiner,
			  uint32_t protocol, struct view_effects *fx);
void view_admit_heard(struct view_core *core, const struct view_packet *packet,
		      struct view_effects *fx);
void view_admit_left(struct view_core *core, const struct view_event *event);
void view_admit_forget(struct view_core *core);
void view_admit_consider(struct view_core *core, struct view_effects *fx);
bool view_admit_awaits(const struct view_core *core, uint64_t token);
/* Is there a fresh node to make a view for? */
bool view_admit_any(const struct view_core *core);

/* view_install.c */
void view_on_newview(struct view_core *core, const struct view_packet *packet,
		     struct view_effects *fx);
void view_on_step_done(struct view_core *core, const struct view_packet *packet,
		       struct view_effects *fx);
void view_on_stored(struct view_core *core, const struct view_event *event,
		    struct view_effects *fx);
void view_on_stepped(struct view_core *core, const struct view_event *event,
		     struct view_effects *fx);

/* view_watch.c */
void view_watch(struct view_core *core, struct view_effects *fx);
void view_watch_begin(struct view_core *core, struct view_effects *fx);
void view_watch_heard(struct view_core *core, const struct view_packet *packet,
		      struct view_effects *fx);
void view_ask_fence(struct view_core *core, struct view_effects *fx, uint32_t nodeid, bool fencer);
void view_watch_timer(struct view_core *core, enum view_timer timer, struct view_effects *fx);

/* view_proof.c */
void view_proof(struct view_core *core, struct view_effects *fx);
void view_proof_add(struct view_core *core, uint32_t nodeid, uint64_t incarnation);
/* Returns true if an installed view has listed it as a proven leaver. */
bool view_life_is_past(const struct view_core *core, uint32_t nodeid, uint64_t incarnation);
bool view_proof_fenced(const struct view_core *core, uint32_t nodeid, uint64_t incarnation);
/* Was a fencing told of this process's node? */
bool view_proof_told(const struct view_core *core, uint32_t nodeid, uint32_t pid);
/* Was a fencing of the node under way at the last look? Stuck is said once in VX_FENCE_STUCK_MS. */
enum view_pending view_proof_pending(struct view_core *core, uint32_t nodeid);
/* Returns true if this member knows that no fencing from before its incarnation is pending. */
bool view_proof_watches_self(const struct view_core *core);
void view_proof_install(struct view_core *core);
void view_proof_hello(struct view_core *core, const struct view_packet *packet);
void view_proof_peer(struct view_core *core);
void view_on_looked(struct view_core *core, const struct view_event *event,
		    struct view_effects *fx);
void view_on_fenced(struct view_core *core, uint32_t nodeid, struct view_effects *fx);

/* view_build.c */
/* Did it say HELLO? incarnation 0: any. */
bool view_coord_present(const struct view_core *core, uint32_t nodeid, uint64_t incarnation);
/* R6: is it proven that this leaver's I/O is over? */
bool view_coord_proven(const struct view_core *core, const struct view_leaver *leaver);
/* Returns how many of those that have said HELLO have reached the last step of a view. */
size_t view_coord_survivors(const struct view_core *core);
void view_coord_build(struct view_core *core); /* into core->next */
/* R21: who said HELLO and cannot be in the view that was built is told so. */
void view_coord_refuse(struct view_core *core, struct view_effects *fx);
bool view_protocol_fits(const struct view_member *member, uint32_t protocol);
/* Did it say HELLO without volumes? */
bool view_coord_let_go(const struct view_core *core, const struct view_member *member);

/* view_coord.c */
bool view_coord_may(const struct view_core *core);
bool view_coord_needed(const struct view_core *core);
/* Looks whether somebody must begin and when (R9); sets or clears the timer. */
void view_coord_consider(struct view_core *core, struct view_effects *fx);
void view_coord_begin(struct view_core *core, struct view_effects *fx);
void view_coord_cancel(struct view_core *core, struct view_effects *fx);
/* R3: my RSTART counts after all: another one's before it in the stream ended my round. */
void view_coord_followed(struct view_core *core, uint32_t round);
void view_coord_prestopped(struct view_core *core, const struct view_event *event,
			   struct view_effects *fx);
void view_coord_hello(struct view_core *core, const struct view_packet *packet,
		      struct view_effects *fx);
void view_coord_surveyed(struct view_core *core, const struct view_event *event,
			 struct view_effects *fx);
/* Who is still to be fenced? Goes on if nobody is. */
void view_coord_judge(struct view_core *core, struct view_effects *fx);
void view_coord_claimed(struct view_core *core, const struct view_event *event,
			struct view_effects *fx);
void view_coord_poll(struct view_core *core, struct view_effects *fx);
/* Asks Pacemaker to fence whose proof is awaited, after a look. */
void view_coord_ask(struct view_core *core, struct view_effects *fx);

#endif
