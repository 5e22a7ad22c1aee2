//! Programs of a few bytes, and the one by which every command starts.
//!
//! A process that has not executed anything yet is a copy of cairn, and `/proc/self/exe` is
//! cairn's own file on the host. An image could name that as its program, as the interpreter
//! of a script or as a program's loader, and so get hold of the file. Hence the command's
//! process first executes [`start`], which lies in memory, and this executes the command.

use crate::step::Step;

/// The descriptor by which [`start`] says what went wrong; the command does not get it.
pub const REPORT: i32 = 3;

unsafe extern "C" {
    static cairn_start: u8;
    static cairn_start_end: u8;
}

// Arguments: paths to try, an empty one, then the command's arguments. The most telling
// error wins, as in a shell: "no such file" goes on, "permission denied" goes on and is kept.
#[cfg(target_arch = "x86_64")]
std::arch::global_asm!(
    ".pushsection .rodata.cairn_start, \"a\", @progbits",
    ".globl cairn_start, cairn_start_end",
    ".hidden cairn_start, cairn_start_end",
    "cairn_start:",
    "    mov edi, {report}",
    "    mov esi, 2", // F_SETFD
    "    mov edx, 1", // FD_CLOEXEC
    "    mov eax, 72", // fcntl
    "    syscall",
    "    mov rax, [rsp]",
    "    lea rbx, [rsp + 8]",
    "    lea r14, [rbx + 8 * rax + 8]", // the environment
    "    mov r13, rbx",
    "    mov ebp, 2", // ENOENT
    "2:  mov rax, [r13]",
    "    test rax, rax",
    "    je 4f", // started by the command itself, without an empty argument
    "    add r13, 8", // in the end: the command's arguments
    "    cmp byte ptr [rax], 0",
    "    jne 2b",
    "3:  mov rdi, [rbx]",
    "    add rbx, 8",
    "    cmp byte ptr [rdi], 0",
    "    je 4f",
    "    mov rsi, r13",
    "    mov rdx, r14",
    "    mov eax, 59", // execve
    "    syscall",
    "    neg eax",
    "    cmp eax, 2",
    "    je 3b",
    "    cmp eax, 20", // ENOTDIR
    "    je 3b",
    "    mov ebp, eax",
    "    cmp eax, 13", // EACCES
    "    je 3b",
    "4:  shl rbp, 32",
    "    or rbp, {exec}",
    "    push rbp",
    "    mov edi, {report}",
    "    mov rsi, rsp",
    "    mov edx, 8",
    "    mov eax, 1", // write
    "    syscall",
    "    mov edi, 127",
    "    mov eax, 231", // exit_group
    "    syscall",
    "cairn_start_end:",
    ".popsection",
    report = const REPORT,
    exec = const Step::Exec as i32,
);

#[cfg(target_arch = "aarch64")]
std::arch::global_asm!(
    ".pushsection .rodata.cairn_start, \"a\", @progbits",
    ".globl cairn_start, cairn_start_end",
    ".hidden cairn_start, cairn_start_end",
    ".balign 4",
    "cairn_start:",
    "    mov x0, {report}",
    "    mov x1, 2", // F_SETFD
    "    mov x2, 1", // FD_CLOEXEC
    "    mov x8, 25", // fcntl
    "    svc 0",
    "    ldr x0, [sp]",
    "    add x19, sp, 8",
    "    add x2, x19, x0, lsl 3",
    "    add x2, x2, 8", // the environment
    "    mov x1, x19",
    "    mov w20, 2", // ENOENT
    "2:  ldr x0, [x1], 8", // in the end: the command's arguments
    "    cbz x0, 4f",
    "    ldrb w3, [x0]",
    "    cbnz w3, 2b",
    "3:  ldr x0, [x19], 8",
    "    ldrb w3, [x0]",
    "    cbz w3, 4f",
    "    mov x8, 221", // execve
    "    svc 0",
    "    neg w0, w0",
    "    cmp w0, 2",
    "    b.eq 3b",
    "    cmp w0, 20", // ENOTDIR
    "    b.eq 3b",
    "    mov w20, w0",
    "    cmp w0, 13", // EACCES
    "    b.eq 3b",
    "4:  mov w0, {exec}",
    "    stp w0, w20, [sp, -16]!",
    "    mov x0, {report}",
    "    mov x1, sp",
    "    mov x2, 8",
    "    mov x8, 64", // write
    "    svc 0",
    "    mov x0, 127",
    "    mov x8, 94", // exit_group
    "    svc 0",
    "cairn_start_end:",
    ".popsection",
    report = const REPORT,
    exec = const Step::Exec as i32,
);

/// ELF's numbers for arm64, and for the machine that this runs on.
pub const AARCH64: u16 = 183;
const NATIVE: u16 = if cfg!(target_arch = "aarch64") { AARCH64 } else { 62 };

/// The program that starts the command.
pub fn start() -> Vec<u8> {
    let (first, end) = (&raw const cairn_start, &raw const cairn_start_end);
    // SAFETY: both labels are in one piece of read-only data, the second behind the first.
    let code = unsafe { std::slice::from_raw_parts(first, end.offset_from_unsigned(first)) };
    program(code, true)
}

/// The smallest static ELF program with this code.
pub fn program(code: &[u8], wide: bool) -> Vec<u8> {
    const BASE: u64 = 0x10000;
    let (class, machine, header, entry) = if wide { (2u8, NATIVE, 64u16, 56u16) } else { (1, 3, 52, 32) };
    let start = u64::from(header + entry);
    let size = start + code.len() as u64;
    let mut file = vec![0x7f, b'E', b'L', b'F', class, 1, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0];
    let half = |file: &mut Vec<u8>, n: u16| file.extend(n.to_le_bytes());
    let word = |file: &mut Vec<u8>, n: u32| file.extend(n.to_le_bytes());
    let address = |file: &mut Vec<u8>, n: u64| match wide {
        true => file.extend(n.to_le_bytes()),
        false => file.extend((n as u32).to_le_bytes()),
    };
    // e_type: executable; e_machine; e_version; e_entry; e_phoff; e_shoff; e_flags.
    half(&mut file, 2);
    half(&mut file, machine);
    word(&mut file, 1);
    address(&mut file, BASE + start);
    address(&mut file, u64::from(header));
    address(&mut file, 0);
    word(&mut file, 0);
    // e_ehsize; e_phentsize; e_phnum; no sections.
    for n in [header, entry, 1, 0, 0, 0] {
        half(&mut file, n);
    }
    // One segment, loaded whole, readable and executable. The flags stand second in the
    // 64-bit table and seventh in the 32-bit one.
    const LOAD: u32 = 1;
    const READ_EXECUTE: u32 = 5;
    word(&mut file, LOAD);
    if wide {
        word(&mut file, READ_EXECUTE);
    }
    for n in [0, BASE, BASE, size, size] {
        address(&mut file, n);
    }
    if !wide {
        word(&mut file, READ_EXECUTE);
    }
    address(&mut file, 0x1000);
    file.extend(code);
    file
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn programs_have_the_sizes_their_headers_state() {
        assert_eq!(program(&[0; 9], true).len(), 64 + 56 + 9);
        assert_eq!(program(&[0; 9], false).len(), 52 + 32 + 9);
        assert!((100..300).contains(&start().len()), "{} bytes", start().len());
    }
}
