//! Reports and switches Safety on behalf of clients.

use std::collections::BTreeMap;

use tortalk_engine::{Core, LinkPeer, QueryError, format_authority, stranger_name};
use tortalk_keys::relay::{Authority, RelayAddress};
use tortalk_mesh::Transport as LinkWay;
use tortalk_net::safety::SafetyStatus;
use tortalk_settings::{Change, Settings, Value};
use tortalk_store::StoreError;
use tortalk_tor::PortAddress;
use tortalk_tor::service::ServiceState;
use tortalk_tor::state::{self, Missing, State, TorInstance};

use super::NodeDriver;
use super::settings::{not_persisted, refused};
use crate::control::event::NodeEvent;
use crate::control::protocol::{
    ErrorKind, HeldUp, MissingTor, OnionServiceState, RelayState, RequestError, Response, Safety,
    TorLine, TorState, Unreached, Way, WayLine, WayTo, WhichTor,
};
use crate::discovery::networks::{Networks, TrustError};
use crate::node::interface_choice;

impl NodeDriver {
    /// Returns the state of Safety. If the store fails, the routes are omitted: that error is
    /// reported separately, and Safety must stay visible.
    pub(super) fn safety(&self, core: &mut Core) -> Safety {
        let shown = self.context.safety.status();
        Safety {
            // req: TOR-08
            on: shown.on,
            switching: self.context.safety.desired().on != shown.on,
            tor: tor_line(&shown.tor),
            ways: self.route_lines(core, &shown).unwrap_or_default(),
            networks: shown.networks,
            onion_service: match shown.onion_service {
                ServiceState::None => OnionServiceState::None,
                ServiceState::Announcing => OnionServiceState::Announcing,
                ServiceState::Up { .. } => OnionServiceState::Up,
            },
            // A Tor error says nothing about a node that does not use Tor now.
            last_error: shown.last_error.filter(|_| shown.on || shown.tor != State::Off),
        }
    }

    /// Switches Safety and persists the choice.
    pub(super) fn set_safety(&mut self, core: &mut Core, on: bool) -> Result<Response, QueryError> {
        // An unreadable file is reported below, when it cannot be written either.
        if on && let Ok(settings) = Settings::load(&self.settings_file()) {
            self.apply_tor_settings(&settings);
        }
        let change = Change::Set {
            section: "server".to_owned(),
            key: "safety_mode".to_owned(),
            value: Value::Flag(on),
        };
        let file = self.settings_file();
        let written = if on {
            self.unsaved.write_or_keep(change, &file)
        } else {
            self.unsaved.write(&change, &file)
        };
        match written {
            Ok(_) => self.request_safety(core, on),
            // Switching on takes effect even if the write fails.
            Err(error) if on => {
                self.request_safety(core, on);
                return Err(QueryError::Refused(not_persisted(&error)));
            }
            Err(error) => return Err(QueryError::Refused(refused(&error))),
        }
        Ok(self.safety_response(core))
    }

    /// Passes the user's choice to the components that open connections. Only a request leads here.
    // req: TOR-09
    pub(super) fn request_safety(&mut self, core: &mut Core, on: bool) {
        if self.context.safety.update_desired(|wanted| wanted.on = on) {
            self.active_settings.server.safety_mode = on;
        }
        self.emit_safety(core);
    }

