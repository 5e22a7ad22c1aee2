/* Makes every checked call with a range of sizes, each in a child process, and prints which ones were stopped.
 * PLACE selects the buffer: 0 an array, 1 a structure member, 2 an allocation whose size is known only at run time. */
#define _GNU_SOURCE 1
#include <fcntl.h>
#include <locale.h>
#include <mqueue.h>
#include <poll.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/select.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>
#include <wchar.h>

#if PLACE == 0
#define BUFFER(type) static type b[8]
#elif PLACE == 1
#define BUFFER(type) static struct { type member[8], rest[8]; } whole
#define b whole.member
#else
#define BUFFER(type) type *b = (type *)calloc(eight, sizeof(type))
#endif

#define TRY(type, call) \
	if (is_child(#call)) { \
		BUFFER(type); \
		result = (long)(call); \
		__asm__ volatile("" : : "r"(b) : "memory"); \
		_exit(0); \
	}

volatile long result, eight = 8;
size_t n;
const char *text; /* n characters, counting the terminator */
const wchar_t *wide;

static void stopped(int signal) { _exit(1); }

__attribute__((noinline)) static int is_child(const char *call)
{
	int status, ends[2];
	fflush(stdout);
	if (!fork()) {
		if (pipe(ends) || write(ends[1], text, n - 1) < 0 || close(ends[1]) || dup2(ends[0], 0))
			_exit(2);
		return 1;
	}
	wait(&status);
	printf("%s with %zu: %s\n", call, n, !status ? "ran" : WEXITSTATUS(status) == 1 ? "stopped" : "crashed");
	return 0;
}

static void try_all(int unused, ...)
{
	static char path[4095], two[2];
	static fd_set set;
	struct timespec now = { 0, 0 };
	va_list args;
	va_start(args, unused);
	TRY(char, memcpy(b, text, n))
	TRY(char, memmove(b, text, n))
	TRY(char, mempcpy(b, text, n))
	TRY(char, memset(b, 1, n))
	TRY(char, (bcopy(text, b, n), 0))
	TRY(char, (bzero(b, n), 0))
	TRY(char, (explicit_bzero(b, n), 0))
	TRY(char, strcpy(b, text))
	TRY(char, stpcpy(b, text))
	TRY(char, strncpy(b, text, n))
	TRY(char, stpncpy(b, text, n))
	TRY(char, strcat(b, text))
	TRY(char, (*b = 'x', strcat(b, text)))
	TRY(char, strncat(b, text, 100))
	TRY(char, strncat(b, text, 3))
	TRY(char, sprintf(b, "%.99s", text))
	TRY(char, vsprintf(b, "%s", args))
	TRY(char, snprintf(b, n, "%d", 1))
	TRY(char, vsnprintf(b, n, "%s", args))
	TRY(char, fgets(b, n, stdin))
	TRY(char, fgets(b, eight * 9, stdin))
	TRY(char, fgets(b, -eight, stdin))
	TRY(char, fgets_unlocked(b, n, stdin))
	TRY(char, fread(b, 1, n, stdin))
	TRY(char, fread(b, 0, n, stdin))
	TRY(char, fread_unlocked(b, n, 1, stdin))
	TRY(char, read(-1, b, n))
	TRY(char, pread(-1, b, n, 0))
	TRY(char, recv(-1, b, n, 0))
	TRY(char, recvfrom(-1, b, n, 0, 0, 0))
	TRY(char, readlink("", b, n))
	TRY(char, readlinkat(-1, "", b, n))
	TRY(char, getcwd(b, n))
	TRY(char, getcwd(0, n))
	TRY(char, confstr(_CS_PATH, b, n))
	TRY(char, ttyname_r(-1, b, n))
	TRY(char, ptsname_r(-1, b, n))
	TRY(char, getlogin_r(b, n))
	TRY(char, gethostname(b, n))
	TRY(char, getdomainname(b, n))
	TRY(char, realpath("/", path))
	TRY(char, realpath("/", 0))
	TRY(char, wctomb(two, 'x'))
	TRY(char, wcrtomb(two, n > 8 ? 0x20ac : 0xe4, 0))
	TRY(char, wcstombs(b, wide, n))
	TRY(char, wcsrtombs(b, &wide, n, 0))
	TRY(char, wcsnrtombs(b, &wide, 1, n, 0))
	TRY(char, (FD_SET(1015 + n, &set), 0))
	TRY(char, (FD_CLR(8 - (int)n, &set), 0))
	TRY(char, FD_ISSET(1015 + n, &set))
	TRY(char, open("", n > 8 ? O_CREAT * (eight / 8) : O_DIRECTORY))
	TRY(char, open("", O_CREAT, 0600))
	TRY(char, openat(-1, "", n > 8 ? O_TMPFILE * (eight / 8) : 0))
	TRY(char, mq_open("", n > 8 ? O_CREAT * (eight / 8) : 0))
	TRY(gid_t, getgroups(n, b))
	TRY(struct pollfd, poll(b, n, 0))
	TRY(struct pollfd, ppoll(b, n, &now, 0))
	TRY(wchar_t, wmemcpy(b, wide, n))
	TRY(wchar_t, wmemmove(b, wide, n))
	TRY(wchar_t, wmemset(b, 1, n))
	TRY(wchar_t, wcscpy(b, wide))
	TRY(wchar_t, wcpcpy(b, wide))
	TRY(wchar_t, wcsncpy(b, wide, n))
	TRY(wchar_t, wcpncpy(b, wide, n))
	TRY(wchar_t, wcscat(b, wide))
	TRY(wchar_t, wcsncat(b, wide, 100))
	TRY(wchar_t, wcsncat(b, wide, 3))
	TRY(wchar_t, swprintf(b, n, L"%d", 1))
	TRY(wchar_t, vswprintf(b, n, L"%s", args))
	TRY(wchar_t, fgetws(b, n, stdin))
	TRY(wchar_t, fgetws_unlocked(b, eight * 9, stdin))
	TRY(wchar_t, mbstowcs(b, text, n))
	TRY(wchar_t, mbstowcs(0, text, -eight))
	TRY(wchar_t, mbsrtowcs(b, &text, n, 0))
	TRY(wchar_t, mbsnrtowcs(b, &text, 1, n, 0))
	va_end(args);
}

int main(void)
{
	static const int sizes[] = { 1, 7, 8, 9, 16, 17 };
	setlocale(LC_ALL, "C.UTF-8");
	signal(SIGABRT, stopped);
	signal(SIGILL, stopped);
	signal(SIGTRAP, stopped);
	for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
		n = sizes[i];
		text = &"0123456789abcdef"[17 - n];
		wide = &L"0123456789abcdef"[17 - n];
		try_all(0, text);
	}
	return 0;
}
