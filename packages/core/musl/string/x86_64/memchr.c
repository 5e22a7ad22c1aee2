// memchr, 16 bytes at a time. Aligned reads never reach into a page that the memory does not touch.
#include <stdint.h>
#include <string.h>

typedef char wide __attribute__((vector_size(16), may_alias));

void *memchr(const void *memory, int byte, size_t n)
{
	const char *start = memory, *at = start - ((uintptr_t)start & 15);
	if (!n) return 0;
	unsigned found = __builtin_ia32_pmovmskb128(*(const wide *)at == (char)byte) & -1u << (start - at);
	while (!found) {
		at += 16;
		if ((size_t)(at - start) >= n) return 0;
		found = __builtin_ia32_pmovmskb128(*(const wide *)at == (char)byte);
	}
	at += __builtin_ctz(found);
	return (size_t)(at - start) < n ? (void *)at : 0;
}
