# shellcheck shell=sh disable=SC2034 # the scripts that source this file use the variables
# Settings and functions that the scripts in plain/ share. docs/guides/engines.md shows how they fit together.
set -eu
umask 022
export LC_ALL=C
unset CDPATH GZIP TAR_OPTIONS

plain=$(cd "$(dirname "$0")" && pwd)
engine=${ENGINE:-docker}
ARCHITECTURE=${PLATFORM:-linux/amd64}
export ARCHITECTURE="${ARCHITECTURE#linux/}"

# Fields in our intermediate files are separated by ASCII's unit separator, so they can be empty or contain spaces.
separator=$(printf '\037')

# Run the EXIT trap after a signal, too.
trap 'exit 130' HUP INT TERM

die() {
    printf 'plain: %s\n' "$*" >&2
    exit 1
}

# sha256 FILE
sha256() {
    sha256sum <"$1" | cut -d ' ' -f 1
}

# flat GROUP/NAME: prints GROUP-NAME, the form used in file names.
flat() {
    printf '%s\n' "${1%%/*}-${1#*/}"
}

# text FILE: prints the file, if it exists, without a byte order mark or carriage returns.
text() {
    if [ -e "$1" ]; then
        sed '1s/^\xef\xbb\xbf//' "$1" | tr -d '\r'
    fi
}

# as_root COMMAND...: runs a command where files can have any owner. An ordinary user gets the engine's user namespace.
as_root() {
    if [ "$(id -u)" = 0 ]; then
        "$@"
    else
        "$engine" unshare "$@"
    fi
}
