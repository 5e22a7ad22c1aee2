FROM scratch
COPY merged /
ADD through-link.tar /
