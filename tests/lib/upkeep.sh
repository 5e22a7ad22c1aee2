# shellcheck shell=bash disable=SC2154 # sourced after checks.sh
# Small trees and a Debian archive in $www, for tests of `cairn update`.
www=$work/www uploads=0 release_files=()
unset "${!CAIRN_@}" "${!CARGO_@}" "${!PIP_@}" {DEBIAN,CRATES,NPM,PYPI}_MIRROR
unset {http,https,all}_proxy {HTTP,HTTPS,ALL}_PROXY
export CAIRN_HOME=$work/store XDG_CONFIG_HOME=$work/config GIT_CONFIG_GLOBAL=/dev/null
export GIT_{AUTHOR,COMMITTER}_{NAME=ada,EMAIL=ada@example.org}
mkdir "$www"

sum() { sha256sum "$1" | cut -c 1-64; }
new_tree() { mkdir -p "$work/$1/packages" && cd "$work/$1" || exit 1; }

# pack ARCHIVE PATH TEXT [PATH TEXT…]
pack() {
    local archive=$1 files=() directory
    directory=$(mktemp -d -p "$work")
    while [ $# -gt 1 ]; do
        printf '%b\n' "$3" | install -D /dev/stdin "$directory/$2"
        files+=("$2")
        shift 2
    done
    mkdir -p "${archive%/*}" && tar -C "$directory" --mtime=@0 -czf "$archive" "${files[@]}"
}

# package NAME VERSION LINE…
package() {
    printf '%s\n' 'FROM scratch AS fetch' "ARG VERSION=$2" 'ARG '{DEBIAN,CRATES,NPM,PYPI}_MIRROR "${@:3}" \
        'FROM scratch AS package' "LABEL org.opencontainers.image.version=$2" 'COPY --from=fetch / /' |
        install -D -m 644 /dev/stdin "packages/$1/Containerfile"
}

# add FILE LOCATION [DESTINATION]: the instruction for a file of the server.
add() { echo "ADD --checksum=sha256:$(sum "$www/$1") $2 ${3:-/}"; }

# upload SUITE NAME VERSION CONTENT [CHANGELOG [PATH TEXT…]]: upstream's archive also gets the pairs in $release_files.
upload() {
    local archive=$www/debian pool=pool/main/x/$2 file
    [[ $1 == *-security ]] && archive=$www/debian-security pool=pool/updates/main/x/$2
    local files=("$2_${3%-*}.orig.tar.gz" "$2_$3.debian.tar.gz") index=$archive/dists/$1/main/source/Sources
    pack "$archive/$pool/${files[0]}" x/NEWS "$2 ${3%-*} $4" "${release_files[@]}"
    pack "$archive/$pool/${files[1]}" debian/changelog \
        "$2 ($3) $1; urgency=high\n  * ${5-}\n$2 (0.1-1) sid;\n  * CVE-2000-0001" "${@:6}"
    mkdir -p "${index%/*}"
    {
        printf '\nPackage: %s\nVersion: %s\nDirectory: %s\nChecksums-Sha256:\n' "$2" "$3" "$pool"
        for file in "${files[@]}"; do echo " $(sum "$archive/$pool/$file") 1 $file"; done
    } >>"$index"
    printf 'Origin: Debian\nCodename: %s\nDate: Sat, 01 Mar 2025 08:08:01 UTC\nSHA256:\n %s %s main/source/Sources\n' \
        "$1" "$(sum "$index")" "$(wc -c <"$index")" >"$archive/dists/$1/Release"
    # apt compares times in whole seconds.
    touch -d "+$((++uploads)) seconds" "$index" "$archive/dists/$1/Release"
}

# from_pool NAME ENDING DESTINATION
from_pool() { add "debian/pool/main/x/$1/$1_1.2.3$2" "\${DEBIAN_MIRROR}/pool/main/x/$1/$1_\${VERSION}$2" "$3"; }

# use_archive URL: apt knows only this archive, and of its suites only bookworm.
use_archive() {
    mkdir -p "$work"/apt/{etc/{apt.conf.d,preferences.d},lists/partial}
    echo "deb-src [trusted=yes] $1 bookworm main" >"$work/apt/etc/sources.list"
    export APT_CONFIG=$work/apt/apt.conf
    printf 'Dir::%s "%s";\n' Etc "$work/apt/etc" State::Lists "$work/apt/lists" Cache "$work/apt" \
        State::status /dev/null >"$APT_CONFIG"
    check "apt reads the test's archive" apt-get update
}
