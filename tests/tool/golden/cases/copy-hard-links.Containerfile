FROM scratch
COPY hard /h
