#include "checks.h"
#if defined __fortify_inline && !defined _FORTIFY_MQUEUE_H
#define _FORTIFY_MQUEUE_H
#ifdef __cplusplus
extern "C" {
#endif

/* O_CREAT, which <mqueue.h> does not define. */
#define __fortify_create_queue 0100

#ifndef mq_open
__fortify_real(mqd_t, mq_open, (const char *, int, ...));
#ifdef __clang__
__fortify_function mqd_t mq_open(const char *__fortify_object __path, int __flags)
{
	if (__flags & __fortify_create_queue)
		__builtin_trap();
	return __fortify_real_mq_open(__path, __flags);
}
#else
__fortify_function mqd_t mq_open(const char *__path, int __flags, ...)
{
	if (__builtin_va_arg_pack_len() < 2 && __flags & __fortify_create_queue) {
		if (__builtin_constant_p(__flags))
			__fortify_missing_mode();
		__builtin_trap();
	}
	return __fortify_real_mq_open(__path, __flags, __builtin_va_arg_pack());
}
#endif
#endif

#ifdef __cplusplus
}
#endif
#endif
