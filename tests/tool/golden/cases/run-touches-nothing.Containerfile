FROM scratch AS box
COPY busybox /bin/busybox
FROM scratch
COPY mounts plain /
RUN --mount=type=bind,from=box,source=/bin,target=/box ["/box/busybox", "chmod", "-R", "u+w", "/usr"]
COPY plain/usr /usr
