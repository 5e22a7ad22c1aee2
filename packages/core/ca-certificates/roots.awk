# Writes each certificate of certifi's bundle to trusted/NAME.crt, under the name that Debian and Alpine use.

# certifi writes other characters than ASCII as \xNN or \uNNNN.
function unescape(text,    code) {
    while (match(text, /\\(x..|u....)/)) {
        code = ("0x" substr(text, RSTART + 2, RLENGTH - 2)) + 0
        if (code < 128 || code >= 2048) {
            print "roots.awk: UTF-8 does not have two bytes for a character in " text > "/dev/stderr"
            exit 1
        }
        text = substr(text, 1, RSTART - 1) sprintf("%c%c", 192 + int(code / 64), 128 + code % 64) substr(text, RSTART + RLENGTH)
    }
    return text
}

/^# Label: / {
    split($0, quoted, "\"")
    name = unescape(quoted[2])
    gsub(/[ \/,]/, "_", name)
    gsub(/[()]/, "=", name)
}
/^-----BEGIN/, /^-----END/ { print > ("trusted/" name ".crt") }
