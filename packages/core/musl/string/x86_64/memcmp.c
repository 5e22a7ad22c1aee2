// memcmp, 16 bytes at a time.
#include <stdint.h>
#include <string.h>

typedef char wide __attribute__((vector_size(16), aligned(1), may_alias));
typedef uint64_t eight __attribute__((aligned(1), may_alias));

int memcmp(const void *left, const void *right, size_t n)
{
	const unsigned char *l = left, *r = right;
	for (; n >= 16; l += 16, r += 16, n -= 16) {
		unsigned differ = ~__builtin_ia32_pmovmskb128(*(const wide *)l == *(const wide *)r) & 0xffff;
		if (differ) {
			int i = __builtin_ctz(differ);
			return l[i] - r[i];
		}
	}
	if (n >= 8) {
		uint64_t a = __builtin_bswap64(*(const eight *)l), b = __builtin_bswap64(*(const eight *)r);
		if (a != b) return a < b ? -1 : 1;
		l += 8, r += 8, n -= 8;
	}
	for (; n; l++, r++, n--)
		if (*l != *r) return *l - *r;
	return 0;
}
