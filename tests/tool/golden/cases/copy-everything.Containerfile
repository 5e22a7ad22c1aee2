FROM scratch AS build
COPY plain names bytes hard order sizes targets modes /rootfs/
FROM scratch
COPY --from=build /rootfs /
