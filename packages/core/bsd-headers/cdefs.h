/* The macros that programs commonly take from the sys/cdefs.h of glibc and the BSDs. */
#ifndef _SYS_CDEFS_H
#define _SYS_CDEFS_H

#ifdef __cplusplus
#define __BEGIN_DECLS extern "C" {
#define __END_DECLS }
#else
#define __BEGIN_DECLS
#define __END_DECLS
#endif

/* Empty, so that a redeclaration agrees with musl's, which has no exception specification. */
#define __THROW
#define __NTH(declarator) declarator

#undef __P
#undef __PMT
#define __P(parameters) parameters
#define __PMT(parameters) parameters
#define __CONCAT(left, right) left##right
#define __STRING(text) #text

#endif
