FROM localhost/pallet/go-dev AS build
WORKDIR /src
# After adding a dependency, mount go-lock as docs/guides/lock-files.md shows.
COPY . .
RUN CGO_ENABLED=0 go build -trimpath -o /hello .

FROM localhost/pallet/static
COPY --from=build /hello /
USER 1000:1000
ENTRYPOINT ["/hello"]
