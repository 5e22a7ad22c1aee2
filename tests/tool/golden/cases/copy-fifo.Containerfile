FROM scratch
COPY special /run
