/* -lmallocng selects musl's own allocator. As a linker script, it works anywhere on the command line. */
EXTERN(__mallocng_linked)
INPUT(-lmallocng_nonshared)
