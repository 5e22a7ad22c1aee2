# shellcheck shell=bash
# What the scripts for rc share: where the files are, and how the Go programs are run.
set -euo pipefail
repository=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
export RC_PACKAGE=$repository/packages/bootstrap/rc
RC_WORK=$(realpath -m "${RC_WORK:-$repository/out/rc}")
export RC_WORK PATH=$RC_WORK/bin:$repository/packages/bootstrap/cargo-stubs:$PATH

fail() {
    echo "${0##*/}: $*" >&2
    exit 1
}

# Each checkout has its own programs, so that several can share one $RC_WORK.
programs=$RC_WORK/programs/$(cksum <<<"$repository" | cut -d' ' -f1)

# build PROGRAM...: compiles commands of the Go module into $programs.
build() {
    [ -e "$RC_WORK/done/get_llvm" ] || fail "$RC_WORK is not prepared; run tools/rc/prepare"
    mkdir -p "$programs" "$RC_WORK"/{model,objects,oracle,results,stage0}
    go build -C "$RC_PACKAGE" -buildvcs=false -o "$programs/" "${@/#/./cmd/}"
}

# Only comparisons need Debian's rustc, which Debian keeps for a few months.
need_reference() {
    [ -e "$RC_WORK/done/get_rustc" ] || "$repository/tools/rc/prepare" reference
}

# unprivileged COMMAND...: replaces the shell. Compilers and their programs never run as root.
unprivileged() {
    [ "$(id -u)" = 0 ] || exec "$@"
    local nobody=(setpriv --reuid=65534 --regid=65534 --clear-groups)
    "${nobody[@]}" test -r "$RC_PACKAGE/crates.tsv" -a -r "$RC_WORK/src" ||
        fail "the user nobody cannot read $repository or $RC_WORK; move them, or run this as an ordinary user"
    chown 65534:65534 "$RC_WORK"/{model,objects,oracle,results,stage0}
    exec "${nobody[@]}" "$@"
}
