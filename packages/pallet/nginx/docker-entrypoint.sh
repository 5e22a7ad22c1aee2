#!/bin/sh
# docker-entrypoint.sh WORD…: runs the words. Before nginx, it fills in the templates and runs /docker-entrypoint.d/*.sh.
set -eu

# Replaces $NAME and ${NAME} where the environment has NAME, so nginx's own variables stay.
fill_in() {
    awk '{
        while (match($0, /[$]([A-Za-z0-9_]+|[{][A-Za-z0-9_]+[}])/)) {
            printf "%s", substr($0, 1, RSTART - 1)
            name = word = substr($0, RSTART, RLENGTH)
            $0 = substr($0, RSTART + RLENGTH)
            gsub(/[${}]/, "", name)
            printf "%s", (name in ENVIRON) ? ENVIRON[name] : word
        }
        print
    }' "$1"
}

if [ "${1-}" = nginx ]; then
    for template in "${NGINX_ENVSUBST_TEMPLATE_DIR:-/etc/nginx/templates}"/*.template; do
        [ -f "$template" ] || continue
        fill_in "$template" >"${NGINX_ENVSUBST_OUTPUT_DIR:-/etc/nginx/conf.d}/$(basename "$template" .template)"
    done
    for script in /docker-entrypoint.d/*.sh; do
        [ ! -x "$script" ] || "$script"
    done
fi
exec "$@"
