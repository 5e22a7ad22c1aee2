FROM scratch
COPY sizes /sizes
