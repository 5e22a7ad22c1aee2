FROM scratch
COPY --chmod=755 --chown=1:2 <<one <<two /bin/
#!/bin/sh
echo one
one
number two
two
