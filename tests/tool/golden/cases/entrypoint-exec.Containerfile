FROM scratch
COPY one /
ENTRYPOINT ["/bin/tool", "--flag=<x>", "a \"b\""]
CMD ["--help", "ä"]
