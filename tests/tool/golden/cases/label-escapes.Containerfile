FROM scratch
COPY one /
LABEL html="<a href=\"x\">&</a>" path="C:\\dir" unicode="grüße 日本 😀"
LABEL "with space"="two words" empty="" multi="a \
 b"
LABEL old style
