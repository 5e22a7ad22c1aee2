FROM scratch
ADD --chown=11:12 owned.tar /o/
