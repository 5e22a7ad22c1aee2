#include "checks.h"
#if defined __fortify_inline && !defined _FORTIFY_FCNTL_H
#define _FORTIFY_FCNTL_H
#ifdef __cplusplus
extern "C" {
#endif

/* Without a mode argument, a new file would get arbitrary permissions. */
#define __fortify_needs_mode(__flags) ((__flags) & O_CREAT || ((__flags) & O_TMPFILE) == O_TMPFILE)

#ifndef open
__fortify_real(int, open, (const char *, int, ...));
#ifdef __clang__
__fortify_function int open(const char *__fortify_object __path, int __flags)
{
	if (__fortify_needs_mode(__flags))
		__builtin_trap();
	return __fortify_real_open(__path, __flags);
}
#else
__fortify_function int open(const char *__path, int __flags, ...)
{
	if (__builtin_va_arg_pack_len() < 1 && __fortify_needs_mode(__flags)) {
		if (__builtin_constant_p(__flags))
			__fortify_missing_mode();
		__builtin_trap();
	}
	return __fortify_real_open(__path, __flags, __builtin_va_arg_pack());
}
#endif
#endif

#ifndef openat
__fortify_real(int, openat, (int, const char *, int, ...));
#ifdef __clang__
__fortify_function int openat(int __fd, const char *__fortify_object __path, int __flags)
{
	if (__fortify_needs_mode(__flags))
		__builtin_trap();
	return __fortify_real_openat(__fd, __path, __flags);
}
#else
__fortify_function int openat(int __fd, const char *__path, int __flags, ...)
{
	if (__builtin_va_arg_pack_len() < 1 && __fortify_needs_mode(__flags)) {
		if (__builtin_constant_p(__flags))
			__fortify_missing_mode();
		__builtin_trap();
	}
	return __fortify_real_openat(__fd, __path, __flags, __builtin_va_arg_pack());
}
#endif
#endif

#ifdef __cplusplus
}
#endif
#endif
