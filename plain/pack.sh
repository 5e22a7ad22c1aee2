#!/bin/sh
# plain/pack.sh ROOTFS OUT [CREATED_BY [MEMBER...]]: packs a directory as a canonical image with one layer.
#
# Writes an OCI layout to OUT and prints the digest that BuildKit and cairn give to FROM scratch and one COPY.
# CREATED_BY is that COPY in the history, and $HISTORY_BEFORE the JSON of the entries before it. Each MEMBER is a piece
# of JSON for the configuration, in the order of docs/reference/image.md. Run it as the files' owner, or as root.
# shellcheck source=plain/common.sh
. "$(dirname "$0")/common.sh"
# shellcheck source=plain/image.sh
. "$plain/image.sh"

[ $# -ge 2 ] || die "usage: plain/pack.sh ROOTFS OUT [CREATED_BY [MEMBER...]]"
root=$1
layout=$2
created_by=${3:-COPY /rootfs / # buildkit}
members='"Env":["PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"],"WorkingDir":"/"'
if [ $# -gt 3 ]; then
    shift 3
    members=$(printf '%s,' "$@")
fi
entry=$(printf '{"created":"%s","created_by":"%s","comment":"buildkit.dockerfile.v0"}' "$epoch" "$created_by")

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
list_files "$root" >"$scratch/files"
add_layer "$root" "$scratch/files"
finish_image "${members%,}" "${HISTORY_BEFORE-}$entry"
