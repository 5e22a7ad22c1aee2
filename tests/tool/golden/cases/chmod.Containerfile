FROM scratch
COPY --chmod=640 one /a
COPY --chmod=0755 one /b
COPY --chmod=4711 one /c
