FROM localhost/pallet/rust-dev AS build
WORKDIR /src
COPY Cargo.toml Cargo.lock ./
COPY src src
RUN --mount=from=cargo-lock,target=/.cargo \
    cargo install --locked --path . --target "$(uname -m)-unknown-linux-musl" --root /out

FROM localhost/pallet/static
COPY --from=build /out/bin/hello /
USER 1000:1000
ENTRYPOINT ["/hello"]
