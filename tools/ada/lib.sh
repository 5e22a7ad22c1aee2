# shellcheck shell=bash
# What the scripts for Ada share: where the files are, and who runs compilers.
set -euo pipefail
repository=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
ADA_WORK=$(realpath -m "${ADA_WORK:-$repository/out/ada}")
ADA_BUILD=$(realpath -m "${ADA_BUILD:-$ADA_WORK/translated}")
export ADA_BUILD ADA_WORK ADA_SOURCE=$ADA_WORK/src/gcc/ada GNAT_PACKAGE=$repository/packages/bootstrap/ac/gnat
export AC=${AC:-$repository/packages/bootstrap/ac}

fail() {
    echo "${0##*/}: $*" >&2
    exit 1
}

# Compilers and their programs never run as root.
refuse_root() {
    [ "$(id -u)" != 0 ] || fail "this runs compilers and what they produce; run it as an ordinary user"
}

require_prepared() {
    refuse_root
    [ -e "$ADA_WORK/done/build_unpatched" ] || fail "$ADA_WORK is not prepared; run tools/ada/prepare"
}

# compare_generated DIRECTORY: fails unless it holds what the original gen_il and xsnamest write.
compare_generated() {
    local file files=("$ADA_WORK"/generated/*)
    for file in "${files[@]}"; do cmp "$file" "$1/${file##*/}"; done
    echo "all ${#files[@]} generated files equal the originals"
}
