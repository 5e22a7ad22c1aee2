FROM scratch
ADD owned.tar.bz2 /opt/
