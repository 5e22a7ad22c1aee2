FROM scratch
COPY order /
