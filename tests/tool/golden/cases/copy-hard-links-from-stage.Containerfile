FROM scratch AS build
COPY hard /h
FROM scratch
COPY --from=build /h /usr
