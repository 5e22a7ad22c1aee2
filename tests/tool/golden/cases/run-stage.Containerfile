FROM scratch AS box
COPY busybox /bin/busybox
SHELL ["/bin/busybox", "sh", "-c"]
RUN /bin/busybox mkdir -p /rootfs/bin && echo made > /rootfs/bin/made && /bin/busybox chown -R 12:13 /rootfs/bin
FROM scratch
COPY --from=box /rootfs /
