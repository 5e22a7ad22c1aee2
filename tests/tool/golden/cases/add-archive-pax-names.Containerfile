FROM scratch
ADD pax-names.tar /n
