FROM scratch
COPY one /
CMD ["/bin/sh"]
