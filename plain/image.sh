# shellcheck shell=sh disable=SC2154 # see below
# Functions that write the canonical image of docs/reference/image.md. They need common.sh and two directories: $layout
# receives the OCI layout, and $scratch is for temporary files.

media=application/vnd.oci.image
epoch=1970-01-01T00:00:00Z
diff_ids=
layer_descriptors=
layer_paths=

# list_files ROOT: prints a line for each file, in the order of a layer, with these fields:
# 1 path, 2 type, 3 mode, 4 uid, 5 gid, 6 size, 7 link target, 8 modification time, 9 inode, 10 hash of the content.
list_files() (
    cd "$1" || exit
    unsupported=$(printf '*[\001\n\037]*')
    if find . -name "$unsupported" -o -lname "$unsupported" | grep . >&2; then
        die "cannot pack a name with a line break or control character in it"
    fi
    find . -type f -exec sha256sum --zero {} + >"$scratch/hashes"
    find . -mindepth 1 ! -type s -printf '%P\037%y\037%m\037%U\037%G\037%s\037%l\037%T@\037%i\n' >"$scratch/unsorted"
    # A directory's contents follow it directly, so the slash has to sort before every other character.
    tr / '\001' <"$scratch/unsorted" | sort -t "$separator" -k 1,1 | tr '\001' / >"$scratch/sorted"
    tr '\0' '\n' <"$scratch/hashes" | awk -F "$separator" '
        NF == 1 { hash[substr($0, 67)] = substr($0, 1, 64) }
        NF > 1 { print $0 FS hash["./" $1] }
    ' - "$scratch/sorted"
)

# add_blob FILE: moves the file into the layout, and sets $hash and $size.
add_blob() {
    hash=$(sha256 "$1")
    size=$(stat -c %s "$1")
    mkdir -p "$layout/blobs/sha256"
    mv "$1" "$layout/blobs/sha256/$hash"
}

# add_layer ROOT LIST: packs the listed files as the next layer.
add_layer() {
    mkdir "$scratch/pieces"
    ROOT=$1 PIECES=$scratch/pieces awk -f "$plain/tar.awk" <"$2" >"$scratch/order"
    xargs -d '\n' cat -- <"$scratch/order" >"$scratch/layer"
    rm -r "$scratch/pieces"
    add_blob "$scratch/layer"
    diff_ids="${diff_ids:+$diff_ids,}\"sha256:$hash\""
    layer_paths="${layer_paths:+$layer_paths,}\"blobs/sha256/$hash\""
    layer_descriptors="${layer_descriptors:+$layer_descriptors,}$(print_layer_descriptor)"
}

print_layer_descriptor() {
    cat <<END

    {
      "mediaType": "$media.layer.v1.tar",
      "digest": "sha256:$hash",
      "size": $size,
      "annotations": {
        "buildkit/rewritten-timestamp": "0"
      }
    }
END
}

# print_config MEMBERS HISTORY
print_config() {
    list=${diff_ids:+[$diff_ids]}
    printf '{"architecture":"%s","config":{%s},' "$ARCHITECTURE" "$1"
    printf '"created":"%s","history":[%s],' "$epoch" "$2"
    printf '"os":"linux","rootfs":{"type":"layers","diff_ids":%s}}' "${list:-null}"
}

print_manifest() {
    list=${layer_descriptors:+$(printf '[%s\n  ]' "$layer_descriptors")}
    cat <<END
{
  "schemaVersion": 2,
  "mediaType": "$media.manifest.v1+json",
  "config": {
    "mediaType": "$media.config.v1+json",
    "digest": "sha256:$hash",
    "size": $size
  },
  "layers": ${list:-null}
END
    printf '}'
}

# print_index [NAME:TAG]
print_index() {
    printf '{"schemaVersion":2,"mediaType":"%s.index.v1+json","manifests":[' "$media"
    printf '{"mediaType":"%s.manifest.v1+json","digest":"sha256:%s","size":%s,"annotations":{' "$media" "$hash" "$size"
    if [ -n "$1" ]; then
        printf '"io.containerd.image.name":"localhost/%s","org.opencontainers.image.ref.name":"%s",' "$1" "$1"
    fi
    printf '"org.opencontainers.image.created":"%s"},' "$epoch"
    printf '"platform":{"architecture":"%s","os":"linux"}}]}' "$ARCHITECTURE"
}

# print_docker_manifest NAME:TAG
print_docker_manifest() {
    printf '[{"Config":"blobs/sha256/%s",' "$hash"
    printf '"RepoTags":["%s","localhost/%s","localhost/%s:latest"],' "$1" "$1" "${1%:*}"
    printf '"Layers":[%s]}]' "$layer_paths"
}

# finish_image MEMBERS HISTORY [NAME:TAG]: completes the layout and prints the image's digest. Each document refers to
# the blob that was added just before it. With a name, `docker load` accepts the layout, too.
finish_image() {
    print_config "$1" "$2" >"$scratch/config"
    add_blob "$scratch/config"
    if [ -n "${3-}" ]; then
        print_docker_manifest "$3" >"$layout/manifest.json"
    fi
    print_manifest >"$scratch/manifest"
    add_blob "$scratch/manifest"
    print_index "${3-}" >"$layout/index.json"
    printf '{"imageLayoutVersion":"1.0.0"}' >"$layout/oci-layout"
    echo "sha256:$hash"
}
