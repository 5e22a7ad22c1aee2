FROM scratch
ADD gnu-names.tar /
