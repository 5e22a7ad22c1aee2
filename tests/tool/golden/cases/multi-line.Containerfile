# syntax is not needed

FROM scratch
# a comment
COPY one \
     # a comment between
     two \

     /dir/
LABEL a=1 \
      b=2
