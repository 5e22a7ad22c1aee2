# `cairn build -o out .` writes hello.hex, for the first BBC micro:bit (a Cortex-M0) or for qemu.
FROM localhost/pallet/arm-none-eabi AS build
COPY board.c board.ld main.c ./
RUN arm-none-eabi-gcc -mcpu=cortex-m0 -Os -Wall -Wextra -c board.c main.c --specs=nano.specs \
 && arm-none-eabi-gcc -mcpu=cortex-m0 --specs=nano.specs -nostartfiles -T board.ld -Wl,--gc-sections \
      board.o main.o -o hello.elf \
 && arm-none-eabi-objcopy -O ihex hello.elf hello.hex

FROM scratch
COPY --from=build /home/user/hello.hex /
