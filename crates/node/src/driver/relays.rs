//! Connects the state machine to relay connections and to the configured relays.

use tortalk_engine::{Core, format_relay_address, relay_state};
use tortalk_keys::relay::{Authority, RelayAddress, RelayHost};
use tortalk_mesh::Read as _;
use tortalk_mesh::relay_io::RelayDown;
use tortalk_model::limits::INVITE_RELAYS_MAX;
use tortalk_model::{RelayKey, UnixMillis};
use tortalk_net::relays::{OwnRelay, RelayConnState, Relays, has_onion, own_relays};
use tortalk_settings::{RelayUrl, SETTINGS_FILE, Settings};
use tortalk_store::StoreError;

use super::NodeDriver;
use crate::control::event::NodeEvent;
use crate::control::protocol::{
    ContactRelay, NetworkLine, RelayLine, RelayOperator, RelayState, Safety, TorState, Unreached,
    Way,
};

/// Relays whose last state is remembered. Contacts choose their relays, so this is bounded.
const RELAY_STATES_MAX: usize = 1024;

/// The state that decides how a relay is reached.
pub(crate) type Routing = (bool, TorState, Vec<NetworkLine>);

impl NodeDriver {
    /// Forgets the last result for each relay that is not in use, if its route may have changed.
    pub(super) fn forget_outdated_relay_states(&mut self, safety: &Safety) {
        let routing = (safety.on, safety.tor.state, safety.networks.clone());
        if self.context.routing.replace(routing) == self.context.routing {
            return;
        }
        let (relays, states) = (&self.context.relays, &mut self.context.relay_states);
        let before = states.len();
        states.retain(|key, _| relays.as_ref().is_some_and(|all| all.condition(key).is_some()));
        if states.len() < before {
            self.emit_event(NodeEvent::ContactRelay {});
        }
    }

    /// Disconnects all relays before the state machine is rebuilt.
    pub(super) fn drop_relay_connections(&mut self) {
        if let Some(relays) = &mut self.context.relays {
            relays.disconnect_all();
        }
        let own = self.context.own_relays.iter_mut();
        let up = own.filter(|own| own.told == Some(RelayState::Up));
        let news: Vec<_> =
            up.filter_map(|own| state_change_event(own, RelayState::Connecting, None)).collect();
        news.into_iter().for_each(|event| self.emit_event(event));
    }

    /// Records a relay's state and returns the event for it, or `None` if nothing changed.
    pub(super) fn update_relay_state(
        &mut self,
        core: &Core,
        relay: &RelayKey,
        state: RelayState,
    ) -> Option<NodeEvent> {
        let states = &mut self.context.relay_states;
        if states.len() >= RELAY_STATES_MAX && !states.contains_key(relay) {
            states.pop_first();
        }
        let changed = states.insert(*relay, state) != Some(state);
        let Some(index) = self.context.own_relays.iter().position(|own| own.key == Some(*relay))
        else {
            return changed.then_some(NodeEvent::ContactRelay {});
        };
        let reason = self.reason(core, &self.context.own_relays[index].authority);
        state_change_event(&mut self.context.own_relays[index], state, reason)
    }

    /// One of a contact's relays, with the result of the last attempt to connect to it.
    pub(super) fn contact_relay(&self, core: &Core, relay: &RelayAddress) -> ContactRelay {
        // A relay that refuses us a mailbox still takes deposits for the contact.
        let state = self.context.relay_states.get(&relay.key());
        let state =
            state.map(|&state| if state == RelayState::Full { RelayState::Up } else { state });
        let state = state
            .or_else(|| self.is_beyond_tor(&relay.authority()).then_some(RelayState::Unreachable));
        let failed = state.is_some_and(|state| state != RelayState::Up);
        // The attempt may have gone to another address of that relay, such as our own for it.
        let tried = self.context.relays.as_ref().and_then(|all| all.address_in_use(&relay.key()));
        let relay = tried.filter(|_| failed).unwrap_or(relay);
        let reason = self.reason(core, &relay.authority()).filter(|_| failed);
        ContactRelay::new(format_relay_address(relay), state, reason)
    }

    /// Returns a configured relay's URL as written in the settings.
    pub(super) fn own_relay_url(&self, relay: &RelayKey) -> Option<String> {
        let own = self.context.own_relays.iter().find(|own| own.key == Some(*relay))?;
        Some(own.url.to_string())
    }

    /// Returns the newly configured relays that have worked for an invite or link, with their keys.
    /// Asking for such a key again would fail under a self-signed certificate.
    pub(super) fn keys_of_adopted(
        &self,
        core: &Core,
        settings: &Settings,
    ) -> Result<Vec<(RelayUrl, RelayKey)>, StoreError> {
        let (mut adopted, registered) = (self.adopted_relays(core)?, core.store().own_relays()?);
        adopted.extend(core.group_relays().map(|one| one.address.clone()));
        adopted.retain(|relay| {
            let state = self.context.relays.as_ref().and_then(|all| all.condition(&relay.key()));
            registered.iter().any(|mailbox| mailbox.relay == relay.key())
                && !matches!(state, Some(RelayConnState::Down(RelayDown::OtherKey)))
        });
        let with_key = |own: OwnRelay| {
            let same = adopted.iter().find(|relay| relay.authority() == own.authority)?;
            own.key.is_none().then(|| (own.url, same.key()))
        };
        Ok(own_relays(settings).into_iter().filter_map(with_key).collect())
    }

