# Functions for the entry scripts of servers. They work in busybox's sh and in bash.

# warn LINE...
warn() {
    printf '%s: %s\n' "${0##*/}" "$1" >&2
    shift
    [ $# = 0 ] || printf '    %s\n' "$@" >&2
}

# fail LINE...: says what is wrong and what to type, and exits.
fail() {
    warn "$@"
    exit 1
}

# setting NAME [DEFAULT]: exports NAME. Its value may also be in the file that NAME_FILE names, as secrets are.
setting() {
    local value file
    eval "value=\${$1-} file=\${$1_FILE-}"
    if [ -n "$file" ]; then
        [ -z "$value" ] || fail "$1 and $1_FILE are both set" "Remove one of them."
        value=$(cat "$file") || fail "user $(id -u) cannot read $1_FILE" "On the host, run: chown $(id -u) FILE"
        value=${value%"$(printf '\r')"}
        unset "$1_FILE"
    fi
    export "$1=${value:-${2-}}"
}

# ignored NAME ADVICE: warns if the variable is set.
ignored() {
    [ -z "$(printenv "$1")" ] || warn "warning: $1 has no effect in this image" "$2"
}

# require_readable PATH
require_readable() {
    if [ ! -r "$1" ] || { [ -d "$1" ] && [ ! -x "$1" ]; }; then
        fail "user $(id -u) cannot read $1" "On the host, run: chmod -R a+rX PATH"
    fi
}

# require_script FILE: a shell can run it.
require_script() {
    require_readable "$1"
    case $(head -n 1 "$1" | tr -d '\0') in
    *"$(printf '\r')") fail "$1 has Windows line endings" "On the host, run: dos2unix FILE" ;;
    esac
}

# require_writable DIRECTORY: also creates it.
require_writable() {
    if ! mkdir -p "$1" 2>/dev/null || ! is_writable "$1"; then
        fail "user $(id -u) cannot write to $1" \
            "Mount a writable directory there, and on the host run: chown -R $(id -u):$(id -g) DIRECTORY" \
            "Or give the directory's owner to --user."
    fi
}

# is_writable DIRECTORY: unlike busybox's `test -w`, this knows about read-only mounts and ACLs.
is_writable() {
    local probe
    probe=$(mktemp "$1/.writable.XXXXXX" 2>/dev/null) && rm "$probe"
}

# volume_of PATH: prints the mount point of the named volume or host directory that holds PATH, or "memory" for a tmpfs.
# Prints nothing if a new container would not find PATH again: in the container's layer or an anonymous volume.
volume_of() {
    awk -v path="$(realpath "$1" 2>/dev/null || echo "$1")/" '
        index(path, $5 "/") == 1 && length($5) >= longest {
            longest = length($5)
            anonymous = $4 ~ "/volumes/[0-9a-f]{64}$|/[0-9a-f]{64}/_data$"
            volume = anonymous ? "" : index($0, " - tmpfs ") ? "memory" : $5
        }
        END { print volume }' /proc/self/mountinfo 2>/dev/null || :
}

# check_volume warn|fail DATA_DIRECTORY PATH...: reports a volume that is on one of the paths but misses the data.
check_volume() {
    local report="$1" data="$2" path
    shift 2
    [ -z "$(volume_of "$data")" ] || return 0
    for path; do
        if [ -d "$path" ] && [ "$(volume_of "$path")" = "$path" ]; then
            "$report" "the volume on $path does not keep the data, which is in $data" \
                "Mount it there instead: -v VOLUME:$data"
        fi
    done
}
