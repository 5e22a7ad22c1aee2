#!/bin/bash
# docker-entrypoint.sh [ARGUMENT...]: starts the server, and first creates the database if there is none. Options go to
# the server; other commands run as they are. Sourcing this file only defines its functions.
set -eo pipefail
. /usr/libexec/service.sh
. /usr/libexec/postgresql/data-directory.sh
. /usr/libexec/postgresql/collations.sh
. /usr/libexec/postgresql/setup.sh
. /usr/libexec/postgresql/first-start.sh

starts_server() {
    [ "${1##*/}" = postgres ] || return 1
    case " $* " in
    *' --help '* | *' -? '* | *' --version '* | *' -V '* | *' -C '* | *' --describe-config '*) return 1 ;;
    esac
}

# prepare postgres OPTION...: leaves a complete database in $PGDATA that this server can open safely, or exits.
prepare() {
    ignored POSTGRES_INITDB_XLOGDIR 'Set POSTGRES_INITDB_WALDIR.'
    docker_create_db_directories
    run_first_start_if_needed "$@"
    check_version "$PGDATA"
    check_collations "${@:2}"
}

_main() {
    case ${1-} in '' | -*) set -- postgres "$@" ;; esac
    if starts_server "$@"; then
        local argument previous=
        for argument; do
            [ "$previous" != -D ] || export PGDATA=$argument
            previous=$argument
        done
        leave_root "${BASH_SOURCE[0]}" "$@"
        prepare "$@"
        case ${2-} in
        --single | --boot | --check) ;;
        *)
            choose_sockets "${@:2}"
            set -- "$@" "${socket_options[@]}"
            ;;
        esac
    fi
    exec "$@"
}

if [ "${BASH_SOURCE[0]}" = "$0" ]; then
    _main "$@"
fi
