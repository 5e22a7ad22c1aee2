/*
 * Starts a twin. binfmt_misc calls this program as
 *
 *     DIRECTORY/NAME ORIGINAL ARGV0 ARGUMENT...
 *
 * Stage 2's tools look for their files in /opt/cross, so they are given the directories of the native tools.
 * A call that a twin would answer differently goes to the original, under the emulator.
 */
#include <limits.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define LIST(...) ((char *[]){ __VA_ARGS__, NULL })
#define EMULATOR "/dev/.emulator"
#define TARGET "aarch64-linux-musl"
#define GCC "/usr/lib/gcc/" TARGET "/" VERSION
#define CXX GCC "/../../../../include/c++/" VERSION

static bool has(char **arguments, const char *wanted)
{
	for (; *arguments; arguments++)
		if (strcmp(*arguments, wanted) == 0)
			return true;
	return false;
}

static bool has_prefix(char **arguments, const char *prefix)
{
	for (; *arguments; arguments++)
		if (strncmp(*arguments, prefix, strlen(prefix)) == 0)
			return true;
	return false;
}

static bool has_other_sysroot(char **arguments)
{
	for (; *arguments; arguments++)
		if (strcmp(*arguments, "-isysroot") == 0 && (!arguments[1] || strcmp(arguments[1], "/") != 0))
			return true;
	return false;
}

/* Returns the new end of the command. */
static char **append(char **end, char **arguments)
{
	while (*arguments)
		*end++ = *arguments++;
	*end = NULL;
	return end;
}

static bool is_driver(const char *name)
{
	return strcmp(name, "gcc") == 0 || strcmp(name, "g++") == 0;
}

/* The twin only compiles and links: it answers no questions, and uses no other tools or system than stage 3's. */
static bool needs_original_driver(const char *original, char **arguments)
{
	char **prefixes = LIST("-###", "--", "-B", "-dump", "-flto", "-fno-lto", "-fuse-l", "-isysroot", "-print", "-v", "@",
			       "-march=native", "-mcpu=native", "-mtune=native");
	char real[PATH_MAX];

	for (; *prefixes; prefixes++)
		if (has_prefix(arguments, *prefixes))
			return true;
	return !realpath(original, real) || strncmp(real, "/usr/bin/", 9) != 0 || access(GCC "/specs", F_OK) == 0;
}

/* Stage 2 has no link-time optimization, and its verbose output names its own directories. */
static bool needs_original(const char *name, const char *original, char **arguments)
{
	const char *gcc_options = getenv("COLLECT_GCC_OPTIONS");

	if (is_driver(name))
		return needs_original_driver(original, arguments);
	if (strcmp(name, "ld") == 0)
		return (gcc_options && strstr(gcc_options, "'-flto")) || has(arguments, "--verbose");
	if (strncmp(name, "cc1", 3) == 0)
		return has_prefix(arguments, "-flto") || has_other_sysroot(arguments) || has(arguments, "-v");
	return false;
}

/* Directories from -isystem are searched in order, just before the built-in ones. The linker obeys the last --sysroot. */
static void append_with_directories(char **end, const char *name, char **arguments)
{
	if (strcmp(name, "ld") == 0)
		end = append(end, LIST("--sysroot=/"));
	if (is_driver(name))
		end = append(end, LIST("--sysroot=/", "-specs=" EMULATOR "/twins/driver.specs"));
	end = append(end, arguments);
	if (strncmp(name, "cc1", 3) != 0 || has(arguments, "-nostdinc"))
		return;
	if (strcmp(name, "cc1plus") == 0 && !has(arguments, "-nostdinc++"))
		end = append(end, LIST("-isystem", CXX, "-isystem", CXX "/" TARGET, "-isystem", CXX "/backward"));
	/* Unlike a built-in directory, a missing one from -isystem can cause a warning. */
	if (access("/usr/local/include", F_OK) == 0)
		end = append(end, LIST("-isystem", "/usr/local/include"));
	append(end, LIST("-isystem", "/usr/include", "-isystem", GCC "/include"));
}

int main(int argc, char **argv)
{
	char program[PATH_MAX], *command[argc + 16];

	if (argc < 3 || !strchr(argv[0], '/')) {
		fputs("usage: DIRECTORY/NAME ORIGINAL ARGV0 [ARGUMENT...]\n", stderr);
		return 2;
	}
	char *name = strrchr(argv[0], '/') + 1, *original = argv[1], *argv0 = argv[2], **arguments = argv + 3;

	if (needs_original(name, original, arguments)) {
		strcpy(program, EMULATOR "/bin/qemu");
		append(append(command, LIST(program, "-cpu", "cortex-a53", "-0", argv0, original)), arguments);
	} else {
		snprintf(program, sizeof program, "%s.x86", argv[0]);
		append_with_directories(append(command, LIST(argv0)), name, arguments);
	}
	execv(program, command);
	perror(program);
	return 126;
}
