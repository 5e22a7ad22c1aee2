# Reads a Containerfile and expands its variables. Needs words.awk. Writes into the directory $WORK:
#
#   steps      the instructions of the stages that the last stage needs
#   history    the instructions that make up the final image, starting with those of its base image
#   heredoc-N  the text of each here-document
#
# A base image's variables, user and working directory are read from its own history, $WORK/../GROUP-NAME/history.
#
# Both lists have one instruction per line, with these fields:
#
#   FROM       base (scratch, stage-N or GROUP/NAME), stage-N, and in `steps` 1 if the stage is part of the final image
#   COPY, ADD  --from, --chown, --chmod, --checksum, here-document, working directory, sources..., destination
#   RUN        the command as written
#   WORKDIR    absolute path, user, previous working directory
#   SET        NAME=VALUE: what an ARG adds to the environment of RUN
#   DEFAULT    NAME=VALUE: what every RUN has in its environment
#   others     their arguments

BEGIN {
    SEP = "\037"
    WORK = ENVIRON["WORK"]
    # The ARGs before the first FROM belong to this pseudo-stage.
    stage = "global"
    define_platform("BUILD")
    define_platform("TARGET")
    set("SOURCE_DATE_EPOCH=0")
}

NR == 1 {
    sub(/^\357\273\277/, "")
}

tolower($0) ~ /^#[ \t]*escape[ \t]*=[ \t]*`/ && !line_number {
    line_number = NR
    refuse("another escape character")
}

!is_comment($0) {
    line_number = NR
    read_instruction()
    if (keyword == "FROM")
        parse_from()
    else if (keyword == "ARG")
        parse_arg()
    else if (keyword == "ENV" || keyword == "LABEL")
        parse_pairs()
    else if (keyword == "COPY" || keyword == "ADD")
        parse_copy()
    else if (keyword == "RUN")
        parse_run()
    else if (keyword == "WORKDIR")
        parse_workdir()
    else if (keyword ~ /^(CMD|ENTRYPOINT|SHELL)$/)
        parse_command()
    else if (keyword ~ /^(EXPOSE|STOPSIGNAL|USER|VOLUME)$/)
        record(keyword expanded_arguments())
    else
        refuse(keyword)
}

END {
    if (failed)
        exit 1
    if (!stage_count)
        refuse("a file without FROM")
    write_history(stage)
    write_steps()
}

function refuse(what) {
    printf "%s:%d: %s is not supported with this engine\n", FILENAME, line_number, what > "/dev/stderr"
    failed = 1
    exit 1
}

# Lines

