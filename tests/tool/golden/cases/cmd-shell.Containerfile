FROM scratch
COPY one /
SHELL ["/bin/busybox", "sh", "-ec"]
CMD echo "$PATH" | cat
