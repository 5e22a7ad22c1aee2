# The toolchain file for static arm64 programs: cmake --toolchain /usr/share/cmake/aarch64-linux-musl.cmake
set(CMAKE_SYSTEM_NAME Linux)
set(CMAKE_SYSTEM_PROCESSOR aarch64)
set(CMAKE_C_COMPILER aarch64-linux-musl-gcc)
set(CMAKE_CXX_COMPILER aarch64-linux-musl-g++)
set(PKG_CONFIG_EXECUTABLE /usr/bin/aarch64-linux-musl-pkg-config CACHE FILEPATH "pkg-config for arm64")

# Libraries and headers must be for arm64, and programs must run here.
list(APPEND CMAKE_FIND_ROOT_PATH /usr/lib/cross-aarch64/sysroot)
set(CMAKE_FIND_ROOT_PATH_MODE_INCLUDE ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_LIBRARY ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_PACKAGE ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_PROGRAM NEVER)
