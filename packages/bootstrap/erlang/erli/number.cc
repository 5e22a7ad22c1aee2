// An integer beyond 63 bits is an array of 32-bit digits in two's complement, least significant first.
#include "number.h"
#include <cmath>

struct Big {
    Kind kind;
    uint32_t size;
    const uint32_t *digits;
};

static int64_t length(Term n) {
    if (kind(n) != Kind::Integer)
        raise_error("badarith"_a);
    return is_small(n) ? 2 : unbox<Big>(n).size;
}

static uint32_t sign_digit(uint32_t top) { return top >> 31 ? UINT32_MAX : 0; }

// Any index is valid: there are zeros below the number and copies of the sign above it.
static uint64_t digit(Term n, int64_t index) {
    if (index < 0)
        return 0;
    if (is_small(n))
        return uint32_t(small_value(n) >> std::min<int64_t>(32 * index, 63));
    const Big &big = unbox<Big>(n);
    return index < big.size ? big.digits[index] : sign_digit(big.digits[big.size - 1]);
}

static bool is_negative(Term n) { return digit(n, length(n)); }
static bool fits(int64_t n) { return small_value(small(n)) == n; }
static bool any_float(Term a, Term b) { return kind(a) == Kind::Float || kind(b) == Kind::Float; }

// The integer whose digits are next(0), next(1) and so on, in its shortest form.
template <class F> static Term from_digits(int64_t size, F next) {
    if (size > 1 << 20)
        raise_error("system_limit"_a);
    size = std::max<int64_t>(size, 2);
    auto *digits = reinterpret_cast<uint32_t *>(allocate((size + 1) / 2));
    for (int64_t i = 0; i < size; i++)
        digits[i] = next(i);
    while (size > 2 && digits[size - 1] == sign_digit(digits[size - 2]))
        size--;
    int64_t low = uint64_t(digits[1]) << 32 | digits[0];
    return size == 2 && fits(low) ? small(low) : box(Big{Kind::Integer, uint32_t(size), digits});
}

Term make_float(double value) {
    if (!std::isfinite(value))
        raise_error("badarith"_a);
    return box(Float{Kind::Float, value});
}

double to_double(Term number) {
    if (kind(number) == Kind::Float)
        return unbox<Float>(number).value;
    if (is_negative(number))
        return -to_double(negate(number));
    double value = 0;
    for (int64_t i = length(number); i--;)
        value = std::ldexp(value, 32) + digit(number, i);
    return value;
}

Term truncate_float(double value) {
    int exponent;
    double fraction = std::frexp(std::trunc(value), &exponent);
    return shift(small(std::ldexp(fraction, 53)), exponent - 53);
}

int compare_integers(Term a, Term b) {
    if (is_negative(a) != is_negative(b))
        return is_negative(a) ? -1 : 1;
    for (int64_t i = std::max(length(a), length(b)); i--;)
        if (digit(a, i) != digit(b, i))
            return digit(a, i) < digit(b, i) ? -1 : 1;
    return 0;
}

Term add(Term a, Term b) {
    if (is_small(a & b) && fits(small_value(a) + small_value(b)))
        return small(small_value(a) + small_value(b));
    if (any_float(a, b))
        return make_float(to_double(a) + to_double(b));
    uint64_t sum = 0;
    return from_digits(std::max(length(a), length(b)) + 1,
                       [&](int64_t i) { return sum = (sum >> 32) + digit(a, i) + digit(b, i); });
}

Term multiply(Term a, Term b) {
    int64_t product;
    if (is_small(a & b) && !__builtin_mul_overflow(small_value(a), small_value(b), &product) && fits(product))
        return small(product);
    if (any_float(a, b))
        return make_float(to_double(a) * to_double(b));
    unsigned __int128 column = 0;
    return from_digits(length(a) + length(b), [&](int64_t i) {
        column >>= 32;
        for (int64_t j = 0; j <= i; j++)
            column += digit(a, j) * digit(b, i - j);
        return column;
    });
}

Term negate(Term a) { return multiply(a, small(-1)); }
Term subtract(Term a, Term b) { return add(a, negate(b)); }

Term quotient(Term a, Term b) {
    if (b == small(0))
        raise_error("badarith"_a);
    if (is_negative(a))
        return negate(quotient(negate(a), b));
    if (is_negative(b))
        return negate(quotient(a, negate(b)));
    if (is_small(a & b))
        return small(small_value(a) / small_value(b));
    Term result = small(0);
    for (int64_t bit = 32 * length(a); bit--;) {
        Term part = shift(b, bit);
        if (compare_integers(part, a) <= 0) {
            a = subtract(a, part);
            result = bit_or(result, shift(small(1), bit));
        }
    }
    return result;
}

template <class F> static Term bitwise(Term a, Term b, F operation) {
    if (is_small(a & b))
        return operation(a, b) | 1;
    return from_digits(std::max(length(a), length(b)), [&](int64_t i) { return operation(digit(a, i), digit(b, i)); });
}

Term bit_and(Term a, Term b) { return bitwise(a, b, std::bit_and<>()); }
Term bit_or(Term a, Term b) { return bitwise(a, b, std::bit_or<>()); }
Term bit_xor(Term a, Term b) { return bitwise(a, b, std::bit_xor<>()); }

Term shift(Term a, int64_t left) {
    if (is_small(a) && left < 62)
        return left < 0 ? small(small_value(a) >> std::min<int64_t>(-left, 63)) : multiply(a, small(1L << left));
    int64_t whole = left >> 5, part = left & 31;
    return from_digits(length(a) + whole + 1,
                       [&](int64_t i) { return (digit(a, i - whole) << 32 | digit(a, i - whole - 1)) >> (32 - part); });
}
