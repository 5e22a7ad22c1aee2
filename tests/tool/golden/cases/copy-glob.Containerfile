FROM scratch
COPY globs/*.txt /t/
COPY globs/?.md /m/
