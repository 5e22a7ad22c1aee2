FROM scratch
COPY one /
LABEL org.opencontainers.image.version=1.3.1 org.opencontainers.image.licenses=Zlib
