#!/bin/bash
# docker-entrypoint.sh [WORD…]: starts the server, and makes its database first if there is none. Options go to the
# server; other programs run as they are.
# shellcheck disable=SC3040,SC3059 # bash, because the scripts that people write for the official image expect it
set -eo pipefail
case ${1-} in '' | -*) set -- postgres "$@" ;; esac

fail() {
    echo "docker-entrypoint.sh: $*" >&2
    exit 1
}

# setting NAME [DEFAULT]: exports NAME. Its value may also be in a file that NAME_FILE names, as secrets are.
setting() {
    eval "value=\${$1-} file=\${$1_FILE-}"
    [ -z "$value" ] || [ -z "$file" ] || fail "$1 and $1_FILE are both set"
    [ -z "$file" ] || value=$(cat "$file")
    export "$1=${value:-${2-}}"
}

query() { psql -X -v ON_ERROR_STOP=1 -U "$POSTGRES_USER" "$@"; }

make_database() {
    setting POSTGRES_PASSWORD
    setting POSTGRES_USER postgres
    setting POSTGRES_DB "$POSTGRES_USER"
    setting POSTGRES_INITDB_ARGS
    method=${POSTGRES_HOST_AUTH_METHOD:-scram-sha-256}
    [ -n "$POSTGRES_PASSWORD" ] || [ "$method" = trust ] ||
        fail 'set POSTGRES_PASSWORD, or POSTGRES_HOST_AUTH_METHOD=trust to let in everybody who reaches the port'

    mkdir -p "$PGDATA" || fail "user $(id -u) cannot write to the data folder: chown it, or give its owner to --user"

    shift # the server's options count for the first start, too
    options=${*@Q}
    eval "set -- $POSTGRES_INITDB_ARGS" # they may have quotes
    [ -z "${POSTGRES_INITDB_WALDIR-}" ] || set -- --waldir="$POSTGRES_INITDB_WALDIR" "$@"
    [ -z "$POSTGRES_PASSWORD" ] || set -- --pwfile=/dev/stdin "$@"
    initdb -U "$POSTGRES_USER" --auth-local=trust --auth-host="$method" "$@" <<END
$POSTGRES_PASSWORD
END
    echo "listen_addresses = '*'" >>"$PGDATA/postgresql.conf"
    echo "host all all all $method" >>"$PGDATA/pg_hba.conf"

    # Until the scripts have run, the server has no port: who waits for it finds everything there.
    unset PGHOST PGHOSTADDR
    pg_ctl -w -o "$options -c listen_addresses='' -p ${PGPORT:-5432}" start
    [ "$POSTGRES_DB" = postgres ] ||
        echo 'CREATE DATABASE :"name";' | query -d postgres -v name="$POSTGRES_DB"
    for script in /docker-entrypoint-initdb.d/*; do
        # shellcheck source=/dev/null
        case $script in
        *.sh) if [ -x "$script" ]; then "$script"; else . "$script"; fi ;;
        *.sql) query -d "$POSTGRES_DB" -f "$script" ;;
        *.sql.gz) gunzip -c "$script" | query -d "$POSTGRES_DB" ;;
        *.sql.xz) unxz -c "$script" | query -d "$POSTGRES_DB" ;;
        esac
    done
    pg_ctl -w -m fast stop
}

case " $* " in
*' --help '* | *' --version '* | *' -V '* | *' -C '*) ;;
' postgres '*)
    # The server insists on owning its folder. In a volume that belongs to another user, it gets a subfolder.
    if [ -d "$PGDATA" ] && [ ! -e "$PGDATA/PG_VERSION" ]; then
        if [ -d "$PGDATA/pgdata" ] || [ ! -O "$PGDATA" ]; then PGDATA=$PGDATA/pgdata; fi
    fi
    [ -s "$PGDATA/PG_VERSION" ] || make_database "$@"
    ;;
esac
exec "$@"
