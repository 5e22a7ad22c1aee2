FROM scratch
COPY one /
CMD []
ENTRYPOINT []
