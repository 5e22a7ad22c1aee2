// memmove, 16 bytes at a time. The ends are read before anything is written and written last,
// so the middle can begin where it suits the processor, whatever lies over what.
#include <stdint.h>
#include <string.h>

typedef uint16_t two __attribute__((aligned(1), may_alias));
typedef uint32_t four __attribute__((aligned(1), may_alias));
typedef uint64_t eight __attribute__((aligned(1), may_alias));
typedef char wide __attribute__((vector_size(16), aligned(1), may_alias));

// At most twice as much as a piece holds: its first and its last one, which may share bytes.
#define ENDS(piece) \
	do { \
		piece first = *(const piece *)s, last = *(const piece *)(s + n - sizeof first); \
		*(piece *)d = first; \
		*(piece *)(d + n - sizeof first) = last; \
		return dest; \
	} while (0)

// Without the attribute gcc sees a memmove in here, and calls it.
__attribute__((optimize("no-tree-loop-distribute-patterns")))
void *memmove(void *dest, const void *src, size_t n)
{
	char *d = dest;
	const char *s = src;
	if (n <= 32) {
		if (n > 16) ENDS(wide);
		if (n >= 8) ENDS(eight);
		if (n >= 4) ENDS(four);
		if (n >= 2) ENDS(two);
		if (n) *d = *s;
		return dest;
	}
	wide first = *(const wide *)s, second = *(const wide *)(s + 16);
	wide third = *(const wide *)(s + n - 32), last = *(const wide *)(s + n - 16);
	if ((uintptr_t)d - (uintptr_t)s >= n) {
		size_t i = 16 - ((uintptr_t)d & 15);
		if (n >= 2048) {
			// The processor's own way is the fastest for long ones.
			char *to = d + i;
			const char *from = s + i;
			size_t words = (n - i) / 8;
			__asm__ volatile("rep movsq" : "+D"(to), "+S"(from), "+c"(words) : : "memory");
			i = n;
		}
		for (; i + 32 < n; i += 32) {
			wide a = *(const wide *)(s + i), b = *(const wide *)(s + i + 16);
			*(wide *)(d + i) = a;
			*(wide *)(d + i + 16) = b;
		}
	} else {
		for (size_t i = n - ((uintptr_t)(d + n) & 15); i > 32; i -= 32) {
			wide a = *(const wide *)(s + i - 16), b = *(const wide *)(s + i - 32);
			*(wide *)(d + i - 16) = a;
			*(wide *)(d + i - 32) = b;
		}
	}
	*(wide *)d = first;
	*(wide *)(d + 16) = second;
	*(wide *)(d + n - 32) = third;
	*(wide *)(d + n - 16) = last;
	return dest;
}
