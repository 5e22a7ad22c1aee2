/* qemu's MPS2 boards start from RAM, at the address `origin`. */
SECTIONS {
    .text origin : { LONG(origin + 1M) LONG(_start) *(.text* .rodata*) }
    .ARM.exidx : { *(.ARM.exidx*) }
}
