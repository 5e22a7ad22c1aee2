FROM scratch AS build
ADD owned.tar /
FROM scratch
COPY --from=build /file /link /
COPY --from=build dir/setuid /bin/
