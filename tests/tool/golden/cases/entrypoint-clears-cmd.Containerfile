FROM scratch AS base
COPY one /
CMD ["from", "base"]
FROM base
ENTRYPOINT ["/bin/tool"]