    /// Trusts or distrusts an interface's current network, immediately and persistently.
    pub(super) fn trust(
        &mut self,
        core: &mut Core,
        interface: &str,
        yes: bool,
    ) -> Result<Response, QueryError> {
        let networks = match &self.context.networks {
            Some(networks) => networks.clone(),
            None if yes => return Err(offline()),
            // Starting the network first would announce this node on the network in question.
            None => {
                let network = &self.active_settings.network;
                Networks::scan(&interface_choice(network), &network.trusted)
            }
        };
        let kept = networks.trust(interface, yes).map_err(|error| {
            let kind = match error {
                TrustError::TooMany => ErrorKind::BadSetting,
                _ => ErrorKind::NoSuchNetwork,
            };
            QueryError::Refused(RequestError::new(kind, error.to_string()))
        })?;
        // Read the list directly, because the egress publishes the change slightly later.
        let now = networks.list().borrow().iter().map(Into::into).collect();
        if let Some(network) = kept {
            let active_settings = &mut self.active_settings.network.trusted;
            let change = if yes {
                if !active_settings.contains(&network) {
                    active_settings.push(network.clone());
                }
                Change::Trust(network)
            } else {
                active_settings.retain(|known| *known != network);
                Change::Distrust(network)
            };
            let written = self.unsaved.write_or_keep(change, &self.settings_file());
            written.map_err(|error| QueryError::Refused(not_persisted(&error)))?;
        }
        Ok(Response::Safety(Box::new(Safety { networks: now, ..self.safety(core) })))
    }

    pub(super) fn new_circuits(&mut self, core: &mut Core) -> Result<Response, QueryError> {
        if self.context.safety.is_offline() {
            return Err(offline());
        }
        self.context.safety.update_desired(|wanted| wanted.circuits += 1);
        Ok(self.safety_response(core))
    }

    pub(super) fn safety_response(&self, core: &mut Core) -> Response {
        Response::Safety(Box::new(self.safety(core)))
    }

    /// Emits a Safety event if the state has changed.
    pub(super) fn poll_safety(&mut self, core: &mut Core) {
        if self.context.safety.take_changed() {
            // The Tor that held a change back may have stopped.
            if self.tor_change_pending
                && let Ok(settings) = Settings::load(&self.settings_file())
            {
                self.apply_tor_settings(&settings);
            }
            self.emit_safety(core);
        }
    }

    fn emit_safety(&mut self, core: &mut Core) {
        let safety = self.safety(core);
        self.forget_outdated_relay_states(&safety);
        self.emit_event(NodeEvent::Safety(Box::new(safety)));
    }

    /// Lists the routes to our relays, to other connected relays, then to linked peers. Each peer
    /// appears once, with its most recent link.
    fn route_lines(
        &self,
        core: &mut Core,
        shown: &SafetyStatus,
    ) -> Result<Vec<WayLine>, StoreError> {
        let configured = self.context.own_relays.iter().map(|own| own.authority.clone());
        let adopted = self.adopted_relays(core)?;
        let own: Vec<_> = configured.chain(adopted.iter().map(RelayAddress::authority)).collect();
        let relays = self.own_relays(core)?.into_iter().zip(&own);
        let mut lines: Vec<WayLine> = relays
            .map(|(relay, authority)| WayLine {
                what: WayTo::Relay,
                way: self.relay_route(shown, authority, relay.reason),
                name: relay.url,
                up: matches!(relay.state, RelayState::Up | RelayState::Full),
            })
            .collect();
        for (relay, &way) in shown.relays.iter().filter(|(relay, _)| !own.contains(relay)) {
            let name = format_authority(relay);
            lines.push(WayLine { what: WayTo::OtherRelay, name, way, up: true });
        }
        let linked: BTreeMap<_, _> =
            core.links().map(|to| (to.identity, self.link_route(to))).collect();
        for (identity, way) in linked {
            let (what, name) = match core.contact_name(&identity)? {
                Some(name) => (WayTo::Contact, name),
                None => (WayTo::Neighbour, stranger_name(&identity)),
            };
            lines.push(WayLine { what, name, way, up: true });
        }
        Ok(lines)
    }

    /// Returns the route of a relay's open connections, or else the one that the next would take.
    fn relay_route(
        &self,
        shown: &SafetyStatus,
        relay: &Authority,
        reason: Option<Unreached>,
    ) -> Way {
        match &self.context.links {
            // A relay without TLS is not dialled at all.
            _ if reason == Some(Unreached::InTheClear) => Way::None,
            Some(links) if !shown.relays.contains_key(relay) => links.egress().planned_route(relay),
            _ => shown.route_to(relay),
        }
    }

