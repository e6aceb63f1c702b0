//! Hardening for a process that holds keys.

/// Disables core dumps, which would contain keys and message texts. Debuggers keep working. Call
/// this first.
#[cfg(unix)]
pub fn write_no_core_dumps() {
    use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
    /// A limit of one byte writes nothing. With zero, Linux would still pipe the dump to a
    /// configured handler. Other systems have no such handler.
    const DUMP_BYTES_MAX: u64 = if cfg!(target_os = "linux") { 1 } else { 0 };
    let maximum = getrlimit(Resource::Core).maximum;
    let limit = Rlimit { current: Some(DUMP_BYTES_MAX), maximum };
    if setrlimit(Resource::Core, limit).is_err() {
        // The hard limit is lower. The fallback also disables debugging.
        #[cfg(target_os = "linux")]
        let _written =
            rustix::process::set_dumpable_behavior(rustix::process::DumpableBehavior::NotDumpable);
    }
}

/// Does nothing: Windows writes no dumps unless configured to for this program.
#[cfg(not(unix))]
pub const fn write_no_core_dumps() {}
