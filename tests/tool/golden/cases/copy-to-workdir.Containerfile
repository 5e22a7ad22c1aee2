FROM scratch
WORKDIR /home/user
COPY one .
COPY two ./sub/
COPY plain/etc etc
