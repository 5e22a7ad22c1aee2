FROM scratch
ADD owned.tar /
