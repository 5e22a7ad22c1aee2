#!/bin/bash
# docker-entrypoint.sh [ARGUMENT...]: starts the server, after creating the database if needed. Options go to the server;
# other commands run unchanged.
set -eo pipefail
. /usr/libexec/service.sh
. /usr/libexec/mariadb/accounts.sh
. /usr/libexec/mariadb/binary-logs.sh
. /usr/libexec/mariadb/first-start.sh
. /usr/libexec/mariadb/init-files.sh
. /usr/libexec/mariadb/server.sh
. /usr/libexec/mariadb/upgrade.sh

case ${1-} in '' | -*) set -- mariadbd "$@" ;; esac
case ${1##*/} in mariadbd | mysqld) ;; *) exec "$@" ;; esac
case " $* " in *' --help '* | *' -? '* | *' --version '* | *' -V '* | *' --print-defaults '*) exec "$@" ;; esac

if [ "$(id -u)" = 0 ]; then
    read_server_settings "$@"
    mkdir -p "$DATADIR"
    find "$DATADIR/" ! -user mysql -exec chown -h mysql {} +
    chown mysql /run/mysqld 2>/dev/null || : # it may be a volume, or read-only
    read_settings                            # secrets may be readable only by root
    exec su-exec mysql "$0" "$@"
fi

require_writable /tmp
choose_socket
read_server_settings "$@"
require_writable "$DATADIR"
check_volume fail "$DATADIR" /var/lib/mysql /var/lib/mariadb "$DATADIR/data"

# healthcheck.sh cannot see the server's options.
rm -f /tmp/mariadb.address
printf '%s\n' "$DATADIR" "$SOCKET" "$PORT" >/tmp/mariadb.address

trap 'exit 143' INT TERM
run_first_start_if_needed "$@"
choose_log_options "$@"
set -- "$@" "${log_options[@]}"
upgrade_if_needed "$@"
unset {MARIADB,MYSQL}_{,ROOT_,REPLICATION_}PASSWORD{,_HASH}
exec "$@"
