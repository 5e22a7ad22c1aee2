// How mimalloc is configured as the C library's allocator.
#define NDEBUG 1
#define MI_LIBC_MUSL 1
#define MI_PROFILE 0
#define MI_STATS 0

// Encoded free lists, random addresses and guard pages around metadata. Level 4 is several times slower in threads, and
// runs into vm.max_map_count on large heaps.
#define MI_SECURE 2
// Users' MIMALLOC_* variables apply, except in setuid programs.
#define MI_SECURE_ENV 0
// Garbage collectors and leak checkers read all static data, so none of it may be a guard page.
#define MI_SECURE_NO_STATIC_GUARD 1
// Sealing needs the page size at compile time, and a system call that older seccomp filters forbid.
#define MI_SECURE_NO_STATIC_SEALED 1

// The page size is read at run time. Where it varies between kernels, the layout must have room for the largest.
#ifndef PAGESIZE
#define MI_OS_PROBABLE_PAGE_SIZE 65536
#define MI_ARENA_SLICE_SHIFT 17
#endif

// Small programs stay small: 32 MiB of address space at first, and no request for huge pages. ALLOW_THP=0 would also
// take them from the program's children.
#define MI_DEFAULT_ARENA_RESERVE 32768
#define MI_DEFAULT_ALLOW_THP 1
#define MI_NO_THP 1

// No constructor or destructor: the first allocation sets it up, so a program with its own malloc pays nothing.
#define MI_PRIM_HAS_PROCESS_ATTACH 1
#define MI_PROCESS_INIT_HOOK after_process_init

// The loader cannot have thread-local variables, so these live in struct pthread.
#define MI_PRIM_THREAD_POINTER() ((void **)__pthread_self())
#define MI_TLS_MODEL_FIXED 1
#define MI_TLS_MODEL_FIXED_DEFAULT (int)(offsetof(struct pthread, mimalloc.default_heap) / sizeof(void *))
#define MI_TLS_MODEL_FIXED_CACHED (int)(offsetof(struct pthread, mimalloc.cached_heap) / sizeof(void *))
