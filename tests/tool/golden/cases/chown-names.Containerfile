FROM scratch AS users
COPY <<passwd <<group /etc/
root:x:0:0::/root:/bin/sh
user:x:1000:1001::/home/user:/bin/sh
passwd
root:x:0:
staff:x:50:
group
FROM users
COPY --chown=user one /a
COPY --chown=user:staff one /b
