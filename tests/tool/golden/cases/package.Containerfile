FROM scratch AS fetch
ARG VERSION=1.3.1
COPY plain /home/user/source
FROM fetch AS install
USER 0:0
COPY --from=fetch /home/user/source /home/user/rootfs
COPY --chmod=755 script.sh /home/user/rootfs/usr/bin/
FROM scratch AS package
LABEL org.opencontainers.image.version=${VERSION} org.opencontainers.image.licenses=Zlib
COPY --from=install /home/user/rootfs /
