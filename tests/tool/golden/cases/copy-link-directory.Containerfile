FROM scratch
COPY --link plain /
COPY --link empty /var/empty
