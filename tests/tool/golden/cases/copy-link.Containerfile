FROM scratch
COPY plain /
COPY --link one /usr/bin/one
COPY --link --chown=5:6 --chmod=600 globs /tmp/x
