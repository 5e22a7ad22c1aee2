FROM scratch
ADD absolute.tar /o
