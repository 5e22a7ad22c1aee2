FROM scratch
ADD owned.tar.gz /opt/
