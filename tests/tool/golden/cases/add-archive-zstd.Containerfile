FROM scratch
ADD owned.tar.zst /opt/
