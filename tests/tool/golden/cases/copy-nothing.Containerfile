FROM scratch
COPY empty /
COPY one /
