FROM scratch
COPY plain /
COPY plain /
COPY one /usr/
