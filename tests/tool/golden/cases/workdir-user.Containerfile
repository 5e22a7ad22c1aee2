FROM scratch
USER 1000:1000
WORKDIR /home/user
COPY one .
COPY --chown=1000:1000 two .
