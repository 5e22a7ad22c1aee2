FROM scratch
COPY link-to-file /f
COPY link-to-dir /d
COPY link-absolute /e/
