# shellcheck shell=bash disable=SC2154 # sourced by ./run
# Crates behind a mirror in cargo's settings, and packages from npm and PyPI.

# crate NAME VERSION YANKED [PATH TEXT]
crate() {
    local file=$www/crates/$1-$2.crate index=$www/index/${1:0:2}/${1:2:2}/$1
    pack "$file" "$1-$2/Cargo.toml" "[package]\nname = '$1'\nversion = '$2'" "$1-$2/src/lib.rs" '' "$1-$2/$4" "$5"
    mkdir -p "${index%/*}"
    printf '{"name": "%s", "vers": "%s", "deps": [], "features": {}, "yanked": %s, "cksum": "%s"}\n' \
        "$1" "$2" "$3" "$(sum "$file")" >>"$index"
}

# lock VERSION: the Cargo.lock of tool at that version.
lock() {
    printf '[[package]]\nname = "%s"\nversion = "%s"\n' tool "$1" part "$1"
    printf 'source = "registry+https://github.com/rust-lang/crates.io-index"\nchecksum = "%s"\n' "$(sum "$www/crates/part-$1.crate")"
}

for release in 1.0.0:true 1.0.1:false 1.0.2:true; do
    crate part "${release%:*}" "${release#*:}" tests/program '\0177ELF\02\01\01\0'
    crate tool "${release%:*}" "${release#*:}" Cargo.lock "$(lock "${release%:*}")"
done
echo "{\"dl\": \"$site/crates/{crate}-{version}.crate\"}" >"$www/index/config.json"
export CARGO_HOME=$work/cargo NPM_MIRROR=$site/npm PIP_CONFIG_FILE=/dev/null PIP_INDEX_URL=$site/simple
printf '[source.crates-io]\nreplace-with = "mirror"\n[source.mirror]\nregistry = "sparse+%s/index/"\n' "$site" |
    install -D /dev/stdin "$CARGO_HOME/config.toml"
for version in 1.0.0 1.1.0 2.0.0-rc1; do
    pack "$www/npm/left/-/left-$version.tgz" package/version $version
    pack "$www/simple/snake/snake-${version/-/}.tar.gz" snake/version $version
done
echo '{"dist-tags": {"latest": "1.2.0"},
    "versions": {"1.0.0": {}, "1.1.0": {}, "1.2.0": {"deprecated": "broken"}, "1.3.0": {}, "2.0.0-rc1": {}}}' >"$www/npm/left/index.html"

new_tree registries
lock 1.0.0 >Cargo.lock
"$cairn" --quiet new crates/tool Cargo.lock >/dev/null
package user/tool 1.0.0 'COPY --from=crates/tool / /' "$(add crates/tool-1.0.0.crate '${CRATES_MIRROR}/tool/tool-${VERSION}.crate')"
package user/left 1.0.0 "$(add npm/left/-/left-1.0.0.tgz '${NPM_MIRROR}/left/-/left-${VERSION}.tgz')"
package user/snake 1.0.0 "$(add simple/snake/snake-1.0.0.tar.gz '${PYPI_MIRROR}/source/s/snake/snake-${VERSION}.tar.gz')"
check_status "a missing client is named before anything is built" 1 'a source is missing' \
    env PATH=/nowhere "$cairn" export snake "$work/snake.tar"
check "plain/fetch gets a yanked crate from cargo's mirror" \
    "$top/plain/fetch" "$(sum "$www/crates/part-1.0.2.crate")" '${CRATES_MIRROR}/part/part-1.0.2.crate' "$work/plain"
check "so does cairn" "$cairn" fetch user/tool

unexplained() { "$cairn" lint crates/tool 2>&1 | grep -o '[^ ]*: a program'; }
printf '%s  for tests\n' tests '*/tests' >packages/crates/tool/opaque
check_equal "one reason does not excuse all crates" 'part-1.0.0/tests/program: a program' "$(unexplained)"
check_status "so lint fails" 1 '\[opaque\]' "$cairn" lint crates/tool
echo 'part-1.0.0/tests  for tests' >packages/crates/tool/opaque
check_equal "it excuses the crate that it names" '' "$(unexplained)"
scans=$(grep -rl tests/program "$CAIRN_HOME/steps")
"$cairn" --quiet gc
check "gc keeps what lint has found" test -f "$scans"

check_equal "each registry's newest stable release is written, and a list follows its program" \
    $'user/left 1.0.0 → 1.1.0\nuser/snake 1.0.0 → 1.1.0\nuser/tool 1.0.0 → 1.0.1 (fixes)\ncrates/tool 1.0.0 → 1.0.1 (fixes)' \
    "$("$cairn" --quiet update --write)"
check "the new hashes are right" "$cairn" build
check_equal "the crate's next version needs a new reason" 'part-1.0.1/tests/program: a program' "$(unexplained)"
check_status "a registry that does not answer is not taken for up to date" 0 '1 not checked \(no answer' \
    env NPM_MIRROR="$site/gone" "$cairn" update left

# root BYTE: an entry of Mozilla's list, for a certificate of one byte.
root() {
    printf '%s\n' CKO_CERTIFICATE "CKA_LABEL UTF8 \"$1\"" 'CKA_VALUE MULTILINE_OCTAL' "\\\\$1" END \
        'CKA_TRUST_SERVER_AUTH CK_TRUST CKT_NSS_TRUSTED_DELEGATOR'
}
certifi() { pack "$www/simple/certifi/certifi-$1.tar.gz" c/certifi/cacert.pem "$(printf -- '-----BEGIN CERTIFICATE-----\n%s\n' "${@:2}")"; }
pool=pool/main/c/ca-certificates/ca-certificates_20300101.tar.gz
pack "$www/debian/$pool" c/mozilla/certdata.txt "$(root 001 && root 002)"
package core/ca-certificates 20300101 "$(add debian/$pool "\${DEBIAN_MIRROR}/$pool")"
certifi 2029.12.1 AQ==
check_status "an older copy of Mozilla's list raises no alarm" 0 '0 remarks' "$cairn" update --fixes ca-certificates
certifi 2030.2.1 AQ== Aw== BA==
check_status "a root that Mozilla has dropped is noticed" 0 'has dropped 1 root and added 2' "$cairn" update --fixes ca-certificates
