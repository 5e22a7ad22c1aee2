#!/bin/sh
# A cross compiler that looks for headers, libraries and tools where the native one does.
# shellcheck source=/dev/null
. files/common.sh
PATH=/home/user/cross/bin:$PATH
mkdir -p gcc/obj/gcc
cd gcc/obj
xargs ../configure --prefix=/usr --target=aarch64-linux-musl --enable-lto \
	--with-sysroot=/ --with-build-sysroot=/aarch64 --with-gxx-include-dir="/usr/include/c++/$(cat ../gcc/BASE-VER)" \
	--with-gmp=/home/user/mp --with-mpfr=/home/user/mp --with-mpc=/home/user/mp </usr/src/toolchain/gcc.options
# As in stage 3's 50-gcc.sh.
gcc -O2 -c /usr/src/userland/malloc.c
touch -d '2099-01-01 00:00:00' gcc/s-tm-texi
gcc_make all-gcc TARGET-gcc="xgcc xg++ cc1 cc1plus"
