FROM scratch
ADD one /a/
ADD --chown=1:2 plain /b
