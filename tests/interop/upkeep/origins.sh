# shellcheck shell=bash disable=SC2154 # sourced by ./run, after debian.sh and registries.sh
# Origins: upstream's signatures with real keys, Debian's index, and the registries' checksums.

mkdir -m 700 "$work/gnupg"
upstream_gpg() { gpg --homedir "$work/gnupg" --batch --quiet --yes "$@"; }
for person in ann bob; do
    upstream_gpg --passphrase '' --quick-generate-key "$person@example.org" ed25519 2>/dev/null
done
fingerprint() { upstream_gpg --with-colons --list-keys "$1@" | awk -F: '$1 == "fpr" { print $10; exit }'; }

# signed_upload VERSION SIGNER LISTED [FILTER]: Debian's packaging has the key of LISTED. FILTER's output is signed.
signed_upload() {
    local pool=$www/debian/pool/main/s/sig file
    local files=("sig_$1.orig.tar.gz"{,.asc} "sig_$1-1.debian.tar.gz")
    pack "$pool/${files[0]}" x/NEWS "sig $1"
    "${4:-cat}" <"$pool/${files[0]}" | upstream_gpg --armor --local-user "$2@" --detach-sign >"$pool/${files[1]}"
    pack "$pool/${files[2]}" debian/upstream/signing-key.asc "$(upstream_gpg --armor --export "$3@")"
    {
        printf '\nPackage: sig\nVersion: %s-1\nDirectory: pool/main/s/sig\nChecksums-Sha256:\n' "$1"
        for file in "${files[@]}"; do echo " $(sum "$pool/$file") 1 $file"; done
    } >>"$www/debian/dists/bookworm/main/source/Sources"
}
signed_upload 1.0 ann ann
signed_upload 1.1 ann bob zcat
signed_upload 1.2 bob ann
signed_upload 1.3 ann ann base64
signed_upload 1.4 bob bob
ann=$(fingerprint ann) bob=$(fingerprint bob)
gpgconf --homedir "$work/gnupg" --kill gpg-agent
upload bookworm cut 1+dfsg-1 works

new_tree origins
package core/sig 1.0 \
    "$(add debian/pool/main/s/sig/sig_1.0.orig.tar.gz '${DEBIAN_MIRROR}/pool/main/s/sig/sig_${VERSION}.orig.tar.gz')"
package core/others 1 "$(from_pool lib .orig.tar.gz /)" \
    "$(add debian/pool/main/x/cut/cut_1+dfsg.orig.tar.gz '${DEBIAN_MIRROR}/pool/main/x/cut/cut_1+dfsg.orig.tar.gz')" \
    "$(add crates/part-1.0.1.crate '${CRATES_MIRROR}/part/part-1.0.1.crate')" \
    "$(add crates/tool-1.0.0.crate '${CRATES_MIRROR}/tool/tool-1.0.1.crate')"
missing_records() { "$cairn" lint sig 2>&1 | sed -n 's/^Warning.*\[\(origin\|generated\)\]$/\1/p' | xargs; }
check_equal "a tree that keeps no records is not asked for any" '' "$(missing_records)"
mkdir provenance
check_equal "lint warns of missing records" 'origin generated' "$(missing_records)"
check_status "seeds lists an archive without a record" 0 '^sig_1.0.orig.tar.gz: no record' \
    "$cairn" seeds --generated sig
check_status "a signature is checked" 0 "signed by upstream with key $ann" "$cairn" update --records=origins
check_equal "each source gets its own kind, and a wrong hash gets none" 'repacked debian registry signed unknown' \
    "$(grep -v '^#' provenance/origins.tsv | cut -f 2 | xargs)"
git init -q && git add . && git commit -qm first

move_to() { git checkout -q . && git clean -qfd && "$cairn" update --write sig --to "$1"; }
review_update() { "$cairn" review --since HEAD sig; }
check_status "the pinned key verifies the next release, signed before compression" 0 "1.1.*with key $ann" move_to 1.1
check "a check that cannot run does not stop the update" grep 'NOT CHECKED' "$work/output"
check_status "review checks the signature again" 0 'verifies with the pinned key' review_update
check_status "an unknown signer stands out" 0 'WEAKER ORIGIN.*unknown key' move_to 1.2
check_status "so does a signature of other bytes" 0 'WEAKER ORIGIN.*DOES NOT MATCH' move_to 1.3
check_status "also in the review" 0 '^==== WEAKER ORIGIN' review_update
check_status "a new key stands out" 0 "KEY CHANGED.*$bob.*$ann" move_to 1.4
sed -i "s/$ann/$bob/" provenance/origins.tsv
check_status "rewriting the old record does not hide it" 0 '^==== KEY CHANGED' review_update
sed -i "s/$bob/$ann/" provenance/origins.tsv
cp "provenance/keys/$bob.asc" "provenance/keys/$ann.asc"
check_status "nor does filing it under the old fingerprint" 0 '^==== SIGNATURE NOT CONFIRMED' review_update
echo nonsense >>provenance/origins.tsv
check_status "a malformed record is named" 1 'origins.tsv:9: this line is malformed' "$cairn" lint sig
