#!/bin/bash
# docker-entrypoint.sh [ARGUMENT...]: starts the server, after creating the database if needed. Options go to the server;
# other commands run unchanged.
set -eo pipefail
. /usr/libexec/service.sh
. /usr/libexec/mariadb-first-start.sh

case ${1-} in '' | -*) set -- mariadbd "$@" ;; esac
case ${1##*/} in mariadbd | mysqld) ;; *) exec "$@" ;; esac
case " $* " in *' --help '* | *' -? '* | *' --version '* | *' -V '* | *' --print-defaults '*) exec "$@" ;; esac

data=$("$@" --verbose --help --log-warnings=0 | sed -n 's,^datadir  *\(.*\)/$,\1,p') || fail "the server refuses its settings"
if [ "$(id -u)" = 0 ]; then
    mkdir -p "$data"
    find "$data/" ! -user mysql -exec chown -h mysql {} +
    read_settings
    exec su-exec mysql "$0" "$@"
fi

for name in AUTO_UPGRADE DISABLE_UPGRADE_BACKUP; do
    ignored "MARIADB_$name" 'Make a backup, then run mariadb-upgrade.'
done
for name in HEALTHCHECK_GRANTS MASTER_{HOST,PORT} MYSQL_LOCALHOST_{USER,GRANTS} REPLICATION_{USER,PASSWORD,PASSWORD_HASH}{,_FILE} USER_HOST; do
    ignored "MARIADB_$name" 'Put the SQL statement in /docker-entrypoint-initdb.d.'
done
require_writable /tmp
require_writable "$data"
check_volume fail "$data" /var/lib/mysql /var/lib/mariadb "$data/data"
# Clients look for the socket in /tmp, which a read-only container has too.
if [ -w /run/mysqld ]; then
    export MYSQL_UNIX_PORT=${MYSQL_UNIX_PORT:-/run/mysqld/mysqld.sock}
    [ "$MYSQL_UNIX_PORT" = /tmp/mysql.sock ] || ln -sf "$MYSQL_UNIX_PORT" /tmp/mysql.sock
fi
run_first_start_if_needed "$@"
exec "$@"
