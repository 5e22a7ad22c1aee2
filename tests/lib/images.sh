# shellcheck shell=bash
# images.sh: for tests of images that take hours to build. To be sourced at the top of the repository.
cairn=${CAIRN:-$PWD/target/release/cairn}

# has_images [--platform PLATFORM] NAME…: the store has them all.
has_images() {
    local missing
    missing=$("$cairn" build -q --dry-run "$@") || exit 1
    [ -z "$missing" ]
}

# need_images [--platform PLATFORM] NAME…: otherwise, ends the test as "not run".
need_images() {
    has_images "$@" || { echo "not run: the store lacks images: cairn build $*"; exit 77; }
}

# need_stage3: as need_images, but first loads the archive $TEST_STAGE3, if there is one.
need_stage3() {
    local store=${CAIRN_HOME:-${XDG_CACHE_HOME:-$HOME/.cache}/cairn}
    if [ -n "${TEST_STAGE3-}" ] && ! has_images bootstrap/stage3; then
        mkdir -p "$store"
        zstd -dc --long=31 "$TEST_STAGE3" | tar -x --no-same-owner --skip-old-files -C "$store" steps blobs || exit 1
    fi
    need_images bootstrap/stage3
}

# check_recorded_digest NAME: builds the package. Needs checks.sh.
check_recorded_digest() {
    local digest
    digest=$(awk -v name="${1#*/}" '$2 == name { print $1 }' "digests/${1%/*}.txt")
    check_status "$1 has its recorded digest" 0 "^sha256:$digest $1\$" "$cairn" build --quiet "$1"
}
