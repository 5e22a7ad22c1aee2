FROM scratch
ADD tail.tar /o/
