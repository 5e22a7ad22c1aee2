FROM scratch
ADD owned.tar.xz /opt/
