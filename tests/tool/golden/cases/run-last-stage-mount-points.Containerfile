FROM scratch AS box
COPY busybox /bin/busybox
FROM scratch
COPY plain /
RUN --mount=type=bind,from=box,source=/bin,target=/box ["/box/busybox", "touch", "/usr/new"]
RUN --mount=type=bind,from=box,source=/bin,target=/box ["/box/busybox", "rmdir", "/var/empty"]
