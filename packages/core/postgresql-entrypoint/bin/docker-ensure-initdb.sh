#!/bin/bash
# docker-ensure-initdb.sh [OPTION...]: creates the database if there is none, and exits.
# Under the name docker-enforce-initdb.sh, an existing database is an error.
. /usr/local/bin/docker-entrypoint.sh

[ "${1-}" = postgres ] || set -- postgres "$@"
leave_root "$0" "$@"
prepare "$@"
if [ "${0##*/}" = docker-enforce-initdb.sh ] && [ -n "$DATABASE_ALREADY_EXISTS" ]; then
    fail "$PGDATA already has a database" "Use an empty volume, or docker-ensure-initdb.sh."
fi
