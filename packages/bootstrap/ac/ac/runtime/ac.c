/* The functions that ac.h declares. */

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/resource.h>

#include "ac.h"

ac_frame *ac_innermost;
ac_occurrence ac_raised;
const char ac_constraint_error[] = "CONSTRAINT_ERROR", ac_program_error[] = "PROGRAM_ERROR";
const char ac_storage_error[] = "STORAGE_ERROR", ac_tasking_error[] = "TASKING_ERROR";

void ac_raise(const char *identity, const void *message, i32 length)
{
    ac_occurrence occurrence = {.identity = identity};
    occurrence.length = length < (i32)sizeof occurrence.message ? length : (i32)sizeof occurrence.message;
    memcpy(occurrence.message, message, occurrence.length);
    ac_reraise(&occurrence);
}

void ac_reraise(const ac_occurrence *occurrence)
{
    ac_frame *frame = ac_innermost;
    ac_raised = *occurrence;
    if (!frame) {
        fprintf(stderr, "\nraised %s : %.*s\n", ac_raised.identity, ac_raised.length, ac_raised.message);
        exit(1);
    }
    ac_innermost = frame->outer; /* A handler does not handle what it raises itself (RM 11.4(5)). */
    __builtin_longjmp(frame->jump, 1);
}

void ac_leave(ac_frame *frame)
{
    ac_innermost = frame->outer;
}

/* The storage is zeroed, so that a program that reads it too early still behaves the same on every run. */
void *ac_allocate(i64 size)
{
    void *pointer = calloc(size ? size : 1, 1);
    if (!pointer)
        ac_raise(ac_storage_error, "heap exhausted", 14);
    return pointer;
}

void ac_free(void *pointer)
{
    free(pointer);
}

/* Arrays are never packed, so a frame can be eight times as large as GNAT's. Linux applies the new limit at once. */
void ac_enlarge_stack(void)
{
    const rlim_t wanted = 64 << 20;
    struct rlimit limit;
    if (getrlimit(RLIMIT_STACK, &limit) == 0 && limit.rlim_cur < wanted) {
        limit.rlim_cur = limit.rlim_max < wanted ? limit.rlim_max : wanted;
        setrlimit(RLIMIT_STACK, &limit);
    }
}

/* The result has the sign of the right operand: (-7) mod 3 is 2 (RM 4.5.5(8)). */
i64 ac_mod(i64 left, i64 right)
{
    i64 remainder = right == -1 ? 0 : left % right;
    return remainder && (remainder < 0) != (right < 0) ? remainder + right : remainder;
}

/* A modulus of 0 stands for 2**64, which also gives the right bits for a signed base. */
u64 ac_power(u64 base, i32 exponent, u64 modulus)
{
    u64 result = 1;
    for (; exponent > 0; exponent--)
        result = modulus ? result * base % modulus : result * base;
    return result;
}

long double ac_real_power(long double base, i32 exponent)
{
    long double result = 1;
    for (i32 count = abs(exponent); count > 0; count--)
        result *= base;
    return exponent < 0 ? 1 / result : result;
}

/* Halves round away from zero (RM 4.6(33)). */
i64 ac_round(long double value)
{
    i64 whole = (i64)value;
    return whole + (value - whole >= 0.5) - (value - whole <= -0.5);
}

i32 ac_signed_image(u8 *buffer, i64 value)
{
    return snprintf((char *)buffer, AC_IMAGE_SIZE, "% lld", (long long)value);
}

i32 ac_unsigned_image(u8 *buffer, u64 value)
{
    return snprintf((char *)buffer, AC_IMAGE_SIZE, " %llu", (unsigned long long)value);
}

/* A character that is not graphic has a name instead of a literal (RM A.1(35)). */
i32 ac_character_image(u8 *buffer, u8 value)
{
    static const char names[][4] = {
        "NUL", "SOH", "STX", "ETX", "EOT", "ENQ", "ACK", "BEL", "BS",  "HT",  "LF",  "VT",  "FF",  "CR",  "SO",  "SI",
        "DLE", "DC1", "DC2", "DC3", "DC4", "NAK", "SYN", "ETB", "CAN", "EM",  "SUB", "ESC", "FS",  "GS",  "RS",  "US",
        "",    "",    "BPH", "NBH", "",    "NEL", "SSA", "ESA", "HTS", "HTJ", "VTS", "PLD", "PLU", "RI",  "SS2", "SS3",
        "DCS", "PU1", "PU2", "STS", "CCH", "MW",  "SPA", "EPA", "SOS", "",    "SCI", "CSI", "ST",  "OSC", "PM",  "APC",
    };
    const char *name = value < 32 ? names[value] : value >= 128 && value < 160 ? names[value - 96] : NULL;
    if (value == 127 || value == 173)
        name = value == 127 ? "DEL" : "SOFT_HYPHEN";
    if (!name)
        return snprintf((char *)buffer, AC_IMAGE_SIZE, "'%c'", value);
    if (!*name)
        return snprintf((char *)buffer, AC_IMAGE_SIZE, "RESERVED_%d", value);
    return snprintf((char *)buffer, AC_IMAGE_SIZE, "%s", name);
}

/* The part of the argument of 'Value that has not been read. */
typedef struct {
    const u8 *next, *end;
} scanner;

__attribute__((noreturn)) static void bad_value(void)
{
    ac_raise(ac_constraint_error, "bad input for 'Value", 20);
}

static scanner trimmed(const u8 *text, i64 length)
{
    scanner s = {text, text + length};
    while (s.next < s.end && *s.next == ' ')
        s.next++;
    while (s.next < s.end && s.end[-1] == ' ')
        s.end--;
    return s;
}

static int accept(scanner *s, char wanted)
{
    int found = s->next < s->end && tolower(*s->next) == wanted;
    s->next += found;
    return found;
}

static int digit(const scanner *s)
{
    if (s->next == s->end || !isxdigit(*s->next))
        return 16;
    return isdigit(*s->next) ? *s->next - '0' : tolower(*s->next) - 'a' + 10;
}

/* Digits, with single underlines between them (RM 2.4.1(3)). */
static __int128 numeral(scanner *s, int base)
{
    __int128 value = 0;
    do {
        if (digit(s) >= base || (value = value * base + digit(s)) >> 64)
            bad_value();
        s->next++;
    } while (accept(s, '_') || digit(s) < base);
    return value;
}

/* A signed numeric literal, such as -16#ff#e1 (RM 3.5(55)). */
i64 ac_integer_value(const u8 *text, i64 length, i64 first, i64 last)
{
    scanner s = trimmed(text, length);
    int negative = !accept(&s, '+') && accept(&s, '-'), base = 10;
    __int128 value = numeral(&s, 10);
    if (value >= 2 && value <= 16 && accept(&s, '#')) {
        base = value;
        value = numeral(&s, base);
        if (!accept(&s, '#'))
            bad_value();
    }
    if (accept(&s, 'e')) {
        accept(&s, '+');
        for (__int128 exponent = numeral(&s, 10); value && exponent > 0; exponent--)
            if ((value *= base) >> 64)
                bad_value();
    }
    value = negative ? -value : value;
    if (s.next < s.end || value < first || value > last)
        bad_value();
    return value;
}

i32 ac_enumeration_value(const u8 *text, i64 length, const char *const *images, i32 count)
{
    scanner s = trimmed(text, length);
    size_t size = s.end - s.next;
    for (i32 position = 0; position < count; position++) {
        const char *image = images[position];
        if (strlen(image) == size && (*image == '\'' ? strncmp : strncasecmp)(image, (const char *)s.next, size) == 0)
            return position;
    }
    bad_value();
}
