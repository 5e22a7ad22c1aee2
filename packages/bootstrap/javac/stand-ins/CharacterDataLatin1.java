package java.lang;

import jdk.internal.vm.annotation.IntrinsicCandidate;

/** The properties of ASCII characters that javac and upstream's generators ask for. Any other question throws. */
class CharacterDataLatin1 extends CharacterData {
    static final CharacterDataLatin1 instance = new CharacterDataLatin1();

    private static Error unknown(int c) {
        return new UnknownError("the stand-in CharacterDataLatin1 lacks a property of character " + c);
    }

    private static boolean between(int c, int first, int last) {
        if (c > 127) {
            throw unknown(c);
        }
        return first <= c && c <= last;
    }

    @IntrinsicCandidate boolean isDigit(int c) { return between(c, '0', '9'); }
    @IntrinsicCandidate boolean isLowerCase(int c) { return between(c, 'a', 'z'); }
    @IntrinsicCandidate boolean isUpperCase(int c) { return between(c, 'A', 'Z'); }
    @IntrinsicCandidate boolean isWhitespace(int c) { return between(c, 9, 13) || between(c, 28, 32); }
    boolean isIdentifierIgnorable(int c) { return between(c, 0, 8) || between(c, 14, 27) || c == 127; }
    boolean isUnicodeIdentifierStart(int c) { return isLowerCase(c) || isUpperCase(c); }
    boolean isUnicodeIdentifierPart(int c) { return isJavaIdentifierPart(c) && c != '$'; }
    boolean isJavaIdentifierStart(int c) { return isUnicodeIdentifierStart(c) || c == '$' || c == '_'; }
    boolean isJavaIdentifierPart(int c) { return isJavaIdentifierStart(c) || isDigit(c) || isIdentifierIgnorable(c); }

    int toLowerCase(int c) { return isUpperCase(c) ? c - 'A' + 'a' : c; }
    int toUpperCase(int c) { return isLowerCase(c) ? c - 'a' + 'A' : c; }
    int toTitleCase(int c) { return toUpperCase(c); }

    int getNumericValue(int c) {
        return isDigit(c) ? c - '0' : isUnicodeIdentifierStart(c) ? toLowerCase(c) - 'a' + 10 : -1;
    }

    int digit(int c, int radix) {
        return radix >= 2 && radix <= 36 && getNumericValue(c) < radix ? getNumericValue(c) : -1;
    }

    int getType(int c) {
        if (isDigit(c)) return Character.DECIMAL_DIGIT_NUMBER;
        if (isLowerCase(c)) return Character.LOWERCASE_LETTER;
        if (isUpperCase(c)) return Character.UPPERCASE_LETTER;
        if (c < ' ' || c == 127) return Character.CONTROL;
        return switch (c) {
            case ' ' -> Character.SPACE_SEPARATOR;
            case '$' -> Character.CURRENCY_SYMBOL;
            case '-' -> Character.DASH_PUNCTUATION;
            case '_' -> Character.CONNECTOR_PUNCTUATION;
            case '^', '`' -> Character.MODIFIER_SYMBOL;
            case '(', '[', '{' -> Character.START_PUNCTUATION;
            case ')', ']', '}' -> Character.END_PUNCTUATION;
            case '+', '<', '=', '>', '|', '~' -> Character.MATH_SYMBOL;
            default -> Character.OTHER_PUNCTUATION;
        };
    }

    int getProperties(int c) { throw unknown(c); }
    boolean isMirrored(int c) { throw unknown(c); }
    byte getDirectionality(int c) { throw unknown(c); }
}
