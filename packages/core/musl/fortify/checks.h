/* Shared definitions for _FORTIFY_SOURCE: a call that would overflow a buffer of known size traps instead.
 * Level 1 checks whole objects, level 2 also structure members, and level 3 also sizes known only at run time.
 *
 * The checks are inline, so a program needs no symbol that other builds of musl lack. They use only reserved names,
 * and skip any function whose name the program has defined as a macro.
 *
 * Two of glibc's checks are missing. %n is allowed in a writable format, because older versions of gnulib rely on
 * that on musl. longjmp does not check its target frame, which would take code for each architecture. */
#if !defined __fortify_inline && defined __GNUC__ && defined __OPTIMIZE__ && _FORTIFY_SOURCE + 0 > 0

#define __fortify_inline extern __inline__ __attribute__((__always_inline__, __gnu_inline__, __artificial__))

/* Declares __fortify_real_NAME, the library's function without the check. */
#define __fortify_real(__type, __name, __parameters) extern __type __fortify_real_##__name __parameters __asm__(#__name)

#if _FORTIFY_SOURCE > 2
#define __fortify_size __builtin_dynamic_object_size
#define __fortify_pass_size __pass_dynamic_object_size__
#else
#define __fortify_size __builtin_object_size
#define __fortify_pass_size __pass_object_size__
#endif

/* The level is fixed here, in case the program undefines _FORTIFY_SOURCE before its next #include. */
#if _FORTIFY_SOURCE > 1
#define __fortify_members 1
#else
#define __fortify_members 0
#endif

/* Memory functions may cross the members of a structure; string functions may not. */
#define __fortify_object_size(__p) __fortify_size(__p, 0)
#define __fortify_member_size(__p) __fortify_size(__p, __fortify_members)
#define __fortify_known(__size) ((__size) != __SIZE_MAX__)
#define __fortify_exceeds(__count, __unit, __size) (__fortify_known(__size) && (__count) > (__size) / (__unit))

/* clang ignores an inline definition that calls its own symbol, so there each check is an overload. Its caller passes
 * the size of every parameter marked __fortify_object or __fortify_member. */
#ifdef __clang__
#define __fortify_function __fortify_inline __attribute__((__overloadable__))
#define __fortify_variadic static __inline__ __attribute__((__overloadable__))
#define __fortify_object const __attribute__((__fortify_pass_size(0)))
#define __fortify_member const __attribute__((__fortify_pass_size(__fortify_members)))
#define __fortify_overflow __builtin_trap
#else
#define __fortify_function __fortify_inline
#define __fortify_object
#define __fortify_member
extern void __fortify_overflow(void) __asm__("abort")
	__attribute__((__noreturn__, __warning__("this call can write past the end of its buffer")));
extern void __fortify_missing_mode(void)
	__attribute__((__error__("a call that may create a file or queue needs its mode (and a queue its attributes)")));
#endif

/* Traps without the compiler knowing, so that it still analyses the call that follows and warns about it. */
__fortify_inline void __fortify_opaque_trap(void)
{
	int __always = 1;
	__asm__ __volatile__("" : "+r"(__always) : : "memory");
	if (__always)
		__builtin_trap();
}

/* Traps unless count elements of unit bytes fit into size bytes. Warns if that is certain at compile time. */
__fortify_inline void __fortify_check(__SIZE_TYPE__ __count, __SIZE_TYPE__ __unit, __SIZE_TYPE__ __size)
{
	int __bad = __fortify_exceeds(__count, __unit, __size);
	if (__builtin_constant_p(__bad) && __bad)
		__fortify_overflow();
	if (__bad)
		__builtin_trap();
}

/* The same for built-in functions, where gcc has more precise warnings of its own. */
__fortify_inline void __fortify_check_builtin(__SIZE_TYPE__ __bytes, __SIZE_TYPE__ __size)
{
	int __bad = __bytes > __size;
	if (__builtin_constant_p(__bad) && __bad)
		__fortify_opaque_trap();
	else if (__bad)
		__builtin_trap();
}

#endif
