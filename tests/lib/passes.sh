# shellcheck shell=bash
# Recorded passes: CI leaves out a slow suite while its files are those with which it last passed. Needs suites.sh.
passes=tests/recorded-passes.tsv

# fingerprint SUITE: a hash of its files, its `inputs`, and the definitions and digests behind what it `builds`.
# A package's file opaque only describes its sources, and is left out.
# Fails for a suite that declares neither, or is a security suite, and so always runs.
fingerprint() {
    local paths packages='' name
    ! is_security_suite "$1" || return 1
    mapfile -t paths < <(needs "$1" inputs)
    for name in $(needs "$1" builds); do
        packages+=$(set -o pipefail && "$CAIRN" graph "$name" | cut -d ' ' -f 1)$'\n' || return
    done
    for name in $packages; do paths+=("packages/$name"); done
    [ ${#paths[@]} != 0 ] || return
    {
        find "tests/$1" "${paths[@]}" -name __pycache__ -prune -o -xtype f ! -name opaque -exec sha256sum {} +
        for name in $packages; do grep -F " ${name#*/} " "digests/${name%/*}.txt"; done
    } | LC_ALL=C sort | sha256sum | cut -c 1-64
}

has_recorded_pass() {
    local hash
    hash=$(fingerprint "$1") && grep -qs "^$1"$'\t'"$hash"$'\t' "$passes"
}

# record_pass SUITE FINGERPRINT
record_pass() {
    sed -i "\|^$1\t|d" "$passes"
    printf '%s\t%s\t%s\n' "$1" "$2" "$(date -u +%F)" >>"$passes"
    LC_ALL=C sort -o "$passes" "$passes"
}
