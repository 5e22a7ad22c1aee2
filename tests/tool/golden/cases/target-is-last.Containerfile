FROM scratch AS one
COPY one /
FROM scratch AS two
COPY two /
