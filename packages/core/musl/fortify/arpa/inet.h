#include "../checks.h"
#if defined __fortify_inline && !defined _FORTIFY_ARPA_INET_H
#define _FORTIFY_ARPA_INET_H
#ifdef __cplusplus
extern "C" {
#endif

#ifndef inet_ntop
__fortify_real(const char *, inet_ntop, (int, const void *, char *, socklen_t));
__fortify_function const char *inet_ntop(int __family, const void *__src, char *__fortify_member __dst, socklen_t __n)
{
	__fortify_check(__n, 1, __fortify_member_size(__dst));
	return __fortify_real_inet_ntop(__family, __src, __dst, __n);
}
#endif

#ifndef inet_pton
__fortify_real(int, inet_pton, (int, const char *, void *));
__fortify_function int inet_pton(int __family, const char *__src, void *__fortify_object __dst)
{
	size_t __n = __family == AF_INET6 ? 16 : __family == AF_INET ? 4 : 0;
	if (__n > __fortify_object_size(__dst))
		__builtin_trap();
	return __fortify_real_inet_pton(__family, __src, __dst);
}
#endif

#ifdef __cplusplus
}
#endif
#endif
