# shellcheck shell=bash disable=SC2154 # sourced by ./run
# From a security release in Debian to a branch with tested commits. The machine knows only bookworm.

upload bookworm lib 1.2.3-1 works
upload bookworm bad 1.2.3-1 works
upload trixie-security lib 1.2.4-1~deb13u1 'works, and fixes CVE-2025-2222' CVE-2025-1111
upload trixie-security bad 1.2.4-1~deb13u1 crashes
upload unstable lib 2.0.0-1 works
upload unstable lib 2.1~rc1-1 works
use_archive "$site/debian"

new_tree debian
package core/lib 1.2.3 "$(from_pool lib .orig.tar.gz /source)" "$(from_pool lib -1.debian.tar.gz /patches)"
package core/lib-tools 1.2.3 "$(from_pool lib .orig.tar.gz /source)"
package core/bad 1.2.3 "$(from_pool bad .orig.tar.gz /source)"
package bootstrap/first 1.2.3 "$(from_pool lib .orig.tar.gz /source)"
package pallet/lib 1.2.3 'COPY --from=core/lib / /' 'ENV LIB_VERSION=1.2.3'
package pallet/lib-dev 1.2.3 'COPY --from=pallet/lib / /'
package core/lib-arm64 1.2.3 'COPY --from=core/shell / /'
package core/lib-aarch64 1.2.3 'COPY --from=core/lib / /' 'FROM fetch AS build'
package core/lib-client 1.2.3 'COPY --from=core/lib /source /'
package user/app 7 'COPY --from=core/lib / /'
package core/shell 1 'COPY busybox /bin/sh'
cp /bin/busybox packages/core/shell/
for name in lib bad; do
    printf 'FROM core/shell\nCOPY --from=core/%s / /\nRUN zcat </source | grep -a works\n' $name >packages/core/$name/test
done
printf '${DEBIAN_MIRROR}\t%s\n' "$site/archive/debian/20200101T000000Z" >mirrors.tsv
check_status "lint names a source that would be lost" 1 'bad_1.2.3.orig.tar.gz has no second place' "$cairn" lint bad
check "update --mirrors dates all sources" "$cairn" update --mirrors
check_equal "lint accepts those dates" 0 "$("$cairn" lint 2>&1 | grep -c second-place)"
check_status "doctor passes without Debian's apt, as on a hosted runner" 0 'places in mirrors.tsv' env PATH=/nowhere "$cairn" doctor
check "the tree builds" "$cairn" build --update
git init --quiet && git add . && git commit --quiet -m start && git clone --quiet --bare . "$work/origin"

check_status "the last line counts what was not checked" 0 '1 not checked \(pinned: 1\)$' "$cairn" update
check_equal "suites that the machine lacks give the fix and the new version" \
    $'core/lib 1.2.3 → 1.2.4 (fixes)\ncore/lib 1.2.3 → 2.0.0' "$(grep '^core/lib ' "$work/output")"

job() { CAIRN=$cairn CAIRN_REMOTE=$work/origin "$top/ci/job" update; }
check_status "the daily job reports an update whose test fails" 1 'core/bad: 1.2.4 is out, but' job
check_equal "and leaves that package and the bootstrap chain alone" "" \
    "$(git status --porcelain && git diff HEAD~ -- packages/core/bad packages/bootstrap)"
note='Note: check the hashes and the test of core/lib-arm64, then: cairn build --update --platform linux/arm64 core/lib.'
check_equal "the other fix is on a branch, with its CVEs" \
    $'core/lib: update to 1.2.4\nFixes CVE-2025-1111\nFixes CVE-2025-2222\n'"$note" \
    "$(git -C "$work/origin" log --branches='updates/*' --format=%B | grep -E 'update|CVE')"
check_equal "patches, the shared archive and all that repackages it have moved too" "" \
    "$(grep -rE '1\.2\.3|-1\.debian' packages/core/lib* packages/pallet)"
check "the commit says what is left to do for arm64" grep 'test of core/lib-arm64' <(git log -1)
check "the committed digests are right, also those of its users" "$cairn" --home "$work/other" build
check "the new source has the date of its index" grep 'debian-security/20250301T.*lib_1.2.4.orig' mirrors.tsv
check "a source that is still used keeps its date" grep lib_1.2.3.orig mirrors.tsv
git reset --quiet --hard HEAD~ && job >/dev/null 2>&1
check_equal "the next job does not repeat the branch" 1 "$(git -C "$work/origin" branch --list 'updates/*' | wc -l)"

check_status "a version can be named" 0 'pallet/lib 1.2.4 → 2.0.0' "$cairn" update --write core/lib --to 2.0.0
check_status "one that does not exist is refused" 1 'they have: .*2.0.0 1.2.4' "$cairn" update core/lib --to 3
check_status "uncommitted work stays out of commits" 1 'uncommitted changes' "$cairn" update --commit

# Debian has repacked the next release of a source that comes from upstream. The server also acts as the proxy.
upload bookworm far 1.2.3-1 works
upload unstable far 1.2.4+ds-1 repacked
pack "$www/http:/far.example/far-1.2.4.tar.gz" x/NEWS original
pool=pool/main/x/far/far_1.2.3.orig.tar.gz
package core/far 1.2.3 "$(add debian/$pool 'http://far.example/far-${VERSION}.tar.gz')"
printf '%s\t${DEBIAN_MIRROR}/%s\n' "$(sum "$www/debian/$pool")" $pool >>mirrors.tsv
check "a repacked release is still found" env http_proxy="$site" no_proxy=127.0.0.1 "$cairn" update --write far
check "upstream's URL gets upstream's hash" grep "$(sum "$www/http:/far.example/far-1.2.4.tar.gz")" packages/core/far/Containerfile
check_status "and the package stays checked" 0 'Everything is up to date' "$cairn" update far
