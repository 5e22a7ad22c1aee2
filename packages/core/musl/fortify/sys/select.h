#include "../checks.h"
#if defined __fortify_inline && !defined _FORTIFY_SYS_SELECT_H
#define _FORTIFY_SYS_SELECT_H
#ifdef __cplusplus
extern "C" {
#endif

/* The index of the word of an fd_set that holds a descriptor. */
__fortify_inline unsigned long __fortify_fd_word(long __fd)
{
	if ((unsigned long)__fd >= 8 * sizeof(fd_set))
		__builtin_trap();
	return (unsigned long)__fd / (8 * sizeof(long));
}

__fortify_inline unsigned long __fortify_fd_bit(long __fd)
{
	return 1UL << (unsigned long)__fd % (8 * sizeof(long));
}

#undef FD_SET
#undef FD_CLR
#undef FD_ISSET
#define FD_SET(__fd, __set) ((__set)->fds_bits[__fortify_fd_word(__fd)] |= __fortify_fd_bit(__fd))
#define FD_CLR(__fd, __set) ((__set)->fds_bits[__fortify_fd_word(__fd)] &= ~__fortify_fd_bit(__fd))
#define FD_ISSET(__fd, __set) (!!((__set)->fds_bits[__fortify_fd_word(__fd)] & __fortify_fd_bit(__fd)))

#ifdef __cplusplus
}
#endif
#endif
