# shellcheck shell=bash
# Steps that a second run skips, for tools/ada/prepare and tools/rc/prepare. The caller makes the directory done/.

# once STEP: runs the function STEP unless it has succeeded before.
once() {
    [ -e "done/$1" ] && return
    echo "prepare: ${1//_/ }"
    "$1"
    touch "done/$1"
}
