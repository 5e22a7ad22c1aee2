FROM scratch AS work
COPY busybox /bin/busybox
RUN ["/bin/busybox", "mkdir", "/data"]
RUN ["/bin/busybox", "rm", "-r", "/bin"]
FROM scratch
COPY --from=work / /
