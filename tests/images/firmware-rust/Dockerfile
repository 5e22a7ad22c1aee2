FROM pallet/rust AS build
COPY --from=core/rust-std-firmware . /
COPY bare.rs mps2.ld uefi.rs ./
RUN arm() { rustc --edition=2024 -O --target=$1 -Clink-args="--defsym=origin=$2 -Tmps2.ld" bare.rs -o $3; } \
 && arm thumbv6m-none-eabi 0 m0.elf \
 && arm thumbv7em-none-eabihf 0 m4.elf \
 && arm thumbv8m.main-none-eabihf 0x10000000 m33.elf
RUN rustc --edition=2024 -O --target=riscv32imac-unknown-none-elf bare.rs -o riscv.elf
RUN rustc --edition=2024 -O --target=x86_64-unknown-uefi -Clink-arg=/DEBUG:NONE uefi.rs

FROM scratch
COPY --from=build /home/user/*.elf /home/user/uefi.efi /
