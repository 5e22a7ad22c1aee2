# escape=`
FROM scratch
COPY one `
     two /dir\/
LABEL p=C:\x
