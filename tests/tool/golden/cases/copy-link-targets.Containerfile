FROM scratch
COPY targets /t
