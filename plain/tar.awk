# Writes the tar headers of a canonical layer (docs/reference/image.md), for a file list from image.sh. GNU tar cannot
# do this: its extended headers for long and non-ASCII names differ from BuildKit's.
#
# The bytes between one file's content and the next go into numbered files in $PIECES. The output names these pieces and
# the files in $ROOT in the right order, so concatenating them gives the layer.

BEGIN {
    FS = "\037"
    # Not every awk can keep a NUL in a string. File lists contain no such separator, so it stands in until write().
    NUL = FS
    for (i = 1; i < 256; i++)
        BYTE[sprintf("%c", i)] = i
    BYTE[NUL] = 0
    for (i = 0; i < 1024; i++)
        ZEROS = ZEROS NUL
    TYPE["f"] = "0"
    TYPE["l"] = "2"
    TYPE["d"] = "5"
    TYPE["p"] = "6"
    HARD_LINK = "1"
    MAX_ID = 2097151
    MAX_SIZE = 8589934591
    next_piece()
}

!($2 in TYPE) || $6 > MAX_SIZE {
    print "plain: cannot pack " $1 ": it is a device, or has 8 GiB or more" > "/dev/stderr"
    exit 1
}

{
    name = $1 ($2 == "d" ? "/" : "")
    inode = "inode " $9
    if (inode in first_name) {
        write_entry(name, HARD_LINK, $3, $4, $5, 0, first_name[inode])
        next
    }
    first_name[inode] = name
    size = $2 == "f" ? $6 : 0
    write_entry(name, TYPE[$2], $3, $4, $5, size, $7)
    if (size > 0) {
        print ENVIRON["ROOT"] "/" name
        next_piece()
        write(padding(size))
    }
}

END {
    write(ZEROS)
}

function next_piece() {
    close(piece)
    piece = ENVIRON["PIECES"] "/" NR
    print piece
}

function write(bytes,    parts, count, i) {
    count = split(bytes, parts, NUL)
    for (i = 1; i < count; i++)
        printf "%s%c", parts[i], 0 > piece
    printf "%s", parts[count] > piece
}

# Writes a ustar header, preceded by an extended (PAX) header if something does not fit.
function write_entry(name, type, mode, uid, gid, size, target,    records, slash, prefix) {
    if (gid > MAX_ID)
        records = records pax_record("gid", gid)
    if (!fits(target))
        records = records pax_record("linkpath", target)
    if (!fits(name)) {
        slash = records == "" && uid <= MAX_ID ? split_point(name) : 0
        if (slash) {
            prefix = substr(name, 1, slash - 1)
            name = substr(name, slash + 1)
        } else {
            records = records pax_record("path", name)
        }
    }
    if (uid > MAX_ID)
        records = records pax_record("uid", uid)
    if (records != "") {
        write(header(pax_name(name), "x", 0, 0, 0, length(records), "", ""))
        write(records padding(length(records)))
    }
    write(header(shorten(name), type, mode, uid, gid, size, shorten(target), prefix))
}

# `mode` is already in octal digits.
function header(name, type, mode, uid, gid, size, target, prefix,    device, before, after) {
    device = type == "x" ? field("", 8) : octal(0, 7)
    before = field(name, 100) sprintf("%07d", mode) NUL id(uid) id(gid) octal(size, 11) octal(0, 11)
    after = type field(target, 100) "ustar" NUL "00" field("", 64) device device field(prefix, 167)
    return before octal(byte_sum(before "        " after), 6) " " after
}

function field(text, width) {
    return text substr(ZEROS, 1, width - length(text))
}

function id(number) {
    return octal(number > MAX_ID ? 0 : number, 7)
}

function octal(number, width,    digits) {
    while (width-- > 0) {
        digits = (number % 8) digits
        number = int(number / 8)
    }
    return digits NUL
}

function byte_sum(bytes,    i, sum) {
    for (i = length(bytes); i > 0; i--)
        sum += BYTE[substr(bytes, i, 1)]
    return sum
}

function padding(size) {
    return field("", (512 - size % 512) % 512)
}

function ascii(text) {
    gsub(/[^\001-\177]/, "", text)
    return text ""
}

function fits(text) {
    return length(text) <= 100 && text == ascii(text)
}

# The position of the slash that divides a name into ustar's prefix and name, or 0 if there is none.
function split_point(name,    searched) {
    searched = substr(name, 1, length(name) > 156 ? 156 : length(name) - 1)
    if (name != ascii(name) || !match(searched, /\/[^\/]*$/))
        return 0
    return length(name) - RSTART <= 100 ? RSTART : 0
}

# What is left in the ustar header of a name that the extended header holds in full.
function shorten(text) {
    text = ascii(text)
    if (length(text) > 100) {
        text = substr(text, 1, 100)
        sub(/\/$/, "", text)
    }
    return text
}

function pax_name(name,    file) {
    file = name
    sub(/.*\//, "", file)
    name = substr(name, 1, length(name) - length(file)) "PaxHeaders.0/" file
    name = substr(ascii(name), 1, 100)
    sub(/\/+$/, "", name)
    return name
}

# "LENGTH KEY=VALUE\n", where LENGTH counts its own digits.
function pax_record(key, value,    text, total) {
    text = " " key "=" value "\n"
    total = length(text)
    while (length(total text) != total)
        total++
    return total text
}
