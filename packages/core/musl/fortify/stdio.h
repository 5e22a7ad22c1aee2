#include "checks.h"
#if defined __fortify_inline && !defined _FORTIFY_STDIO_H
#define _FORTIFY_STDIO_H
#ifdef __cplusplus
extern "C" {
#endif

__fortify_real(int, fgetc, (FILE *));

/* Reads a line when the caller's limit is larger than the buffer. Only a line that does not fit traps. */
__fortify_inline char *__fortify_read_line(char *__dst, size_t __capacity, FILE *__file)
{
	size_t __length = 0;
	int __c = 0;
	while (__c != '\n' && (__c = __fortify_real_fgetc(__file)) != -1) {
		if (__length + 1 >= __capacity)
			__builtin_trap();
		__dst[__length++] = (char)__c;
	}
	if (!__length)
		return 0;
	__dst[__length] = 0;
	return __dst;
}

#ifndef fgets
__fortify_real(char *, fgets, (char *, int, FILE *));
__fortify_function char *fgets(char *__fortify_member __dst, int __n, FILE *__file)
{
	if (__n > 0 && (size_t)__n > __fortify_member_size(__dst))
		return __fortify_read_line(__dst, __fortify_member_size(__dst), __file);
	return __fortify_real_fgets(__dst, __n, __file);
}
#endif

#ifndef fread
__fortify_real(size_t, fread, (void *, size_t, size_t, FILE *));
__fortify_function size_t fread(void *__fortify_object __dst, size_t __unit, size_t __n, FILE *__file)
{
	if (__unit)
		__fortify_check(__n, __unit, __fortify_object_size(__dst));
	return __fortify_real_fread(__dst, __unit, __n, __file);
}
#endif

#if defined _GNU_SOURCE || defined _BSD_SOURCE
#ifndef fread_unlocked
__fortify_real(size_t, fread_unlocked, (void *, size_t, size_t, FILE *));
__fortify_function size_t fread_unlocked(void *__fortify_object __dst, size_t __unit, size_t __n, FILE *__file)
{
	if (__unit)
		__fortify_check(__n, __unit, __fortify_object_size(__dst));
	return __fortify_real_fread_unlocked(__dst, __unit, __n, __file);
}
#endif
#endif

#if defined _GNU_SOURCE
#ifndef fgets_unlocked
__fortify_real(char *, fgets_unlocked, (char *, int, FILE *));
__fortify_function char *fgets_unlocked(char *__fortify_member __dst, int __n, FILE *__file)
{
	if (__n > 0 && (size_t)__n > __fortify_member_size(__dst))
		return __fortify_read_line(__dst, __fortify_member_size(__dst), __file);
	return __fortify_real_fgets_unlocked(__dst, __n, __file);
}
#endif
#endif

#if !defined __cplusplus && (!defined __STDC_VERSION__ || __STDC_VERSION__ < 201112L)
#ifndef gets
__fortify_real(char *, gets, (char *));
__fortify_function char *gets(char *__fortify_member __dst)
{
	size_t __size = __fortify_member_size(__dst), __length = 0;
	int __c;
	if (!__fortify_known(__size))
		return __fortify_real_gets(__dst);
	while ((__c = __fortify_real_fgetc(stdin)) != -1 && __c != '\n') {
		if (__length + 1 >= __size)
			__builtin_trap();
		__dst[__length++] = (char)__c;
	}
	if (__c == -1 && !__length)
		return 0;
	__dst[__length] = 0;
	return __dst;
}
#endif
#endif

#ifndef vsnprintf
__attribute__((__format__(__printf__, 3, 0)))
__fortify_function int vsnprintf(char *__fortify_member __dst, size_t __n, const char *__format,
	__builtin_va_list __args)
{
	__fortify_check(__n, 1, __fortify_member_size(__dst));
	return __builtin_vsnprintf(__dst, __n, __format, __args);
}
#endif

#ifndef snprintf
__attribute__((__format__(__printf__, 3, 4)))
#ifdef __clang__
__fortify_variadic int snprintf(char *__fortify_member __dst, size_t __n, const char *__format, ...)
{
	__builtin_va_list __args;
	int __length;
	__fortify_check(__n, 1, __fortify_member_size(__dst));
	__builtin_va_start(__args, __format);
	__length = __builtin_vsnprintf(__dst, __n, __format, __args);
	__builtin_va_end(__args);
	return __length;
}
#else
__fortify_function int snprintf(char *__dst, size_t __n, const char *__format, ...)
{
	__fortify_check(__n, 1, __fortify_member_size(__dst));
	return __builtin_snprintf(__dst, __n, __format, __builtin_va_arg_pack());
}
#endif
#endif

/* sprintf and vsprintf run with the buffer's size as their limit, and trap if the output was truncated. */
__attribute__((__format__(__printf__, 3, 0)))
__fortify_inline int __fortify_vsprintf(char *__dst, size_t __size, const char *__format, __builtin_va_list __args)
{
	int __length;
	if (__size > __INT_MAX__)
		return __builtin_vsprintf(__dst, __format, __args);
	__length = __builtin_vsnprintf(__dst, __size, __format, __args);
	if (__length >= (int)__size)
		__builtin_trap();
	return __length;
}

#ifndef vsprintf
__attribute__((__format__(__printf__, 2, 0)))
__fortify_function int vsprintf(char *__fortify_member __dst, const char *__format, __builtin_va_list __args)
{
	return __fortify_vsprintf(__dst, __fortify_member_size(__dst), __format, __args);
}
#endif

#ifndef sprintf
__attribute__((__format__(__printf__, 2, 3)))
#ifdef __clang__
__fortify_variadic int sprintf(char *__fortify_member __dst, const char *__format, ...)
{
	__builtin_va_list __args;
	int __length;
	__builtin_va_start(__args, __format);
	__length = __fortify_vsprintf(__dst, __fortify_member_size(__dst), __format, __args);
	__builtin_va_end(__args);
	return __length;
}
#else
__fortify_function int sprintf(char *__dst, const char *__format, ...)
{
	size_t __size = __fortify_member_size(__dst);
	if (__size <= __INT_MAX__) {
		int __length = __builtin_snprintf(__dst, __size, __format, __builtin_va_arg_pack());
		if (__builtin_expect(__length < (int)__size, 1))
			return __length;
		__fortify_opaque_trap();
	}
	return __builtin_sprintf(__dst, __format, __builtin_va_arg_pack());
}
#endif
#endif

#ifdef __cplusplus
}
#endif
#endif
