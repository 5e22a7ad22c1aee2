# shellcheck shell=bash
# Finds out what this machine offers, without asking a package manager.

# links CC_OPTION…: the C compiler can link a program with these options.
links() {
    local directory status=0
    directory=$(mktemp -d) || return
    cc "$@" -xc -o "$directory/program" - <<<'int main(void) { return 0; }' 2>/dev/null || status=$?
    rm -r "$directory"
    return "$status"
}

# has NAME: NAME is a program, a path with or without wildcards, or one of the cases below.
has() {
    case $1 in
    root) [ "$(id -u)" = 0 ] ;;
    gcc-m32) links -m32 ;;
    static-libc) links -static ;;
    static-busybox) has busybox && ! ldd "$(command -v busybox)" &>/dev/null ;;
    libfaketime) has '/usr/lib*/faketime/libfaketime.so.1' || has '/usr/lib/*/faketime/libfaketime.so.1' ;;
    */*) compgen -G "$1" >/dev/null ;;
    *) command -v "$1" >/dev/null ;;
    esac
}
