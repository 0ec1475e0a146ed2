// SPDX-License-Identifier: GPL-2.0-or-later
/* A daemon made of base/ alone, through log rotation, the OOM score, and full or read-only disks.
 */
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <sched.h>
#include <signal.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>

#include "base/audit.h"
#include "base/process/daemon.h"
#include "base/errors.h"
#include "base/log.h"
#include "base/loop.h"
#include "base/process/oom.h"
#include "tests/unit/lib/suite.h"
#include "tests/unit/lib/temp.h"

#define NAME "sample"
#define LOG_FILE "log/vxha/" NAME ".log"
#define WAIT_MS 20000

static char directory[TEMP_PATH_MAX];
static pid_t daemon_pid;
static int answers[2]; /* the daemon writes a byte when it is ready, and after each SIGUSR1 */

static void use_directory(const char *variable, const char *below)
{
	char path[2 * TEMP_PATH_MAX];

	snprintf(path, sizeof(path), "%s/%s", directory, below);
	setenv(variable, path, 1);
}

/* run/ and log/ are small file systems of the test's own mount namespace. */
static void setup(void)
{
	temp_folder_enter(directory, "VXHA_STATE_DIR");
	ck_assert_int_eq(unshare(CLONE_NEWNS), 0);
	ck_assert_int_eq(mount("none", "/", NULL, MS_REC | MS_PRIVATE, NULL), 0);
	ck_assert_int_eq(mount("tmpfs", "/dev/shm", "tmpfs", 0, NULL), 0);
	ck_assert_int_eq(mkdir("run", 0755) | mkdir("log", 0755), 0);
	ck_assert_int_eq(mount("tmpfs", "run", "tmpfs", 0, "size=16k"), 0);
	ck_assert_int_eq(mount("tmpfs", "log", "tmpfs", 0, "size=16k"), 0);
	use_directory("VXHA_RUN_DIR", "run");
	use_directory("VXHA_LOG_DIR", "log/vxha");
	ck_assert_int_eq(pipe(answers), 0);
}

static void kill_daemon(void)
{
	if (daemon_pid > 0) {
		kill(daemon_pid, SIGKILL);
		waitpid(daemon_pid, NULL, 0);
		daemon_pid = 0;
	}
}

static void teardown(void)
{
	kill_daemon();
	umount2("run", MNT_DETACH);
	umount2("log", MNT_DETACH);
	temp_folder_remove(directory);
}

static void answer(char byte)
{
	if (write(answers[1], &byte, 1) != 1) {
		_exit(1);
	}
}

static void on_request(void *ctx, int)
{
	int *count = ctx;

	log_info("request %d", ++*count);
	answer('+');
}

[[noreturn]] static void serve(void)
{
	struct daemon *daemon;
	struct loop *loop;
	pid_t other;
	int count = 0, rc;

	prctl(PR_SET_PDEATHSIG, SIGKILL);
	rc = daemon_start(NAME, true, &daemon, &other);
	if (rc != 0 || log_start(NAME, false, false) != 0 || loop_create(&loop) != 0 ||
	    loop_signal_add(loop, SIGUSR1, on_request, &count) != 0 || daemon_ready(daemon) != 0) {
		answer(rc == -VX_E_BUSY ? 'b' : '-');
		_exit(1);
	}
	answer('+');
	loop_run(loop);
	_exit(0);
}

static char next_answer(void)
{
	struct pollfd wait = { .fd = answers[0], .events = POLLIN };
	char byte = '?';

	ck_assert_msg(poll(&wait, 1, WAIT_MS) == 1, "the daemon does not answer");
	ck_assert_int_eq(read(answers[0], &byte, 1), 1);
	return byte;
}

static void start_daemon(void)
{
	daemon_pid = fork();
	if (daemon_pid == 0) {
		serve();
	}
	ck_assert_int_eq(next_answer(), '+');
}

