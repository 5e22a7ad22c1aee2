FROM scratch AS box
COPY busybox /bin/busybox
SHELL ["/bin/busybox", "sh", "-c"]
FROM scratch
COPY mounts plain /
RUN --mount=type=bind,from=box,source=/bin,target=/box ["/box/busybox", "sh", "-c", "echo new > /usr/bin/new; /box/busybox chmod 700 /usr/include"]
