#!/bin/sh
# docker-entrypoint.sh [WORD…]: options or a configuration file start the server; other programs run as they are.
case ${1-} in '' | -* | *.conf) set -- redis-server "$@" ;; esac

# Clients are in other containers, which protected mode refuses. A configuration file decides for itself.
case $1:${2-} in
*:--check-system | *:--help | *:--test-memory | *:--version) ;;
redis-server: | redis-server:--*)
    shift
    set -- redis-server --protected-mode no "$@"
    ;;
esac
exec "$@"
