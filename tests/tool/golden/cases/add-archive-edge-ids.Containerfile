FROM scratch
ADD edge-ids.tar /
