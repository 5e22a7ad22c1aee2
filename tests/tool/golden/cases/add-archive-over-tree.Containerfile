FROM scratch
COPY plain /
ADD owned.tar /usr/