static void request(void)
{
	kill(daemon_pid, SIGUSR1);
	ck_assert_int_eq(next_answer(), '+');
}

static bool file_has(const char *path, const char *text)
{
	char content[16384];
	int fd = open(path, O_RDONLY);
	ssize_t length;

	if (fd < 0) {
		return false;
	}
	length = read(fd, content, sizeof(content));
	close(fd);
	return length > 0 && memmem(content, (size_t)length, text, strlen(text)) != NULL;
}

static void await_text(const char *path, const char *text)
{
	for (int waited_ms = 0; !file_has(path, text); waited_ms += 5) {
		ck_assert_msg(waited_ms < WAIT_MS, "%s does not have '%s'", path, text);
		usleep(5000);
	}
}

static void fill(const char *path)
{
	static const char block[512];
	int fd = open(path, O_WRONLY | O_CREAT, 0600);

	ck_assert_int_ge(fd, 0);
	while (write(fd, block, sizeof(block)) > 0) {
	}
	ck_assert_int_eq(errno, ENOSPC);
	close(fd);
}

static void remount(const char *path, unsigned long flags)
{
	ck_assert_int_eq(mount(NULL, path, NULL, MS_REMOUNT | flags, NULL), 0);
}

TEST_CASE("all", .setup = setup, .teardown = teardown, .timeout_s = 60);

START_TEST(sighup_reopens_the_log)
{
	start_daemon();
	request();
	await_text(LOG_FILE, "request 1");
	ck_assert_int_eq(rename(LOG_FILE, LOG_FILE ".1"), 0);
	kill(daemon_pid, SIGHUP);
	await_text(LOG_FILE, "reopened");
	request();
	await_text(LOG_FILE, "request 2");
	ck_assert(!file_has(LOG_FILE ".1", "request 2"));
}
END_TEST

/* The audit file is opened for each entry, so its rotation needs no signal. */
START_TEST(the_audit_file_can_be_rotated)
{
	char before[] = "before", after[] = "after";
	Vx__Author author = VX__AUTHOR__INIT;
	Vx__Audit entry = VX__AUDIT__INIT;

	entry.author = &author;
	author.command_line = before;
	ck_assert_int_eq(audit_write(NAME, &entry), 0);
	ck_assert_int_eq(rename("audit." NAME, "rotated"), 0);
	author.command_line = after;
	ck_assert_int_eq(audit_write(NAME, &entry), 0);
	ck_assert(file_has("audit." NAME, after) && !file_has("audit." NAME, before));
	ck_assert(file_has("rotated", before) && !file_has("rotated", after));
}
END_TEST

START_TEST(a_failed_reopen_loses_no_line)
{
	start_daemon();
	ck_assert_int_eq(rename("log/vxha", "log/away"), 0);
	kill(daemon_pid, SIGHUP);
	await_text("log/away/" NAME ".log", "reopened");
	ck_assert_int_eq(mkdir("log/vxha", 0750), 0);
	request();
	await_text(LOG_FILE, "request 1");
}
END_TEST

/* To open a FIFO without a reader hangs, as any call on a dead disk does. */
START_TEST(a_hung_log_holds_nothing_up)
{
	start_daemon();
	ck_assert_int_eq(unlink(LOG_FILE) | mkfifo(LOG_FILE, 0600), 0);
	for (int i = 0; i < 3; i++) {
		kill(daemon_pid, SIGHUP);
		request();
	}
}
END_TEST

START_TEST(it_starts_and_runs_on_full_disks)
{
	fill("run/filler");
	fill("log/filler");
	start_daemon();
	ck_assert_int_eq(daemon_running(NAME), daemon_pid);
	request();
	ck_assert_int_eq(unlink("log/filler"), 0);
	request();
	await_text(LOG_FILE, "request 2");
}
END_TEST