    fn link_route(&self, link: &LinkPeer) -> Way {
        match (link.way, &self.context.links) {
            (LinkWay::Onion | LinkWay::Invite, _) => Way::Onion,
            (LinkWay::Address(at) | LinkWay::Tunnel(at) | LinkWay::Pool(at), Some(links)) => {
                links.egress().link_route(&at)
            }
            (LinkWay::Address(_) | LinkWay::Tunnel(_) | LinkWay::Pool(_), None)
            | (LinkWay::Punched(_), _) => Way::Direct,
        }
    }
}

fn offline() -> QueryError {
    let message = "this request needs the network: start torTalk with `tortalk run`";
    QueryError::Refused(RequestError::new(ErrorKind::Offline, message))
}

pub(crate) fn tor_line(tor: &State) -> TorLine {
    let line = |state| TorLine { state, ..TorLine::default() };
    match tor {
        State::Off => line(TorState::Off),
        State::Looking => line(TorState::Looking),
        State::Starting { percent, held_up } => {
            let line = TorLine { percent: Some(*percent), ..line(TorState::Starting) };
            match held_up {
                Some(held_up) => with_stall_reason(line, held_up),
                None => line,
            }
        }
        // req: TOR-26
        State::Working { which: TorInstance::Private } => {
            TorLine { which: Some(WhichTor::Private), ..line(TorState::Working) }
        }
        State::Working { which: TorInstance::Running { socks, control } } => TorLine {
            which: Some(WhichTor::Running),
            socks: Some(port(socks)),
            control: Some(*control),
            ..line(TorState::Working)
        },
        State::Missing(missing) => with_missing(line(TorState::Missing), missing),
        _ => line(TorState::Other),
    }
}

fn with_stall_reason(line: TorLine, held_up: &state::StallReason) -> TorLine {
    let held = |held_up, line| TorLine { held_up: Some(held_up), ..line };
    match held_up {
        state::StallReason::Clock { seconds_ahead } => {
            held(HeldUp::Clock, TorLine { clock_ahead_s: *seconds_ahead, ..line })
        }
        state::StallReason::NoNetwork => held(HeldUp::NoNetwork, line),
        state::StallReason::Blocked => held(HeldUp::Blocked, line),
        state::StallReason::Transport { name } => {
            held(HeldUp::Transport, TorLine { transport: Some(name.clone()), ..line })
        }
        state::StallReason::Unproved { socks } => {
            held(HeldUp::Unproved, TorLine { socks: Some(port(socks)), ..line })
        }
        state::StallReason::Stalled { said } => {
            held(HeldUp::Stalled, TorLine { said: Some(said.clone()), ..line })
        }
        _ => held(HeldUp::Other, line),
    }
}

fn with_missing(line: TorLine, missing: &Missing) -> TorLine {
    let (why, socks, said) = match missing {
        Missing::NotInstalled => (MissingTor::NotInstalled, None, None),
        Missing::NotTor { socks } => (MissingTor::NotTor, Some(port(socks)), None),
        Missing::NotRunning { socks } => (MissingTor::NotRunning, Some(port(socks)), None),
        Missing::SystemTorNotRunning => (MissingTor::NotRunning, None, None),
        Missing::DoesNotStart { said } => (MissingTor::DoesNotStart, None, Some(said.clone())),
        Missing::FolderInUse => (MissingTor::FolderInUse, None, None),
        Missing::Settings { said } => (MissingTor::Settings, None, Some(said.clone())),
        Missing::TooOld { version } => (MissingTor::TooOld, None, Some(version.clone())),
        _ => (MissingTor::Other, None, None),
    };
    TorLine { missing: Some(why), socks, said, ..line }
}

fn port(address: &PortAddress) -> String {
    match address {
        PortAddress::Tcp(address) => address.to_string(),
        PortAddress::Unix(path) => path.display().to_string(),
    }
}
