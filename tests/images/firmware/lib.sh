# shellcheck shell=bash disable=SC2154 # images.sh sets cairn
# Building firmware and running it in qemu. To be sourced at the top of the repository, after images.sh.
checkout=$PWD

# Writes the files of the application in this directory to ./out.
build() {
    CAIRN_TREE=$checkout "$cairn" pin --unvouched && "$cairn" build -o out .
}

# run_on BOARD PROGRAM: prints the program's output and exit status.
run_on() {
    timeout 60 qemu-system-arm -machine "$1" -nographic -nic none -semihosting -kernel "$2" </dev/null 2>/dev/null
    echo "status $?"
}

# first_line HEX_FILE: what a micro:bit prints. The firmware never ends.
first_line() {
    coproc qemu { exec timeout 60 qemu-system-arm -machine microbit -nographic -device "loader,file=$1"; }
    head -n 1 <&"${qemu[0]}"
    kill $!
}
