// strchrnul, and with it strchr, 16 bytes at a time. Aligned reads never reach into a page that the string does not touch.
#define _GNU_SOURCE
#include <stdint.h>
#include <string.h>

typedef char wide __attribute__((vector_size(16), may_alias));

char *__strchrnul(const char *text, int byte)
{
	unsigned before = (uintptr_t)text & 15;
	const wide *at = (const wide *)(text - before);
	unsigned found = __builtin_ia32_pmovmskb128((*at == 0) | (*at == (char)byte)) & -1u << before;
	for (; !found; found = __builtin_ia32_pmovmskb128((*at == 0) | (*at == (char)byte))) at++;
	return (char *)at + __builtin_ctz(found);
}
weak_alias(__strchrnul, strchrnul);
