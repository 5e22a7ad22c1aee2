# shellcheck shell=bash disable=SC2154 # sourced by ./run
# Many downloads at once, busy hosts, and stores that move.

new_tree downloads
lines=()
for number in {1..8}; do
    echo "$number" >"$www/debian/pool/$number"
    lines+=("$(add "debian/pool/$number" "\${DEBIAN_MIRROR}/pool/$number")")
done
package core/many 1 "${lines[@]}"

# fetch BEHAVIOUR [ARGUMENT…]: with an empty store.
fetch() { DEBIAN_MIRROR=$site/$1/debian "$cairn" --home "$(mktemp -d -p "$work")" fetch "${@:2}"; }
check "several files are downloaded at once" fetch together
check "a host that allows one connection gets one" fetch single
check "Retry-After: 0 does not remove the pauses" fetch busy

echo plus >"$www/debian/pool/a+b"
package core/plus 1 "$(add debian/pool/a+b '${DEBIAN_MIRROR}/pool/a+b')"
check "a file with + in its name arrives from a mirror on S3" fetch slow core/plus
check "also without cairn" env DEBIAN_MIRROR="$site/debian" "$top/plain/fetch" "$(sum "$www/debian/pool/a+b")" \
    '${DEBIAN_MIRROR}/pool/a+b' "$work/plain"
rm -r packages/core/plus

fetch slow --all "$work/all" >/dev/null 2>&1 &
first=$!
check "two stores fill one directory at once" fetch slow --all "$work/all"
check "both succeed" wait "$first"
check_equal "and leave exactly the sources" "$(cd "$www/debian/pool" && sha256sum {1..8} | cut -c 1-64 | sort)" "$(ls -A "$work/all")"

"$cairn" --quiet fetch --set-mirror "$site/saved"
"$cairn" fetch >/dev/null 2>&1
check "a mirror is remembered" grep /saved/pool/1 "$work/requests"
check "the environment overrides it" fetch slow
"$cairn" --quiet fetch --set-mirror ''
check "and it can be removed" "$cairn" fetch

mapfile -t lines < <(for number in {1..20}; do
    printf 'ADD --checksum=sha256:%064d ${DEBIAN_MIRROR}/pool/down/%d /\n' "$number" "$number"
done)
package core/many 1 "${lines[@]}"
echo 'Acquire::Retries "0";' >>"$APT_CONFIG"
check_status "apt's mirror is left alone when it is down" 1 'earlier failure: 502' "$cairn" fetch

new_tree cache
package core/home 1 'COPY --chown=1000:1000 Containerfile /home/'
package core/user 1 'COPY --from=core/home /home /home'
cp "$cairn" cairn
user=(env)
if [ "$(id -u)" = 0 ]; then
    chmod 755 "$work" && chown -R 64001:64001 .
    user=(setpriv --reuid 64001 --regid 64001 --clear-groups env)
fi
check "a store that went through a CI cache still gives the recorded digest" "${user[@]}" sh -ec '
    ./cairn --home control build --update
    ./cairn --home store build core/home
    tar --posix -cf cache.tar store && mv store old && tar -xf cache.tar
    ./cairn --home store build core/user'
check "reproduce works with a relative --home" "${user[@]}" ./cairn --home store reproduce --with none core/user
