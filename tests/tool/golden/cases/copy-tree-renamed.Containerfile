FROM scratch
COPY plain /srv/tree
