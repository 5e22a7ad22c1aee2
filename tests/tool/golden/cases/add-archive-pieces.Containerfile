FROM scratch
ADD pieces /opt/
