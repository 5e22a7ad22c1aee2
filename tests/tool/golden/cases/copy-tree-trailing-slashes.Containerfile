FROM scratch
COPY plain/ /a/
COPY plain/. /b
COPY ./plain/usr/../etc /c/.
