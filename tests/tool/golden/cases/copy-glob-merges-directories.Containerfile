FROM scratch
COPY globs/* /all/
