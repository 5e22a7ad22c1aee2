# gcc 10.2 C and C++ by g++ 3.4.6, the compiler of the image. Run in /build.
set -e
. /build/files/gcc10-common.sh
export PATH=/opt/gcc3/bin:$PATH

# The tarball holds upstream's, without the manual, as another tarball. The test
# suites and the run-time libraries of other languages are half of its files.
mkdir -p gcc10
tar xOf gcc10.tar.xz gcc-10-10.2.0/gcc-10.2.0-dfsg.tar.xz |
	tar xoJf - -C gcc10 --strip-components=1 --exclude='*/testsuite/*' --exclude='*/gcc/ada/*' \
		--exclude='*/libgo/*' --exclude='*/libphobos/*' --exclude='*/libsanitizer/*'
(cd gcc10 && patch -p1 < /build/patches/0008-gcc10-threads-without-weak-names.patch)

# g++ 3.4.6 spends more than five minutes on i386-common.c from -O1 on.
# Without -funit-at-a-time it inlines no template, and stage 2 waits for a slow compiler. It
# miscompiles `f()->size += n` if it inlines a pure f, so it is not told which functions are pure.
mkdir -p /build/bin
cat > /build/bin/g++ <<'END'
#!/bin/sh
case "$*" in
*/i386-common.c*) set -- "$@" -O0 -fno-inline ;;
*) set -- "$@" -funit-at-a-time --param max-inline-insns-single=200 -DATTRIBUTE_PURE= -fomit-frame-pointer -march=i686 ;;
esac
exec /opt/gcc3/bin/g++ "$@"
END
chmod 755 /build/bin/g++

# plugin-api.h asks newer compilers for the byte order; g++ 3.4.6 must be told.
build_gcc10 /build/gcc10/obj /usr gcc /build/bin/g++ '-O1 -mtune=i686 -DPLUGIN_LITTLE_ENDIAN=1'
