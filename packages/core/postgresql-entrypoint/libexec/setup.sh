# shellcheck shell=bash
# The steps that create a database. They have the names that scripts for the official image call.

file_env() {
    setting "$@"
}

read_settings() {
    setting POSTGRES_PASSWORD
    setting POSTGRES_USER postgres
    setting POSTGRES_DB "$POSTGRES_USER"
    setting POSTGRES_INITDB_ARGS
    setting POSTGRES_HOST_AUTH_METHOD scram-sha-256
}

docker_setup_env() {
    read_settings
    locate_data
    DATABASE_ALREADY_EXISTS=
    [ ! -s "$PGDATA/PG_VERSION" ] || DATABASE_ALREADY_EXISTS=true
}

docker_verify_minimum_env() {
    if [ "$POSTGRES_HOST_AUTH_METHOD" = trust ]; then
        warn 'warning: with POSTGRES_HOST_AUTH_METHOD=trust, anyone who reaches the port gets in without a password'
    elif [ -z "$POSTGRES_PASSWORD" ]; then
        fail 'set POSTGRES_PASSWORD, or POSTGRES_HOST_AUTH_METHOD=trust to let in everybody who reaches the port'
    fi
}

# docker_init_database_dir [INITDB_OPTION...]
docker_init_database_dir() {
    local options=(--username="$POSTGRES_USER" --auth-local=trust --auth-host="$POSTGRES_HOST_AUTH_METHOD")
    [ -z "${POSTGRES_INITDB_WALDIR-}" ] || options+=(--waldir="$POSTGRES_INITDB_WALDIR")
    [ -z "$POSTGRES_PASSWORD" ] || options+=(--pwfile=/dev/stdin)
    eval "options+=($POSTGRES_INITDB_ARGS)" # they may have quotes
    initdb --no-instructions "${options[@]}" "$@" <<<"$POSTGRES_PASSWORD"
}

pg_setup_hba_conf() {
    echo "listen_addresses = '*'" >>"$PGDATA/postgresql.conf"
    echo "host all all all $POSTGRES_HOST_AUTH_METHOD" >>"$PGDATA/pg_hba.conf"
}

# choose_sockets OPTION...: sets socket_options. Our clients look in /tmp; those of other images in /run/postgresql.
choose_sockets() {
    socket_options=()
    [[ $* != *unix?socket?directories* && " $*" != *' -k'* && -w /run/postgresql ]] || return 0
    [ "$(postgres -C unix_socket_directories "$@")" = /tmp ] || return 0
    if [ -w /tmp ]; then
        socket_options=(-k '/tmp,/run/postgresql')
    else
        socket_options=(-k /run/postgresql)
        warn 'warning: /tmp is read-only, so psql and pg_isready need -h /run/postgresql' 'Or add: --tmpfs /tmp'
    fi
}

# docker_temp_server_start [postgres] OPTION...: a server without a port, so that clients wait for the final one.
docker_temp_server_start() {
    local sockets
    [[ ${1-} != *postgres ]] || shift
    choose_sockets "$@"
    set -- "$@" "${socket_options[@]}" -c listen_addresses= -p "${PGPORT:-5432}"
    sockets=$(postgres -C unix_socket_directories "$@")
    unset PGHOSTADDR
    export PGHOST=${sockets%%,*}
    pg_ctl --wait --options="${*@Q}" start
}

docker_temp_server_stop() {
    PGCTLTIMEOUT=${PGCTLTIMEOUT:-3600} pg_ctl --wait --mode=fast stop
    unset PGHOST
}

query() {
    command psql -X -w -v ON_ERROR_STOP=1 -U "$POSTGRES_USER" "$@"
}

docker_process_sql() {
    query -d "${POSTGRES_DB:-$POSTGRES_USER}" "$@"
}

docker_setup_db() {
    local locale
    query -d postgres -v name="$POSTGRES_DB" <<'END'
SELECT format('CREATE DATABASE %I', :'name') WHERE :'name' NOT IN (SELECT datname FROM pg_database) \gexec
END
    locale=$(query -d postgres -tAc "SELECT datcollate FROM pg_database WHERE oid = 1 AND datlocprovider = 'c'")
    case $locale in
    '' | C | C.* | POSIX) ;;
    *)
        warn "warning: musl sorts text by bytes, even in the locale $locale" \
            "For dictionary order, use POSTGRES_INITDB_ARGS='--locale-provider=icu --icu-locale=${locale%.*}'"
        ;;
    esac
}

# check_init_files FILE...
check_init_files() {
    local file
    for file; do
        case $file in
        *.sh | *.sql | *.sql.gz | *.sql.xz | *.sql.zst)
            [ ! -d "$file" ] || fail "$file is a directory" "Docker creates one if the file to mount is missing: check its path."
            require_readable "$file"
            [[ $file != *.sh ]] || require_script "$file"
            ;;
        esac
    done
}

# docker_process_init_files FILE...
docker_process_init_files() {
    local init_file psql=(docker_process_sql)
    for init_file; do
        [ -e "$init_file" ] || [[ $init_file != *'*' ]] || continue
        echo "${0##*/}: $init_file"
        # shellcheck source=/dev/null
        case $init_file in
        *.sh) if [ -x "$init_file" ]; then "$init_file"; else . "$init_file"; fi ;;
        *.sql) docker_process_sql -f "$init_file" ;;
        *.sql.gz) gunzip <"$init_file" | docker_process_sql ;;
        *.sql.xz) unxz <"$init_file" | docker_process_sql ;;
        *.sql.zst) zstd -d <"$init_file" | docker_process_sql ;;
        *) warn "warning: ignoring $init_file, which is not *.sh, *.sql, *.sql.gz, *.sql.xz or *.sql.zst" ;;
        esac
        set -eo pipefail +u # a sourced script may have changed them
    done
}
