//! Confines a worker on Linux, so that code injected into a decoder can only compute and answer.

use std::io;

/// Allows only what a decoder needs: its pipes and memory.
pub(super) fn confine_decoder() -> io::Result<()> {
    allowlist::apply(false)
}

/// Also allows what a program needs to start, which includes opening files.
pub(super) fn confine_converter() -> io::Result<()> {
    allowlist::apply(true)
}

#[cfg(any(target_arch = "x86_64", target_arch = "aarch64"))]
mod allowlist {
    use std::io;

    use seccompiler::{BpfProgram, SeccompAction, SeccompFilter};

    const DECODER: &[i64] = &[
        libc::SYS_read,
        libc::SYS_write,
        libc::SYS_writev,
        libc::SYS_close,
        libc::SYS_brk,
        libc::SYS_mmap,
        libc::SYS_mremap,
        libc::SYS_munmap,
        libc::SYS_madvise,
        libc::SYS_futex,
        libc::SYS_sched_yield,
        libc::SYS_clock_gettime,
        libc::SYS_getrandom,
        libc::SYS_sigaltstack,
        libc::SYS_rt_sigprocmask,
        libc::SYS_rt_sigreturn,
        libc::SYS_restart_syscall,
        libc::SYS_exit,
        libc::SYS_exit_group,
    ];
    const CONVERTER: &[i64] = &[
        libc::SYS_execve,
        libc::SYS_openat,
        libc::SYS_faccessat,
        libc::SYS_fstat,
        libc::SYS_newfstatat,
        libc::SYS_statx,
        libc::SYS_getdents64,
        libc::SYS_lseek,
        libc::SYS_readv,
        libc::SYS_pread64,
        libc::SYS_dup3,
        libc::SYS_mprotect,
        libc::SYS_clone,
        libc::SYS_set_tid_address,
        libc::SYS_set_robust_list,
        libc::SYS_rseq,
        libc::SYS_rt_sigaction,
        libc::SYS_sched_getaffinity,
        libc::SYS_getpid,
        libc::SYS_gettid,
        libc::SYS_uname,
        #[cfg(target_arch = "x86_64")]
        libc::SYS_arch_prctl,
        #[cfg(target_arch = "x86_64")]
        libc::SYS_dup2,
        #[cfg(target_arch = "x86_64")]
        libc::SYS_open,
        #[cfg(target_arch = "x86_64")]
        libc::SYS_stat,
        #[cfg(target_arch = "x86_64")]
        libc::SYS_access,
    ];

    /// Any other call fails as if the kernel lacked it, which libraries are prepared for.
    pub(super) fn apply(is_converter: bool) -> io::Result<()> {
        let allowed = DECODER.iter().chain(CONVERTER.iter().filter(|_| is_converter));
        let rules = allowed.map(|call| (*call, Vec::new())).collect();
        let refusal = SeccompAction::Errno(libc::ENOSYS.cast_unsigned());
        let program = std::env::consts::ARCH
            .try_into()
            .and_then(|arch| SeccompFilter::new(rules, refusal, SeccompAction::Allow, arch))
            .and_then(BpfProgram::try_from);
        seccompiler::apply_filter_all_threads(&program.map_err(io::Error::other)?)
            .map_err(io::Error::other)
    }
}

/// The numbers of the calls differ on other processors, where only the resource limits apply.
#[cfg(not(any(target_arch = "x86_64", target_arch = "aarch64")))]
mod allowlist {
    pub(super) fn apply(_is_converter: bool) -> std::io::Result<()> {
        Ok(())
    }
}