START_TEST(it_starts_again_on_read_only_disks)
{
	pid_t second;

	start_daemon();
	kill_daemon();
	ck_assert_int_eq(unlink(LOG_FILE) | rmdir("log/vxha"), 0);
	remount("run", MS_RDONLY);
	remount("log", MS_RDONLY);
	start_daemon();
	ck_assert_int_eq(daemon_running(NAME), daemon_pid);
	second = fork();
	if (second == 0) {
		serve();
	}
	ck_assert_int_eq(next_answer(), 'b');
	waitpid(second, NULL, 0);
	remount("log", 0);
	ck_assert_int_eq(mkdir("log/vxha", 0750), 0);
	request();
	await_text(LOG_FILE, "request 1");
}
END_TEST

static bool set_own_score(const char *score)
{
	int fd = open("/proc/self/oom_score_adj", O_WRONLY);
	bool done;

	ck_assert_int_ge(fd, 0);
	done = write(fd, score, strlen(score)) > 0;
	close(fd);
	return done;
}

/* A container may lack CAP_SYS_RESOURCE. The daemon then goes as low as it may, and says so. */
START_TEST(the_oom_killer_is_kept_away)
{
	bool allowed = set_own_score("-1000"), zero_allowed = set_own_score("0");
	char score[64];

	ck_assert(set_own_score("1000"));
	start_daemon();
	snprintf(score, sizeof(score), "/proc/%d/oom_score_adj", (int)daemon_pid);
	if (allowed) {
		ck_assert(file_has(score, "-1000"));
	} else {
		await_text(LOG_FILE, "needs CAP_SYS_RESOURCE");
		ck_assert(file_has(score, "1000") != zero_allowed);
	}
	if (zero_allowed) {
		ck_assert_int_eq(oom_unprotect(getpid()), 0);
		ck_assert(!file_has("/proc/self/oom_score_adj", "1000"));
	}
}
END_TEST

static struct daemon *rival;

static void rival_start(void)
{
	pid_t pid = 0;

	if (rival == NULL) {
		ck_assert_int_eq(daemon_start("contested", true, &rival, &pid), 0);
	}
}

/* vxconfigd -k needs this answer when vxclustd starts a vxconfigd at the same moment. */
START_TEST(the_caller_learns_that_a_rival_took_the_lock_during_the_fork)
{
	const pid_t caller = getpid();
	struct daemon *daemon = NULL;
	pid_t pid = 0;

	ck_assert_int_eq(pthread_atfork(rival_start, NULL, NULL), 0);
	ck_assert_int_eq(daemon_start("contested", false, &daemon, &pid), -VX_E_BUSY);
	ck_assert_int_eq(getpid(), caller);
	daemon_end(rival);
}
END_TEST

static int wait_in_vfork(void *)
{
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	return pause();
}

/* R29: on request the child waits as it would for the start of a program from a hanging disk. */
START_TEST(only_a_realtime_process_that_the_kernel_does_not_hold_is_prompt)
{
	static alignas(16) char stack[1 << 16];
	const struct sched_param lowest = { .sched_priority = 1 };
	int request[2];
	char byte = 0;

	ck_assert_int_eq(pipe(request), 0);

	const pid_t child = fork();

	if (child == 0) {
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		_exit(read(request[0], &byte, 1) != 1 ||
		      clone(wait_in_vfork, stack + sizeof(stack), CLONE_VFORK, NULL) < 0);
	}
	ck_assert(daemon_may_be_held_up(0) && daemon_may_be_held_up(child));
	if (sched_setscheduler(child, SCHED_RR | SCHED_RESET_ON_FORK, &lowest) == 0) {
		while (daemon_may_be_held_up(child)) {
			usleep(1000);
		}
		ck_assert_int_eq(write(request[1], &byte, 1), 1);
		while (!daemon_may_be_held_up(child)) {
			usleep(1000);
		}
	}
	ck_assert_int_eq(kill(child, SIGKILL), 0);
	ck_assert_int_eq(waitpid(child, NULL, 0), child);
}
END_TEST
