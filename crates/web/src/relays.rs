//! The page's relays: connecting, reconnecting, and pinning the keys of the user's own.

pub(crate) mod channel;
mod lanes;
mod session;

use core::time::Duration;
use std::collections::BTreeMap;

use tortalk_api::event::{EventLine, NodeEvent};
use tortalk_api::protocol::{RelayState, Unreached};
use tortalk_engine::{EngineInput, relay_state};
use tortalk_keys::relay::Authority;
use tortalk_mesh::relay_io::RelayDown;
use tortalk_mesh::{RelayAction, RelayInput};
use tortalk_model::{MailboxKey, MonoMillis, RelayKey};
use tortalk_profile::entropy::OsEntropy;
use tortalk_relay_client::{LaneRouter, ReconnectBackoff, Timing, explain};
use tortalk_rpc::admission::RefusalReason;

use crate::driver::Inputs;
use crate::io::Io;
use crate::push::Subscriptions;
use crate::settings::SettingsFile;
use crate::{Output, SocketId};
use channel::Channel;
use lanes::Lanes;
use session::Session;

/// Relays whose last state is remembered. Contacts choose their relays, so this is bounded.
const STATES_MAX: usize = 256;

pub(crate) struct Relays {
    io: Io,
    /// The relays that the engine wants, and those whose key is still to be fetched.
    connections: Vec<Connection>,
    states: BTreeMap<Vec<u8>, RelayState>,
    pub(crate) subscriptions: Subscriptions,
    pub(crate) router: LaneRouter,
}

struct Connection {
    authority: Authority,
    /// `None` while the key is fetched on first use.
    key: Option<RelayKey>,
    /// The open connections, and the start of the first.
    lanes: Option<(Lanes, MonoMillis)>,
    backoff: ReconnectBackoff,
    /// The earliest time for the next attempt.
    not_before: MonoMillis,
    /// The reason for which the relay refused the last session as a whole.
    refusal: Option<RefusalReason>,
}

impl Relays {
    pub(crate) fn new(io: &Io) -> Self {
        Self {
            io: io.clone(),
            connections: Vec::new(),
            states: BTreeMap::new(),
            subscriptions: Subscriptions::new(),
            router: LaneRouter::default(),
        }
    }

    pub(crate) fn state(&self, authority: &Authority) -> Option<RelayState> {
        self.states.get(&authority.to_bytes()).copied()
    }

    /// Returns a session with a relay that has proved its key.
    pub(crate) fn session(&self, authority: &Authority) -> Option<&Session> {
        self.lanes(authority)?.main()
    }

    fn lanes(&self, authority: &Authority) -> Option<&Lanes> {
        let known = self.connections.iter().filter(|known| known.authority == *authority);
        known.filter_map(|known| Some(&known.lanes.as_ref()?.0)).find(|lanes| lanes.is_up())
    }

    /// Returns the reason that a relay has given for not serving us.
    pub(crate) fn refusal(&self, authority: &Authority) -> Option<Unreached> {
        explain(match self.lanes(authority) {
            Some(lanes) => lanes.all().find_map(Session::refusal)?,
            None => self.connections.iter().find(|known| known.authority == *authority)?.refusal?,
        })
    }

    pub(crate) fn test_push(&mut self, mailbox: &MailboxKey) {
        let open = self.connections.iter_mut().filter_map(|known| known.lanes.as_mut());
        open.flat_map(|(lanes, _)| lanes.all_mut()).for_each(|session| session.test_push(mailbox));
    }

    /// Returns true if the state has changed.
    pub(crate) fn record_state(&mut self, key: &RelayKey, state: RelayState) -> bool {
        let connection = self.connections.iter().find(|connection| connection.key == Some(*key));
        let authority = connection.map(|connection| connection.authority.clone());
        authority.is_some_and(|authority| self.set_state(&authority, state))
    }

    fn set_state(&mut self, authority: &Authority, state: RelayState) -> bool {
        if self.states.len() >= STATES_MAX {
            self.states.pop_first();
        }
        self.states.insert(authority.to_bytes(), state) != Some(state)
    }

    pub(crate) fn wake(&mut self) {
        for connection in &mut self.connections {
            connection.backoff.reset();
            connection.not_before = MonoMillis(0);
        }
    }

    pub(crate) fn disconnect_all(&mut self) {
        self.connections.retain(|connection| connection.key.is_none());
        self.states.retain(|_, state| *state != RelayState::Up);
    }

    pub(crate) fn apply(&mut self, action: RelayAction) {
        let key = Some(match &action {
            RelayAction::Connect { address, .. } => address.key(),
            RelayAction::Disconnect(relay)
            | RelayAction::Deposit { relay, .. }
            | RelayAction::Pull { relay, .. }
            | RelayAction::Prove { relay, .. }
            | RelayAction::Ack { relay, .. }
            | RelayAction::StopPull { relay, .. }
            | RelayAction::PutCard { relay, .. }
            | RelayAction::GetCard { relay, .. }
            | RelayAction::Purge { relay, .. } => *relay,
        });
        let known = self.connections.iter_mut().find(|connection| connection.key == key);
        match (action, known) {
            (RelayAction::Connect { address, .. }, Some(known))
                if known.authority == address.authority() => {}
            (RelayAction::Connect { address, .. }, _) => {
                self.connections.retain(|connection| connection.key != key);
                self.connections.push(Connection::new(address.authority(), key));
            }
            (RelayAction::Disconnect(_), _) => {
                self.connections.retain(|connection| connection.key != key)
            }
            (action, Some(Connection { lanes: Some((lanes, _)), .. })) => {
                let lane = self.router.lane(&action);
                lanes.apply(lane, action, self.io.now().mono, &self.subscriptions);
            }
            _ => {}
        }
    }

