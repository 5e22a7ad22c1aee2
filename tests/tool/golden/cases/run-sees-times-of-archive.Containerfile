FROM scratch AS box
COPY busybox /bin/busybox
SHELL ["/bin/busybox", "sh", "-c"]
ADD times.tar /times/
RUN cd /times; for a in *; do for b in *; do [ $a -nt $b ] && echo $a is newer than $b; done; done > /out; :
FROM scratch
COPY --from=box /out /
