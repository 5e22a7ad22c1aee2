// The loop that strcmp and strncmp share. Two strings are rarely aligned alike, so it reads unaligned, and goes byte by
// byte where such a read would reach into the next page.
#include <stdint.h>

typedef char wide __attribute__((vector_size(16), aligned(1), may_alias));

static inline size_t rest_of_page(const void *at)
{
	return 4096 - ((uintptr_t)at & 4095);
}

static inline int compare_strings(const char *left, const char *right, int has_limit, size_t limit)
{
	const unsigned char *l = (const void *)left, *r = (const void *)right;
	if (has_limit && !limit) return 0;
	if (*l != *r) return *l - *r;
	for (size_t i = 0;;) {
		size_t in_left = rest_of_page(l + i), in_right = rest_of_page(r + i);
		size_t end = i + (in_left < in_right ? in_left : in_right);
		for (; i + 16 <= end; i += 16) {
			if (has_limit && i >= limit) return 0;
			wide a = *(const wide *)(l + i), b = *(const wide *)(r + i);
			unsigned stops = __builtin_ia32_pmovmskb128((a & (a == b)) == 0);
			if (stops) {
				i += __builtin_ctz(stops);
				return has_limit && i >= limit ? 0 : l[i] - r[i];
			}
		}
		for (; i < end; i++) {
			if (has_limit && i >= limit) return 0;
			if (l[i] != r[i] || !l[i]) return l[i] - r[i];
		}
	}
}
