/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vxclustadm's options, verbs and numbered messages. */
#ifndef VX_AGENT_ADM_H
#define VX_AGENT_ADM_H

#include <stdbool.h>

struct adm_options {
	const char *fenced;	     /* NULL: no node */
	const char *private_group;   /* NULL: not given */
	bool verbose, json, cancel, serve, stop, shared, dry_run, opens, disks, yields, force;
	const char *dgid;	     /* NULL: not given */
	const char *read, *except;   /* lists of volumes; NULL: not given */
	unsigned int join_timeout_s; /* 0: vxclustd's own */
	unsigned int timeout_s;	     /* 0: no limit */
};

/*
 * A verb gets the words after its name, count of them, and returns the exit code. It has printed
 * its own errors.
 */
typedef int adm_verb_fn(const struct adm_options *options, int count, char **word);

/* X(name, number, format): printed as "vxha vxclustadm ERROR V-80-2-NUMBER text". */
#define ADM_MESSAGES(X) \
	X(USAGE, 2001, "%s (vxclustadm --help shows how it is used)") \
	X(NOT_RUNNING, 2002, \
	  "vxclustd is not running on this node. The cluster resource starts it: " \
	  "crm_mon -1 shows its state") \
	X(PERMISSION, 2003, \
	  "permission denied: daemons talk to root and members of group vxha only") \
	X(NOT_ANSWERING, 2004, "no answer from vxclustd: %s") \
	X(START, 2005, "this node did not join the cluster: %s") \
	X(STOP, 2006, "this node did not leave the cluster: %s") \
	X(STOP_CANCELLED, 2007, "leaving was cancelled: this node stays in the cluster") \
	X(STOP_WAITING, 2008, \
	  "this node still waits after %u s; the leave stays pending (vxclustadm stopnode --cancel cancels it)") \
	X(ABORT, 2009, "the abort of this node failed: %s") \
	X(ENDED, 2010, "vxclustd ended before it answered") \
	X(PREFERENCE, 2011, "preference not changed: %s") \
	X(NO_FENCER, 2013, \
	  "Pacemaker's fencer does not run on this node, or does not answer this user: " \
	  "root and members of group haclient may ask it") \
	X(DAEMON_STAYS, 2014, "%s (process %d) cannot be ended: %s") \
	X(NO_MEMORY, 2015, "out of memory") \
	X(START_LATE, 2016, \
	  "this node did not join the cluster within %u s (%s); the join of an earlier startnode continues: " \
	  "`vxclustadm stopnode` cancels it") \
	X(NO_IOD, 2017, "vxiod is not running on this node: it serves no volume") \
	X(IOD_MUTE, 2018, "no answer from vxiod: %s") \
	X(SETMASTER, 2019, "node %s was not made master: %s") \
	X(REINIT, 2021, "the node list was not read again: %s") \
	X(SETMASTER_LOST, 2020, \
	  "vxclustd of this node ended before it answered; run vxclustadm nidmap on another node to see whether node " \
	  "%s is master") \
	X(NODE_UNKNOWN, 2022, \
	  "node %s: the cluster has no node of that name or id (vxclustadm nidmap shows them)") \
	X(STOP_NEEDED, 2024, \
	  "this node stays in the cluster: after %u s other nodes still need its exported disks (--force leaves anyway)") \
	X(STOP_YIELDS, 2025, \
	  "this node stays in the cluster: other nodes need its exported disks, and Pacemaker has work that waits for this stop") \
	X(MAY_NOT_STOP, 2026, "this node should not be stopped now: %s (--timeout SECONDS waits)") \
	X(STOP_HANGS, 2027, \
	  "this node stays in the cluster: after %u s a disk has still not answered its I/O; restore the path, or fence the node") \
	X(STOP_HANG_YIELDS, 2028, \
	  "this node stays in the cluster until a disk has answered its I/O, and Pacemaker should not wait for that") \
	X(NOT_STORED, 2055, "cannot store %s in %s: %s; as root, make that directory writable and run vxclustadm refresh") \
	X(COVERAGE_CIB, 2040, "cannot read Pacemaker's configuration: %s") \
	X(COVERAGE_DISKS, 2041, "cannot get the list of disks from vxconfigd: %s") \
	X(COVERAGE_UNKNOWN, 2042, "device %s is not known on this node (vxdisk list shows the devices)") \
	X(COVERAGE_COROSYNC, 2043, "cannot read the cluster's name and nodes from Corosync") \
	X(REPORT, 2050, "Pacemaker has not taken the failure of resource %s, so its next monitor will find it: %s") \
	X(REPORT_RUNNING, 2051, "Pacemaker has not recorded a start of resource %s, so the next edit may restart it: %s") \
	X(OUTPUT, 2023, "cannot write the output: %s")

enum adm_message {
#define ADM_MESSAGE_ENUM(name, number, format) ADM_##name,
	ADM_MESSAGES(ADM_MESSAGE_ENUM)
#undef ADM_MESSAGE_ENUM
};

/* Prints the message on stderr and returns the exit code 1. */
int adm_error(enum adm_message message, ...);

#endif
