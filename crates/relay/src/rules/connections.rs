//! Connection limits.

use std::collections::BTreeMap;

use super::origin::{Origin, Source, onion_share};

/// Counts connections, in total and per source (RLY-58).
#[derive(Debug)]
pub struct Connections {
    max: usize,
    max_per_source: usize,
    open: usize,
    /// Number of connections over the relay's onion service.
    onion: usize,
    addresses: BTreeMap<Source, usize>,
    circuits: BTreeMap<Source, usize>,
}

impl Connections {
    /// Creates a counter with no open connections.
    pub const fn new(max: usize, max_per_source: usize) -> Self {
        Self {
            max,
            max_per_source,
            open: 0,
            onion: 0,
            addresses: BTreeMap::new(),
            circuits: BTreeMap::new(),
        }
    }

    /// Counts a new connection if the limits allow it. Returns false otherwise.
    pub fn open(&mut self, origin: Origin) -> bool {
        // req: RLY-58
        if self.open >= self.max {
            return false;
        }
        let is_onion = matches!(origin, Origin::Circuit(_));
        // req: RLY-73
        if is_onion && self.onion as u64 >= onion_share(self.max as u64) {
            return false;
        }
        let max_per_source = self.max_per_source;
        if let Some((sources, source)) = self.table_for(origin) {
            let count = sources.get(&source).copied().unwrap_or(0);
            // req: RLY-58
            if count >= max_per_source {
                return false;
            }
            sources.insert(source, count + 1);
        }
        self.open += 1;
        self.onion += usize::from(is_onion);
        true
    }

    /// Returns true if this origin has as many connections as one address may.
    pub(crate) fn is_source_full(&mut self, origin: Origin) -> bool {
        let max = self.max_per_source;
        self.table_for(origin).is_some_and(|(sources, source)| sources.get(&source) >= Some(&max))
    }

    /// Records the end of a counted connection.
    pub fn close(&mut self, origin: Origin) {
        self.open = self.open.saturating_sub(1);
        if matches!(origin, Origin::Circuit(_)) {
            self.onion = self.onion.saturating_sub(1);
        }
        if let Some((sources, source)) = self.table_for(origin)
            && let Some(count) = sources.get_mut(&source)
        {
            *count -= 1;
            if *count == 0 {
                sources.remove(&source);
            }
        }
    }

    /// Returns the table and key under which an origin is counted. A shared source has none.
    const fn table_for(
        &mut self,
        origin: Origin,
    ) -> Option<(&mut BTreeMap<Source, usize>, Source)> {
        match origin {
            Origin::Shared => None,
            Origin::Address(source) => Some((&mut self.addresses, source)),
            // req: RLY-72
            Origin::Circuit(circuit) => Some((&mut self.circuits, circuit)),
        }
    }

    /// Returns the number of open connections.
    pub const fn count(&self) -> usize {
        self.open
    }
}

#[cfg(test)]
mod tests {
    use std::net::IpAddr;

    use super::*;

    // req: RLY-58
    #[test]
    fn both_limits_apply_and_closing_frees_a_slot() {
        let source = |last: u8| Origin::Address(IpAddr::from([192, 0, 2, last]).into());
        let mut connections = Connections::new(3, 2);
        assert!(connections.open(source(1)));
        assert!(connections.open(source(1)));
        assert!(!connections.open(source(1)), "the third of one source");
        assert!(connections.open(Origin::Shared), "a shared source has no limit of its own");
        assert!(!connections.open(source(2)), "the fourth in all");
        connections.close(source(1));
        assert!(connections.open(source(2)));
        connections.close(source(1));
        connections.close(source(2));
        connections.close(Origin::Shared);
        assert_eq!(connections.count(), 0);
        assert!(connections.addresses.is_empty(), "nothing is kept of those that left");
    }

    // req: RLY-72, RLY-73
    #[test]
    fn circuits_count_one_by_one_and_leave_a_quarter_to_addresses() {
        let circuit = |id: u8| {
            let line = format!("PROXY TCP6 fc00:dead:beef:4dad::0:{id:x} ::1 {id} 8443\r\n");
            Origin::from_line(line.as_bytes()).expect("a circuit")
        };
        let mut connections = Connections::new(8, 2);
        for id in 1..4 {
            assert!(connections.open(circuit(id)) && connections.open(circuit(id)));
            assert!(!connections.open(circuit(id)), "the third of one circuit");
        }
        assert!(!connections.open(circuit(9)), "the seventh of the onion service");
        let address = |last: u8| Origin::Address(IpAddr::from([192, 0, 2, last]).into());
        assert!(connections.open(address(1)) && connections.open(address(2)));
        connections.close(circuit(1));
        assert!(connections.open(circuit(9)));
        for origin in [1, 2, 2, 3, 3, 9].map(circuit).into_iter().chain([1, 2].map(address)) {
            connections.close(origin);
        }
        assert_eq!((connections.count(), connections.onion), (0, 0));
        assert!(connections.circuits.is_empty(), "nothing is kept of those that left");
    }
}
