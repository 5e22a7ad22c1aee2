FROM scratch
ADD old.tar /opt/
