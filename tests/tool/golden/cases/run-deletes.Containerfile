FROM scratch AS box
COPY busybox /bin/busybox
SHELL ["/bin/busybox", "sh", "-c"]
FROM scratch
COPY mounts plain /
COPY second /
RUN --mount=type=bind,from=box,source=/bin,target=/box ["/box/busybox", "rm", "-r", "/usr/include", "/usr/bin/other", "/etc/tool.conf"]
COPY one /usr/include/
