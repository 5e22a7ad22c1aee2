# shellcheck shell=bash
# Finds suites and reads their `needs` files (tests/README.md). To be sourced at the top of the repository.

# Every suite, in the order in which they start: security first, and long suites before short ones.
all_suites() {
    local start
    for start in lint tool/{unit,team,gate,model} tool interop/{hostile,trust} interop images bootstrap; do
        [ ! -d "tests/$start" ] || find "tests/$start" -name run -type f | LC_ALL=C sort
    done | sed 's|^tests/||; s|/run$||' | awk '!seen[$0]++'
}

# needs SUITE KIND: the words of that kind, one on each line.
needs() {
    [ ! -e "tests/$1/needs" ] || awk -v kind="$2" '$1 == kind { for (i = 2; i <= NF; i++) print $i }' "tests/$1/needs"
}

sets_of() {
    needs "$1" sets | grep . && return
    case $1 in
    tool/*) echo fast ;;
    lint/* | images/*) echo "${1%%/*}" ;;
    *) echo slow ;;
    esac
}

# Whether a guarantee rests on the suite: tests/guarantees.tsv cites it, or it plays an attacker. Such a suite may lose a race
# only once in a while, and depends on all of cairn, so it is never retried or left out.
is_security_suite() {
    local path
    [[ $1 != interop/hostile/* ]] || return 0
    # shellcheck disable=SC2013 # the paths have no spaces
    for path in $(grep -sE '^(tests|crates)/' tests/guarantees.tsv | cut -f 1 | sort -u); do
        [[ $path != crates/* ]] || path=tests/tool/unit
        [[ $path/ != "tests/$1/"* && tests/$1/ != "${path%/}/"* ]] || return 0
    done
    return 1
}

# Whether tests/guarantees.tsv cites a test that this text names.
names_a_guarantee() {
    grep -qFf <(grep -sE '^(tests|crates)/' tests/guarantees.tsv | cut -f 2) <<<"$1"
}

# suites_named WORD: the suites of a set (--fast), one suite with or without its group, or all in a directory.
suites_named() {
    local word=${1#tests/} suite below=()
    word=${word%/}
    for suite in $(all_suites); do
        if [[ $word == --* ]]; then
            if grep -qxF -- "${word#--}" <<<"$(sets_of "$suite")"; then below+=("$suite"); fi
        elif [[ $suite == "$word" || ${suite#*/} == "$word" ]]; then
            echo "$suite"
            return
        elif [[ $suite == "$word"/* || ${suite#*/} == "$word"/* ]]; then
            below+=("$suite")
        fi
    done
    if [ ${#below[@]} = 0 ]; then
        printf 'Error: there is no suite or option %s\nHint: tests/run --list\n' "$1" >&2
        return 2
    fi
    printf '%s\n' "${below[@]}"
}

# select_suites WORD…: fills the array `suites`, or exits.
select_suites() {
    local word names=
    for word; do
        names+=$(suites_named "$word")$'\n' || exit
    done
    # shellcheck disable=SC2034 # the caller reads it
    mapfile -t suites < <(awk 'NF && !seen[$0]++' <<<"$names")
}

# tools_of SUITE: where tools/test-deps puts what does not come from apt.
tools_of() {
    echo "$PWD/out/test-tools/${1//\//-}"
}
