// SPDX-License-Identifier: GPL-2.0-or-later
/* The life of a daemon. */
#include "base/process/daemon.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <systemd/sd-daemon.h>
#include <unistd.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/process/oom.h"
#include "base/paths.h"
#include "base/proto.h"

#define DAEMON_READY '\0' /* never part of a text */
#define DAEMON_BUSY_STATUS 125 /* of a child that has lost the lock to another daemon */

struct daemon {
	int pid_fd;
	int parent_fd; /* -1: foreground, or told already */
	int oom_error; /* reported once the log is there */
	char path[PATH_MAX];
};

static void daemon_pid_path(const char *name, char *out, size_t size)
{
	snprintf(out, size, "%s/%s.pid", path_run_dir(), name);
}

pid_t daemon_running(const char *name)
{
	char path[PATH_MAX];
	struct flock lock = { .l_type = F_WRLCK, .l_whence = SEEK_SET };

	daemon_pid_path(name, path, sizeof(path));

	int fd = open(path, O_RDONLY | O_CLOEXEC);

	if (fd < 0) {
		return 0;
	}

	int rc = fcntl(fd, F_GETLK, &lock);

	close(fd);
	return rc == 0 && lock.l_type != F_UNLCK ? lock.l_pid : 0;
}

bool daemon_died(const char *name)
{
	char path[PATH_MAX];

	daemon_pid_path(name, path, sizeof(path));
	return access(path, F_OK) == 0 && daemon_running(name) == 0;
}

/* The parent: passes on what the daemon says, and its fate. */
static void daemon_parent_wait(int fd, pid_t child)
{
	char text[1024];
	ssize_t length;
	bool ready = false;
	int status;

	while ((length = read(fd, text, sizeof(text))) > 0 || (length < 0 && errno == EINTR)) {
		for (ssize_t i = 0; i < length; i++) {
			if (text[i] == DAEMON_READY) {
				ready = true;
			} else if (!ready) {
				fputc(text[i], stderr);
			}
		}
		if (ready) {
			_exit(0);
		}
	}
	if (waitpid(child, &status, 0) != child || !WIFEXITED(status) || WEXITSTATUS(status) == 0) {
		_exit(1);
	}
	if (WEXITSTATUS(status) != DAEMON_BUSY_STATUS) {
		_exit(WEXITSTATUS(status));
	}
}

static int daemon_background(int *out_parent_fd)
{
	int pipe_fd[2];

	if (pipe2(pipe_fd, O_CLOEXEC) != 0) {
		return -errno;
	}

	pid_t child = fork();

	if (child < 0) {
		return -errno;
	}
	if (child > 0) {
		close(pipe_fd[1]);
		daemon_parent_wait(pipe_fd[0], child); /* It returns only if another daemon was quicker. */
		close(pipe_fd[0]);
		return -VX_E_BUSY;
	}
	close(pipe_fd[0]);
	setsid();
	*out_parent_fd = pipe_fd[1];

	int null_fd = open("/dev/null", O_RDWR);

	if (null_fd >= 0) {
		dup2(null_fd, STDIN_FILENO);
		dup2(null_fd, STDOUT_FILENO);
		dup2(null_fd, STDERR_FILENO);
		if (null_fd > STDERR_FILENO) {
			close(null_fd);
		}
	}
	return chdir("/") == 0 ? 0 : -errno;
}

/*
 * A daemon that is started again on a read-only /run finds its old pid file. It can only get a read
 * lock, which daemon_running() sees as well, and has to look for another holder itself.
 */
static int daemon_lock_read_only(struct daemon *daemon, pid_t *out_pid)
{
	struct flock own = { .l_type = F_RDLCK, .l_whence = SEEK_SET };
	struct flock other = { .l_type = F_WRLCK, .l_whence = SEEK_SET };
	bool locked;

	daemon->pid_fd = open(daemon->path, O_RDONLY | O_CLOEXEC);
	if (daemon->pid_fd < 0) {
		return -EROFS;
	}
	locked = fcntl(daemon->pid_fd, F_SETLK, &own) == 0;
	if (fcntl(daemon->pid_fd, F_GETLK, &other) == 0 && other.l_type == F_UNLCK && locked) {
		return 0;
	}
	*out_pid = other.l_pid;
	close(daemon->pid_fd);
	return -VX_E_BUSY;
}

