/* words.c: splits an instruction into words. Of Docker's quoting, only what stages 0 and 1 use is accepted. */

enum { MOST_WORDS = 64 };

char *words[MOST_WORDS + 1];            /* ends with 0 */
int word_count;

void add_word(char *word) {
    if (word_count == MOST_WORDS) refuse("too many words before ", word);
    words[word_count++] = word;
    words[word_count] = 0;
}

char *value_of(struct stage *stage, char *name) {
    char *value = get(stage->environment, name);
    if (index_of(name, ':') >= 0) refuse("cannot expand ", name);
    if (!value) value = get(stage->arguments, name);
    return value ? value : "";
}

/* Spaces separate words, except within double quotes, and ${NAME} is replaced. */
void split(struct stage *stage, char *text) {
    char *word = 0;
    int in_quotes = 0;
    for (word_count = 0; *text; text++) {
        if (*text == ' ' && !in_quotes) {
            if (word) add_word(word);
            word = 0;
            continue;
        }
        char *piece = save_bytes(text, 1);
        int end = index_of(text, '}');
        if (*text == '"') {
            in_quotes = !in_quotes;
            piece = "";
        } else if (after("${", text) && end > 0) {
            piece = value_of(stage, save_bytes(text + 2, end - 2));
            text = text + end;
        } else if (index_of("$\\'[*?<", *text) >= 0) {
            refuse("cannot read this: ", text);
        }
        word = join(word ? word : "", piece, "");
    }
    if (in_quotes) refuse("a quote is not closed: ", word);
    if (word) add_word(word);
}

/* The words of a RUN: either ["a", "b"], without escapes, or a command for the shell. */
void split_command(char *text) {
    word_count = 0;
    if (*text != '[') {
        if (*text == '-') refuse("cannot obey this flag: ", text);
        add_word("/bin/sh");
        add_word("-c");
        add_word(text);
        return;
    }
    char *rest = index_of(text, '\\') < 0 ? after("[\"", text) : 0;
    while (rest && index_of(rest, '"') >= 0) {
        add_word(save_bytes(rest, index_of(rest, '"')));
        rest = rest + index_of(rest, '"');
        if (same(rest, "\"]")) return;
        rest = after("\", \"", rest);
    }
    refuse("cannot read this: ", text);
}
