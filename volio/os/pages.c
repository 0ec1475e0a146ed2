// SPDX-License-Identifier: GPL-2.0-or-later
/* Address space whose pages are resident only from their first use until they are released. */
#include "volio/os/pages.h"

#include <stdint.h>
#include <sys/mman.h>
#include <unistd.h>

#ifndef MADV_DONTNEED_LOCKED
#define MADV_DONTNEED_LOCKED 24
#endif

void *pages_map(size_t size)
{
	void *memory = mmap(NULL, size, PROT_READ | PROT_WRITE,
			    MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);

	if (memory == MAP_FAILED) {
		return NULL;
	}
	/* A huge page would make 2 MiB resident for one small request. */
	(void)madvise(memory, size, MADV_NOHUGEPAGE);
	return memory;
}

void pages_unmap(void *memory, size_t size)
{
	if (memory != NULL) {
		munmap(memory, size);
	}
}

void pages_release(void *memory, size_t size)
{
	size_t page = (size_t)sysconf(_SC_PAGESIZE);
	size_t head = -(uintptr_t)memory % page;
	uint8_t *start = (uint8_t *)memory + head;

	size = size > head ? (size - head) / page * page : 0;
	if (size == 0 || madvise(start, size, MADV_DONTNEED_LOCKED) == 0 ||
	    madvise(start, size, MADV_DONTNEED) == 0) {
		return;
	}
	/* Before Linux 5.18 only unlocked pages can be dropped. */
	if (munlock(start, size) == 0) {
		(void)madvise(start, size, MADV_DONTNEED);
		(void)mlock2(start, size, MLOCK_ONFAULT);
	}
}
