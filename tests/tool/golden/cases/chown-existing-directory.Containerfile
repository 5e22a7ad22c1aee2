FROM scratch
COPY plain /
COPY --chown=3:4 second /
