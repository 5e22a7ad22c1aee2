# Turns the steps from parse.awk into a Containerfile that the oldest supported engines can build. These have no
# --checksum, --chmod or here-documents, so such files are prepared on the host and copied from an image of their own.
# Instructions that change no file, such as LABEL and CMD, are left to config.awk. Writes into the directory $WORK:
#
#   Containerfile  with @BUILD@ where plain/run-engine puts the name of the build
#   inputs         what to prepare: kind (download, copy, add, heredoc or directory), path, mode, origin
#   needs          the packages that it is built from
#   sources        its downloads: hash and location

BEGIN {
    FS = OFS = "\037"
    WORK = ENVIRON["WORK"]
    FIRST_SOURCE = 8
    printf "" > (WORK "/inputs")
    printf "" > (WORK "/needs")
    printf "" > (WORK "/sources")
}

$1 == "FROM" {
    stage = $3
    in_image = $4
    # Every instruction costs the engine a commit, so settings are held back until a RUN needs them.
    settings[stage] = settings[$2]
    variables[stage] = variables[$2]
    # Podman would give a layer to a stage without steps, so a stage stands for its base until its first step.
    stands_for[stage] = image($2)
    open_batch = ""
}

$1 == "ENV" || $1 == "SET" || $1 == "DEFAULT" {
    # An ARG becomes an ENV, because only BuildKit passes arguments on to later stages.
    for (i = 2; i <= NF; i++) {
        equals = index($i, "=")
        variables[stage] = variables[stage] " " substr($i, 1, equals) quote(substr($i, equals + 1))
    }
}

$1 == "USER" {
    settings[stage] = settings[stage] "USER " $2 "\n"
}

$1 == "SHELL" {
    list = json($2)
    for (i = 3; i <= NF; i++)
        list = list ", " json($i)
    settings[stage] = settings[stage] "SHELL [" list "]\n"
}

$1 == "WORKDIR" {
    # Engines disagree on the owner of a new working directory, so it is created by a COPY.
    make_parents($2, $3, $4)
    if ($2 != "/")
        make_directory($2, $3)
    settings[stage] = settings[stage] "WORKDIR " quote($2) "\n"
}

$1 == "RUN" {
    if (variables[stage] != "")
        emit("ENV" variables[stage])
    emit(settings[stage] "RUN " $2)
    settings[stage] = ""
    variables[stage] = ""
}

$1 == "COPY" || $1 == "ADD" {
    from = $2
    owner = $3
    mode = $4
    checksum = $5
    heredoc = $6
    destination = absolute($7, $NF)
    make_parents(destination, owner, $7)
    if (checksum != "")
        copy_download()
    else if (heredoc != "")
        copy_heredoc()
    else if (mode != "" || $1 == "ADD")
        copy_prepared()
    else
        copy_directly()
}

END {
    begin_stage()
}

function begin_stage() {
    if (stands_for[stage] != stage)
        print "FROM " stands_for[stage] " AS " stage > (WORK "/Containerfile")
    stands_for[stage] = stage
}

function emit(line) {
    begin_stage()
    print line > (WORK "/Containerfile")
    open_batch = ""
}

# The engine's name for a stage or package.
function image(name) {
    if (name in stands_for)
        return stands_for[name]
    if (name !~ /\//)
        return name
    if (!needed[name]++)
        print name > (WORK "/needs")
    return "@BUILD@/" name
}

# Asks for a file in the image of inputs, and returns its path there.
function input(kind, name, mode, origin) {
    print kind, name, mode, origin > (WORK "/inputs")
    return "/" name
}

function copy(from, owner, sources, destination,    flags) {
    if (from != "")
        flags = " --from=" from
    if (owner != "")
        flags = flags " --chown=" owner
    emit("COPY" flags " [" sources ", " path(destination) "]")
}

function make_directory(name, owner) {
    copy("@BUILD@/inputs", owner, path(input("directory", "empty", "", "") "/"), name "/")
}

# Docker gives new parent directories to root in spite of --chown, so they are created one by one. The final image
# cannot have these extra layers. The working directory and its parents exist already.
function make_parents(name, owner, working_directory) {
    if (in_image || owner == "" || !sub(/\/[^\/]+\/?$/, "", name) || index(working_directory "/", name "/") == 1)
        return
    make_parents(name, owner, working_directory)
    if (!made[stage, name]++)
        make_directory(name, owner)
}

function copy_directly(    i, sources) {
    for (i = FIRST_SOURCE; i < NF; i++)
        sources = sources ", " path($i)
    copy(image(from), owner, substr(sources, 3), destination)
}

function copy_prepared(    i, sources) {
    for (i = FIRST_SOURCE; i < NF; i++)
        sources = sources ", " path(input($1 == "ADD" ? "add" : "copy", NR "/" i, mode, $i) "/" basename($i))
    copy("@BUILD@/inputs", owner, substr(sources, 3), destination)
}

function copy_heredoc(    file) {
    file = input("heredoc", NR "/" substr($FIRST_SOURCE, 3), mode == "" ? 644 : mode, heredoc)
    copy("@BUILD@/inputs", owner, path(file), destination)
}

# Consecutive downloads into one directory share a COPY: a list of crates is longer than Docker's limit of 125 layers.
function copy_download(    hash, name) {
    hash = tolower(substr(checksum, length("sha256:") + 1))
    print hash " " $FIRST_SOURCE > (WORK "/sources")
    name = $FIRST_SOURCE
    sub(/[?#].*/, "", name)
    name = basename(name)
    if (in_image || destination !~ /\/$/) {
        batch = NR
        copy("@BUILD@/inputs", owner, path("/" batch "/" name), destination)
    } else if (open_batch != owner FS destination) {
        batch = NR
        copy("@BUILD@/inputs", owner, path("/" batch "/*"), destination)
        open_batch = owner FS destination
    }
    input("download", batch "/" name, mode == "" ? 600 : mode, hash)
}

function absolute(directory, name) {
    if (name !~ /^\//)
        name = directory "/" name
    sub(/\/\.$/, "/", name)
    gsub(/\/(\.?\/)+/, "/", name)
    return name
}

function basename(name) {
    sub(/\/+$/, "", name)
    sub(/.*\//, "", name)
    return name
}

# Puts a backslash before each of the given characters.
function escape(text, characters,    i, character, escaped) {
    for (i = 1; i <= length(text); i++) {
        character = substr(text, i, 1)
        escaped = escaped (index(characters, character) ? "\\" : "") character
    }
    return escaped
}

function json(text) {
    return "\"" escape(text, "\"\\") "\""
}

# quote() and path() keep the engine from expanding a value a second time.
function quote(text) {
    return "\"" escape(text, "\"\\$") "\""
}

function path(text) {
    return json(escape(text, "\"'\\$"))
}
