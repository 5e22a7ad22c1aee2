FROM scratch
ADD times.tar /
ADD times.tar /
COPY same/a /at-0
