FROM scratch
ADD large-ids.tar /
