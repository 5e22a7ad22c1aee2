# shellcheck shell=bash
# docker.sh: a Docker of a test's own, apart from the machine's. To be sourced.
#
# start_docker DIR: starts it in DIR and returns when it answers. From then on `docker` means it; $daemon is its process.
start_docker() {
    local client
    mkdir -p "$1/bin"
    # The client that belongs to Debian's daemon; another one may come first in PATH.
    client=$(PATH=/usr/bin:$PATH command -v docker)
    ln -s "$client" "$1/bin/docker"
    export PATH=$1/bin:$PATH DOCKER_HOST=unix://$1/socket
    dockerd --iptables=false --ip6tables=false --bridge=none --data-root "$1/data" --exec-root "$1/exec" \
        --pidfile "$1/pid" -H "$DOCKER_HOST" >"$1/log" 2>&1 &
    # shellcheck disable=SC2034 # whoever starts it ends it
    daemon=$!
    for _ in $(seq 600); do docker version >/dev/null 2>&1 && return; sleep 0.2; done
    tail -n 5 "$1/log"
    return 1
}
