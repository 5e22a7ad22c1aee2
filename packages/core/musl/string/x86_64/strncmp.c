// strncmp, 16 bytes at a time.
#include <string.h>
#include "compare.h"

int strncmp(const char *left, const char *right, size_t limit)
{
	return compare_strings(left, right, 1, limit);
}
