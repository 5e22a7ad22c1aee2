FROM scratch
ADD devices.tar /dev/
