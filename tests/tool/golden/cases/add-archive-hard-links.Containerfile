FROM scratch
ADD hard.tar /h/
