#!/bin/sh
# docker-entrypoint.sh ARGUMENT...: options go to haproxy; other commands run as they are.
. /usr/libexec/service.sh
configuration=/usr/local/etc/haproxy/haproxy.cfg

case ${1-} in
haproxy) shift ;;
-*) ;;
*) exec "$@" ;;
esac
case " $* " in
*" $configuration "*)
    [ -f $configuration ] || fail "there is no configuration" "Mount yours: -v ./haproxy.cfg:$configuration:ro"
    require_readable $configuration
    ;;
esac
# A master process in the foreground reloads the configuration on SIGHUP or SIGUSR2.
exec haproxy -W -db "$@"
