FROM scratch
COPY plain /
COPY second /
COPY one two /usr/share/
