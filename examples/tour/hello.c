/* Stage 0 has no C library, so this program calls Linux directly. */
enum { EXIT = 1, WRITE = 4, STANDARD_OUTPUT = 1 };

static const char text[] = "Hello from the seed\n";

static int system_call(int number, int first, const void *second, int third)
{
	asm volatile("int $0x80" : "+a"(number) : "b"(first), "c"(second), "d"(third));
	return number;
}

void _start(void)
{
	int written = system_call(WRITE, STANDARD_OUTPUT, text, sizeof text - 1);

	system_call(EXIT, written < 0, 0, 0);
}
