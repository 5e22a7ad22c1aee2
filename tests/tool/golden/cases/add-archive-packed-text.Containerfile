FROM scratch
ADD packed-text.gz looks-packed /opt/
