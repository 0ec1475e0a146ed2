// SPDX-License-Identifier: GPL-2.0-or-later
/* CRC-32C: by the CPU's instruction where there is one, else by a table. */
#include "base/crc32c.h"

#include <assert.h>
#include <string.h>

#if defined(__aarch64__) && defined(__AARCH64EL__)
#define CRC32C_ARM64
#include <sys/auxv.h>
#endif

#define CRC32C_POLY 0x82f63b78u
#define SLICES 8

/* crc_table[n][byte] is the remainder of that byte followed by n zero bytes ("slicing by 8"). */
static uint32_t crc_table[SLICES][256];

/* The table is filled before main() starts a thread, and is constant from then on. */
__attribute__((constructor)) static void crc32c_fill_table(void)
{
	for (uint32_t byte = 0; byte < 256; byte++) {
		uint32_t crc = byte;

		for (int slice = 0; slice < SLICES; slice++) {
			for (int bit = 0; bit < 8; bit++) {
				crc = (crc >> 1) ^ (CRC32C_POLY & (0u - (crc & 1u)));
			}
			crc_table[slice][byte] = crc;
		}
	}
}

uint32_t crc32c_by_table(uint32_t crc, const void *data, size_t length)
{
	const uint8_t *byte = data;

	crc = ~crc;
	for (; length >= SLICES; length -= SLICES, byte += SLICES) {
		crc = crc_table[7][byte[0] ^ (crc & 0xff)] ^
		      crc_table[6][byte[1] ^ (crc >> 8 & 0xff)] ^
		      crc_table[5][byte[2] ^ (crc >> 16 & 0xff)] ^
		      crc_table[4][byte[3] ^ (crc >> 24)] ^ crc_table[3][byte[4]] ^
		      crc_table[2][byte[5]] ^ crc_table[1][byte[6]] ^ crc_table[0][byte[7]];
	}
	while (length-- > 0) {
		crc = (crc >> 8) ^ crc_table[0][*byte++ ^ (crc & 0xff)];
	}
	return ~crc;
}

#if defined(__x86_64__)
__attribute__((target("sse4.2"))) static uint32_t crc32c_cpu(uint32_t crc, const uint8_t *byte,
							     size_t length)
{
	uint64_t wide = crc, word;

	for (; length >= sizeof(word); length -= sizeof(word), byte += sizeof(word)) {
		memcpy(&word, byte, sizeof(word));
		wide = __builtin_ia32_crc32di(wide, word);
	}
	crc = (uint32_t)wide;
	while (length-- > 0) {
		crc = __builtin_ia32_crc32qi(crc, *byte++);
	}
	return crc;
}
#elif defined(CRC32C_ARM64)
/* The instructions are optional in ARMv8.0. GCC and Clang name their built-ins differently. */
static uint32_t crc32c_cpu(uint32_t crc, const uint8_t *byte, size_t length)
{
	uint64_t word;

	for (; length >= sizeof(word); length -= sizeof(word), byte += sizeof(word)) {
		memcpy(&word, byte, sizeof(word));
		__asm__(".arch_extension crc\n\tcrc32cx %w0, %w0, %x1" : "+r"(crc) : "r"(word));
	}
	while (length-- > 0) {
		__asm__(".arch_extension crc\n\tcrc32cb %w0, %w0, %w1" : "+r"(crc) : "r"(*byte++));
	}
	return crc;
}
#endif

bool crc32c_uses_cpu(void)
{
#if defined(__x86_64__)
	return __builtin_cpu_supports("sse4.2");
#elif defined(CRC32C_ARM64)
	return (getauxval(AT_HWCAP) & HWCAP_CRC32) != 0;
#else
	return false;
#endif
}

uint32_t crc32c(uint32_t crc, const void *data, size_t length)
{
#if defined(__x86_64__) || defined(CRC32C_ARM64)
	if (crc32c_uses_cpu()) {
		return ~crc32c_cpu(~crc, data, length);
	}
#endif
	return crc32c_by_table(crc, data, length);
}

uint32_t crc32c_around(const void *data, size_t length, size_t at)
{
	static const uint8_t zero[4];
	const uint8_t *byte = data;
	size_t behind = at + sizeof(zero);

	assert(behind <= length);
	return crc32c(crc32c(crc32c(0, byte, at), zero, sizeof(zero)), byte + behind,
		      length - behind);
}
