// strcmp, 16 bytes at a time.
#include <string.h>
#include "compare.h"

int strcmp(const char *left, const char *right)
{
	return compare_strings(left, right, 0, 0);
}
