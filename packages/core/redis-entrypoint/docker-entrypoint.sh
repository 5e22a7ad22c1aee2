#!/bin/sh
# docker-entrypoint.sh [ARGUMENT...]: options or a configuration file start the server; other commands run as they are.
# The server itself refuses to start if it cannot save.
. /usr/libexec/service.sh
product=redis
[ ! -e /usr/bin/valkey-server ] || product=valkey

# Prints the server's arguments as the lines of a configuration file.
configuration() {
    [ ! -f "${1-}" ] || tr -d '\r' <"$1"
    echo
    printf ' %s' "$@" | sed 's/ --/\n/g'
}

# value NAME DEFAULT: the first word of the last line that sets NAME.
value() {
    printf '%s\n' "$1 $2" "$settings" | awk -v name="$1" 'tolower($1) == name { value = $2 } END { print value }' | tr -d "\"'"
}

has_data() {
    [ -e "$1/$snapshot" ] || has_journal "$1"
}

has_journal() {
    [ -e "$1/$(value appenddirname appendonlydir)" ] || [ -e "$1/$(value appendfilename appendonly.aof)" ]
}

# An empty server must not start next to its data, or save where no volume keeps it.
check_data() {
    local directory path report=fail
    directory=$(realpath "$(value dir .)" 2>/dev/null) || return 0
    snapshot=$(value dbfilename dump.rdb)
    # An included file may name another directory.
    [ -z "$(value include '')" ] || report=warn
    if has_data "$directory"; then
        report=warn
    else
        for path in "$directory/data" "$directory/db" "$directory/$product" "$directory/$product/data" "${directory%/*}"; do
            ! has_data "$path" || "$report" "there is no data in $directory, but there is in $path" "To use it, add: --dir $path"
        done
    fi
    check_volume "$report" "$directory" /data /data/data /data/db /data/$product /var/lib/$product \
        /var/lib/$product/data /bitnami/$product/data
    if [ "$(value appendonly no)" = yes ] && ! has_journal "$directory" &&
        $product-check-rdb "$directory/$snapshot" 2>/dev/null | grep -q '\] [1-9][0-9]* keys read'; then
        fail "with appendonly, the server would ignore the keys in $directory/$snapshot and then overwrite them" \
            "Start it once with --appendonly no, and run: $product-cli config set appendonly yes"
    fi
}

# Other vendors' images read these variables. Ignoring one would leave open a server that was meant to be closed.
refuse_password_variables() {
    local name
    for name in REDIS_PASSWORD REDIS_PASSWORD_FILE VALKEY_PASSWORD VALKEY_PASSWORD_FILE; do
        [ -z "$(printenv $name)" ] || fail "$name sets no password in this image" \
            'Add the option: --requirepass PASSWORD' "If you limit access in another way, unset $name."
    done
}

# refuse_access_options NAME: the variable, which this image ignores, must hold no option that can limit access.
refuse_access_options() {
    local options='aclfile|bind|include|port +0|protected-mode +yes|rename-command|requirepass|tls-|user'
    if printenv "$1" | grep -qiE -- "--($options)"; then
        fail "$1 would limit access, but has no effect in this image" \
            "Put its options after the name of the image, and unset $1."
    fi
}

check_settings() {
    refuse_access_options REDIS_ARGS
    refuse_access_options REDIS_EXTRA_FLAGS
    if [ -z "$(value requirepass '')" ]; then
        refuse_password_variables
        if [ -z "$(value protected-mode '')" ]; then
            warn 'warning: protected mode refuses other containers, unlike in the official image' \
                'Set requirepass, or protected-mode no, in the configuration file.'
        fi
    fi
    ignored REDIS_ARGS 'Put the options after the name of the image.'
    if [ "$(id -u)" = 0 ] && [ -z "${SKIP_DROP_PRIVS-}" ]; then
        warn 'warning: the server runs as root, unlike in the official image' 'Remove --user, or set SKIP_DROP_PRIVS=1.'
    fi
}

case ${1-} in '' | -* | *.conf) set -- $product-server "$@" ;; esac
case ${1##*/} in redis-server | valkey-server) ;; *) exec "$@" ;; esac
case ${2-} in -h | -v | --check-system | --help | --test-memory | --version) exec "$@" ;; esac

# Clients are in other containers, which protected mode refuses. A configuration file decides for itself.
case $1:${2-} in
redis-server: | redis-server:--* | valkey-server: | valkey-server:--*)
    shift
    set -- $product-server --protected-mode no "$@"
    ;;
esac
[ $product != valkey ] || set -- "$@" ${VALKEY_EXTRA_FLAGS-}
case " $* " in *' --sentinel '* | *' - '*) exec "$@" ;; esac

settings=$(shift && configuration "$@")
check_settings
if [ -n "$(value save default)" ] || [ "$(value appendonly no)" = yes ]; then
    check_data
fi
for module in /usr/local/lib/$product/modules/*.so; do
    case $settings in
    *"$module"*) ;;
    *) [ ! -e "$module" ] || set -- "$@" --loadmodule "$module" ;;
    esac
done
exec "$@"
