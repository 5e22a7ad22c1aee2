FROM scratch AS build
ADD owned.tar /rootfs/
COPY --chown=5:6 one /rootfs/
FROM scratch
COPY --from=build /rootfs /
