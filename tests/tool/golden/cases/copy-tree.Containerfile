FROM scratch
COPY plain /
