// The C library's malloc: mimalloc, compiled as one unit that exports only the functions below.
// musl's own allocator still serves the library's internal needs, and programs that are linked with -lmallocng.
#define _DEFAULT_SOURCE
#include <limits.h>
#include "mimalloc-settings.h"
#include "dynlink.h"
#include "mimalloc-system.h"

static int begin_claim(void);
static void end_claim(void);

#include "src/static.c"

// Weak, so that a static program can bring its own.
#define PUBLIC __attribute__((externally_visible, weak))
#define INTERNAL __attribute__((externally_visible, visibility("hidden")))

// Heap errors abort, as they do with musl's allocator.

static mi_decl_noinline mi_decl_cold _Noreturn void bad_pointer(void)
{
	fputs("malloc: double free or invalid pointer\n", stderr);
	abort();
}

static void on_error(int error, void *unused)
{
	if (error == EAGAIN) bad_pointer();
}

// mimalloc notices a double free only if nothing came between and the thread still owns the page. So free writes a mark
// into the block's second word, and allocation clears it. It depends on the page's random keys, so data cannot imitate it.
#define MARK(block) (((uintptr_t *)(block))[1])

static inline uintptr_t freed_mark(const mi_page_t *page, const void *block)
{
	unsigned __int128 product = (unsigned __int128)(page->keys[0] + (uintptr_t)block) * page->keys[1];
	return product ^ product >> 64;
}

static inline mi_page_t *page_of(void *block)
{
	mi_page_t *page = mi_checked_ptr_page(block);
	if (!page || (uintptr_t)block % 16 || MARK(block) == freed_mark(page, block)) bad_pointer();
	return page;
}

void after_process_init(void)
{
	// Until this is set, mimalloc returns no memory to the kernel.
	mi_atomic_store_relaxed(&_mi_process.libc_is_initialized, 1);
	_mi_options_post_init();
	mi_register_error(on_error, 0);
}

// The allocation functions.

static mi_decl_noinline mi_decl_cold void *fail(int error)
{
	__pthread_self()->errno_val = error;
	return 0;
}

static inline void *unmarked(void *block)
{
	if (!block) return fail(ENOMEM);
	MARK(block) = 0;
	return block;
}

// A smaller block has no room for the mark. It would also be aligned to 8 bytes only, where compilers assume 16.
static inline size_t at_least_16(size_t size)
{
	return size < 16 ? 16 : size;
}

// mimalloc aborts if it cannot map its own tables, where malloc should fail. So check first that there is room.
static mi_decl_noinline mi_decl_cold int start(void)
{
	if (_mi_preloading()) {
		long room = syscall(SYS_mmap, 0, 4 << 20, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
		if (room == -1) return 0;
		munmap(room, 4 << 20);
	}
	mi_process_init();
	return 1;
}

static inline int ready(void)
{
	return _mi_theap_default() || start();
}

static void *default_malloc(size_t size)
{
	if (!ready()) return fail(ENOMEM);
	return unmarked(mi_theap_malloc(_mi_theap_default(), at_least_16(size)));
}
PUBLIC void *malloc(size_t) __attribute__((alias("default_malloc")));

PUBLIC void free(void *block)
{
	if (!block) return;
	mi_page_t *page = page_of(block);
	MARK(block) = freed_mark(page, block);
	mi_free_nonnull(block, page, true);
}

// The loader finds out at startup. A static program lacks the loader, of which __dls3 is a part.
static inline int malloc_is_replaced(void)
{
	extern void __dls3() __attribute__((weak));
	void *(*volatile linked)(size_t) = malloc;
	return __dls3 ? __malloc_replaced : linked != default_malloc;
}

PUBLIC void *calloc(size_t count, size_t size)
{
	if (__builtin_mul_overflow(count, size, &size)) return fail(ENOMEM);
	// musl lets a program replace malloc and free but not calloc.
	if (malloc_is_replaced()) {
		void *block = malloc(size);
		return block ? memset(block, 0, size) : 0;
	}
	if (!ready()) return fail(ENOMEM);
	return mi_zalloc(at_least_16(size)) ?: fail(ENOMEM);
}

PUBLIC void *realloc(void *block, size_t size)
{
	if (!block) return default_malloc(size);
	page_of(block);
	return mi_realloc(block, at_least_16(size)) ?: fail(ENOMEM);
}

// musl's memalign, posix_memalign and valloc call this.
PUBLIC void *aligned_alloc(size_t alignment, size_t size)
{
	if (alignment & (alignment - 1)) return fail(EINVAL);
	// The program's own free could not take the block back.
	if (__malloc_replaced && !__aligned_alloc_replaced) return fail(ENOMEM);
	if (!ready()) return fail(ENOMEM);
	return unmarked(mi_malloc_aligned(at_least_16(size), at_least_16(alignment)));
}

PUBLIC size_t malloc_usable_size(void *block)
{
	return mi_usable_size(block);
}

// Threads and fork.

INTERNAL void __mimalloc_thread_exit(void)
{
	if (_mi_thread_is_initialized()) mi_thread_done();
}

// A thread that claims an abandoned page first takes it out of a bitmap, and whoever frees into that page waits for the
// outcome. In a child that wait would never end, so no claim may be under way during fork.
static _Atomic int claims, forking;

static int begin_claim(void)
{
	claims++;
	return !forking;
}

static void end_claim(void)
{
	claims--;
}

// `who` is -1 before fork, then 0 in the parent and 1 in the child. Unlike mimalloc's own handler, this runs inside those
// of the program, and the child never reuses the pages of other threads, which may have been halfway through a change.
INTERNAL void __mimalloc_atfork(int who)
{
	if (who < 0) {
		mi_process_init();
		for (forking = 1; claims;) __syscall(SYS_nanosleep, &(struct timespec){ .tv_nsec = 1000 }, 0);
		mi_fork_prepare();
		return;
	}
	if (who > 0) {
		claims = 0;
		mi_atomic_store_relaxed(&_mi_process.arena_purge_guard, 0);
	}
	mi_fork_release();
	forking = 0;
}
