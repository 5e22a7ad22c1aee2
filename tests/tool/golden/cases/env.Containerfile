FROM scratch
COPY one /
ENV A=1 B="two words" C=th\ ree
ENV PATH=/opt/bin:$PATH
ENV A=9 D=$A
ENV E old $B
