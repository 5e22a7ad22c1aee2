#include <string.h>
#include <unistd.h>

int main(void)
{
    const char line[] = "Hello from C on a Cortex-M\r\n";
    write(STDOUT_FILENO, line, strlen(line));
}
