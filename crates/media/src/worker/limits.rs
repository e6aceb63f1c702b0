//! The resource limits that a worker places on itself. They are hard limits, which an unprivileged
//! process cannot raise again.

use std::io;

#[cfg(unix)]
use rustix::process::{self, Resource, Rlimit};

/// Limits memory and CPU time, and disables core dumps.
pub(super) fn limit_resources() -> io::Result<()> {
    #[cfg(unix)]
    {
        /// Ends a worker whose parent died before it could enforce the timeout. It is far above the
        /// timeout because one worker encodes a whole recording.
        const CPU_SECONDS_MAX: u64 = 600;
        lower(Resource::Cpu, CPU_SECONDS_MAX)?;
        lower(Resource::Core, 0)?;
    }
    #[cfg(target_os = "linux")]
    {
        const MEMORY_BYTES_MAX: u64 = 1 << 30;
        lower(Resource::As, MEMORY_BYTES_MAX)?;
        // The core size limit does not apply if the system pipes core dumps to a program.
        process::set_dumpable_behavior(process::DumpableBehavior::NotDumpable)?;
        process::set_parent_process_death_signal(Some(process::Signal::KILL))?;
    }
    Ok(())
}

/// Forbids writing to regular files. Pipes are not affected.
pub(crate) fn forbid_file_writes() -> io::Result<()> {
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
