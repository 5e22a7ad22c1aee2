FROM scratch
COPY one /
VOLUME /var/lib/data /b
VOLUME ["/json", "/a b"]