    pub(crate) fn poll(&mut self, settings: &SettingsFile, inputs: &mut Inputs) {
        let unpinned = || settings.relays.iter().filter(|own| own.address.is_none());
        self.connections.retain(|known| {
            known.key.is_some() || unpinned().any(|own| own.authority == known.authority)
        });
        for own in unpinned() {
            let is_asked =
                |known: &Connection| known.key.is_none() && known.authority == own.authority;
            if !self.connections.iter().any(is_asked) {
                self.connections.push(Connection::new(own.authority.clone(), None));
            }
        }
        let now = self.io.now().mono;
        for index in 0..self.connections.len() {
            let Connection { authority, key, lanes, not_before, .. } = &mut self.connections[index];
            let code = settings.invite_code(authority);
            let open = || {
                let channel = Channel::open(&self.io, authority.clone(), *key, settings)?;
                Ok(Session::new(channel, code.cloned()))
            };
            let result = match lanes {
                Some((lanes, _)) => {
                    let mut is_worth_retrying = false;
                    for session in lanes.all_mut().filter(|it| it.invite_code.as_ref() != code) {
                        session.invite_code = code.cloned();
                        is_worth_retrying |= session.refusal().is_some();
                    }
                    // The engine waits a long time after a refusal, but not after a reconnection.
                    if is_worth_retrying {
                        Err(RelayDown::Unreachable)
                    } else {
                        lanes.poll(now, &self.subscriptions, open)
                    }
                }
                None if now >= *not_before => open().map(|first| {
                    *lanes = Some((Lanes::new(first), now));
                    Vec::new()
                }),
                None => Ok(Vec::new()),
            };
            self.report(index, result, 0, inputs);
        }
    }

    pub(crate) fn on_message(
        &mut self,
        socket: SocketId,
        bytes: Option<&[u8]>,
        settings: &mut SettingsFile,
        inputs: &mut Inputs,
    ) {
        let now = self.io.now().mono;
        for index in 0..self.connections.len() {
            let Connection { authority, key, lanes, .. } = &mut self.connections[index];
            let Some((lanes, _)) = lanes else { continue };
            let mut result = lanes.on_message(socket, bytes, now, &self.subscriptions);
            // The engine has not asked for this connection, which only fetches the key.
            if let (None, Ok([RelayInput::Up { relay, .. }])) = (*key, result.as_deref()) {
                let own = settings.relays.iter().find(|own| own.authority == *authority);
                let url = own.map(|own| own.url.clone());
                let pinned = url.map(|url| settings.pin(&url, relay));
                result =
                    pinned.and_then(Result::ok).map(|()| Vec::new()).ok_or(RelayDown::Protocol);
            }
            let news = lanes.all_mut().map(|session| core::mem::take(&mut session.has_push_news));
            if news.fold(false, |any, has_news| any | has_news) {
                self.announce_change();
            }
            self.report(index, result, bytes.map_or(0, <[u8]>::len), inputs);
        }
    }

    fn report(
        &mut self,
        index: usize,
        result: Result<Vec<RelayInput>, RelayDown>,
        weight: usize,
        inputs: &mut Inputs,
    ) {
        match result {
            Ok(reports) => {
                inputs
                    .extend(reports.into_iter().map(|input| EngineInput::Relay { input, weight }));
            }
            Err(why) => self.fail(index, why, inputs),
        }
    }

    fn fail(&mut self, index: usize, why: RelayDown, inputs: &mut Inputs) {
        let (connection, now) = (&mut self.connections[index], self.io.now());
        let lanes = connection.lanes.take();
        let unproved = lanes.iter().flat_map(|(lanes, _)| lanes.all()).map(|it| &it.channel);
        connection.refusal = unproved.filter(|it| !it.is_up()).find_map(|it| it.reason);
        let up = lanes.filter(|(lanes, _)| lanes.is_up());
        let uptime = up.map_or(Duration::ZERO, |(_, since)| now.mono.since(since));
        connection.not_before = now.mono + connection.backoff.delay_after(uptime, &mut OsEntropy);
        let authority = connection.authority.clone();
        if let Some(relay) = connection.key {
            inputs.push_back(EngineInput::Relay {
                input: RelayInput::Down { relay, why },
                weight: 0,
            });
        } else if self.set_state(&authority, relay_state(why)) {
            self.announce_change();
        }
    }

    fn announce_change(&self) {
        let event = EventLine { at: self.io.now().wall.0, event: NodeEvent::ContactRelay {} };
        self.io.output(Output::Line(event.to_line()));
    }
}

impl Connection {
    fn new(authority: Authority, key: Option<RelayKey>) -> Self {
        let backoff = ReconnectBackoff::for_direct_connection(&Timing::DEFAULT);
        Self { authority, key, lanes: None, backoff, not_before: MonoMillis(0), refusal: None }
    }
}
