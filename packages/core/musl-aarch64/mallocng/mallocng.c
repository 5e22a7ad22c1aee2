// Replaces malloc with musl's own allocator, which the C library exports under other names.
#include <malloc.h>
#include <stdlib.h>

extern __typeof__(aligned_alloc) __mallocng_aligned_alloc;
extern __typeof__(calloc) __mallocng_calloc;
extern __typeof__(free) __mallocng_free;
extern __typeof__(malloc) __mallocng_malloc;
extern __typeof__(malloc_usable_size) __mallocng_malloc_usable_size;
extern __typeof__(realloc) __mallocng_realloc;

// libmallocng.ld asks for this name.
const char __mallocng_linked = 1;

void *aligned_alloc(size_t alignment, size_t size) { return __mallocng_aligned_alloc(alignment, size); }
void *calloc(size_t count, size_t size) { return __mallocng_calloc(count, size); }
void free(void *block) { __mallocng_free(block); }
void *malloc(size_t size) { return __mallocng_malloc(size); }
size_t malloc_usable_size(void *block) { return __mallocng_malloc_usable_size(block); }
void *realloc(void *block, size_t size) { return __mallocng_realloc(block, size); }
