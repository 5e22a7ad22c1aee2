FROM scratch
COPY plain /
COPY one /usr/bin/alias
COPY two /usr/lib/up
