/* The tests name calls by their x86-64 numbers. This makes the same calls on arm64. */
static long x86_call(long nr, long *a) {
    static const short numbers[424] = {
        [16] = SYS_ioctl, [41] = SYS_socket, [56] = SYS_clone, [62] = SYS_kill, [76] = SYS_truncate,
        [77] = SYS_ftruncate, [80] = SYS_chdir, [93] = SYS_fchown, [101] = SYS_ptrace, [103] = SYS_syslog,
        [105] = SYS_setuid, [106] = SYS_setgid, [141] = SYS_setpriority, [155] = SYS_pivot_root,
        [160] = SYS_setrlimit, [161] = SYS_chroot, [163] = SYS_acct, [164] = SYS_settimeofday,
        [165] = SYS_mount, [166] = SYS_umount2, [167] = SYS_swapon, [169] = SYS_reboot,
        [170] = SYS_sethostname, [175] = SYS_init_module, [188] = SYS_setxattr, [227] = SYS_clock_settime,
        [246] = SYS_kexec_load, [248] = SYS_add_key, [249] = SYS_request_key, [250] = SYS_keyctl,
        [259] = SYS_mknodat, [260] = SYS_fchownat, [272] = SYS_unshare, [298] = SYS_perf_event_open,
        [304] = SYS_open_by_handle_at, [308] = SYS_setns, [310] = SYS_process_vm_readv,
        [311] = SYS_process_vm_writev, [313] = SYS_finit_module, [321] = SYS_bpf, [323] = SYS_userfaultfd,
    };
    switch (nr) {
    case 2: return syscall(SYS_openat, AT_FDCWD, a[0], a[1], a[2]);
    case 21: return syscall(SYS_faccessat, AT_FDCWD, a[0], a[1]);
    case 82: return syscall(SYS_renameat, AT_FDCWD, a[0], AT_FDCWD, a[1]);
    case 83: return syscall(SYS_mkdirat, AT_FDCWD, a[0], a[1]);
    case 84: return syscall(SYS_unlinkat, AT_FDCWD, a[0], AT_REMOVEDIR);
    case 87: return syscall(SYS_unlinkat, AT_FDCWD, a[0], 0);
    case 88: return syscall(SYS_symlinkat, a[0], AT_FDCWD, a[1]);
    case 90: return syscall(SYS_fchmodat, AT_FDCWD, a[0], a[1]);
    case 92: return syscall(SYS_fchownat, AT_FDCWD, a[0], a[1], a[2], 0);
    case 94: return syscall(SYS_fchownat, AT_FDCWD, a[0], a[1], a[2], AT_SYMLINK_NOFOLLOW);
    case 132: return syscall(SYS_utimensat, AT_FDCWD, a[0], a[1], 0);
    case 133: return syscall(SYS_mknodat, AT_FDCWD, a[0], a[1], a[2]);
    }
    if (nr < 424 && !numbers[nr])
        abort();
    return syscall(nr < 424 ? numbers[nr] : nr, a[0], a[1], a[2], a[3], a[4], a[5]);
}

/* There is no 32-bit table. The only test that still asks wants the time. */
static long int80(long nr, long *a) {
    if (nr != 13)
        abort();
    return time((time_t *)a[0]);
}
