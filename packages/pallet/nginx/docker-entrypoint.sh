#!/bin/sh
# docker-entrypoint.sh COMMAND...: runs the command. Before nginx, it runs *.sh and sources *.envsh from
# /docker-entrypoint.d, in the order of their numbers.
set -e
. /usr/libexec/service.sh
steps=/docker-entrypoint.d
template_step=20-envsubst-on-templates.sh

entrypoint_log() {
    [ -n "${NGINX_ENTRYPOINT_QUIET_LOGS-}" ] || echo "$*" >&2
}

# Templates are rendered even if a mount hides their step. Kubernetes keeps copies of mounted files in "..data".
list_steps() {
    echo "$steps/$template_step"
    [ ! -e "$steps" ] || find -L "$steps" -name '..*' -prune -o ! -type d -print
}

run_step() {
    case $1 in
    "$steps/$template_step") [ -e "$1" ] || set -- "/usr/libexec/nginx/$template_step" ;;
    *.sh | *.envsh) ;;
    *) warn "warning: ignoring $1, which is not *.sh or *.envsh" && return ;;
    esac
    require_readable "$1"
    if [ ! -x "$1" ]; then
        warn "warning: ignoring $1, which is not executable" "On the host, run: chmod +x FILE"
        return
    fi
    require_script "$1"
    entrypoint_log "${0##*/}: $1"
    # shellcheck source=/dev/null
    case $1 in
    *.envsh) . "$1" ;;
    *"/$template_step") "$1" && RENDERED_TEMPLATES='' || exit ;;
    *) render_early && "$1" ;;
    esac
}

# A script may expect rendered templates whatever its number. Their own step then writes only those that changed.
render_early() {
    if [ -z "${RENDERED_TEMPLATES+set}" ]; then
        RENDERED_TEMPLATES=$("/usr/libexec/nginx/$template_step" --list 2>/dev/null) || :
        export RENDERED_TEMPLATES
    fi
}

check_paths() {
    grep -qsx 'pid /tmp/nginx.pid;' /etc/nginx/nginx.conf || return 0
    is_writable /tmp || fail "nginx cannot write to /tmp" "With --read-only, add: --tmpfs /tmp"
    ln -s /tmp/nginx.pid /run/nginx.pid 2>/dev/null || : # for health checks
    if [ ! -w /var/log/nginx/access.log ] && [ ! -L /var/log/nginx/access.log ] && ! is_writable /var/log/nginx; then
        warn "warning: the default logs go to the container's output, not to /var/log/nginx, where user $(id -u) cannot write" \
            "For files, run this on the host: chown $(id -u) DIRECTORY"
    fi
}

case ${1-} in
nginx | nginx-debug | /usr/sbin/nginx*)
    [ ! -e "$steps" ] || require_readable "$steps"
    all_steps=$(list_steps)
    while read -r step <&9; do
        run_step "$step" 9<&-
    done 9<<END
$(echo "$all_steps" | sort -V | uniq)
END
    unset RENDERED_TEMPLATES
    case " $* " in *' -'[cstTvV]*) ;; *) check_paths ;; esac
    entrypoint_log "${0##*/}: Configuration complete; ready for start up" # test frameworks wait for this line
    ;;
esac
exec "$@"
