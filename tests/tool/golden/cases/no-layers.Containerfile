FROM scratch
LABEL only=config
ENV A=1
