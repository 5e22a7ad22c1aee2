#!/bin/sh
# docker-entrypoint.sh COMMAND...: runs the command. A server that could not keep its certificates does not start.
. /usr/libexec/service.sh

case ${1-}:${2-} in
caddy:run | caddy:start | caddy:file-server | caddy:reverse-proxy)
    require_writable "$XDG_DATA_HOME/caddy"
    check_volume fail "$XDG_DATA_HOME/caddy" /var/lib/caddy ~root/.local/share/caddy /data/data
    ;;
esac
exec "$@"
