FROM scratch
COPY nothing /nothing
