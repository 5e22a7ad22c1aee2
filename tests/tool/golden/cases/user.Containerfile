FROM scratch
COPY one /
USER 1000:1000
COPY two /
USER 4242
WORKDIR /home/of/4242
USER nobody
