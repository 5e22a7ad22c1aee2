FROM scratch
COPY --chown=2097151:2097152 one /edge
COPY --chown=4000000:5 plain /large
