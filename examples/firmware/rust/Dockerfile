# `cairn build -o out .` writes hello.hex, for the first BBC micro:bit (a Cortex-M0) or for qemu.
FROM localhost/pallet/rust AS build
COPY --from=localhost/core/arm-none-eabi-binutils . /
COPY --from=localhost/core/rust-std-firmware . /
COPY Cargo.lock Cargo.toml board.ld build.rs ./
COPY src src
RUN cargo build --locked --release --target thumbv6m-none-eabi \
 && arm-none-eabi-objcopy -O ihex target/thumbv6m-none-eabi/release/hello hello.hex

FROM scratch
COPY --from=build /home/user/hello.hex /
