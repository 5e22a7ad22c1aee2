// The bit syntax in expressions and patterns.
#include "translate.h"

// The segments of <<...>>. A string stands for one segment per character.
static Terms segments_of(Term syntax) {
    Terms result;
    for (Term segment : items(at(syntax, 3))) {
        if (type_of(at(segment, 3)) != "string"_a)
            result.push_back(segment);
        else
            for (Term code : items(literal_value(at(segment, 3))))
                result.push_back(node("bin_element"_a, node("integer"_a, code), at(segment, 4), at(segment, 5)));
    }
    return result;
}

Code Translator::segment_size(Term syntax) { return syntax == "default"_a ? constant(NONE) : expression(syntax); }

Code Translator::bits_expression(Term syntax) {
    struct Segment {
        Code value, size;
        SegmentType type;
    };
    std::vector<Segment> segments;
    for (Term part : segments_of(syntax))
        segments.push_back({expression(at(part, 3)), segment_size(at(part, 4)), SegmentType(at(part, 5))});
    return [=](Frame frame) {
        BitBuilder builder;
        for (const Segment &segment : segments) {
            Term value = segment.value(frame);
            builder.segment(value, segment.size(frame), segment.type);
        }
        return builder.finish();
    };
}

// The closure takes the segments from its input, and says whether it could. It clears `matched` if a value differs.
// A generator stops in the first case and skips an element in the second.
Closure<bool, Frame, Bits &, bool &> Translator::segments_pattern(Term syntax) {
    struct Segment {
        Code size;
        Pattern check;
        SegmentType type;
    };
    std::vector<Segment> segments;
    for (Term part : segments_of(syntax))
        segments.push_back({segment_size(at(part, 4)), pattern(at(part, 3)), SegmentType(at(part, 5))});
    return [=](Frame frame, Bits &input, bool &matched) {
        for (const Segment &segment : segments) {
            Term value = take_segment(input, segment.size(frame), segment.type);
            if (!value)
                return false;
            matched &= segment.check(frame, value);
        }
        return true;
    };
}

Pattern Translator::bits_pattern(Term syntax) {
    return [take = segments_pattern(syntax)](Frame frame, Term value) {
        if (kind(value) != Kind::Bits)
            return false;
        Bits input = bits_of(value);
        bool matched = true;
        return take(frame, input, matched) && matched && input.size == 0;
    };
}
