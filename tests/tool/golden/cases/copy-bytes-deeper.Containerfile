FROM scratch
COPY bytes /zürich/
