FROM scratch
COPY one /x
COPY two /x
COPY script.sh /x
