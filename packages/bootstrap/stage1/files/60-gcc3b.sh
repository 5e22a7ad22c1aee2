# gcc 3.4.6 C and C++ by gcc 3.4.6, with libstdc++: the compiler of all that follows.
# Run in /build; installs into /opt/gcc3.
set -e
. /build/files/gcc3-common.sh
(cd gcc3 && patch -p1 < /build/patches/0010-gcc3-members-by-name.patch)

# This compiler works for eight minutes, so it gets the fast malloc, too. Of the libraries
# that its programs are linked with, LIBICONV is one that musl does not need.
/opt/gcc3a/bin/gcc -O2 -c files/malloc.c -o gcc3/malloc.o
(export MAKEFLAGS=LIBICONV=/build/gcc3/malloc.o
	configure_and_build /build/gcc3/objb /opt/gcc3 c,c++ /opt/gcc3a/bin/gcc '-O1 -funit-at-a-time -fomit-frame-pointer -march=i686')

# ALL_GCC_C is emptied because it would want `all` of gcc again, with the manuals.
cd /build/gcc3/objb
# No precompiled headers: they are dumps of memory, with addresses that the kernel chose.
enable_libstdcxx_pch=no make ALL_GCC_C= configure-target-libstdc++-v3
make -j2 ALL_GCC_C= all-target-libstdc++-v3
make ALL_GCC_C= install-target-libstdc++-v3
rm -rf /build/gcc3
