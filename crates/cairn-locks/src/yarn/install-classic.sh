#!/bin/sh
# install [OPTION…]: runs `yarn install --frozen-lockfile` without a network.
set -eu
mount=$(cd "$(dirname "$0")" && pwd)
# Yarn leaves files with the time in their names.
TMPDIR=$(mktemp -d)
trap 'rm -rf "$TMPDIR"' EXIT
export TMPDIR PATH="$mount/bin:$PATH" YARN_CACHE_FOLDER="${YARN_CACHE_FOLDER:-$TMPDIR/cache}"
export YARN_YARN_OFFLINE_MIRROR="$mount/archives" YARN_YARN_OFFLINE_MIRROR_PRUNING=false
yarn install --frozen-lockfile --offline --non-interactive "$@"
