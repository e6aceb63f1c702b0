//! Platform clock facilities that `std` lacks.

#[cfg(any(target_os = "linux", target_os = "android"))]
mod imp {
    use std::io;
    use std::os::fd::OwnedFd;
    use std::time::Duration;

    use rustix::time::{
        ClockId, Itimerspec, TimerfdClockId, TimerfdFlags, TimerfdTimerFlags, Timespec,
        clock_gettime, timerfd_create, timerfd_settime,
    };
    use tokio::io::unix::AsyncFd;

    /// A time that is never reached but is still a valid timer deadline.
    const FAR_S: i64 = 1 << 40;

    /// Returns the time since boot, including suspend.
    pub(in super::super) fn uptime() -> Duration {
        let now = clock_gettime(ClockId::Boottime);
        let seconds = u64::try_from(now.tv_sec).unwrap_or(0);
        Duration::new(seconds, u32::try_from(now.tv_nsec).unwrap_or(0))
    }

    /// Calls `jumped` whenever the wall clock is set or the host resumes from suspend.
    #[expect(deprecated, reason = "sound for what owns its descriptor; what follows it is unsafe")]
    pub(in super::super) async fn watch_jumps(jumped: impl Fn()) {
        while let Ok(timer) = cancel_on_set_timer().and_then(AsyncFd::new) {
            // The timer never expires, so it becomes readable only on a jump.
            if timer.readable().await.is_err() {
                break;
            }
            jumped();
        }
        std::future::pending().await
    }

    /// Creates a timer that the kernel cancels when the wall clock jumps, including on resume.
    fn cancel_on_set_timer() -> io::Result<OwnedFd> {
        let flags = TimerfdFlags::CLOEXEC | TimerfdFlags::NONBLOCK;
        let timer = timerfd_create(TimerfdClockId::Realtime, flags)?;
        let when = TimerfdTimerFlags::ABSTIME | TimerfdTimerFlags::CANCEL_ON_SET;
        let never = Timespec { tv_sec: FAR_S, tv_nsec: 0 };
        let once = Timespec { tv_sec: 0, tv_nsec: 0 };
        timerfd_settime(&timer, when, &Itimerspec { it_interval: once, it_value: never })?;
        Ok(timer)
    }
}

#[cfg(not(any(target_os = "linux", target_os = "android")))]
mod imp {
    use std::time::Duration;

    /// Returns the time since boot. Darwin's `CLOCK_MONOTONIC` includes sleep, unlike the clock
    /// behind `Instant`.
    #[cfg(target_vendor = "apple")]
    pub(in super::super) fn uptime() -> Duration {
        let now = rustix::time::clock_gettime(rustix::time::ClockId::Monotonic);
        Duration::try_from(now).unwrap_or_default()
    }

    /// Returns the time since the first call. On Windows, `Instant` reads the performance counter,
    /// which includes standby and hibernation.
    #[cfg(not(target_vendor = "apple"))]
    pub(in super::super) fn uptime() -> Duration {
        use std::sync::OnceLock;
        use std::time::Instant;
        static FIRST: OnceLock<Instant> = OnceLock::new();
        FIRST.get_or_init(Instant::now).elapsed()
    }

    /// This platform has no notification. Jumps are detected by the next poll, within a minute.
    pub(in super::super) async fn watch_jumps(_jumped: impl Fn()) {
        std::future::pending().await
    }
}

pub(super) use imp::{uptime, watch_jumps};
