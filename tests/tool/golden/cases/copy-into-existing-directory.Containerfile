FROM scratch
COPY plain /
COPY one /usr/bin
COPY two /usr/bin/
