#!/bin/sh
# healthcheck.sh [--connect] [--innodb_initialized]: succeeds once the server answers over TCP.
# It does so only after the first start and InnoDB's recovery.
. /usr/libexec/service.sh
for option; do
    case $option in
    --connect | --innodb_initialized | --su-mysql) ;;
    *) fail "$option is not supported" "Run the query with: mariadb -e" ;;
    esac
done
exec mariadb-admin --protocol=tcp --host=127.0.0.1 --skip-ssl --silent ping
