FROM scratch
COPY names /some/where/else/
