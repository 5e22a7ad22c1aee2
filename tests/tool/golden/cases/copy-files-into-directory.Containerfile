FROM scratch
COPY one two script.sh /opt/bin/
