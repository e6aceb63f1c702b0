//! The running relay's only access to clocks and randomness, and its process settings.

use std::fmt;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Instant, SystemTime, UNIX_EPOCH};

use tortalk_model::entropy::{self, Entropy};
use tortalk_model::{MonoMillis, Now, UnixMillis};

/// Disables core dumps, which would contain the relay's keys and data. Call this first.
#[cfg(unix)]
pub fn write_no_core_dumps() {
    use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
    // A limit of one byte writes nothing. With a limit of zero, Linux would still pipe the whole
    // memory to a configured core handler. Other systems have no such handlers.
    let current = Some(u64::from(cfg!(target_os = "linux")));
    let maximum = getrlimit(Resource::Core).maximum;
    if setrlimit(Resource::Core, Rlimit { current, maximum }).is_err() {
        // A service manager may have set a lower hard limit.
        #[cfg(target_os = "linux")]
        let _written =
            rustix::process::set_dumpable_behavior(rustix::process::DumpableBehavior::NotDumpable);
    }
}

/// Does nothing: Windows writes no dumps unless configured to for this binary.
#[cfg(not(unix))]
pub const fn write_no_core_dumps() {}

/// A time source. Clones report the same time.
#[derive(Clone)]
pub struct Clock(Arc<dyn Fn() -> Now + Send + Sync>);

impl Clock {
    /// Returns a clock backed by the system's clocks.
    pub fn system() -> Self {
        let start = Instant::now();
        Self::new(move || {
            let wall = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
            let millis =
                |time: std::time::Duration| u64::try_from(time.as_millis()).unwrap_or(u64::MAX);
            Now { wall: UnixMillis(millis(wall)), mono: MonoMillis(millis(start.elapsed())) }
        })
    }

    /// Returns a clock backed by this function.
    pub fn new(clock: impl Fn() -> Now + Send + Sync + 'static) -> Self {
        Self(Arc::new(clock))
    }

    /// Returns the current wall-clock and monotonic time.
    pub fn now(&self) -> Now {
        (self.0)()
    }
}

impl fmt::Debug for Clock {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Clock")
    }
}

/// An entropy source shared between tasks.
#[derive(Clone)]
pub struct SharedEntropy(Arc<Mutex<dyn Entropy + Send>>);

impl SharedEntropy {
    /// Wraps any entropy source.
    pub fn new(entropy: impl Entropy + Send + 'static) -> Self {
        Self(Arc::new(Mutex::new(entropy)))
    }

    /// Returns `N` random bytes.
    pub fn array<const N: usize>(&self) -> [u8; N] {
        let mut entropy = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        entropy::array(&mut *entropy)
    }
}

impl fmt::Debug for SharedEntropy {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("SharedEntropy")
    }
}

/// The operating system's random number generator.
#[derive(Debug, Clone, Copy, Default)]
pub struct OsEntropy;

impl Entropy for OsEntropy {
    /// # Panics
    ///
    /// If the OS provides no randomness. Nothing can be done safely without it.
    fn fill(&mut self, out: &mut [u8]) {
        getrandom::fill(out).expect("the system's generator answers");
    }
}
