/* binfmt_misc puts the paths of the twin and of the original before the arguments. This removes them. */
#include <linux/binfmts.h>
#include <sys/auxv.h>

int __real_main(int argc, char **argv, char **envp);

int __wrap_main(int argc, char **argv, char **envp)
{
	int extra = getauxval(AT_FLAGS) & AT_FLAGS_PRESERVE_ARGV0 ? 2 : 0;

	return __real_main(argc - extra, argv + extra, envp);
}
