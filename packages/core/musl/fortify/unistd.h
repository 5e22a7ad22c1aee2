#include "checks.h"
#if defined __fortify_inline && !defined _FORTIFY_UNISTD_H
#define _FORTIFY_UNISTD_H
#ifdef __cplusplus
extern "C" {
#endif

#ifndef confstr
__fortify_real(size_t, confstr, (int, char *, size_t));
__fortify_function size_t confstr(int __name, char *__fortify_member __dst, size_t __n)
{
	if (__dst)
		__fortify_check(__n, 1, __fortify_member_size(__dst));
	return __fortify_real_confstr(__name, __dst, __n);
}
#endif

#ifndef getcwd
__fortify_real(char *, getcwd, (char *, size_t));
__fortify_function char *getcwd(char *__fortify_member __dst, size_t __n)
{
	if (__dst)
		__fortify_check(__n, 1, __fortify_member_size(__dst));
	return __fortify_real_getcwd(__dst, __n);
}
#endif

#ifndef getgroups
__fortify_real(int, getgroups, (int, gid_t *));
__fortify_function int getgroups(int __n, gid_t *__fortify_member __dst)
{
	if (__n > 0)
		__fortify_check((size_t)__n, sizeof *__dst, __fortify_member_size(__dst));
	return __fortify_real_getgroups(__n, __dst);
}
#endif

#ifndef gethostname
__fortify_real(int, gethostname, (char *, size_t));
__fortify_function int gethostname(char *__fortify_member __dst, size_t __n)
{
	__fortify_check(__n, 1, __fortify_member_size(__dst));
	return __fortify_real_gethostname(__dst, __n);
}
#endif

#ifndef getlogin_r
__fortify_real(int, getlogin_r, (char *, size_t));
__fortify_function int getlogin_r(char *__fortify_member __dst, size_t __n)
{
	__fortify_check(__n, 1, __fortify_member_size(__dst));
	return __fortify_real_getlogin_r(__dst, __n);
}
#endif

#ifndef pread
__fortify_real(ssize_t, pread, (int, void *, size_t, off_t));
__fortify_function ssize_t pread(int __fd, void *__fortify_object __dst, size_t __n, off_t __offset)
{
	__fortify_check(__n, 1, __fortify_object_size(__dst));
	return __fortify_real_pread(__fd, __dst, __n, __offset);
}
#endif

#ifndef read
__fortify_real(ssize_t, read, (int, void *, size_t));
__fortify_function ssize_t read(int __fd, void *__fortify_object __dst, size_t __n)
{
	__fortify_check(__n, 1, __fortify_object_size(__dst));
	return __fortify_real_read(__fd, __dst, __n);
}
#endif

#ifndef readlink
__fortify_real(ssize_t, readlink, (const char *, char *, size_t));
__fortify_function ssize_t readlink(const char *__path, char *__fortify_member __dst, size_t __n)
{
	__fortify_check(__n, 1, __fortify_member_size(__dst));
	return __fortify_real_readlink(__path, __dst, __n);
}
#endif

#ifndef readlinkat
__fortify_real(ssize_t, readlinkat, (int, const char *, char *, size_t));
__fortify_function ssize_t readlinkat(int __fd, const char *__path, char *__fortify_member __dst, size_t __n)
{
	__fortify_check(__n, 1, __fortify_member_size(__dst));
	return __fortify_real_readlinkat(__fd, __path, __dst, __n);
}
#endif

#ifndef ttyname_r
__fortify_real(int, ttyname_r, (int, char *, size_t));
__fortify_function int ttyname_r(int __fd, char *__fortify_member __dst, size_t __n)
{
	__fortify_check(__n, 1, __fortify_member_size(__dst));
	return __fortify_real_ttyname_r(__fd, __dst, __n);
}
#endif

#if defined _GNU_SOURCE || defined _BSD_SOURCE
#ifndef getdomainname
__fortify_real(int, getdomainname, (char *, size_t));
__fortify_function int getdomainname(char *__fortify_member __dst, size_t __n)
{
	__fortify_check(__n, 1, __fortify_member_size(__dst));
	return __fortify_real_getdomainname(__dst, __n);
}
#endif
#endif

#ifdef __cplusplus
}
#endif
#endif
