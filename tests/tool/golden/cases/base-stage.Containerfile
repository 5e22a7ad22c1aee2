FROM scratch AS base
COPY plain /
LABEL from=base
ENV A=1
FROM base
COPY second /
ENV B=$A
