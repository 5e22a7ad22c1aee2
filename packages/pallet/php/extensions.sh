# Functions for the docker-php-ext-* commands.
# shellcheck source=packages/core/service/service.sh
. /usr/libexec/service.sh

# is_loaded NAME
is_loaded() {
    php -m | grep -qixF -e "$1" -e "Zend $1"
}

# enter_extension NAME|DIRECTORY: changes to the extension's source directory.
enter_extension() {
    command -v gcc >/dev/null || fail "$1 is not built in, and this image has no compiler" \
        "See the section on PHP in docs/running.md."
    case $1 in
    /*) cd "$1" ;;
    *)
        docker-php-source extract
        cd "/usr/src/php/ext/$1" 2>/dev/null || fail "PHP has no extension $1" "For one from PECL, give its absolute path."
        ;;
    esac
}
