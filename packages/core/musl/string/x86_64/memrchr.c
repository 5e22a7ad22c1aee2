// memrchr, and with it strrchr, 16 bytes at a time.
#include <string.h>

typedef char wide __attribute__((vector_size(16), aligned(1), may_alias));

void *__memrchr(const void *memory, int byte, size_t n)
{
	const char *start = memory;
	for (; n >= 16; n -= 16) {
		unsigned found = __builtin_ia32_pmovmskb128(*(const wide *)(start + n - 16) == (char)byte);
		if (found) return (void *)(start + n - 16 + (31 - __builtin_clz(found)));
	}
	while (n--)
		if (start[n] == (char)byte) return (void *)(start + n);
	return 0;
}
weak_alias(__memrchr, memrchr);
