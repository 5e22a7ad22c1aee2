FROM scratch
ADD twice.tar /o/
