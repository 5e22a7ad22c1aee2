FROM scratch
COPY same/a /x
COPY same/b /x
COPY same/later /x
COPY same/later /x