    /// Applies a changed relay list. New relays without a configured key are asked for it. Removed
    /// relays are disconnected at the next check.
    pub(super) fn change_own_relays(&mut self, settings: &Settings) {
        let mut old = core::mem::take(&mut self.context.own_relays);
        // A relay whose `insecure` was corrected is asked anew.
        let insecure = |of: &Settings, own: &OwnRelay| {
            of.relays.iter().find(|relay| relay.url == own.url).map(|relay| relay.insecure)
        };
        old.retain(|own| {
            (insecure(&self.active_settings, own), insecure(settings, own))
                != (Some(false), Some(true))
        });
        let known = |relay: OwnRelay| {
            let before = old.iter().find(|old| old.url == relay.url && old.key == relay.key);
            before.cloned().unwrap_or(relay)
        };
        self.context.own_relays = own_relays(settings).into_iter().map(known).collect();
        if let Some(links) = &self.context.links {
            let _runtime = self.context.runtime.enter();
            links.egress().set_has_onion_relay(has_onion(&self.context.own_relays));
            let is_removed =
                |old: &&OwnRelay| self.context.own_relays.iter().all(|own| own.url != old.url);
            for relay in old.iter().filter(is_removed) {
                links.egress().clear_relay_error(&relay.authority);
            }
        }
        if let Some(relays) = &mut self.context.relays {
            relays.update_tls_policies(settings);
            relays.retry_refused();
            let file = self.profile.dir().join(SETTINGS_FILE);
            // The first call ends the attempts for corrected relays.
            relays.pin(&old, &file);
            relays.pin(&self.context.own_relays, &file);
        }
    }

    /// Returns the configured relays that would fit in an invite besides `named` but are not in it.
    pub(super) fn relays_omitted_from_invite(&self, named: &[RelayAddress]) -> Vec<String> {
        let is_named = |own: &&OwnRelay| named.iter().any(|relay| Some(relay.key()) == own.key);
        let own = &self.context.own_relays;
        let room = INVITE_RELAYS_MAX.saturating_sub(own.iter().filter(is_named).count());
        let left_out = own.iter().filter(|own| !is_named(own));
        left_out.take(room).map(|own| own.url.to_string()).collect()
    }

    /// Records the result of fetching the key of one of our relays.
    pub(super) fn on_relay_key(
        &mut self,
        core: &Core,
        authority: &Authority,
        learned: Result<RelayAddress, RelayDown>,
    ) {
        let reason = self.reason(core, authority);
        let mut own = self.context.own_relays.iter_mut();
        let Some(own) = own.find(|own| own.authority == *authority) else { return };
        match learned {
            Ok(address) => (own.key, own.trouble) = (Some(address.key()), None),
            Err(why) => {
                own.trouble = Some(why);
                if let Some(event) =
                    state_change_event(own, state_of(RelayConnState::Down(why)), reason)
                {
                    self.emit_event(event);
                }
            }
        }
    }

    /// Returns the reason a relay is unreachable or unused, if known.
    fn reason(&self, core: &Core, relay: &Authority) -> Option<Unreached> {
        if self.is_beyond_tor(relay) {
            return Some(Unreached::PrivateAddress);
        }
        self.context.relays.as_ref()?.reason(relay, self.median_peer_time(core))
    }

    /// Returns true for a private address that Safety sends to Tor. Tor can take minutes to give up
    /// on one, and the relay must not be shown as connecting meanwhile.
    // req: TOR-66
    fn is_beyond_tor(&self, relay: &Authority) -> bool {
        let route = self.context.links.as_ref().map(|links| links.egress().planned_route(relay));
        route == Some(Way::None) && matches!(relay.host(), RelayHost::Name(_))
    }

    /// Returns the login page of a captive portal that blocks one of the configured relays.
    pub(super) fn login_page(&self) -> Option<String> {
        let relays = self.context.relays.as_ref()?;
        self.context.own_relays.iter().find_map(|own| relays.login_page(&own.authority))
    }

