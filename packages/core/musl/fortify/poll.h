#include "checks.h"
#if defined __fortify_inline && !defined _FORTIFY_POLL_H
#define _FORTIFY_POLL_H
#ifdef __cplusplus
extern "C" {
#endif

#ifndef poll
__fortify_real(int, poll, (struct pollfd *, nfds_t, int));
__fortify_function int poll(struct pollfd *__fortify_member __fds, nfds_t __n, int __timeout)
{
	__fortify_check(__n, sizeof *__fds, __fortify_member_size(__fds));
	return __fortify_real_poll(__fds, __n, __timeout);
}
#endif

#if defined _GNU_SOURCE && defined __DEFINED_sigset_t && defined __DEFINED_struct_timespec
#ifndef ppoll
__fortify_real(int, ppoll, (struct pollfd *, nfds_t, const struct timespec *, const sigset_t *));
__fortify_function int ppoll(struct pollfd *__fortify_member __fds, nfds_t __n, const struct timespec *__timeout,
	const sigset_t *__mask)
{
	__fortify_check(__n, sizeof *__fds, __fortify_member_size(__fds));
	return __fortify_real_ppoll(__fds, __n, __timeout, __mask);
}
#endif
#endif

#ifdef __cplusplus
}
#endif
#endif
