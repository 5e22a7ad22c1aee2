# Turns the history from parse.awk into the image's configuration, in the form that docs/reference/image.md specifies.
# Prints three lines: the members of the JSON object "config", the items of the JSON list "history", and
# "TOTAL INHERITED": the number of layers, and how many of them belong to the base image.

BEGIN {
    FS = "\037"
    ESCAPES["\""] = "\\\""
    ESCAPES["\\"] = "\\\\"
    ESCAPES["\t"] = "\\t"
    directory = "/"
    set_variable("PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin")
}

$1 == "FROM" {
    stage_has_command = 0
    if ($2 ~ /\//)
        inherited = layers
}

$1 == "COPY" || $1 == "ADD" {
    flags = ($3 == "" ? "" : " --chown=" $3) ($4 == "" ? "" : " --chmod=" $4)
    add_history($1 flags " " words(8) " # buildkit", 1)
}

$1 == "WORKDIR" {
    directory = $2
    add_history("WORKDIR " directory, directory != "/")
}

$1 ~ /^(ARG|ENV|LABEL|STOPSIGNAL|USER)$/ {
    add_history(words(1), 0)
}

$1 == "SHELL" || $1 == "VOLUME" {
    add_history($1 " [" words(2) "]", 0)
}

$1 == "CMD" || $1 == "ENTRYPOINT" {
    add_history($1 " [" quoted_words(" ") "]", 0)
}

$1 == "ENV" {
    for (i = 2; i <= NF; i++)
        set_variable($i)
}

$1 == "LABEL" {
    for (i = 2; i <= NF; i++) {
        name = substr($i, 1, index($i, "=") - 1)
        labels[name] = quote(name) ":" quote(substr($i, length(name) + 2))
    }
}

$1 == "VOLUME" {
    for (i = 2; i <= NF; i++)
        volumes[$i] = quote($i) ":{}"
}

$1 == "EXPOSE" {
    expose()
}

$1 == "USER" {
    user = quote($2)
}

$1 == "STOPSIGNAL" {
    stop_signal = quote($2)
}

$1 == "SHELL" {
    shell = quoted_words(",")
}

$1 == "CMD" {
    command = quoted_words(",")
    stage_has_command = 1
    args_escaped = "true"
}

$1 == "ENTRYPOINT" {
    entrypoint = quoted_words(",")
    if (!stage_has_command)
        command = ""
}

END {
    for (i = 1; i <= variable_count; i++)
        environment = append(environment, ",", variables[i])
    add_member("User", "", user, "")
    add_member("ExposedPorts", "{", sorted(ports, ","), "}")
    add_member("Env", "[", environment, "]")
    add_member("Entrypoint", "[", entrypoint, "]")
    add_member("Cmd", "[", command, "]")
    add_member("Volumes", "{", sorted(volumes, ","), "}")
    add_member("WorkingDir", "", quote(directory), "")
    add_member("Labels", "{", sorted(labels, ","), "}")
    add_member("StopSignal", "", stop_signal, "")
    add_member("ArgsEscaped", "", args_escaped, "")
    add_member("Shell", "[", shell, "]")
    print escape_like_go(members)
    print escape_like_go(history)
    print layers + 0, inherited + 0
}

function add_member(name, opening, value, closing) {
    if (value != "")
        members = append(members, ",", quote(name) ":" opening value closing)
}

function add_history(created_by, has_layer,    entry) {
    entry = "\"created\":\"1970-01-01T00:00:00Z\",\"created_by\":" quote(created_by)
    entry = entry ",\"comment\":\"buildkit.dockerfile.v0\""
    if (has_layer)
        layers++
    else
        entry = entry ",\"empty_layer\":true"
    history = append(history, ",", "{" entry "}")
}

# A variable keeps the position at which it was first set.
function set_variable(pair,    name) {
    name = substr(pair, 1, index(pair, "="))
    if (!(name in position))
        position[name] = ++variable_count
    variables[position[name]] = quote(pair)
}

# Each argument is PORT or FIRST-LAST, with an optional /PROTOCOL.
function expose(    specs, count, i, parts, range, ends, number, port, listed) {
    count = split(tolower(words(2)), specs, " ")
    for (i = 1; i <= count; i++) {
        split(specs[i] "/tcp", parts, "/")
        ends = split(parts[1], range, "-")
        for (number = range[1] + 0; number <= range[ends] + 0; number++) {
            port = number "/" parts[2]
            ports[port] = quote(port) ":{}"
            listed[port] = port ":{}"
        }
    }
    add_history("EXPOSE map[" sorted(listed, " ") "]", 0)
}

function append(list, separator, item) {
    return list == "" ? item : list separator item
}

function words(first,    i, list) {
    for (i = first; i <= NF; i++)
        list = append(list, " ", $i)
    return list
}

function quoted_words(separator,    i, list) {
    for (i = 2; i <= NF; i++)
        list = append(list, separator, quote($i))
    return list
}

# Joins the values of a table in the order of their keys.
function sorted(table, separator,    key, keys, count, i, list) {
    for (key in table) {
        for (i = ++count; i > 1 && (keys[i - 1] "") > (key ""); i--)
            keys[i] = keys[i - 1]
        keys[i] = key
    }
    for (i = 1; i <= count; i++)
        list = append(list, separator, table[keys[i]])
    return list
}

function quote(text,    i, character, quoted) {
    for (i = 1; i <= length(text); i++) {
        character = substr(text, i, 1)
        quoted = quoted (character in ESCAPES ? ESCAPES[character] : character)
    }
    return "\"" quoted "\""
}

# Go's JSON encoder also escapes the characters that are special in HTML and JavaScript.
function escape_like_go(json) {
    gsub(/</, "\\u003c", json)
    gsub(/>/, "\\u003e", json)
    gsub(/&/, "\\u0026", json)
    gsub(/\342\200\250/, "\\u2028", json)
    gsub(/\342\200\251/, "\\u2029", json)
    return json
}
