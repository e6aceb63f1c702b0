//! Rate limiting and backoff for onion dials.
//!
//! A standalone state machine, like [`crate::links::discovery::Dials`] for addresses. It knows
//! neither who runs a service nor why it is dialled.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use tortalk_model::entropy::{self, Entropy};
use tortalk_model::limits::{ONION_DIAL_INTERVAL, ONION_DIAL_WAIT_MAX, ONION_DIALS_IN_FLIGHT_MAX};
use tortalk_model::{Backoff, MonoMillis};

/// Capacity of the service table. When it is full, entries whose backoff has expired are evicted.
const REMEMBERED_MAX: usize = 1024;

/// The public key of an onion service.
pub(crate) type Service = [u8; 32];

/// Dial history per service.
#[derive(Debug, Default)]
pub(crate) struct OnionDials {
    backoffs: BTreeMap<Service, OnionBackoff>,
    in_flight: BTreeSet<Service>,
}

#[derive(Debug)]
struct OnionBackoff {
    dialled: MonoMillis,
    /// The current backoff, before jitter.
    wait: Duration,
    /// Earliest time for the next dial.
    next: MonoMillis,
}

impl OnionDials {
    /// Starts a dial to `service` and returns true if the limits allow it.
    pub(in crate::links) fn request(&mut self, service: Service, now: MonoMillis) -> bool {
        // req: TOR-49
        if self.next(&service).is_none_or(|next| now < next) {
            return false;
        }
        if self.is_full() {
            return false;
        }
        if self.backoffs.len() >= REMEMBERED_MAX {
            let in_flight = &self.in_flight;
            self.backoffs.retain(|service, tries| in_flight.contains(service) || now < tries.next);
        }
        let wait = self.backoffs.get(&service).map_or(ONION_DIAL_INTERVAL, |tries| tries.wait);
        let next = now + ONION_DIAL_INTERVAL;
        self.backoffs.insert(service, OnionBackoff { dialled: now, wait, next });
        self.in_flight.insert(service);
        true
    }

    /// Returns the earliest time to dial `service`, or `None` while a dial is in flight.
    pub(crate) fn next(&self, service: &Service) -> Option<MonoMillis> {
        if self.in_flight.contains(service) {
            return None;
        }
        Some(self.backoffs.get(service).map_or(MonoMillis(0), |tries| tries.next))
    }

    /// Returns the number of dials in flight.
    pub(in crate::links) fn in_flight(&self) -> usize {
        self.in_flight.len()
    }

    /// Returns true if no further dial may start.
    pub(crate) fn is_full(&self) -> bool {
        self.in_flight() >= ONION_DIALS_IN_FLIGHT_MAX
    }

    /// Records that a dial has finished, successfully or not.
    pub(crate) fn ended(&mut self, service: &Service) {
        self.in_flight.remove(service);
    }

    /// Doubles the backoff after an unanswered dial or a protocol error.
    pub(crate) fn failed(&mut self, service: &Service, now: MonoMillis, entropy: &mut dyn Entropy) {
        let Some(tries) = self.backoffs.get_mut(service) else { return };
        tries.wait = Backoff::new(ONION_DIAL_INTERVAL, ONION_DIAL_WAIT_MAX).after(Some(tries.wait));
        let [random] = entropy::array::<1>(entropy);
        let less = tries.wait * u32::from(random) / (4 * 255);
        tries.next = tries.next.max(now + (tries.wait - less));
    }

    /// Resets the backoff after a link that closed without an error.
    pub(in crate::links) fn reset_backoff(&mut self, service: &Service) {
        if let Some(tries) = self.backoffs.get_mut(service) {
            tries.reset();
        }
    }

    /// Resets all backoffs after a Tor outage, which may have caused the failures.
    pub(in crate::links) fn reset_all_backoffs(&mut self) {
        self.backoffs.values_mut().for_each(OnionBackoff::reset);
    }
}

impl OnionBackoff {
    fn reset(&mut self) {
        self.wait = ONION_DIAL_INTERVAL;
        self.next = self.dialled + ONION_DIAL_INTERVAL;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Entropy source that repeats one byte.
    struct ConstantEntropy(u8);

    impl Entropy for ConstantEntropy {
        fn fill(&mut self, out: &mut [u8]) {
            out.fill(self.0);
        }
    }

    const ALICE: Service = [1; 32];

    fn at(seconds: u64) -> MonoMillis {
        MonoMillis(seconds * 1000)
    }

    /// Dials, fails immediately, and returns the backoff in seconds.
    fn fails(dials: &mut OnionDials, now: &mut u64, random: u8) -> u64 {
        assert!(dials.request(ALICE, at(*now)));
        dials.ended(&ALICE);
        dials.failed(&ALICE, at(*now), &mut ConstantEntropy(random));
        let waited = (0..).find(|waited| dials.next(&ALICE) <= Some(at(*now + waited)));
        let waited = waited.expect("some time");
        assert!(!dials.request(ALICE, MonoMillis(at(*now + waited).0 - 1000)));
        *now += waited;
        waited
    }

    // req: TOR-49
    #[test]
    fn a_service_is_dialled_less_and_less_often_while_nobody_answers() {
        let (mut dials, mut now) = (OnionDials::default(), 0);
        assert!(dials.request(ALICE, at(0)));
        assert!(!dials.request(ALICE, at(600)), "one at a time");
        dials.ended(&ALICE);
        assert!(!dials.request(ALICE, at(9)) && dials.request(ALICE, at(10)));
        let mut dials = OnionDials::default();
        let waits = [20, 40, 80, 160, 320, 640, 1280, 2560, 3600, 3600].map(|longest| {
            let waited = fails(&mut dials, &mut now, 0);
            assert_eq!(waited, longest);
            waited
        });
        assert_eq!(fails(&mut dials, &mut now, 255), waits[9] * 3 / 4, "up to a quarter less");
        dials.reset_backoff(&ALICE);
        assert_eq!(fails(&mut dials, &mut now, 255), 15);
        fails(&mut dials, &mut now, 0);
        dials.reset_all_backoffs();
        assert_eq!(fails(&mut dials, &mut now, 0), 20);
    }

    // req: TOR-60
    #[test]
    fn eight_services_are_dialled_at_a_time() {
        let mut dials = OnionDials::default();
        let begun = (0..20).filter(|number| dials.request([*number; 32], at(5))).count();
        assert_eq!((begun, dials.in_flight()), (8, 8));
        dials.ended(&[0; 32]);
        assert!(dials.request([99; 32], at(5)) && !dials.request([98; 32], at(5)));
    }

    #[test]
    fn service_table_is_bounded() {
        let mut dials = OnionDials::default();
        for number in 0..5000_u32 {
            let mut service = [0; 32];
            service[..4].copy_from_slice(&number.to_be_bytes());
            assert!(dials.request(service, at(u64::from(number) * 60)));
            dials.ended(&service);
        }
        assert!(dials.backoffs.len() <= REMEMBERED_MAX);
    }
}
