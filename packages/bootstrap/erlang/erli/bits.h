// Bit strings: building them from segments, and taking segments from them.
#pragma once
#include "term.h"

// What follows the slash in <<Value:Size/...>>.
struct SegmentType {
    explicit SegmentType(Term specifiers);
    enum { INTEGER, FLOAT, BITS, UTF8 } type = INTEGER;
    size_t unit = 1;
    bool is_signed = false, little = false;
    Term unsupported = NONE; // reported only if the segment is used
};

// Here and in take_segment, the size is NONE if the segment has none.
class BitBuilder {
  public:
    void segment(Term value, Term size, const SegmentType &type);
    void append(const Bits &bits);
    void iolist(Term data);
    Term finish() const;

  private:
    void push(unsigned value, size_t count);
    void integer(Term value, size_t width, bool little);
    std::string bytes;
    size_t length = 0;
};

// Removes a segment from the front of `input`. Returns NONE if it does not match.
Term take_segment(Bits &input, Term size, const SegmentType &type);

Term binary(const std::string &bytes);
std::string bytes_of(Term t);

inline const Bits &bits_of(Term t) {
    require(kind(t) == Kind::Bits);
    return unbox<Bits>(t);
}
inline int bit_at(const Bits &bits, size_t index) {
    index += bits.offset;
    return bits.data[index / 8] >> (7 - index % 8) & 1;
}
