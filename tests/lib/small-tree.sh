# shellcheck shell=bash
# A package tree in the current directory whose packages build in a moment. To be sourced. It needs a static busybox.

# bench: core/bench, with a shell and user 1000.
bench() {
    mkdir -p packages/core/bench && cp "$(command -v busybox)" packages/core/bench/busybox
    cat >packages/core/bench/Containerfile <<'END'
# bench: a shell and a user.
FROM scratch AS build
COPY --chmod=755 busybox /bin/busybox
COPY --chmod=755 busybox /rootfs/bin/busybox
RUN ["/bin/busybox", "sh", "-c", "cd /rootfs && busybox --install -s bin && busybox mkdir -p home/user && busybox chown 1000:1000 home/user"]
FROM scratch AS package
LABEL org.opencontainers.image.version=1 org.opencontainers.image.licenses=MIT
COPY --from=build /rootfs /
USER 1000:1000
WORKDIR /home/user
END
}

# package GROUP/NAME [LINE…]: built on the bench by these lines. Its image has one file, NAME.
package() {
    mkdir -p "packages/$1"
    printf '%s\n' "# ${1#*/}: a test." 'FROM core/bench AS build' "${@:2}" "RUN mkdir rootfs && echo $1 >rootfs/${1#*/}" \
        'FROM scratch AS package' 'LABEL org.opencontainers.image.version=1 org.opencontainers.image.licenses=MIT' \
        'COPY --from=build /home/user/rootfs /' >"packages/$1/Containerfile"
}
