// C++ streams refer to these wide-character functions, which newlib's nano form lacks or cannot link.
// That library has only the C locale, where each character is one byte.
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <wchar.h>

// The parentheses keep newlib's macros from replacing the names.
wint_t (getwc)(FILE *file) { return btowc(getc(file)); }

wint_t (putwc)(wchar_t character, FILE *file)
{
    int byte = wctob(character);
    if (byte == EOF) {
        errno = EILSEQ;
        return WEOF;
    }
    return btowc(putc(byte, file));
}

wint_t ungetwc(wint_t character, FILE *file) { return btowc(ungetc(wctob(character), file)); }

// newlib's own needs swprintf.
size_t wcsftime(wchar_t *text, size_t size, const wchar_t *format, const struct tm *time)
{
    char narrow_format[wcslen(format) + 1];
    if (size == 0 || wcstombs(narrow_format, format, sizeof narrow_format) == (size_t)-1)
        return 0;

    // Write bytes into the caller's buffer, and widen them in place from the end.
    size_t length = strftime((char *)text, size, narrow_format, time);
    text[length] = L'\0';
    for (size_t i = length; i-- > 0;)
        text[i] = ((unsigned char *)text)[i];
    return length;
}
