FROM scratch
COPY one /usr/share/doc/number
