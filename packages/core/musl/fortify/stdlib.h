#include "checks.h"
#if defined __fortify_inline && !defined _FORTIFY_STDLIB_H
#define _FORTIFY_STDLIB_H
#ifdef __cplusplus
extern "C" {
#endif

#ifndef mbstowcs
__fortify_real(size_t, mbstowcs, (wchar_t *, const char *, size_t));
__fortify_function size_t mbstowcs(wchar_t *__fortify_member __dst, const char *__src, size_t __n)
{
	if (__dst)
		__fortify_check(__n, sizeof(wchar_t), __fortify_member_size(__dst));
	return __fortify_real_mbstowcs(__dst, __src, __n);
}
#endif

#ifndef wcstombs
__fortify_real(size_t, wcstombs, (char *, const wchar_t *, size_t));
__fortify_function size_t wcstombs(char *__fortify_member __dst, const wchar_t *__src, size_t __n)
{
	if (__dst)
		__fortify_check(__n, 1, __fortify_member_size(__dst));
	return __fortify_real_wcstombs(__dst, __src, __n);
}
#endif

#ifndef wctomb
__fortify_real(int, wctomb, (char *, wchar_t));
__fortify_function int wctomb(char *__fortify_member __dst, wchar_t __c)
{
	if (__dst && __fortify_member_size(__dst) < 4 /* MB_LEN_MAX */)
		__fortify_check(__ctype_get_mb_cur_max(), 1, __fortify_member_size(__dst));
	return __fortify_real_wctomb(__dst, __c);
}
#endif

#if defined _GNU_SOURCE || defined _BSD_SOURCE || defined _XOPEN_SOURCE
#ifndef realpath
__fortify_real(char *, realpath, (const char *, char *));
__fortify_function char *realpath(const char *__path, char *__fortify_member __dst)
{
	if (__dst)
		__fortify_check(4096 /* PATH_MAX */, 1, __fortify_member_size(__dst));
	return __fortify_real_realpath(__path, __dst);
}
#endif
#endif

#if defined _GNU_SOURCE
#ifndef ptsname_r
__fortify_real(int, ptsname_r, (int, char *, size_t));
__fortify_function int ptsname_r(int __fd, char *__fortify_member __dst, size_t __n)
{
	__fortify_check(__n, 1, __fortify_member_size(__dst));
	return __fortify_real_ptsname_r(__fd, __dst, __n);
}
#endif
#endif

#ifdef __cplusplus
}
#endif
#endif
