//! Slots that limit concurrent streams.

use std::sync::{Arc, Mutex, PoisonError};

use tokio::sync::{OwnedSemaphorePermit, Semaphore};

use crate::rules::connections::Connections;
use crate::rules::origin::{Origin, onion_share};

/// The limit on concurrent streams of one kind (RLY-64).
pub(super) struct StreamSlots {
    all: Arc<Semaphore>,
    /// The slots available to clients of the relay's onion service.
    onion: Arc<Semaphore>,
}

/// A stream slot, released on drop.
pub(super) struct StreamSlot {
    _all: OwnedSemaphorePermit,
    _onion: Option<OwnedSemaphorePermit>,
}

impl StreamSlots {
    pub(super) fn new(max: usize) -> Self {
        let places = |count| Arc::new(Semaphore::new(count));
        Self { all: places(max), onion: places(onion_share(max as u64) as usize) }
    }

    /// Takes a slot, if one is available to this origin.
    pub(super) fn take(&self, origin: Origin) -> Option<StreamSlot> {
        let one_of = |places: &Arc<Semaphore>| Arc::clone(places).try_acquire_owned().ok();
        let mut onion = None;
        // req: RLY-73
        if matches!(origin, Origin::Circuit(_)) {
            onion = Some(one_of(&self.onion)?);
        }
        Some(StreamSlot { _all: one_of(&self.all)?, _onion: onion })
    }
}

/// A limit on concurrent streams or connections, in total and per source.
pub(crate) struct SourceSlots(Arc<Mutex<Connections>>);

/// One of the [`SourceSlots`], released on drop.
pub(crate) struct SourceSlot {
    counted: Arc<Mutex<Connections>>,
    origin: Origin,
}

impl SourceSlots {
    pub(crate) fn new(max: usize, max_per_source: usize) -> Self {
        Self(Arc::new(Mutex::new(Connections::new(max, max_per_source))))
    }

    /// Takes a slot, if one is available to this origin.
    pub(crate) fn take(&self, origin: Origin) -> Option<SourceSlot> {
        let is_free = self.0.lock().unwrap_or_else(PoisonError::into_inner).open(origin);
        is_free.then(|| SourceSlot { counted: Arc::clone(&self.0), origin })
    }
}

impl Drop for SourceSlot {
    fn drop(&mut self) {
        self.counted.lock().unwrap_or_else(PoisonError::into_inner).close(self.origin);
    }
}

#[cfg(test)]
mod tests {
    use std::net::IpAddr;

    use super::*;

    // req: RLY-73
    #[test]
    fn circuits_leave_a_quarter_to_addresses() {
        let circuit = Origin::from_line(b"PROXY TCP6 ::1 ::1 1 1\r\n").expect("a circuit");
        let address = Origin::Address(IpAddr::from([192, 0, 2, 1]).into());
        let places = StreamSlots::new(8);
        let mut taken: Vec<StreamSlot> = (0..9).map_while(|_| places.take(circuit)).collect();
        assert_eq!(taken.len(), 6);
        let others: Vec<StreamSlot> = (0..9).map_while(|_| places.take(address)).collect();
        assert_eq!(others.len(), 2);
        taken.pop();
        assert!(places.take(circuit).is_some(), "an end makes room");
    }
}
