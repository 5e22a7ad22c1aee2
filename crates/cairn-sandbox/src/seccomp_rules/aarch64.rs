//! The numbers of system calls on arm64.

use libc::c_int;

use super::NO;

/// The number of the call that x86-64 has under `x86_64`. A rule for a call that is not listed does not compile.
pub const fn number(x86_64: c_int) -> c_int {
    match x86_64 {
        5 => 80,    // fstat
        12 => 214,  // brk
        16 => 29,   // ioctl
        41 => 198,  // socket
        42 => 203,  // connect
        44 => 206,  // sendto
        56 => 220,  // clone
        59 => 221,  // execve
        63 => 160,  // uname
        76 => 45,   // truncate
        80 => 49,   // chdir
        91 => 52,   // fchmod
        93 => 55,   // fchown
        96 => 169,  // gettimeofday
        101 => 117, // ptrace
        103 => 116, // syslog
        115 => 158, // getgroups
        140 => 141, // getpriority
        141 => 140, // setpriority
        144 => 119, // sched_setscheduler
        145 => 120, // sched_getscheduler
        155 => 41,  // pivot_root
        163 => 89,  // acct
        164 => 170, // settimeofday
        165 => 40,  // mount
        166 => 39,  // umount2
        167 => 224, // swapon
        168 => 225, // swapoff
        169 => 142, // reboot
        170 => 161, // sethostname
        171 => 162, // setdomainname
        175 => 105, // init_module
        176 => 106, // delete_module
        179 => 60,  // quotactl
        180 => 42,  // nfsservctl
        188 => 5,   // setxattr
        189 => 6,   // lsetxattr
        190 => 7,   // fsetxattr
        191 => 8,   // getxattr
        192 => 9,   // lgetxattr
        193 => 10,  // fgetxattr
        194 => 11,  // listxattr
        195 => 12,  // llistxattr
        196 => 13,  // flistxattr
        197 => 14,  // removexattr
        198 => 15,  // lremovexattr
        199 => 16,  // fremovexattr
        203 => 122, // sched_setaffinity
        204 => 123, // sched_getaffinity
        212 => 18,  // lookup_dcookie
        217 => 61,  // getdents64
        227 => 112, // clock_settime
        228 => 113, // clock_gettime
        246 => 104, // kexec_load
        248 => 217, // add_key
        249 => 218, // request_key
        250 => 219, // keyctl
        252 => 31,  // ioprio_get
        257 => 56,  // openat
        258 => 34,  // mkdirat
        259 => 33,  // mknodat
        260 => 54,  // fchownat
        262 => 79,  // newfstatat
        263 => 35,  // unlinkat
        264 => 38,  // renameat
        265 => 37,  // linkat
        266 => 36,  // symlinkat
        268 => 53,  // fchmodat
        269 => 48,  // faccessat
        272 => 97,  // unshare
        280 => 88,  // utimensat
        298 => 241, // perf_event_open
        300 => 262, // fanotify_init
        304 => 265, // open_by_handle_at
        308 => 268, // setns
        310 => 270, // process_vm_readv
        311 => 271, // process_vm_writev
        312 => 272, // kcmp
        313 => 273, // finit_module
        314 => 274, // sched_setattr
        315 => 275, // sched_getattr
        316 => 276, // renameat2
        320 => 294, // kexec_file_load
        321 => 280, // bpf
        323 => 282, // userfaultfd
        332 => 291, // statx
        // Where programs start with arch_prctl there, they call set_tid_address here.
        158 => 96,
        // Calls that only x86 has, and old ones such as open and stat.
        2 | 4 | 6 | 21 | 78 | 82 | 83 | 84 | 85 | 86 | 87 | 88 | 90 | 92 | 94 | 132 | 133 | 134 | 139
        | 156 | 172 | 173 | 174 | 201 | 205 | 235 | 261 | NO => NO,
        // Newer calls have one number everywhere.
        424.. => x86_64,
        _ => panic!("this call needs its arm64 number"),
    }
}
