#include "checks.h"
#if defined __fortify_inline && !defined _FORTIFY_STRING_H
#define _FORTIFY_STRING_H
#ifdef __cplusplus
extern "C" {
#endif

__fortify_real(size_t, strnlen, (const char *, size_t)) __attribute__((__pure__));

#ifndef memcpy
__fortify_function void *memcpy(void *__fortify_object __dst, const void *__fortify_object __src, size_t __n)
{
	__fortify_check_builtin(__n, __fortify_object_size(__dst));
	__fortify_check_builtin(__n, __fortify_object_size(__src));
	return __builtin_memcpy(__dst, __src, __n);
}
#endif

#ifndef memmove
__fortify_function void *memmove(void *__fortify_object __dst, const void *__fortify_object __src, size_t __n)
{
	__fortify_check_builtin(__n, __fortify_object_size(__dst));
	__fortify_check_builtin(__n, __fortify_object_size(__src));
	return __builtin_memmove(__dst, __src, __n);
}
#endif

#ifndef memset
__fortify_function void *memset(void *__fortify_object __dst, int __c, size_t __n)
{
	__fortify_check_builtin(__n, __fortify_object_size(__dst));
	return __builtin_memset(__dst, __c, __n);
}
#endif

#ifndef strcpy
__fortify_function char *strcpy(char *__fortify_member __dst, const char *__src)
{
	if (__fortify_known(__fortify_member_size(__dst)))
		__fortify_check_builtin(__builtin_strlen(__src) + 1, __fortify_member_size(__dst));
	return __builtin_strcpy(__dst, __src);
}
#endif

#ifndef strncpy
__fortify_function char *strncpy(char *__fortify_member __dst, const char *__src, size_t __n)
{
	__fortify_check_builtin(__n, __fortify_member_size(__dst));
	return __builtin_strncpy(__dst, __src, __n);
}
#endif

#ifndef strcat
__fortify_function char *strcat(char *__fortify_member __dst, const char *__src)
{
	if (__fortify_known(__fortify_member_size(__dst)))
		__fortify_check_builtin(__builtin_strlen(__dst) + __builtin_strlen(__src) + 1, __fortify_member_size(__dst));
	return __builtin_strcat(__dst, __src);
}
#endif

#ifndef strncat
__fortify_function char *strncat(char *__fortify_member __dst, const char *__src, size_t __n)
{
	size_t __size = __fortify_member_size(__dst);
	if (__fortify_known(__size))
		__fortify_check_builtin(__builtin_strlen(__dst) + __fortify_real_strnlen(__src, __n) + 1, __size);
	return __builtin_strncat(__dst, __src, __n);
}
#endif

#if defined _GNU_SOURCE || defined _BSD_SOURCE || defined _XOPEN_SOURCE \
	|| defined _POSIX_SOURCE || defined _POSIX_C_SOURCE
#ifndef stpcpy
__fortify_function char *stpcpy(char *__fortify_member __dst, const char *__src)
{
	if (__fortify_known(__fortify_member_size(__dst)))
		__fortify_check_builtin(__builtin_strlen(__src) + 1, __fortify_member_size(__dst));
	return __builtin_stpcpy(__dst, __src);
}
#endif

#ifndef stpncpy
__fortify_function char *stpncpy(char *__fortify_member __dst, const char *__src, size_t __n)
{
	__fortify_check_builtin(__n, __fortify_member_size(__dst));
	return __builtin_stpncpy(__dst, __src, __n);
}
#endif
#endif

#if defined _GNU_SOURCE || defined _BSD_SOURCE
#ifndef strlcpy
__fortify_real(size_t, strlcpy, (char *, const char *, size_t));
__fortify_function size_t strlcpy(char *__fortify_member __dst, const char *__src, size_t __n)
{
	__fortify_check(__n, 1, __fortify_member_size(__dst));
	return __fortify_real_strlcpy(__dst, __src, __n);
}
#endif

#ifndef strlcat
__fortify_real(size_t, strlcat, (char *, const char *, size_t));
__fortify_function size_t strlcat(char *__fortify_member __dst, const char *__src, size_t __n)
{
	__fortify_check(__n, 1, __fortify_member_size(__dst));
	return __fortify_real_strlcat(__dst, __src, __n);
}
#endif

#ifndef explicit_bzero
__fortify_real(void, explicit_bzero, (void *, size_t));
__fortify_function void explicit_bzero(void *__fortify_object __dst, size_t __n)
{
	__fortify_check(__n, 1, __fortify_object_size(__dst));
	__fortify_real_explicit_bzero(__dst, __n);
}
#endif
#endif

#if defined _GNU_SOURCE
#ifndef mempcpy
__fortify_function void *mempcpy(void *__fortify_object __dst, const void *__src, size_t __n)
{
	__fortify_check_builtin(__n, __fortify_object_size(__dst));
	return __builtin_mempcpy(__dst, __src, __n);
}
#endif
#endif

#ifdef __cplusplus
}
#endif
#endif
