//! Decides when the app locks by itself, and makes sure that a lock ends the process.
//!
//! It has its own thread, because a window that is out of view may get no frames, and a node may
//! fail to stop.

use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant, SystemTime};

use crate::backend::EventSender;
use crate::relaunch::Relaunch;
use crate::state::BackendEvent;
#[cfg(target_os = "linux")]
use crate::system::session::{SessionEvent, SessionWatch};
use crate::system::spawn_named;

const TICK: Duration = Duration::from_secs(1);
/// If the wall clock advances this much in one tick, the computer has slept.
const SLEEP_GAP: Duration = Duration::from_secs(20);
/// The time for saving drafts and stopping the node.
pub(super) const LOCK_GRACE: Duration = Duration::from_secs(20);
/// The same before sleep, which logind delays by 5 s by default, and after an erasure.
pub(super) const URGENT_GRACE: Duration = Duration::from_secs(3);

/// The app's condition, as far as locking depends on it.
#[derive(Debug, Clone, Default)]
pub(super) struct Orders {
    /// `None` while the app does not lock by itself.
    pub(super) lock_after: Option<Duration>,
    /// The user is in a call, recording, listening, or waiting for a backup.
    pub(super) is_busy: bool,
    /// The profile is being re-encrypted or migrated, which only sleep interrupts.
    pub(super) is_changing: bool,
    /// `None` if the app is quitting.
    pub(super) relaunch: Option<Relaunch>,
}

#[derive(Clone)]
pub(super) struct Sentinel(Arc<Shared>);

struct Shared {
    watch: Mutex<Watch>,
    changed: Condvar,
    sender: EventSender,
}

struct Watch {
    orders: Orders,
    last_input: Instant,
    last_tick: SystemTime,
    /// The time at which the process is replaced, whatever it is doing.
    deadline: Option<Instant>,
    is_urgent: bool,
    #[cfg(target_os = "linux")]
    session: Option<SessionWatch>,
}

impl Sentinel {
    pub(super) fn start(sender: EventSender) -> Self {
        let watch = Mutex::new(Watch::new(Instant::now(), SystemTime::now()));
        let sentinel = Self(Arc::new(Shared { watch, changed: Condvar::new(), sender }));
        let own = sentinel.clone();
        spawn_named("sentinel", move || own.run());
        sentinel
    }

    pub(super) fn record_input(&self) {
        self.watch().last_input = Instant::now();
    }

    pub(super) fn set_orders(&self, orders: Orders) {
        let mut watch = self.watch();
        let is_on = orders.lock_after.is_some();
        if is_on && watch.orders.lock_after.is_none() {
            (watch.last_input, watch.last_tick) = (Instant::now(), SystemTime::now());
            self.0.changed.notify_one();
        }
        watch.orders = orders;
        // Once a lock has begun, sleep must wait for the end of the process.
        #[cfg(target_os = "linux")]
        if !is_on && watch.deadline.is_none() {
            watch.session = None;
        } else if is_on && watch.session.is_none() {
            let own = self.clone();
            watch.session = Some(SessionWatch::start(move |event| {
                own.lock(if event == SessionEvent::Sleep { URGENT_GRACE } else { LOCK_GRACE });
            }));
        }
    }

    /// Replaces the process after `grace`, unless the app has done so by then.
    pub(super) fn enforce(&self, grace: Duration) {
        self.watch().set_deadline(Instant::now(), grace);
        self.0.changed.notify_one();
    }

    /// Withdraws the deadline, because the profile can no longer be locked.
    pub(super) fn stand_down(&self) {
        let mut watch = self.watch();
        (watch.deadline, watch.is_urgent) = (None, false);
    }

    fn lock(&self, grace: Duration) {
        self.enforce(grace);
        self.0.sender.send(BackendEvent::LockDue);
    }

