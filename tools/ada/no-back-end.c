/* What GNAT's front end needs from gcc, for a gnat1 that analyses and expands a unit but generates no code.
   The values are those of x86-64, as `gcc -gnatet=FILE` prints them. */
#include <stdio.h>
#include <sys/resource.h>

/* Options and other state of gcc's.  */
int flag_short_enums, flag_stack_check, optimize, optimize_size;
int gnat_encodings = 1;
FILE *callgraph_info_file;
int save_argc;
char **save_argv;

#define TARGET(name, value) int get_target_##name(void) { return value; }
TARGET(bits_be, 0)
TARGET(bits_per_unit, 8)
TARGET(bits_per_word, 64)
TARGET(bytes_be, 0)
TARGET(char_size, 8)
TARGET(double_float_alignment, 0)
TARGET(double_scalar_alignment, 0)
TARGET(float_words_be, 0)
TARGET(int_size, 32)
TARGET(long_long_long_size, 128)
TARGET(long_long_size, 64)
TARGET(long_size, 64)
TARGET(maximum_alignment, 16)
TARGET(pointer_size, 64)
TARGET(short_size, 16)
TARGET(strict_alignment, 0)
TARGET(system_allocator_alignment, 16)
TARGET(wchar_t_size, 32)
TARGET(words_be, 0)

/* The front end ignores all but real floating-point types, so the other machine modes are left out.  */
void enumerate_modes(void (*declare)(const char *name, int digits, int complex, int count, int representation,
                                     int precision, int size, int alignment))
{
    declare("HF", 3, 0, 0, 0, 16, 16, 16);
    declare("BF", 2, 0, 0, 0, 16, 16, 16);
    declare("float", 6, 0, 0, 0, 32, 32, 32);
    declare("double", 15, 0, 0, 0, 64, 64, 64);
    declare("long double", 18, 0, 0, 0, 80, 128, 128);
    declare("TF", 33, 0, 0, 0, 128, 128, 128);
}

/* gigi turns the front end's tree into gcc's. Doing nothing has the effect of -gnatdH in a complete gnat1.  */
void gigi(void) {}

/* gcc raises the limit to the same size.  */
static void enlarge_stack(void)
{
    const rlim_t wanted = 64 << 20;
    struct rlimit limit;
    if (getrlimit(RLIMIT_STACK, &limit) == 0 && limit.rlim_cur < wanted) {
        limit.rlim_cur = limit.rlim_max < wanted ? limit.rlim_max : wanted;
        setrlimit(RLIMIT_STACK, &limit);
    }
}

extern int gnat_argc;
extern char **gnat_argv;
void adainit(void);
void _ada_gnat1drv(void);

/* As in gcc, the front end reads its switches from save_argv and only its own name from gnat_argv.  */
int main(int argc, char **argv)
{
    save_argc = argc;
    save_argv = gnat_argv = argv;
    gnat_argc = 1;
    enlarge_stack();
    adainit();
    _ada_gnat1drv();
    return 0;
}
