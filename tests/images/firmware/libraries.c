// Uses libgcc, libm, the heap, setjmp and a constructor. `volatile` prevents constant folding.
#include <math.h>
#include <setjmp.h>
#include <stdio.h>
#include <string.h>

static char *text;
static volatile long long large = 1LL << 40, divisor = 1000003;
static volatile double angle = 0.5;

__attribute__((constructor)) static void prepare(void) { text = strdup("constructed"); }

int main(void)
{
    static jmp_buf place;
    if (setjmp(place) == 0)
        longjmp(place, 1);
    printf("%ld %.6f %.3f %s\n", (long)(large / divisor), sin(angle), (double)expf((float)angle), text);
}
