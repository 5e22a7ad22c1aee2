// strlen, 16 bytes at a time. Aligned reads never reach into a page that the string does not touch.
#include <stdint.h>
#include <string.h>

typedef char wide __attribute__((vector_size(16), may_alias));

size_t strlen(const char *text)
{
	unsigned before = (uintptr_t)text & 15;
	const wide *at = (const wide *)(text - before);
	unsigned zeros = (unsigned)__builtin_ia32_pmovmskb128(*at == 0) >> before;
	if (zeros) return __builtin_ctz(zeros);
	do zeros = __builtin_ia32_pmovmskb128(*++at == 0);
	while (!zeros);
	return (const char *)at - text + __builtin_ctz(zeros);
}
