#!/bin/sh
# install [OPTION…]: runs `yarn install --immutable` without a network.
# install --production: runs `yarn workspaces focus --all --production` instead.
set -eu
mount=$(cd "$(dirname "$0")" && pwd)
export PATH="$mount/bin:$PATH" YARN_ENABLE_MIRROR=1 YARN_ENABLE_NETWORK=0 YARN_ENABLE_TELEMETRY=0
case $(yarn --version 2>/dev/null) in
'' | 1.*)
    echo "This lock file needs Yarn 4. Copy .yarnrc.yml and .yarn/releases into the image," >&2
    echo "or have cairn provide Yarn by running this in the project: corepack use yarn@VERSION" >&2
    exit 1
    ;;
esac
cache=$(yarn config get globalFolder)/cache
mkdir -p "$cache"
[ ! -d "$mount/archives" ] || cp -R "$mount/archives/." "$cache"
[ "${1-}" != --production ] || exec yarn workspaces focus --all "$@"
exec yarn install --immutable "$@"
