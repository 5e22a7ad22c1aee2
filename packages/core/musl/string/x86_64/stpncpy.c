// stpncpy, and with it strncpy, from the fast memchr and memcpy.
#include <string.h>

char *__stpncpy(char *restrict to, const char *restrict from, size_t size)
{
	const char *end = memchr(from, 0, size);
	size_t length = end ? end - from : size;
	memcpy(to, from, length);
	return memset(to + length, 0, size - length);
}
weak_alias(__stpncpy, stpncpy);
