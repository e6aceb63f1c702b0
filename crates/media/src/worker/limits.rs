//! The resource limits that a worker places on itself. Those of `setrlimit` are hard limits, which
//! an unprivileged process cannot raise again.

use std::io;

#[cfg(unix)]
use rustix::process::{self, Resource, Rlimit};

pub(super) const MEMORY_BYTES_MAX: u64 = 1 << 30;
/// The limit for the user's own pictures.
pub(super) const OWN_MEMORY_BYTES_MAX: u64 = 2 << 30;

/// Ends a worker whose parent died before it could enforce the timeout. It is far above the
/// timeout because one worker encodes a whole recording.
pub(super) const CPU_SECONDS_MAX: u64 = 600;
/// The same for a call, which then lasts a day even on a processor that it keeps half busy.
pub(super) const CALL_CPU_SECONDS_MAX: u64 = 12 * 3600;

/// Disables core dumps, and ties the worker to its parent.
pub(super) fn limit_resources() -> io::Result<()> {
    #[cfg(unix)]
    lower(Resource::Core, 0)?;
    #[cfg(target_os = "linux")]
    {
        // The core size limit does not apply if the system pipes core dumps to a program.
        process::set_dumpable_behavior(process::DumpableBehavior::NotDumpable)?;
        process::set_parent_process_death_signal(Some(process::Signal::KILL))?;
    }
    Ok(())
}

#[cfg_attr(not(unix), expect(unused_variables, reason = "only Unix has the limit"))]
pub(super) fn limit_cpu(seconds_max: u64) -> io::Result<()> {
    #[cfg(unix)]
    lower(Resource::Cpu, seconds_max)?;
    Ok(())
}

pub(super) fn limit_memory(bytes_max: u64) -> io::Result<()> {
    #[cfg(target_os = "linux")]
    lower(Resource::As, bytes_max)?;
    #[cfg(any(windows, target_os = "macos"))]
    std::thread::Builder::new().spawn(move || watch_memory(bytes_max))?;
    Ok(())
}

/// Exits when the process uses too much memory. macOS does not enforce `RLIMIT_AS`, and the memory
/// limit of a Windows job object has no safe binding. This stops a decompression bomb, but not
/// injected code.
#[cfg(any(windows, target_os = "macos"))]
fn watch_memory(bytes_max: u64) {
    while let Some(usage) = memory_stats::memory_stats() {
        // The virtual size is the committed memory on Windows, but the address space on macOS.
        let bytes = if cfg!(windows) { usage.virtual_mem } else { usage.physical_mem };
        if bytes as u64 > bytes_max {
            std::process::exit(1);
        }
        std::thread::sleep(std::time::Duration::from_millis(20));
    }
}

/// Forbids writing to regular files. Pipes are not affected.
pub(super) fn forbid_file_writes() -> io::Result<()> {
    #[cfg(unix)]
    lower(Resource::Fsize, 0)?;
    Ok(())
}

/// Forbids opening files and sockets, and starting processes.
pub(super) fn forbid_new_handles() -> io::Result<()> {
    #[cfg(unix)]
    {
        lower(Resource::Nofile, 0)?;
        lower(Resource::Nproc, 0)?;
    }
    forbid_file_writes()
}

#[cfg(unix)]
fn lower(resource: Resource, limit: u64) -> io::Result<()> {
    let limit = Some(process::getrlimit(resource).current.map_or(limit, |set| set.min(limit)));
    Ok(process::setrlimit(resource, Rlimit { current: limit, maximum: limit })?)
}
