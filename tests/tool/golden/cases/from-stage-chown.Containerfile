FROM scratch AS build
ADD owned.tar /rootfs/
FROM scratch
COPY --from=build --chown=0:0 /rootfs/dir /opt/dir
COPY --from=build --chown=1:2 /rootfs /
