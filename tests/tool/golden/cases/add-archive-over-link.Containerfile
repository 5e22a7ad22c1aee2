FROM scratch
COPY merged /
ADD over-link.tar /
