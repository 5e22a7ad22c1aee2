# shellcheck shell=bash
# images.sh: for tests of images that take hours to build. To be sourced at the top of the repository.
cairn=${CAIRN:-$PWD/target/release/cairn}

# need_images [--platform PLATFORM] NAME…: ends the test as "not run" unless the store has them all.
need_images() {
    local missing
    missing=$("$cairn" build -q --dry-run "$@") || exit 1
    [ -z "$missing" ] || { echo "not run: the store lacks images: cairn build $*"; exit 77; }
}
