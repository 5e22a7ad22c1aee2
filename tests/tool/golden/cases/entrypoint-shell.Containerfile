FROM scratch
COPY one /
ENTRYPOINT exec /bin/tool "$HOME" && true
