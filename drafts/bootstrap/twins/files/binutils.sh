#!/bin/sh
# The assembler, and the other tools that gcc's configure examines. libtool drops -static but keeps --static.
set -eu
mkdir -p binutils/obj
tar xof binutils.tar.xz -C binutils --strip-components=1
cd binutils/obj
../configure --prefix=/home/user/cross --target=aarch64-linux-musl --with-sysroot=/ --enable-plugins \
	--without-zstd --without-debuginfod --disable-nls --disable-shared --disable-werror \
	--disable-gprof --disable-gprofng --disable-libctf CFLAGS=-O2 LDFLAGS="$LDFLAGS --static"
make -j"$(nproc)" MAKEINFO=true
make MAKEINFO=true install
