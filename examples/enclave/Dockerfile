# `cairn build -o out .` writes the image for nitro-cli, its PCRs, and the same kernel and initramfs for qemu.
FROM localhost/pallet/rust-dev AS build
COPY --from=localhost/user/eif_build . /
COPY --from=localhost/user/enclave-init /bin/init /src/
COPY --from=localhost/user/gen_init_cpio . /
COPY --from=localhost/user/linux-nitro /bzImage /linux.config /out/
COPY application.list hello.rs init.list /src/
WORKDIR /out
RUN rustc -O -C target-feature=+crt-static -C strip=symbols /src/hello.rs -o /src/hello
# PCR1 measures the kernel, its command line and the first ramdisk. PCR2 measures the other ramdisks.
RUN gen_init_cpio -t 0 /src/init.list > /src/init.cpio \
 && gen_init_cpio -t 0 /src/application.list > /src/application.cpio \
 && cat /src/init.cpio /src/application.cpio > initramfs \
 && eif_build \
      --kernel bzImage \
      --kernel_config linux.config \
      --ramdisk /src/init.cpio \
      --ramdisk /src/application.cpio \
      --cmdline 'console=ttyS0 panic=1 pci=off reboot=k nit.target=/hello' \
      --output hello.eif \
      --pcrs_output hello.pcrs

FROM scratch
COPY --from=build /out /
