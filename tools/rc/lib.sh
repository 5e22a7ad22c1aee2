# shellcheck shell=bash
# What the scripts for rc share: where the files are, and how the Go programs are run.
set -euo pipefail
repository=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
export RC_PACKAGE=$repository/packages/bootstrap/rc
RC_WORK=$(realpath -m "${RC_WORK:-$repository/out/rc}")
export RC_WORK PATH=$RC_WORK/bin:$PATH

fail() {
    echo "${0##*/}: $*" >&2
    exit 1
}
