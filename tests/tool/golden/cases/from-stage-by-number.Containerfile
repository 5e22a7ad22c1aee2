FROM scratch
COPY one /a
FROM scratch
COPY two /b
FROM scratch
COPY --from=0 /a /
COPY --from=1 / /
