FROM scratch
ADD sparse-0.1.tar /a/
ADD sparse-1.0.tar /b/
