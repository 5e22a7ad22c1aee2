FROM scratch
COPY bytes /
