FROM scratch
COPY plain /
WORKDIR /usr
WORKDIR /
