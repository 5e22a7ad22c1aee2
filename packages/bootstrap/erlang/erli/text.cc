// UTF-8, whole files, and terms as they appear in messages.
#include "number.h"

std::string encode_utf8(int code) {
    require(code >= 0 && code <= 0x10ffff && (code < 0xd800 || code > 0xdfff));
    if (code < 0x80)
        return std::string(1, code);
    int following = code < 0x800 ? 1 : code < 0x10000 ? 2 : 3;
    std::string text(1, 0xff80 >> following | code >> 6 * following);
    while (following--)
        text += char(0x80 | (code >> 6 * following & 0x3f));
    return text;
}

int decode_utf8(const std::string &text, size_t &position) {
    if (position >= text.size())
        return -1;
    int code = uint8_t(text[position++]);
    if (code < 0x80)
        return code;
    if (code < 0xc0 || code > 0xf4)
        return -1;
    int following = code < 0xe0 ? 1 : code < 0xf0 ? 2 : 3;
    int least = following == 1 ? 0x80 : following == 2 ? 0x800 : 0x10000;
    for (code &= 0x3f >> following; following--; position++) {
        if ((text[position] & 0xc0) != 0x80)
            return -1;
        code = code << 6 | (text[position] & 0x3f);
    }
    return code < least || code > 0x10ffff || (code >= 0xd800 && code <= 0xdfff) ? -1 : code;
}

Term characters(const std::string &utf8) {
    Terms codes;
    for (size_t position = 0; position < utf8.size();) {
        int code = decode_utf8(utf8, position);
        require(code >= 0);
        codes.push_back(small(code));
    }
    return list(codes);
}

std::string text_of(Term string) {
    std::string text;
    for (Term code : items(string))
        text += encode_utf8(small_value(code));
    return text;
}

std::string show(Term t, int depth) {
    if (depth == 0)
        return "...";
    std::string text;
    switch (kind(t)) {
    case Kind::Integer:
        return is_small(t) ? std::to_string(small_value(t)) : "#Integer";
    case Kind::Float:
        return std::to_string(to_double(t));
    case Kind::Atom:
        return atom_name(t);
    case Kind::Fun:
        return "#Fun";
    case Kind::Bits:
        return "#Bits";
    case Kind::Map:
        return "#" + show(map_to_list(t), depth);
    case Kind::Tuple:
        for (Term element : elements(t))
            text += (text.empty() ? "" : ",") + show(element, depth - 1);
        return "{" + text + "}";
    default:
        for (; is_cons(t) && text.size() < 200; t = tail(t))
            text += (text.empty() ? "" : ",") + show(head(t), depth - 1);
        return "[" + text + (t == NIL ? "]" : "|...]");
    }
}

bool read_file(const std::string &path, std::string &contents) {
    FILE *file = fopen(path.c_str(), "rb");
    if (!file)
        return false;
    char block[1 << 16];
    while (size_t size = fread(block, 1, sizeof block, file))
        contents.append(block, size);
    if (ferror(file))
        fatal("cannot read " + path);
    fclose(file);
    return true;
}
