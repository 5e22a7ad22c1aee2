#!/bin/sh
# Renders the templates. Only variables of the environment are replaced, so nginx's variables stay.
# --list prints a line for each result. A result whose line is in RENDERED_TEMPLATES is not written again.
set -eu
. /usr/libexec/service.sh
mode=${1-}
templates=${NGINX_ENVSUBST_TEMPLATE_DIR:-/etc/nginx/templates}
http_suffix=${NGINX_ENVSUBST_TEMPLATE_SUFFIX:-.template}
stream_suffix=${NGINX_ENVSUBST_STREAM_TEMPLATE_SUFFIX:-.stream-template}
stream_output=${NGINX_ENVSUBST_STREAM_OUTPUT_DIR:-/etc/nginx/stream-conf.d}

# render TEMPLATE OUTPUT
render() {
    require_readable "$templates/$1"
    result="$(envsubst "$variables" <"$templates/$1" | sha256sum) $2"
    case ${RENDERED_TEMPLATES-} in *"$result"*) [ ! -e "$2" ] || return 0 ;; esac
    if ! mkdir -p "${2%/*}" || ! envsubst "$variables" <"$templates/$1" >"$2"; then
        fail "user $(id -u) cannot write $2" "Run as the user nginx or with group 0, or add: --tmpfs ${2%/*}:mode=1777"
    fi
    [ "$mode" != --list ] || echo "$result"
}

include_streams() {
    if ! grep -Eq '^\s*stream\s*([{]|$)' /etc/nginx/nginx.conf; then
        block="stream { include $stream_output/*.conf; }"
        printf '\n%s\n' "$block" >>/etc/nginx/nginx.conf || fail "stream templates need this in /etc/nginx/nginx.conf:" "$block"
    fi
}

[ -e "$templates" ] || exit 0
require_readable "$templates"
variables=$(awk 'BEGIN { only = ENVIRON["NGINX_ENVSUBST_FILTER"]; for (name in ENVIRON) if (name ~ only) print "${" name "}" }')
files=$(cd "$templates" && find -L . -name '..*' -prune -o ! -type d -print)
echo "$files" | cut -c 3- | while read -r file; do
    case $file in
    '') ;;
    *"$stream_suffix")
        render "$file" "$stream_output/${file%"$stream_suffix"}"
        include_streams
        ;;
    *"$http_suffix") render "$file" "${NGINX_ENVSUBST_OUTPUT_DIR:-/etc/nginx/conf.d}/${file%"$http_suffix"}" ;;
    *) warn "warning: ignoring $templates/$file, which is not *$http_suffix or *$stream_suffix" ;;
    esac
done