static int daemon_lock(struct daemon *daemon, pid_t *out_pid)
{
	struct flock lock = { .l_type = F_WRLCK, .l_whence = SEEK_SET };

	daemon->pid_fd = open(daemon->path, O_RDWR | O_CREAT | O_CLOEXEC, 0644);
	if (daemon->pid_fd < 0) {
		return errno == EROFS ? daemon_lock_read_only(daemon, out_pid) : -errno;
	}
	if (fcntl(daemon->pid_fd, F_SETLK, &lock) != 0) {
		int error = errno;

		if (fcntl(daemon->pid_fd, F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK) {
			*out_pid = lock.l_pid;
		}
		close(daemon->pid_fd);
		return error == EACCES || error == EAGAIN ? -VX_E_BUSY : -error;
	}
	/* The lock names the daemon. The text is for people, and a full /run may have no room for it. */
	if (ftruncate(daemon->pid_fd, 0) == 0) {
		dprintf(daemon->pid_fd, "%d\n", getpid());
	}
	return 0;
}

/* To whoever starts it; the background has no stderr of its own. */
static void daemon_say(const struct daemon *daemon, const char *name, const char *where, int error)
{
	int fd = daemon->parent_fd >= 0 ? daemon->parent_fd : STDERR_FILENO;

	if (error != -VX_E_BUSY) {
		dprintf(fd, "%s: cannot start: %s: %s%s\n", name, where, vx_strerror(error),
			geteuid() != 0 ? ": it has to be started by root" : "");
	}
}

int daemon_start(const char *name, bool foreground, struct daemon **out_daemon, pid_t *out_pid)
{
	struct daemon *daemon = record_alloc(1, sizeof(*daemon));
	const char *where;
	int rc;

	signal(SIGPIPE, SIG_IGN);
	signal(SIGXFSZ, SIG_IGN); /* a log file at its limit is a failed write, as on a full disk */
	signal(SIGHUP, SIG_IGN);  /* until the main loop takes it */
	daemon->parent_fd = -1;
	daemon_pid_path(name, daemon->path, sizeof(daemon->path));
	rc = path_make_dirs(&where);
	if (rc == 0) {
		where = daemon->path;
		*out_pid = daemon_running(name);
		rc = *out_pid != 0 ? -VX_E_BUSY : 0; /* before the fork: the user sees it */
	}
	if (rc == 0 && !foreground) {
		rc = daemon_background(&daemon->parent_fd);
		*out_pid = rc == -VX_E_BUSY ? daemon_running(name) : 0;
	}
	if (rc == 0) {
		rc = daemon_lock(daemon, out_pid);
	}
	if (rc == -VX_E_BUSY && daemon->parent_fd >= 0) {
		_exit(DAEMON_BUSY_STATUS);
	}
	if (rc != 0) {
		daemon_say(daemon, name, where, rc);
		free(daemon);
		return rc;
	}
	daemon->oom_error = oom_protect();
	log_copy(daemon->parent_fd);
	*out_daemon = daemon;
	return 0;
}

int daemon_ready(struct daemon *daemon)
{
	static const char ready = DAEMON_READY;

	if (daemon->oom_error != 0) {
		log_notice("the OOM killer may end this daemon: oom_score_adj cannot be lowered (%s); "
			   "that needs CAP_SYS_RESOURCE",
			   vx_strerror(daemon->oom_error));
	}
	sd_notify(0, "READY=1");
	if (daemon->parent_fd < 0) {
		return 0;
	}

	ssize_t rc = write(daemon->parent_fd, &ready, 1);

	log_copy(-1);
	close(daemon->parent_fd);
	daemon->parent_fd = -1;
	return rc == 1 ? 0 : -EPIPE;
}

void daemon_end(struct daemon *daemon)
{
	if (daemon != NULL) {
		unlink(daemon->path);
		close(daemon->pid_fd);
		if (daemon->parent_fd >= 0) {
			close(daemon->parent_fd);
		}
		free(daemon);
	}
}

int daemon_told(const char *name)
{
	if (fflush(stdout) == 0 && !ferror(stdout)) {
		return 0;
	}
	fprintf(stderr, "%s: cannot write the output: %s\n", name, strerror(errno));
	return 1;
}

int daemon_lock_memory(void)
{
	(void)prctl(PR_SET_THP_DISABLE, 1, 0, 0, 0); /* else each buffer that is touched locks 2 MiB */
	(void)prctl(PR_SET_IO_FLUSHER, 1, 0, 0, 0);
	return mlockall(MCL_CURRENT | MCL_FUTURE | MCL_ONFAULT) == 0 ? 0 : -errno;
}

int daemon_realtime(void)
{
	struct sched_param param = { .sched_priority = sched_get_priority_min(SCHED_RR) };

	return sched_setscheduler(0, SCHED_RR | SCHED_RESET_ON_FORK, &param) == 0 ? 0 : -errno;
}

bool daemon_may_be_held_up(pid_t pid)
{
	const int policy = pid > 0 ? sched_getscheduler(pid) & ~SCHED_RESET_ON_FORK : SCHED_OTHER;
	char path[32], text[64] = "";

	if (policy != SCHED_RR && policy != SCHED_FIFO) {
		return true;
	}
	snprintf(path, sizeof(path), "/proc/%d/stat", (int)pid);

	const int fd = open(path, O_RDONLY | O_CLOEXEC);

	if (fd < 0) {
		return true;
	}

	/* The line begins with "PID (NAME) STATE". */
	const char *name_end = read(fd, text, sizeof(text) - 1) > 0 ? strrchr(text, ')') : NULL;

	close(fd);
	return name_end == NULL || strncmp(name_end, ") D", 3) == 0;
}

void daemon_keep_alive(void)
{
	sd_notify(0, "WATCHDOG=1");
}
