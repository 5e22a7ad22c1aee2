# What a stage hands on: variables, arguments, directory, user, shell and command.
ARG G=global
FROM scratch AS a
ENV A=1 PATH=/bin
ARG B=2 G
ENV C=3 A=4 B=5
ARG D
SHELL ["/bin/sh", "-e", "-c"]
USER 7:8
WORKDIR /a
CMD x
FROM a
ENV E=$A$B$C$D$G
ARG B=6
LABEL b=$B g=$G
WORKDIR b/../c
ENTRYPOINT y
