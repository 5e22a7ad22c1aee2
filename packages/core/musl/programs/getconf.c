/* getconf NAME [PATH]: prints a system limit or option. getconf -a [PATH] prints them all.
 * GNU_LIBC_VERSION must stay unknown: install scripts use it to detect glibc. */
#define _GNU_SOURCE
#include <err.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define LIMIT(name) { #name, SYSCONF, _SC_##name }
#define EXTENSION(name) { "_" #name, SYSCONF, _SC_##name }
#define PTHREAD(name) { "PTHREAD_" #name, SYSCONF, _SC_THREAD_##name }
#define POSIX(name) { "_POSIX_" #name, SYSCONF, _SC_##name }
#define POSIX2(name) { "_POSIX2_" #name, SYSCONF, _SC_2_##name }
#define FILE_LIMIT(name) { #name, PATHCONF, _PC_##name }
#define FILE_OPTION(name) { "_POSIX_" #name, PATHCONF, _PC_##name }
#define CONSTANT(name) { #name, name > 0 ? UNSIGNED : SIGNED, (long)name }

static const struct variable {
	const char *name;
	enum { CONFSTR, SYSCONF, PATHCONF, SIGNED, UNSIGNED } kind;
	long value;
} variables[] = {
	{ "PATH", CONFSTR, _CS_PATH }, { "CS_PATH", CONFSTR, _CS_PATH },
	LIMIT(AIO_LISTIO_MAX), LIMIT(AIO_MAX), LIMIT(AIO_PRIO_DELTA_MAX), LIMIT(ARG_MAX), LIMIT(ATEXIT_MAX),
	LIMIT(BC_BASE_MAX), LIMIT(BC_DIM_MAX), LIMIT(BC_SCALE_MAX), LIMIT(BC_STRING_MAX), LIMIT(CHILD_MAX),
	LIMIT(CLK_TCK), LIMIT(COLL_WEIGHTS_MAX), LIMIT(DELAYTIMER_MAX), LIMIT(EXPR_NEST_MAX), LIMIT(GETGR_R_SIZE_MAX),
	LIMIT(GETPW_R_SIZE_MAX), LIMIT(HOST_NAME_MAX), LIMIT(IOV_MAX), LIMIT(LINE_MAX), LIMIT(LOGIN_NAME_MAX),
	LIMIT(MQ_OPEN_MAX), LIMIT(MQ_PRIO_MAX), LIMIT(NGROUPS_MAX), LIMIT(NPROCESSORS_CONF), LIMIT(NPROCESSORS_ONLN),
	LIMIT(NZERO), LIMIT(OPEN_MAX), LIMIT(PAGESIZE), LIMIT(PAGE_SIZE), LIMIT(RE_DUP_MAX), LIMIT(RTSIG_MAX),
	LIMIT(SEM_NSEMS_MAX), LIMIT(SEM_VALUE_MAX), LIMIT(SIGQUEUE_MAX), LIMIT(STREAM_MAX), LIMIT(SYMLOOP_MAX),
	LIMIT(TIMER_MAX), LIMIT(TTY_NAME_MAX), LIMIT(TZNAME_MAX),
	EXTENSION(AVPHYS_PAGES), EXTENSION(NPROCESSORS_CONF), EXTENSION(NPROCESSORS_ONLN), EXTENSION(PHYS_PAGES),
	EXTENSION(XOPEN_CRYPT), EXTENSION(XOPEN_ENH_I18N), EXTENSION(XOPEN_REALTIME), EXTENSION(XOPEN_SHM),
	EXTENSION(XOPEN_UNIX), EXTENSION(XOPEN_VERSION),
	PTHREAD(DESTRUCTOR_ITERATIONS), PTHREAD(KEYS_MAX), PTHREAD(STACK_MIN), PTHREAD(THREADS_MAX),
	POSIX(ADVISORY_INFO), POSIX(ASYNCHRONOUS_IO), POSIX(BARRIERS), POSIX(CLOCK_SELECTION), POSIX(CPUTIME),
	POSIX(FSYNC), POSIX(IPV6), POSIX(JOB_CONTROL), POSIX(MAPPED_FILES), POSIX(MEMLOCK), POSIX(MEMLOCK_RANGE),
	POSIX(MEMORY_PROTECTION), POSIX(MESSAGE_PASSING), POSIX(MONOTONIC_CLOCK), POSIX(PRIORITY_SCHEDULING),
	POSIX(RAW_SOCKETS), POSIX(READER_WRITER_LOCKS), POSIX(REALTIME_SIGNALS), POSIX(REGEXP), POSIX(SAVED_IDS),
	POSIX(SEMAPHORES), POSIX(SHARED_MEMORY_OBJECTS), POSIX(SHELL), POSIX(SPAWN), POSIX(SPIN_LOCKS),
	POSIX(SYNCHRONIZED_IO), POSIX(THREADS), POSIX(THREAD_SAFE_FUNCTIONS), POSIX(TIMEOUTS), POSIX(TIMERS),
	POSIX(VERSION),
	POSIX2(CHAR_TERM), POSIX2(C_BIND), POSIX2(C_DEV), POSIX2(FORT_DEV), POSIX2(FORT_RUN), POSIX2(LOCALEDEF),
	POSIX2(SW_DEV), POSIX2(UPE), POSIX2(VERSION),
	FILE_LIMIT(FILESIZEBITS), FILE_LIMIT(LINK_MAX), FILE_LIMIT(MAX_CANON), FILE_LIMIT(MAX_INPUT),
	FILE_LIMIT(NAME_MAX), FILE_LIMIT(PATH_MAX), FILE_LIMIT(PIPE_BUF), FILE_LIMIT(SYMLINK_MAX),
	FILE_OPTION(ASYNC_IO), FILE_OPTION(CHOWN_RESTRICTED), FILE_OPTION(NO_TRUNC), FILE_OPTION(PRIO_IO),
	FILE_OPTION(SYNC_IO), FILE_OPTION(VDISABLE),
	CONSTANT(CHAR_BIT), CONSTANT(CHAR_MAX), CONSTANT(CHAR_MIN), CONSTANT(INT_MAX), CONSTANT(INT_MIN),
	CONSTANT(LONG_BIT), CONSTANT(LONG_MAX), CONSTANT(LONG_MIN), CONSTANT(MB_LEN_MAX), CONSTANT(SCHAR_MAX),
	CONSTANT(SCHAR_MIN), CONSTANT(SHRT_MAX), CONSTANT(SHRT_MIN), CONSTANT(SSIZE_MAX), CONSTANT(UCHAR_MAX),
	CONSTANT(UINT_MAX), CONSTANT(ULONG_MAX), CONSTANT(USHRT_MAX), CONSTANT(WORD_BIT),
	CONSTANT(_POSIX_AIO_LISTIO_MAX), CONSTANT(_POSIX_AIO_MAX), CONSTANT(_POSIX_ARG_MAX), CONSTANT(_POSIX_CHILD_MAX),
	CONSTANT(_POSIX_HOST_NAME_MAX), CONSTANT(_POSIX_LINK_MAX), CONSTANT(_POSIX_LOGIN_NAME_MAX),
	CONSTANT(_POSIX_MAX_CANON), CONSTANT(_POSIX_MAX_INPUT), CONSTANT(_POSIX_MQ_OPEN_MAX),
	CONSTANT(_POSIX_MQ_PRIO_MAX), CONSTANT(_POSIX_NAME_MAX), CONSTANT(_POSIX_NGROUPS_MAX),
	CONSTANT(_POSIX_OPEN_MAX), CONSTANT(_POSIX_PATH_MAX), CONSTANT(_POSIX_PIPE_BUF), CONSTANT(_POSIX_SSIZE_MAX),
	CONSTANT(_POSIX_STREAM_MAX), CONSTANT(_POSIX_SYMLINK_MAX), CONSTANT(_POSIX_SYMLOOP_MAX),
	CONSTANT(_POSIX_TZNAME_MAX), CONSTANT(_POSIX2_BC_BASE_MAX), CONSTANT(_POSIX2_BC_DIM_MAX),
	CONSTANT(_POSIX2_BC_SCALE_MAX), CONSTANT(_POSIX2_BC_STRING_MAX), CONSTANT(_POSIX2_COLL_WEIGHTS_MAX),
	CONSTANT(_POSIX2_EXPR_NEST_MAX), CONSTANT(_POSIX2_LINE_MAX), CONSTANT(_POSIX2_RE_DUP_MAX),
	{ 0 },
};

