# shellcheck shell=bash
# What the test suites share. A suite changes to the top of the repository and sources this file:
#
#     cd "$(dirname "$0")/../../.." || exit 1
#     . tests/lib/checks.sh
#     check "the program starts" "$cairn" --version
#     finish
#
# $cairn is the program under test ($CAIRN, or the release build). $work is an empty directory that is removed on
# exit, after the suite's own `cleanup` function, if it defines one.
set -u

cairn=${CAIRN:-target/release/cairn}
if [[ $cairn == */* && $cairn != /* ]]; then
    cairn=$PWD/$cairn
fi
work=$(mktemp -d) || exit 1
passed=0
failed=0
skipped=0

remove_work() {
    if declare -F cleanup >/dev/null; then
        cleanup
    fi
    chmod -R u+rwX "$work" 2>/dev/null
    rm -rf "$work"
}
trap remove_work EXIT

# pass NAME
pass() {
    passed=$((passed + 1))
    echo "ok      $1"
}

# fail NAME [DETAILS]
fail() {
    failed=$((failed + 1))
    echo "FAILED  $1"
    if [ -n "${2-}" ]; then
        tail -n 30 <<<"$2" | sed 's/^/        /'
    fi
}

# skip REASON: leaves out one check. tests/run repeats the line in its summary.
skip() {
    skipped=$((skipped + 1))
    echo "not run: $1"
}

# skip_suite REASON: ends the suite as skipped.
skip_suite() {
    echo "not run: $1"
    exit 77
}

# check_status NAME STATUS PATTERN COMMAND…: the command exits with STATUS, and its output (both streams) matches the
# extended regular expression PATTERN. The output stays in $work/output.
check_status() {
    local check_name=$1 check_expected=$2 check_pattern=$3 check_actual=0
    "${@:4}" >"$work/output.new" 2>&1 || check_actual=$?
    mv "$work/output.new" "$work/output"
    if [ "$check_actual" != "$check_expected" ]; then
        fail "$check_name: exit status $check_actual, expected $check_expected" "$(cat "$work/output")"
    elif [ -n "$check_pattern" ] && ! grep -qE -- "$check_pattern" "$work/output"; then
        fail "$check_name: the output does not match '$check_pattern'" "$(cat "$work/output")"
    else
        pass "$check_name"
    fi
}

# check NAME COMMAND…: the command succeeds.
check() {
    check_status "$1" 0 '' "${@:2}"
}

# check_equal NAME EXPECTED ACTUAL
check_equal() {
    if [ "$2" = "$3" ]; then
        pass "$1"
    else
        fail "$1" "$(diff -u --label expected --label actual <(printf '%s\n' "$2") <(printf '%s\n' "$3"))"
    fi
}

# finish: the last command of a suite. Prints the counts. A suite that ran no check does not pass.
finish() {
    echo "$passed passed, $failed failed, $skipped skipped"
    [ "$failed" = 0 ] || exit 1
    [ "$passed" != 0 ] || exit 77
}
