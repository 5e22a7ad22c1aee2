# shellcheck shell=bash
# The server's settings, and a temporary server without a port. Functions that begin with docker_ or mysql_, and the
# variables DATADIR, SOCKET and PORT, have the names that init scripts for the official image use.

# These settings need a finished database, or would delete or fetch data before the real start.
setup_options=(--default-time-zone=SYSTEM --expire-logs-days=0 --skip-slave-start
    --loose-innodb-buffer-pool-load-at-startup=0)

# Clients look for the socket in /tmp, which a read-only container has too.
choose_socket() {
    local socket=/tmp/mysql.sock
    ! is_writable /run/mysqld || socket=/run/mysqld/mysqld.sock
    export MYSQL_UNIX_PORT=${MYSQL_UNIX_PORT:-$socket}
    [ "$MYSQL_UNIX_PORT" = /tmp/mysql.sock ] || ln -sf "$MYSQL_UNIX_PORT" /tmp/mysql.sock
}

# read_server_settings mariadbd OPTION...
read_server_settings() {
    server_help=$("$@" --verbose --help --log-warnings=0) || fail "the server refuses its settings"
    DATADIR=$(mysql_get_config datadir) SOCKET=$(mysql_get_config socket) PORT=$(mysql_get_config port)
    DATADIR=${DATADIR%/}
}

# mysql_get_config NAME
mysql_get_config() {
    sed -n "/^-----/,\$s/^$1  *//p" <<<"$server_help"
}

# as_root PROGRAM OPTION...: runs a client on the temporary server, whatever the user's files and variables tell clients.
as_root() {
    MYSQL_PWD='' "$1" --no-defaults --protocol=socket --host=localhost --socket="$SOCKET" --user=root --skip-ssl "${@:2}"
}

# Runs our own statements, which may contain any bytes that a password does.
setup_sql() {
    as_root mariadb --binary-mode --default-character-set=utf8mb4 --database=mysql
}

# docker_temp_server_start mariadbd OPTION...
docker_temp_server_start() {
    local deadline=$((SECONDS + 600))
    "$@" "${setup_options[@]}" --datadir="$DATADIR" --socket="$SOCKET" --skip-networking &
    MARIADB_PID=$!
    trap 'kill $(jobs -p); wait' EXIT
    until as_root mariadb-admin --connect-timeout=10 ping &>/dev/null; do
        kill -0 "$MARIADB_PID" 2>/dev/null || fail "the server did not start" "Its own message above says why."
        ((SECONDS < deadline)) || fail "the server did not answer on $SOCKET for ten minutes" "Read its messages above."
        sleep 0.2
    done
}

docker_temp_server_stop() {
    trap - EXIT
    kill "$MARIADB_PID"
    wait "$MARIADB_PID"
}
