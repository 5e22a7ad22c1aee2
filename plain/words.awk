# Quoting and variable expansion in a Containerfile, as docs/reference/containerfile.md describes them. Part of
# parse.awk, which provides is_set(), value_of() and refuse().
#
# The read_ functions consume the global string `input` from the left. Parameters after the gap are local variables.

# Splits text at unquoted white space, expands each word into words[1..n] and returns n.
function split_words(text, words,    count) {
    input = text
    while (match(input, /[^ \t]/)) {
        take(RSTART - 1)
        words[++count] = read_unquoted(" \t")
    }
    return count + 0
}

# Expands text as a single word.
function expand(text) {
    input = text
    return read_unquoted("")
}

# Expands a line of a here-document, in which quotes are ordinary characters.
function expand_heredoc(line) {
    if (line ~ /\\/)
        refuse("a backslash in a here-document with an unquoted name")
    input = line
    return read_quoted("")
}

# Reads a JSON list of strings into items[1..n] and returns n, or -1 if text is not such a list.
function split_json(text, items,    count) {
    if (text !~ /^\[[ \t]*("([^"\\]|\\.)*"[ \t]*,?[ \t]*)*\]$/)
        return -1
    input = text
    while (index(input, "\"")) {
        take(index(input, "\""))
        items[++count] = read_json_string()
    }
    return count + 0
}

function take(count,    taken) {
    taken = substr(input, 1, count)
    input = substr(input, count + 1)
    return taken
}

# Reads up to, but not including, any of the characters in `stops`.
function read_unquoted(stops,    result, character) {
    while (input != "" && !index(stops, substr(input, 1, 1))) {
        character = take(1)
        if (character == "\\") {
            result = result take(1)
        } else if (character == "$") {
            result = result read_variable()
        } else if (character == "\"") {
            result = result read_quoted("\"")
        } else if (character == "'") {
            if (!index(input, "'"))
                refuse("an unmatched quote")
            result = result take(index(input, "'") - 1)
            take(1)
        } else {
            result = result character
        }
    }
    return result ""
}

function read_quoted(closing,    result, character) {
    while ((character = take(1)) != closing) {
        if (character == "")
            refuse("an unmatched quote")
        if (character == "\\" && input ~ /^["$\\]/)
            character = take(1)
        else if (character == "$")
            character = read_variable()
        result = result character
    }
    return result ""
}

function read_json_string(    result, character) {
    while ((character = take(1)) != "\"") {
        if (character == "\\") {
            character = take(1)
            if (!index("\"\\/", character))
                refuse("the JSON escape \\" character)
        }
        result = result character
    }
    return result ""
}

# Reads what follows a dollar sign.
function read_variable(    name, operator, operand) {
    if (match(input, /^[A-Za-z_0-9]+/))
        return value_of(take(RLENGTH))
    if (!match(input, /^[{][A-Za-z_0-9]+/))
        return "$"
    name = substr(take(RLENGTH), 2)
    if (match(input, /^(:?[-+?]|##?|%%?)/)) {
        operator = take(RLENGTH)
        operand = read_unquoted("}")
    }
    if (take(1) != "}")
        refuse("this form of ${" name "}")
    return apply_operator(name, operator, operand)
}

function apply_operator(name, operator, operand,    present) {
    present = operator ~ /^:/ ? (value_of(name) != "") : is_set(name)
    if (operator ~ /[#%]/)
        return trim(value_of(name), operator, operand)
    if (operator ~ /[+]/)
        return present ? operand : ""
    if (operator ~ /-/ && !present)
        return operand
    if (operator ~ /[?]/ && !present)
        refuse("${" name operator "} without a value")
    return value_of(name)
}

# Removes the shortest (#, %) or longest (##, %%) prefix or suffix that matches a wildcard pattern.
function trim(text, operator, pattern,    total, i, size) {
    if (pattern ~ /[\\^]/)
        refuse("the pattern " pattern)
    gsub(/[^*?]/, "[&]", pattern)
    gsub(/[?]/, ".", pattern)
    gsub(/[*]/, ".*", pattern)
    pattern = "^" pattern "$"
    total = length(text)
    for (i = 0; i <= total; i++) {
        size = length(operator) == 1 ? i : total - i
        if (operator ~ /#/ && substr(text, 1, size) ~ pattern)
            return substr(text, size + 1)
        if (operator ~ /%/ && substr(text, total - size + 1) ~ pattern)
            return substr(text, 1, total - size)
    }
    return text
}
