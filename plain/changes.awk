# Filters the file list of a layer (see image.sh) down to what differs from the layers below it, whose lists are in the
# file $BELOW. Older engines put everything that a COPY touched into its layer. BuildKit leaves out a file whose
# metadata, modification time and content are unchanged, and an unchanged directory with no changes in it.

BEGIN {
    FS = "\037"
    while ((getline < ENVIRON["BELOW"]) > 0)
        below[$1] = identity()
}

# Overlay file systems mark new directories as opaque. A COPY deletes nothing, so the mark hides nothing.
$1 ~ /(^|\/)\.wh\.\.wh\.\.opq$/ {
    next
}

{
    lines[++count] = $0
    paths[count] = $1
    if (below[$1] != identity())
        keep_with_parents($1)
}

END {
    for (i = 1; i <= count; i++) {
        if (paths[i] in kept)
            print lines[i]
    }
}

function identity(    type_and_access) {
    type_and_access = $2 FS $3 FS $4 FS $5
    return $2 == "d" ? type_and_access : type_and_access FS $7 FS $8 FS $10
}

function keep_with_parents(path) {
    kept[path] = 1
    while (sub(/\/[^\/]*$/, "", path))
        kept[path] = 1
}
