//! Decides when a node that has just started knows a group's members and timer.
//!
//! No relay or member announces the end of its news, so a pause has to count as that.

use core::time::Duration;
use std::collections::BTreeMap;

use tortalk_api::protocol::{RelayState, Response};
use tortalk_model::{IdentityKey, MonoMillis};

use crate::requests::PlanError;
use crate::{Driver, Engine};

/// A node that has just started gets this long to find the members on its network.
const DISCOVERY_TIME: Duration = Duration::from_secs(2);
/// The pause after which a relay or a member is taken to have no more news.
const QUIET_TIME: Duration = Duration::from_millis(300);

/// The groups that a client has asked about.
pub(crate) struct CatchingUp {
    started: MonoMillis,
    /// The last state that was seen of each, and since when.
    seen: BTreeMap<IdentityKey, (Progress, MonoMillis)>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
struct Progress {
    is_connected: bool,
    /// A change of the members or the settings adds a line too.
    newest_row: Option<u64>,
}

impl CatchingUp {
    pub(crate) const fn new(started: MonoMillis) -> Self {
        Self { started, seen: BTreeMap::new() }
    }
}

impl<D: Driver> Engine<D> {
    pub(crate) fn catch_up(&mut self, group: &str) -> Result<Response, PlanError> {
        self.views.record_fetch();
        let (id, now) = (self.resolve_group(group)?, self.driver.now().mono);
        let progress = Progress {
            is_connected: self.core.groups.get(&id).is_some_and(|group| self.is_connected(group)),
            newest_row: self.core.store.newest_entry(&id)?.map(|entry| entry.message.row),
        };
        let seen = self.catching_up.seen.entry(id).or_insert((progress, now));
        if seen.0 != progress {
            *seen = (progress, now);
        }
        let left = if progress.is_connected {
            QUIET_TIME.saturating_sub(now.since(seen.1))
        } else if self.has_usable_relay()? {
            DISCOVERY_TIME
        } else {
            DISCOVERY_TIME.saturating_sub(now.since(self.catching_up.started))
        };
        Ok(Response::CatchUp { wait_ms: left.as_millis() as u64 })
    }

    fn has_usable_relay(&self) -> Result<bool, PlanError> {
        let mut relays = self.driver.network_state(&self.core)?.own_relays;
        relays.extend(self.group_relays().into_iter().map(|one| one.relay));
        Ok(relays.iter().any(|one| matches!(one.state, RelayState::Connecting | RelayState::Up)))
    }
}
