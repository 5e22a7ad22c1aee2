FROM scratch
COPY plain /
COPY --link plain/usr/bin/tool /usr/bin/tool
COPY --link plain/usr/bin /usr/bin
