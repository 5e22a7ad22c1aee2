FROM scratch
COPY empty /var/empty
