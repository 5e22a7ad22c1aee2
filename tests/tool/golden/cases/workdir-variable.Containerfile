FROM scratch
ENV DIR=/opt/x
WORKDIR $DIR/y
COPY one z
