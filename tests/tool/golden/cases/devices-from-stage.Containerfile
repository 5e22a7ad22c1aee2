FROM scratch AS build
ADD devices.tar /rootfs/dev/
FROM scratch
COPY --from=build /rootfs /