static void print_value(const struct variable *variable, const char *path)
{
	char text[PATH_MAX] = "";
	long value = variable->value;
	switch (variable->kind) {
	case CONFSTR:
		confstr(value, text, sizeof text);
		puts(text);
		return;
	case UNSIGNED:
		printf("%lu\n", (unsigned long)value);
		return;
	case SYSCONF: value = sysconf(value); break;
	case PATHCONF: value = pathconf(path, value); break;
	case SIGNED: break;
	}
	if (value == -1)
		puts("undefined");
	else
		printf("%ld\n", value);
}

/* A leading underscore is optional, as in POSIX2_VERSION. */
static const struct variable *find(const char *name)
{
	for (const struct variable *variable = variables; variable->name; variable++)
		if (!strcmp(variable->name + (*variable->name == '_' && *name != '_'), name))
			return variable;
	errx(1, "%s: unknown variable (getconf -a lists the known ones)", name);
}

int main(int argc, char **argv)
{
	if (argc > 1 && !strcmp(argv[1], "--"))
		argc--, argv++;
	if (argc < 2 || argc > 3) {
		fputs("usage: getconf NAME [PATH]\n       getconf -a [PATH]\n", stderr);
		return 2;
	}
	const char *path = argc > 2 ? argv[2] : "/";
	if (!strcmp(argv[1], "-a")) {
		for (const struct variable *variable = variables; variable->name; variable++) {
			printf("%-35s", variable->name);
			print_value(variable, path);
		}
	} else {
		print_value(find(argv[1]), path);
	}
	if (fflush(stdout) || ferror(stdout))
		err(1, "cannot write");
	return 0;
}
