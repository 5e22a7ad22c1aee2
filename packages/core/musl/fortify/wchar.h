#include "checks.h"
#if defined __fortify_inline && !defined _FORTIFY_WCHAR_H
#define _FORTIFY_WCHAR_H
#ifdef __cplusplus
extern "C" {
#endif

__fortify_real(wint_t, fgetwc, (FILE *));
__fortify_real(size_t, wcslen, (const wchar_t *)) __attribute__((__pure__));
__fortify_real(size_t, wcsnlen, (const wchar_t *, size_t)) __attribute__((__pure__));
__fortify_real(int, vswprintf, (wchar_t *, size_t, const wchar_t *, __builtin_va_list));

/* Reads a line when the caller's limit is larger than the buffer. Only a line that does not fit traps. */
__fortify_inline wchar_t *__fortify_read_wide_line(wchar_t *__dst, size_t __capacity, FILE *__file)
{
	size_t __length = 0;
	wint_t __c = 0;
	while (__c != '\n' && (__c = __fortify_real_fgetwc(__file)) != (wint_t)-1) {
		if (__length + 1 >= __capacity)
			__builtin_trap();
		__dst[__length++] = (wchar_t)__c;
	}
	if (!__length)
		return 0;
	__dst[__length] = 0;
	return __dst;
}

#ifndef fgetws
__fortify_real(wchar_t *, fgetws, (wchar_t *, int, FILE *));
__fortify_function wchar_t *fgetws(wchar_t *__fortify_member __dst, int __n, FILE *__file)
{
	size_t __capacity = __fortify_member_size(__dst) / sizeof(wchar_t);
	if (__n > 0 && (size_t)__n > __capacity)
		return __fortify_read_wide_line(__dst, __capacity, __file);
	return __fortify_real_fgetws(__dst, __n, __file);
}
#endif

#ifndef wmemcpy
__fortify_real(wchar_t *, wmemcpy, (wchar_t *, const wchar_t *, size_t));
__fortify_function wchar_t *wmemcpy(wchar_t *__fortify_object __dst, const wchar_t *__src, size_t __n)
{
	__fortify_check(__n, sizeof(wchar_t), __fortify_object_size(__dst));
	return __fortify_real_wmemcpy(__dst, __src, __n);
}
#endif

#ifndef wmemmove
__fortify_real(wchar_t *, wmemmove, (wchar_t *, const wchar_t *, size_t));
__fortify_function wchar_t *wmemmove(wchar_t *__fortify_object __dst, const wchar_t *__src, size_t __n)
{
	__fortify_check(__n, sizeof(wchar_t), __fortify_object_size(__dst));
	return __fortify_real_wmemmove(__dst, __src, __n);
}
#endif

#ifndef wmemset
__fortify_real(wchar_t *, wmemset, (wchar_t *, wchar_t, size_t));
__fortify_function wchar_t *wmemset(wchar_t *__fortify_object __dst, wchar_t __c, size_t __n)
{
	__fortify_check(__n, sizeof(wchar_t), __fortify_object_size(__dst));
	return __fortify_real_wmemset(__dst, __c, __n);
}
#endif

#ifndef wcscpy
__fortify_real(wchar_t *, wcscpy, (wchar_t *, const wchar_t *));
__fortify_function wchar_t *wcscpy(wchar_t *__fortify_member __dst, const wchar_t *__src)
{
	size_t __size = __fortify_member_size(__dst);
	if (__fortify_known(__size))
		__fortify_check(__fortify_real_wcslen(__src) + 1, sizeof(wchar_t), __size);
	return __fortify_real_wcscpy(__dst, __src);
}
#endif

#ifndef wcsncpy
__fortify_real(wchar_t *, wcsncpy, (wchar_t *, const wchar_t *, size_t));
__fortify_function wchar_t *wcsncpy(wchar_t *__fortify_member __dst, const wchar_t *__src, size_t __n)
{
	__fortify_check(__n, sizeof(wchar_t), __fortify_member_size(__dst));
	return __fortify_real_wcsncpy(__dst, __src, __n);
}
#endif

#ifndef wcscat
__fortify_real(wchar_t *, wcscat, (wchar_t *, const wchar_t *));
__fortify_function wchar_t *wcscat(wchar_t *__fortify_member __dst, const wchar_t *__src)
{
	size_t __size = __fortify_member_size(__dst);
	if (__fortify_known(__size))
		__fortify_check(__fortify_real_wcslen(__dst) + __fortify_real_wcslen(__src) + 1, sizeof(wchar_t), __size);
	return __fortify_real_wcscat(__dst, __src);
}
#endif

#ifndef wcsncat
__fortify_real(wchar_t *, wcsncat, (wchar_t *, const wchar_t *, size_t));
__fortify_function wchar_t *wcsncat(wchar_t *__fortify_member __dst, const wchar_t *__src, size_t __n)
{
	size_t __size = __fortify_member_size(__dst);
	if (__fortify_known(__size))
		__fortify_check(__fortify_real_wcslen(__dst) + __fortify_real_wcsnlen(__src, __n) + 1, sizeof(wchar_t), __size);
	return __fortify_real_wcsncat(__dst, __src, __n);
}
#endif

#ifndef vswprintf
__fortify_function int vswprintf(wchar_t *__fortify_member __dst, size_t __n, const wchar_t *__format,
	__builtin_va_list __args)
{
	__fortify_check(__n, sizeof(wchar_t), __fortify_member_size(__dst));
	return __fortify_real_vswprintf(__dst, __n, __format, __args);
}
#endif

#ifndef swprintf
#ifdef __clang__
__fortify_variadic int swprintf(wchar_t *__fortify_member __dst, size_t __n, const wchar_t *__format, ...)
{
	__builtin_va_list __args;
	int __length;
	__fortify_check(__n, sizeof(wchar_t), __fortify_member_size(__dst));
	__builtin_va_start(__args, __format);
	__length = __fortify_real_vswprintf(__dst, __n, __format, __args);
	__builtin_va_end(__args);
	return __length;
}
#else
__fortify_real(int, swprintf, (wchar_t *, size_t, const wchar_t *, ...));
__fortify_function int swprintf(wchar_t *__dst, size_t __n, const wchar_t *__format, ...)
{
	__fortify_check(__n, sizeof(wchar_t), __fortify_member_size(__dst));
	return __fortify_real_swprintf(__dst, __n, __format, __builtin_va_arg_pack());
}
#endif
#endif

#ifndef wcrtomb
__fortify_real(size_t, wcrtomb, (char *, wchar_t, mbstate_t *));
__fortify_function size_t wcrtomb(char *__fortify_member __dst, wchar_t __c, mbstate_t *__state)
{
	char __trial[4]; /* MB_LEN_MAX. musl keeps no state here, so converting twice is safe. */
	if (__dst && __fortify_member_size(__dst) < sizeof __trial) {
		size_t __length = __fortify_real_wcrtomb(__trial, __c, __state);
		if (__length != (size_t)-1)
			__fortify_check(__length, 1, __fortify_member_size(__dst));
	}
	return __fortify_real_wcrtomb(__dst, __c, __state);
}
#endif

#ifndef mbsrtowcs
__fortify_real(size_t, mbsrtowcs, (wchar_t *, const char **, size_t, mbstate_t *));
__fortify_function size_t mbsrtowcs(wchar_t *__fortify_member __dst, const char **__src, size_t __n, mbstate_t *__state)
{
	if (__dst)
		__fortify_check(__n, sizeof(wchar_t), __fortify_member_size(__dst));
	return __fortify_real_mbsrtowcs(__dst, __src, __n, __state);
}
#endif

#ifndef wcsrtombs
__fortify_real(size_t, wcsrtombs, (char *, const wchar_t **, size_t, mbstate_t *));
__fortify_function size_t wcsrtombs(char *__fortify_member __dst, const wchar_t **__src, size_t __n, mbstate_t *__state)
{
	if (__dst)
		__fortify_check(__n, 1, __fortify_member_size(__dst));
	return __fortify_real_wcsrtombs(__dst, __src, __n, __state);
}
#endif

#if defined _GNU_SOURCE || defined _BSD_SOURCE || defined _XOPEN_SOURCE \
	|| defined _POSIX_SOURCE || defined _POSIX_C_SOURCE
#ifndef wcpcpy
__fortify_real(wchar_t *, wcpcpy, (wchar_t *, const wchar_t *));
__fortify_function wchar_t *wcpcpy(wchar_t *__fortify_member __dst, const wchar_t *__src)
{
	size_t __size = __fortify_member_size(__dst);
	if (__fortify_known(__size))
		__fortify_check(__fortify_real_wcslen(__src) + 1, sizeof(wchar_t), __size);
	return __fortify_real_wcpcpy(__dst, __src);
}
#endif

#ifndef wcpncpy
__fortify_real(wchar_t *, wcpncpy, (wchar_t *, const wchar_t *, size_t));
__fortify_function wchar_t *wcpncpy(wchar_t *__fortify_member __dst, const wchar_t *__src, size_t __n)
{
	__fortify_check(__n, sizeof(wchar_t), __fortify_member_size(__dst));
	return __fortify_real_wcpncpy(__dst, __src, __n);
}
#endif

#ifndef mbsnrtowcs
__fortify_real(size_t, mbsnrtowcs, (wchar_t *, const char **, size_t, size_t, mbstate_t *));
__fortify_function size_t mbsnrtowcs(wchar_t *__fortify_member __dst, const char **__src, size_t __limit, size_t __n,
	mbstate_t *__state)
{
	if (__dst)
		__fortify_check(__n, sizeof(wchar_t), __fortify_member_size(__dst));
	return __fortify_real_mbsnrtowcs(__dst, __src, __limit, __n, __state);
}
#endif

#ifndef wcsnrtombs
__fortify_real(size_t, wcsnrtombs, (char *, const wchar_t **, size_t, size_t, mbstate_t *));
__fortify_function size_t wcsnrtombs(char *__fortify_member __dst, const wchar_t **__src, size_t __limit, size_t __n,
	mbstate_t *__state)
{
	if (__dst)
		__fortify_check(__n, 1, __fortify_member_size(__dst));
	return __fortify_real_wcsnrtombs(__dst, __src, __limit, __n, __state);
}
#endif
#endif

#if defined _GNU_SOURCE
#ifndef fgetws_unlocked
__fortify_real(wchar_t *, fgetws_unlocked, (wchar_t *, int, FILE *));
__fortify_function wchar_t *fgetws_unlocked(wchar_t *__fortify_member __dst, int __n, FILE *__file)
{
	size_t __capacity = __fortify_member_size(__dst) / sizeof(wchar_t);
	if (__n > 0 && (size_t)__n > __capacity)
		return __fortify_read_wide_line(__dst, __capacity, __file);
	return __fortify_real_fgetws_unlocked(__dst, __n, __file);
}
#endif
#endif

#ifdef __cplusplus
}
#endif
#endif
