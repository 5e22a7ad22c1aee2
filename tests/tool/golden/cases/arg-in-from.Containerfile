ARG BASE=scratch
ARG NAME=build
FROM ${BASE} AS build
COPY one /
FROM ${NAME}
COPY two /