function is_comment(line) {
    return line ~ /^[ \t\r]*(#|$)/
}

# Joins continuation lines, and sets `keyword` and `arguments`.
function read_instruction(    line, more) {
    line = $0
    while (line ~ /[^\\]\\[ \t\r]*$/ && (getline more) > 0) {
        if (is_comment(more))
            continue
        sub(/\\[ \t\r]*$/, "", line)
        line = line more
    }
    sub(/^[ \t]+/, "", line)
    sub(/[ \t\r]+$/, "", line)
    match(line, /^[^ \t]+/)
    keyword = toupper(substr(line, 1, RLENGTH))
    arguments = substr(line, RLENGTH + 1)
    sub(/^[ \t]+/, "", arguments)
}

# Moves the leading --NAME=VALUE words from `arguments` into flags[NAME].
function read_flags(allowed, flags,    word) {
    while (match(arguments, /^--[^ \t]+/)) {
        word = substr(arguments, 3, RLENGTH - 2)
        sub(/^[^ \t]+[ \t]*/, "", arguments)
        if (name_of(word) !~ "^(" allowed ")$")
            refuse(keyword " --" name_of(word))
        flags[name_of(word)] = expand(substr(word, length(name_of(word)) + 2))
    }
}

# The arguments, written as words or as a JSON list, each with a separator before it.
function expanded_arguments(    words, count, i) {
    count = split_json(arguments, words)
    for (i = 1; i <= count; i++)
        words[i] = expand(words[i])
    if (count < 0)
        count = split_words(arguments, words)
    return join(words, count)
}

function join(words, count,    i, joined) {
    for (i = 1; i <= count; i++)
        joined = joined SEP words[i]
    return joined
}

# The state of a stage

function name_of(pair) {
    sub(/=.*/, "", pair)
    return pair
}

function set(pair) {
    variables[stage, name_of(pair)] = substr(pair, index(pair, "=") + 1)
}

function is_set(name) {
    return (stage, name) in variables
}

# The name of a mirror stays in the address of a source, for plain/fetch to resolve.
function value_of(name) {
    if (is_set(name))
        return variables[stage, name]
    if (keyword == "ADD" && name ~ /^(CRATES|DEBIAN|NPM|PYPI|TREE)_MIRROR$/)
        return "${" name "}"
    return ""
}

function define_platform(side) {
    set(side "OS=linux")
    set(side "ARCH=" ENVIRON["ARCHITECTURE"])
    set(side "PLATFORM=linux/" ENVIRON["ARCHITECTURE"])
}

# Applies a parsed instruction to the state of the current stage.
function apply(line,    fields, count, i) {
    count = split(line, fields, SEP)
    if (fields[1] == "ENV" || fields[1] == "SET") {
        for (i = 2; i <= count; i++)
            set(fields[i])
    } else if (fields[1] == "USER") {
        user = fields[2]
    } else if (fields[1] == "WORKDIR") {
        directory = fields[2]
    } else if (fields[1] == "SHELL") {
        shell = substr(line, length("SHELL") + 1)
    }
}

function record(line) {
    apply(line)
    steps[stage] = steps[stage] line "\n"
}

# The instructions that lead to a stage or package. An image passes on its ENV, but not its ARGs.
function history_of(name,    file, line, lines) {
    if (name in base)
        return history_of(base[name]) "FROM" SEP base[name] SEP name "\n" steps[name]
    if (name == "scratch")
        return ""
    sub(/\//, "-", name)
    file = WORK "/../" name "/history"
    while ((getline line < file) > 0) {
        if (line !~ /^SET/)
            lines = lines line "\n"
    }
    close(file)
    return lines
}

# What FROM or --from refers to.
function resolve(name) {
    if (tolower(name) in stage_named)
        return stage_named[tolower(name)]
    if (name != "scratch" && name !~ /^[a-z0-9]+\/[a-z0-9][-+._a-z0-9]*$/)
        refuse(name ", which is neither an earlier stage nor a package,")
    return name
}

# Instructions

function parse_from(    flags, words, lines, count, i) {
    stage = "global"
    read_flags("platform", flags)
    count = split_words(arguments, words)
    if ("platform" in flags && flags["platform"] != "linux/" ENVIRON["ARCHITECTURE"]) {
        if (flags["platform"] != "linux/amd64")
            refuse("the platform " flags["platform"])
        print words[1] >> (WORK "/../amd64-inputs")
    }
    stage = "stage-" (stage_count + 0)
    base[stage] = resolve(words[1])
    uses[stage, base[stage]] = 1
    stage_named[stage_count++] = stage
    if (count == 3)
        stage_named[tolower(words[3])] = stage

    user = ""
    directory = "/"
    shell = SEP "/bin/sh" SEP "-c"
    set("PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin")
    count = split(history_of(base[stage]), lines, "\n")
    for (i = 1; i <= count; i++)
        apply(lines[i])
}

function parse_arg(    words, count, i) {
    count = split_words(arguments, words)
    record("ARG" join(words, count))
    for (i = 1; i <= count; i++) {
        if (name_of(words[i]) == "DEBIAN_MIRROR")
            continue
        if (words[i] ~ /=/)
            record("SET" SEP words[i])
        else if (("global", words[i]) in variables)
            record("SET" SEP words[i] "=" variables["global", words[i]])
    }
}

function parse_pairs(    words, count) {
    if (arguments ~ /^[^ \t="']+[ \t]/) {
        # The old form, KEY VALUE.
        sub(/[ \t]+/, "=", arguments)
        words[++count] = expand(arguments)
    } else {
        count = split_words(arguments, words)
    }
    record(keyword join(words, count))
}

function parse_copy(    flags, from, heredoc, options) {
    read_flags("checksum|chmod|chown|from|link", flags)
    if ("link" in flags)
        not_in_image("COPY --link")
    if ("from" in flags) {
        if ("chmod" in flags)
            refuse("--chmod together with --from")
        from = resolve(flags["from"])
        uses[stage, from] = 1
    }
    if (keyword == "ADD" && !("checksum" in flags) && arguments ~ /:\/\/|_MIRROR/)
        refuse("a download without --checksum")
    if (arguments ~ /(^|[ \t])<</)
        heredoc = read_heredoc()
    options = from SEP flags["chown"] SEP flags["chmod"] SEP flags["checksum"]
    record(keyword SEP options SEP heredoc SEP directory expanded_arguments())
}

# Saves the body of a here-document and returns the name of its file.
function read_heredoc(    words, strip_tabs, name, quoted, file, line) {
    if (split(arguments, words, " ") != 2)
        refuse("a here-document together with other sources")
    strip_tabs = sub(/^<<-/, "<<", arguments)
    name = substr(words[1], 3 + strip_tabs)
    quoted = gsub(/["']/, "", name)
    file = "heredoc-" line_number
    printf "" > (WORK "/" file)
    while ((getline line) > 0) {
        if (strip_tabs)
            sub(/^\t+/, "", line)
        if (line == name || line == name "\r") {
            close(WORK "/" file)
            return file
        }
        print (quoted ? line : expand_heredoc(line)) > (WORK "/" file)
    }
    refuse("a here-document without an end")
}

function parse_run(    flags, unquoted) {
    read_flags("network", flags)
    if ("network" in flags && flags["network"] != "none")
        refuse("RUN with a network")
    unquoted = arguments
    gsub(/'[^']*'|"([^"\\]|\\.)*"/, "Q", unquoted)
    if (unquoted ~ /(^|[ \t])[0-9]*<<-?[A-Za-z_]/)
        refuse("a here-document in RUN")
    not_in_image("RUN")
    set_default("LC_ALL=C")
    set_default("TZ=UTC")
    set_default("SOURCE_DATE_EPOCH=0")
    record("RUN" SEP arguments)
}

# Gives RUN a variable that the definition has not set. Other instructions do not see it.
function set_default(pair) {
    if (!is_set(name_of(pair)) && !has_default[stage, pair]++)
        record("DEFAULT" SEP pair)
}

function parse_workdir(    path, parts, count, i) {
    path = expand(arguments)
    if (path !~ /^\//) {
        count = split(directory "/" path, parts, "/")
        path = ""
        for (i = 1; i <= count; i++) {
            if (parts[i] == "..")
                sub(/\/[^\/]*$/, "", path)
            else if (parts[i] != "" && parts[i] != ".")
                path = path "/" parts[i]
        }
    }
    record("WORKDIR" SEP (path == "" ? "/" : path) SEP user SEP directory)
}

function parse_command(    words, count) {
    count = split_json(arguments, words)
    record(keyword (count < 0 ? shell SEP arguments : join(words, count)))
}

# Notes an instruction whose layer differs between engines. That matters only if the layer is part of the final image.
function not_in_image(what) {
    unportable[stage] = what
    unportable_line[stage] = line_number
}

# Output

function write_history(last,    name) {
    for (name = last; name in base; name = base[name]) {
        in_image[name] = 1
        if (name in unportable) {
            line_number = unportable_line[name]
            refuse(unportable[name] " in the last stage")
        }
    }
    printf "%s", history_of(last) > (WORK "/history")
}

function write_steps(    needed, i, j, name) {
    needed[stage_count - 1] = 1
    for (i = stage_count - 1; i > 0; i--) {
        for (j = 0; j < i; j++) {
            if (needed[i] && ("stage-" i, "stage-" j) in uses)
                needed[j] = 1
        }
    }
    for (i = 0; i < stage_count; i++) {
        name = "stage-" i
        if (needed[i])
            printf "%s\n%s", "FROM" SEP base[name] SEP name SEP (name in in_image), steps[name] > (WORK "/steps")
    }
}
