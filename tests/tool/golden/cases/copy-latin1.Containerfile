FROM scratch
COPY latin1 /
