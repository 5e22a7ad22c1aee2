FROM scratch
COPY one /
CMD ["kept"]
ENTRYPOINT ["/bin/tool"]
