#include "checks.h"
#if defined __fortify_inline && !defined _FORTIFY_STRINGS_H
#define _FORTIFY_STRINGS_H
#ifdef __cplusplus
extern "C" {
#endif

#if defined _GNU_SOURCE || defined _BSD_SOURCE || defined _POSIX_SOURCE \
	|| (defined _POSIX_C_SOURCE && _POSIX_C_SOURCE + 0 < 200809L) || (defined _XOPEN_SOURCE && _XOPEN_SOURCE + 0 < 700)
#ifndef bcopy
__fortify_function void bcopy(const void *__src, void *__fortify_object __dst, size_t __n)
{
	__fortify_check_builtin(__n, __fortify_object_size(__dst));
	__builtin_memmove(__dst, __src, __n);
}
#endif

#ifndef bzero
__fortify_function void bzero(void *__fortify_object __dst, size_t __n)
{
	__fortify_check_builtin(__n, __fortify_object_size(__dst));
	__builtin_memset(__dst, 0, __n);
}
#endif
#endif

#ifdef __cplusplus
}
#endif
#endif
