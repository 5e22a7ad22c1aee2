// Runs workload.py so that each branch of the interpreter is taken equally often on every machine.
// Python hashes addresses, so all memory, the stack included, is static data of a program at a fixed address. The
// linker's --wrap replaces what else differs between runs: the clock, file metadata and the order of directories.
#include <Python.h>
#include <dirent.h>
#include <pthread.h>
#include <signal.h>
#include <sys/stat.h>

static _Alignas(4096) char heap[768 << 20], stack[16 << 20];

// A block has 2^order bytes, and a freed one is the next to be used.
struct block {
	struct block *next;
	size_t order;
};
static struct block *freed[64];

void *malloc(size_t size)
{
	static size_t used;
	size_t order = 64 - __builtin_clzl(size + sizeof(struct block));
	struct block *block = freed[order];
	if (block) {
		freed[order] = block->next;
	} else {
		block = (void *)(heap + used);
		if ((used += 1ul << order) > sizeof heap) abort();
		block->order = order;
	}
	return block + 1;
}

void free(void *memory)
{
	if (!memory) return;
	struct block *block = (struct block *)memory - 1;
	block->next = freed[block->order];
	freed[block->order] = block;
}

void *realloc(void *memory, size_t size)
{
	if (!memory) return malloc(size);
	size_t capacity = (1ul << ((struct block *)memory - 1)->order) - sizeof(struct block);
	if (size <= capacity) return memory;
	void *larger = memcpy(malloc(size), memory, capacity);
	free(memory);
	return larger;
}

static void *allocate_arena(void *context, size_t size) { return calloc(1, size); }
static void free_arena(void *context, void *arena, size_t size) { free(arena); }

int __wrap_clock_gettime(clockid_t clock, struct timespec *now)
{
	static time_t seconds = 1000000000;
	*now = (struct timespec){ .tv_sec = seconds++ };
	return 0;
}

static int keep_type_and_size(int result, struct stat *file)
{
	if (!result) *file = (struct stat){ .st_mode = file->st_mode & S_IFMT, .st_size = S_ISREG(file->st_mode) ? file->st_size : 0 };
	return result;
}

int __real_stat(const char *, struct stat *), __real_fstat(int, struct stat *);
int __wrap_stat(const char *path, struct stat *file) { return keep_type_and_size(__real_stat(path, file), file); }
int __wrap_fstat(int fd, struct stat *file) { return keep_type_and_size(__real_fstat(fd, file), file); }

// Returns the first name after the previous one. The importer reads one directory at a time, to its end.
struct dirent *__real_readdir(DIR *);
struct dirent *__wrap_readdir(DIR *directory)
{
	static struct dirent previous;
	struct dirent next = { 0 }, *entry;
	for (rewinddir(directory); (entry = __real_readdir(directory));)
		if (strcmp(entry->d_name, previous.d_name) > 0 && (!*next.d_name || strcmp(entry->d_name, next.d_name) < 0))
			strcpy(next.d_name, entry->d_name);
	previous = next;
	return *next.d_name ? &previous : 0;
}

static void *run(void *unused)
{
	static char *variables[] = { "PYTHONHASHSEED=0", "PYTHONHOME=/none", "PYTHONPATH=Lib", "PYTHONUTF8=1", "TZ=UTC0", 0 };
	static char *arguments[] = { "/none/python", "-BPS", "-Xpycache_prefix=/none", "training/workload.py" };
	environ = variables;
	PyObject_SetArenaAllocator(&(PyObjectArenaAllocator){ 0, allocate_arena, free_arena });
	exit(Py_BytesMain(4, arguments));
}

int main(void)
{
	// Python looks at each signal's disposition, which is inherited.
	for (int number = 1; number < NSIG; number++) signal(number, SIG_DFL);
	pthread_attr_t attributes;
	pthread_t thread;
	pthread_attr_init(&attributes);
	pthread_attr_setstack(&attributes, stack, sizeof stack);
	return pthread_create(&thread, &attributes, run, 0) || pthread_join(thread, 0);
}
