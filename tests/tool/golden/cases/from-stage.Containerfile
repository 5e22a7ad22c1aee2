FROM scratch AS install
COPY plain /rootfs/
COPY second /rootfs/
FROM scratch AS package
COPY --from=install /rootfs /
