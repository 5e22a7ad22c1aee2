// Prints which allocator is in use. Only musl's own reports the exact size of a block.
#include <malloc.h>
#include <stdio.h>

int main(void)
{
	puts(malloc_usable_size(malloc(1001)) == 1001 ? "musl" : "mimalloc");
}
