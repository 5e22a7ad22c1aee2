FROM scratch
COPY one /
LABEL z=1 b=2
LABEL a=3 z=4
