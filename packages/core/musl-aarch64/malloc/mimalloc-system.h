// What mimalloc gets in place of the library's public functions. An allocator inside the C library must not change errno
// when it succeeds, be a cancellation point, use up pthread keys, or call a name such as `sleep` that a C program may define.
#include <errno.h>
#include <fcntl.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <time.h>
#include <unistd.h>
#include "pthread_impl.h"

#undef errno
#define errno (__pthread_self()->mimalloc.error)

static long system_result(unsigned long result)
{
	if (result <= -4096UL) return result;
	errno = -result;
	return -1;
}

#undef syscall
#define syscall(...) system_result(__syscall(__VA_ARGS__))
#define close(fd) syscall(SYS_close, fd)
#define madvise(...) syscall(SYS_madvise, __VA_ARGS__)
#define mprotect(...) syscall(SYS_mprotect, __VA_ARGS__)
#define msync(...) syscall(SYS_msync, __VA_ARGS__)
#define munmap(...) syscall(SYS_munmap, __VA_ARGS__)
#define prctl(...) syscall(SYS_prctl, __VA_ARGS__)
#define read(...) syscall(SYS_read, __VA_ARGS__)
#define sleep(zero) syscall(SYS_sched_yield)
// Messages bypass stdio, whose lock another thread may hold.
#define fputs(text, stream) syscall(SYS_write, 2, text, strlen(text))

#define clock_gettime __clock_gettime
#define environ __environ
#define pthread_mutex_destroy(mutex) ((void)0)
#define pthread_mutex_lock __pthread_mutex_lock
#define pthread_mutex_trylock __pthread_mutex_trylock
#define pthread_mutex_unlock __pthread_mutex_unlock
#define sysconf(name) ((name) == _SC_PAGESIZE ? (long)PAGE_SIZE : -1)

// Reading /sys for NUMA nodes and huge pages would slow the start of every process. The defaults suit our settings.
#undef SYS_open
#define access(path, mode) (-1)
#define open(path, flags) (strncmp(path, "/sys/", 5) ? syscall(SYS_openat, AT_FDCWD, path, (flags) | O_CLOEXEC) : -1)
// Naming a mapping takes prctl, which sandboxed programs often forbid themselves.
#undef PR_SET_VMA
// A request that the machine can never satisfy fails, as it does with other C libraries.
#undef MAP_NORESERVE

// Where the kernel uses huge pages unasked, each byte touched in a new region costs 2 MiB. So the first mappings, which
// are all that a small program has, decline them.
static void *map_memory(void *hint, size_t size, int protection, int flags, int fd, off_t offset)
{
	static _Atomic size_t mapped;
	void *memory = (void *)syscall(SYS_mmap, hint, size, protection, flags, fd, offset);
	if (memory != MAP_FAILED && size >= 2 << 20 && (mapped += size) - size < 32 << 20)
		__syscall(SYS_madvise, memory, size, MADV_NOHUGEPAGE);
	return memory;
}
#define mmap map_memory

// Keys index an array in struct pthread. Their destructor is not needed, since pthread_exit calls the allocator.
static int create_key(pthread_key_t *key)
{
	static _Atomic unsigned count;
	*key = count++;
	return *key < sizeof __pthread_self()->mimalloc.keys / sizeof(void *) ? 0 : EAGAIN;
}
#define pthread_key_create(key, destructor) ((void)(destructor), create_key(key))
#define pthread_getspecific(key) (__pthread_self()->mimalloc.keys[key])
#define pthread_setspecific(key, value) (__pthread_self()->mimalloc.keys[key] = (value))
// Likewise, fork calls it.
#define pthread_atfork(prepare, parent, child) 0

// mimalloc has a field of this name.
#undef weak
