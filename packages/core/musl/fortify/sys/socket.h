#include "../checks.h"
#if defined __fortify_inline && !defined _FORTIFY_SYS_SOCKET_H
#define _FORTIFY_SYS_SOCKET_H
#ifdef __cplusplus
extern "C" {
#endif

#ifndef recv
__fortify_real(ssize_t, recv, (int, void *, size_t, int));
__fortify_function ssize_t recv(int __fd, void *__fortify_object __dst, size_t __n, int __flags)
{
	__fortify_check(__n, 1, __fortify_object_size(__dst));
	return __fortify_real_recv(__fd, __dst, __n, __flags);
}
#endif

#ifndef recvfrom
__fortify_real(ssize_t, recvfrom, (int, void *, size_t, int, struct sockaddr *, socklen_t *));
__fortify_function ssize_t recvfrom(int __fd, void *__fortify_object __dst, size_t __n, int __flags,
	struct sockaddr *__address, socklen_t *__length)
{
	__fortify_check(__n, 1, __fortify_object_size(__dst));
	return __fortify_real_recvfrom(__fd, __dst, __n, __flags, __address, __length);
}
#endif

#ifdef __cplusplus
}
#endif
#endif
