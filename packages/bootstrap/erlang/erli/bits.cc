// Bit strings are processed in groups of at most eight bits.
#include "bits.h"
#include "number.h"
#include <bit>
#include <cmath>

SegmentType::SegmentType(Term specifiers) {
    size_t given_unit = 0;
    for (Term name : items(specifiers == "default"_a ? NIL : specifiers)) {
        if (is_tuple(name)) {
            given_unit = small_value(at(name, 2));
        } else if (name == "binary"_a || name == "bytes"_a) {
            type = BITS;
            unit = 8;
        } else if (name == "bitstring"_a || name == "bits"_a) {
            type = BITS;
        } else if (name == "float"_a) {
            type = FLOAT;
        } else if (name == "utf8"_a) {
            type = UTF8;
        } else if (name == "signed"_a) {
            is_signed = true;
        } else if (name == "little"_a) {
            little = true;
        } else if (name != "integer"_a && name != "unsigned"_a && name != "big"_a) {
            unsupported = name;
        }
    }
    if (given_unit)
        unit = given_unit;
}

static unsigned group_at(const Bits &bits, size_t index, size_t count) {
    if (count == 8 && (bits.offset + index) % 8 == 0)
        return uint8_t(bits.data[(bits.offset + index) / 8]);
    unsigned value = 0;
    while (count--)
        value = value << 1 | bit_at(bits, index++);
    return value;
}

static Bits prefix(const Bits &bits, size_t size) { return {Kind::Bits, bits.data, bits.offset, size}; }

static size_t width_of(Term size, const SegmentType &type, size_t whole) {
    if (type.unsupported)
        fatal("unsupported segment type: " + show(type.unsupported));
    if (size == NONE)
        return type.type == type.BITS ? whole : type.type == type.FLOAT ? 64 : 8;
    size_t width = small_value(size) * type.unit;
    if (type.type == type.FLOAT && width != 64)
        fatal("unsupported float segment of " + std::to_string(width) + " bits");
    return width;
}

static bool valid_size(Term size) { return size == NONE || (is_small(size) && small_value(size) >= 0); }

void BitBuilder::push(unsigned value, size_t count) {
    if (count == 8 && length % 8 == 0) {
        bytes += char(value);
        length += 8;
        return;
    }
    for (; count--; length++) {
        if (length % 8 == 0)
            bytes += '\0';
        bytes.back() |= (value >> count & 1) << (7 - length % 8);
    }
}

void BitBuilder::append(const Bits &bits) {
    for (size_t i = 0; i < bits.size; i += 8) {
        size_t count = std::min<size_t>(8, bits.size - i);
        push(group_at(bits, i, count), count);
    }
}

void BitBuilder::integer(Term value, size_t width, bool little) {
    require(kind(value) == Kind::Integer);
    for (size_t i = 0; i < width; i += 8) {
        size_t count = std::min<size_t>(8, width - i);
        int64_t lowest = little ? i : width - i - count;
        push(small_value(bit_and(shift(value, -lowest), small(255))), count);
    }
}

void BitBuilder::segment(Term value, Term size, const SegmentType &type) {
    require(valid_size(size));
    size_t width = width_of(size, type, type.type == type.BITS ? bits_of(value).size : 0);
    switch (type.type) {
    case SegmentType::INTEGER:
        return integer(value, width, type.little);
    case SegmentType::UTF8:
        require(small_value(value) == int(small_value(value)));
        return append(bits_of(binary(encode_utf8(small_value(value)))));
    case SegmentType::BITS:
        require(width <= bits_of(value).size && width % type.unit == 0);
        return append(prefix(bits_of(value), width));
    case SegmentType::FLOAT:
        require(kind(value) <= Kind::Float);
        for (int i = 0; i < 64; i += 8)
            push(std::bit_cast<uint64_t>(to_double(value)) >> (type.little ? i : 56 - i), 8);
    }
}

void BitBuilder::iolist(Term data) {
    for (; is_cons(data); data = tail(data)) {
        if (is_small(head(data))) {
            require(head(data) <= small(255));
            push(small_value(head(data)), 8);
        } else {
            iolist(head(data));
        }
    }
    if (data != NIL)
        append(bits_of(data));
}

Term BitBuilder::finish() const { return box(prefix(bits_of(binary(bytes)), length)); }

static Term read_integer(const Bits &bits, const SegmentType &type) {
    Term value = small(0);
    for (size_t i = 0; i < bits.size; i += 8) {
        size_t count = std::min<size_t>(8, bits.size - i);
        value = bit_or(value, shift(small(group_at(bits, i, count)), type.little ? i : bits.size - i - count));
    }
    bool negative = type.is_signed && shift(value, 1 - int64_t(bits.size)) != small(0);
    return negative ? subtract(value, shift(small(1), bits.size)) : value;
}

static Term read_float(const Bits &bits, bool little) {
    uint64_t word = 0;
    for (int i = 0; i < 64; i += 8)
        word = word << 8 | group_at(bits, little ? 56 - i : i, 8);
    double value = std::bit_cast<double>(word);
    return std::isfinite(value) ? make_float(value) : NONE;
}

static Bits take(Bits &input, size_t width) {
    Bits front = prefix(input, width);
    input.offset += width;
    input.size -= width;
    return front;
}

static std::string whole_bytes(const Bits &bits) {
    std::string bytes;
    for (size_t i = 0; i + 8 <= bits.size; i += 8)
        bytes += char(group_at(bits, i, 8));
    return bytes;
}

Term take_segment(Bits &input, Term size, const SegmentType &type) {
    if (!valid_size(size))
        return NONE;
    size_t width = width_of(size, type, input.size);
    if (width > input.size || width % type.unit)
        return NONE;
    switch (type.type) {
    case SegmentType::INTEGER:
        return read_integer(take(input, width), type);
    case SegmentType::FLOAT:
        return read_float(take(input, width), type.little);
    case SegmentType::BITS:
        return box(take(input, width));
    default:
        size_t used = 0;
        int code = decode_utf8(whole_bytes(prefix(input, std::min<size_t>(input.size, 32))), used);
        take(input, 8 * used);
        return code < 0 ? NONE : small(code);
    }
}

Term binary(const std::string &bytes) {
    char *data = reinterpret_cast<char *>(allocate(bytes.size() / sizeof(Term) + 1));
    bytes.copy(data, bytes.size());
    return box(Bits{Kind::Bits, data, 0, 8 * bytes.size()});
}

std::string bytes_of(Term t) {
    require(bits_of(t).size % 8 == 0);
    return whole_bytes(bits_of(t));
}
