FROM scratch
COPY --chown=1000:1001 plain /srv/app/
COPY --chown=7 one /seven
