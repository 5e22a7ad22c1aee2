FROM scratch
COPY names /