    /// Returns the adopted relays that are not configured too. The state machine drops the others
    /// only once the configured relay has presented its key.
    ///
    /// Invites can give several keys for one address, as when the relay was set up again. The one
    /// that the relay has not contradicted stands for the address.
    pub(super) fn adopted_relays(&self, core: &Core) -> Result<Vec<RelayAddress>, StoreError> {
        let mut adopted = core.store().adopted_relays()?;
        let configured = &self.context.own_relays;
        adopted.retain(|relay| configured.iter().all(|own| own.authority != relay.authority()));
        let rank = |relay: &RelayAddress| match self
            .context
            .relays
            .as_ref()
            .and_then(|relays| relays.condition(&relay.key()))
        {
            Some(RelayConnState::Up) => 0,
            Some(RelayConnState::Down(RelayDown::OtherKey)) => 2,
            _ => 1,
        };
        let mut distinct: Vec<RelayAddress> = Vec::new();
        for relay in adopted {
            match distinct.iter_mut().find(|other| other.authority() == relay.authority()) {
                Some(other) if rank(&relay) < rank(other) => *other = relay,
                Some(_) => {}
                None => distinct.push(relay),
            }
        }
        Ok(distinct)
    }

    /// Returns the published details of the configured and the adopted relays.
    pub(super) fn relay_operators(&self, core: &Core) -> Result<Vec<RelayOperator>, StoreError> {
        let Some(relays) = &self.context.relays else { return Ok(Vec::new()) };
        let own = self.context.own_relays.iter();
        let own = own.map(|own| (own.url.to_string(), own.authority.clone()));
        let adopted = self.adopted_relays(core)?;
        let adopted = adopted.iter().map(|relay| (format_relay_address(relay), relay.authority()));
        Ok(own.chain(adopted).filter_map(|(url, at)| relays.operator(url, &at)).collect())
    }

    /// Returns the median time of connected peers and relays, or `None` if there are none.
    fn median_peer_time(&self, core: &Core) -> Option<UnixMillis> {
        let now = self.context.clock.now();
        let mut offsets: Vec<i64> = core.clock_offsets(now).into_iter().map(|(_, ms)| ms).collect();
        offsets.sort_unstable();
        let middle = offsets.get(offsets.len() / 2)?;
        Some(UnixMillis(now.wall.0.saturating_add_signed(*middle)))
    }

    /// Returns the state of the configured relays, followed by those adopted from invites.
    pub(super) fn own_relays(&self, core: &Core) -> Result<Vec<RelayLine>, StoreError> {
        let relays = self.context.relays.as_ref();
        let set = self.context.own_relays.iter().map(|own| {
            let in_use = own.key.and_then(|key| relays?.address_in_use(&key));
            let (state, reason) = match in_use {
                Some(address) if address.authority() != own.authority => {
                    (RelayState::Unreachable, Some(Unreached::Standby))
                }
                _ => (
                    self.host_state(core, &own.authority, own.key, own.trouble),
                    self.reason(core, &own.authority),
                ),
            };
            RelayLine { url: own.url.to_string(), state, reason, adopted: false }
        });
        let adopted = self.adopted_relays(core)?;
        let adopted =
            adopted.iter().map(|relay| RelayLine { adopted: true, ..self.relay_line(core, relay) });
        Ok(set.chain(adopted).collect())
    }

    /// Returns the state of a relay that has a mailbox of ours, but is not in the settings.
    pub(super) fn relay_line(&self, core: &Core, relay: &RelayAddress) -> RelayLine {
        RelayLine {
            url: format_relay_address(relay),
            state: self.host_state(core, &relay.authority(), Some(relay.key()), None),
            reason: self.reason(core, &relay.authority()),
            adopted: false,
        }
    }

    fn host_state(
        &self,
        core: &Core,
        at: &Authority,
        key: Option<RelayKey>,
        trouble: Option<RelayDown>,
    ) -> RelayState {
        let relays = self.context.relays.as_ref();
        let is_unconfirmed = |(key, relays): (RelayKey, &Relays)| relays.is_unconfirmed(&key);
        let known = key.and_then(|key| relays?.condition(&key));
        let unknown = trouble.map_or(RelayConnState::Connecting, RelayConnState::Down);
        match state_of(known.unwrap_or(unknown)) {
            RelayState::Up if key.is_some_and(|key| core.mesh().is_full(&key)) => RelayState::Full,
            RelayState::Up if key.zip(relays).is_some_and(is_unconfirmed) => RelayState::Connecting,
            RelayState::Connecting if self.is_beyond_tor(at) => RelayState::Unreachable,
            state => state,
        }
    }
}

/// Returns the event for one of our relays, or `None` if this state was already reported.
fn state_change_event(
    own: &mut OwnRelay,
    state: RelayState,
    reason: Option<Unreached>,
) -> Option<NodeEvent> {
    if own.told.replace(state) == Some(state) {
        return None;
    }
    let url = own.url.to_string();
    Some(match state {
        RelayState::Up => NodeEvent::RelayUp { url },
        state => NodeEvent::RelayDown { url, state, reason },
    })
}

const fn state_of(condition: RelayConnState) -> RelayState {
    match condition {
        RelayConnState::Connecting => RelayState::Connecting,
        RelayConnState::Up => RelayState::Up,
        RelayConnState::Down(why) => relay_state(why),
    }
}
