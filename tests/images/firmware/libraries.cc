// Uses libgcc, libm, the heap, setjmp, a constructor, streams and exceptions. `volatile` prevents constant folding.
#include <cmath>
#include <csetjmp>
#include <cstdio>
#include <cwchar>
#include <iomanip>
#include <iostream>
#include <sstream>
#include <stdexcept>
#include <vector>

static std::vector<int> squares = {1, 4, 9};
static volatile long long large = 1LL << 40, divisor = 1000003;
static volatile double angle = 0.5;

// In the nano form, these functions come from our wide.c.
static void use_wide_characters()
{
    std::tm day = {.tm_mday = 3, .tm_mon = 1, .tm_year = 101};
    std::wostringstream date;
    date << std::put_time(&day, L"%F %B");

    char memory[32];
    std::FILE *file = fmemopen(memory, sizeof memory, "w+");
    for (wchar_t character : date.str())
        std::putwc(character, file);
    std::rewind(file);
    std::ungetwc(std::getwc(file), file);
    for (std::wint_t character; (character = std::getwc(file)) != WEOF;)
        std::cout << char(character);
    std::cout << std::endl;
}

int main()
{
    std::printf("%ld %.6f %.3f\n", long(large / divisor), std::sin(angle), double(std::exp(float(angle))));
    static std::jmp_buf place;
    if (setjmp(place) == 0)
        std::longjmp(place, 1);
    std::ostringstream text;
    text << squares.at(2) << ' ' << 3 * angle;
    std::cout << text.str() << std::endl;
    use_wide_characters();
#ifdef __cpp_exceptions
    try {
        return squares.at(3);
    } catch (const std::out_of_range &) {
        std::puts("caught");
    }
#endif
}