    fn run(&self) {
        loop {
            let mut watch = self.watch();
            while watch.orders.lock_after.is_none() && watch.deadline.is_none() {
                watch = self.0.changed.wait(watch).unwrap_or_else(PoisonError::into_inner);
            }
            let waited = self.0.changed.wait_timeout(watch, TICK);
            let (mut watch, _) = waited.unwrap_or_else(PoisonError::into_inner);
            let is_due = watch.tick(Instant::now(), SystemTime::now());
            let overdue =
                watch.orders.relaunch.clone().filter(|_| watch.is_overdue(Instant::now()));
            drop(watch);
            if let Some(relaunch) = overdue {
                relaunch.run();
            } else if is_due {
                self.lock(LOCK_GRACE);
            }
        }
    }

    fn watch(&self) -> MutexGuard<'_, Watch> {
        self.0.watch.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Watch {
    fn new(now: Instant, wall: SystemTime) -> Self {
        Self {
            orders: Orders::default(),
            last_input: now,
            last_tick: wall,
            deadline: None,
            is_urgent: false,
            #[cfg(target_os = "linux")]
            session: None,
        }
    }

    /// Returns true if a lock has to begin.
    fn tick(&mut self, now: Instant, wall: SystemTime) -> bool {
        let gap = wall.duration_since(std::mem::replace(&mut self.last_tick, wall));
        if self.orders.is_busy || self.orders.is_changing {
            self.last_input = now;
        }
        if self.orders.is_changing && !self.is_urgent {
            self.deadline = self.deadline.map(|_| now + LOCK_GRACE);
        }
        let has_slept = gap.is_ok_and(|gap| gap >= SLEEP_GAP);
        let idle = now.saturating_duration_since(self.last_input);
        self.deadline.is_none()
            && self.orders.lock_after.is_some_and(|after| has_slept || idle >= after)
    }

    fn set_deadline(&mut self, now: Instant, grace: Duration) {
        self.is_urgent |= grace <= URGENT_GRACE;
        self.deadline = Some(self.deadline.map_or(now + grace, |set| set.min(now + grace)));
    }

    fn is_overdue(&self, now: Instant) -> bool {
        self.deadline.is_some_and(|deadline| now >= deadline)
    }
}

#[cfg(test)]
mod tests {
    use std::time::UNIX_EPOCH;

    use super::*;

    const MINUTE: Duration = Duration::from_secs(60);

    fn watch(orders: Orders) -> (Watch, Instant) {
        let start = Instant::now();
        (Watch { orders, ..Watch::new(start, UNIX_EPOCH) }, start)
    }

    #[test]
    fn it_locks_after_the_idle_time_unless_it_is_off_or_the_user_is_busy() {
        let on = Orders { lock_after: Some(MINUTE), ..Orders::default() };
        let busy = Orders { is_busy: true, ..on.clone() };
        for (orders, expected) in [(on, Some(60)), (busy, None), (Orders::default(), None)] {
            let (mut watch, start) = watch(orders);
            let due = (1..200).find(|n| watch.tick(start + TICK * *n, UNIX_EPOCH + TICK * *n));
            assert_eq!(due, expected);
        }
    }

    #[test]
    fn a_jump_of_the_wall_clock_counts_as_sleep() {
        let (mut watch, start) =
            watch(Orders { lock_after: Some(MINUTE * 60), ..Orders::default() });
        assert!(!watch.tick(start + TICK, UNIX_EPOCH + TICK));
        assert!(watch.tick(start + TICK * 2, UNIX_EPOCH + MINUTE));
    }

    #[test]
    fn only_sleep_interrupts_a_change_of_keys() {
        for (grace, is_overdue) in [(LOCK_GRACE, false), (URGENT_GRACE, true)] {
            let (mut watch, start) = watch(Orders { is_changing: true, ..Orders::default() });
            watch.set_deadline(start, grace);
            watch.tick(start + MINUTE, UNIX_EPOCH);
            assert_eq!(watch.is_overdue(start + MINUTE), is_overdue);
        }
    }
}
