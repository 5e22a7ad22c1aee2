# shellcheck shell=sh
# Downloading from any Debian release, without root and without changing the machine's own apt.

# debian_mirror: prints $DEBIAN_MIRROR, or else the archive that the machine uses. It fails if there is neither.
debian_mirror() {
    # shellcheck disable=SC2016
    set -- "${DEBIAN_MIRROR:-$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | sed -n 1p)}"
    if [ -z "$1" ]; then
        echo "apt knows no Debian archive; run apt-get update, or set DEBIAN_MIRROR" >&2
        return 1
    fi
    echo "${1%/}"
}

# private_apt DIRECTORY ARCHITECTURE SUITE…: fetches the suites' lists into a directory, given by its absolute path.
# `apt-get -c DIRECTORY/apt.conf` then sees only those, considers nothing installed, and fills DIRECTORY/archives.
private_apt() (
    state=$1 architecture=$2 mirror=$(debian_mirror) || exit
    shift 2
    mkdir -p "$state/lists/partial" "$state/archives/partial" "$state/none"
    for suite; do
        case $suite in
        *-security) archive=$mirror-security ;;
        *) archive=$mirror ;;
        esac
        echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $archive $suite main"
    done >"$state/sources.list"
    cat >"$state/apt.conf" <<END
#clear APT::Update;
APT { Architecture "$architecture"; Architectures "$architecture"; };
APT { Install-Recommends "false"; Sandbox::User "$(id -un)"; };
Dir { State "$state"; State::status "/dev/null"; Cache "$state"; };
Dir::Etc { sourcelist "$state/sources.list"; sourceparts "$state/none"; };
Acquire::IndexTargets::deb::Contents-deb::DefaultEnabled "false";
Debug::NoLocking "true";
END
    apt-get -c "$state/apt.conf" -qq update
)
