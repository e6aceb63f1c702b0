//! The page's relays: connecting, reconnecting, and pinning the keys of the user's own.

pub(crate) mod channel;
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
use tortalk_relay_client::{ReconnectBackoff, Timing, explain};
use tortalk_rpc::admission::RefusalReason;

use crate::driver::Inputs;
use crate::io::Io;
use crate::push::Subscriptions;
use crate::settings::SettingsFile;
use crate::{Output, SocketId};
use channel::{Channel, ChannelEvent};
use session::Session;

/// Relays whose last state is remembered. Contacts choose their relays, so this is bounded.
const STATES_MAX: usize = 256;

pub(crate) struct Relays {
    io: Io,
    /// The relays that the engine wants, and those whose key is still to be fetched.
    connections: Vec<Connection>,
    states: BTreeMap<Vec<u8>, RelayState>,
    pub(crate) subscriptions: Subscriptions,
}

struct Connection {
    authority: Authority,
    /// `None` while the key is fetched on first use.
    key: Option<RelayKey>,
    session: Option<(Session, MonoMillis)>,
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
        }
    }

    pub(crate) fn state(&self, authority: &Authority) -> Option<RelayState> {
        self.states.get(&authority.to_bytes()).copied()
    }

    /// Returns the session with a relay that has proved its key.
    pub(crate) fn session(&self, authority: &Authority) -> Option<&Session> {
        let known = self.connections.iter().filter(|known| known.authority == *authority);
        known
            .filter_map(|known| Some(&known.session.as_ref()?.0))
            .find(|session| session.channel.is_up())
    }

    /// Returns the reason that a relay has given for not serving us.
    pub(crate) fn refusal(&self, authority: &Authority) -> Option<Unreached> {
        let of_session =
            || self.connections.iter().find(|known| known.authority == *authority)?.refusal;
        explain(self.session(authority).map_or_else(of_session, Session::refusal)?)
    }

    pub(crate) fn test_push(&mut self, mailbox: &MailboxKey) {
        let sessions = self.connections.iter_mut().filter_map(|known| known.session.as_mut());
        sessions.for_each(|(session, _)| session.test_push(mailbox));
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
            (action, Some(Connection { session: Some((session, _)), .. })) => {
                session.apply(action, self.io.now().mono, &self.subscriptions)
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
            let Connection { authority, key, session, not_before, .. } =
                &mut self.connections[index];
            let code = settings.invite_code(authority);
            let result = match session {
                // The engine waits a long time after a refusal, but not after a reconnection.
                Some((session, _)) if session.invite_code.as_ref() != code => {
                    session.invite_code = code.cloned();
                    session
                        .refusal()
                        .map_or_else(|| Ok(Vec::new()), |_| Err(RelayDown::Unreachable))
                }
                Some((session, _)) => session.poll(now, &self.subscriptions),
                None if now >= *not_before => {
                    Channel::open(&self.io, authority.clone(), *key, settings).map(|channel| {
                        *session = Some((Session::new(channel, code.cloned()), now));
                        Vec::new()
                    })
                }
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
            let Connection { authority, key, session, .. } = &mut self.connections[index];
            let Some((session, _)) = session else { continue };
            let result = match (session.channel.on_message(socket, bytes), *key) {
                (Ok(Some(event)), Some(_)) => session.on_event(event, now),
                (Ok(Some(ChannelEvent::Up(relay))), None) => {
                    let own = settings.relays.iter().find(|own| own.authority == *authority);
                    let url = own.map(|own| own.url.clone());
                    let pinned = url.map(|url| settings.pin(&url, &relay.key));
                    pinned.and_then(Result::ok).map(|()| Vec::new()).ok_or(RelayDown::Protocol)
                }
                (other, _) => other.map(|_| Vec::new()),
            };
            if core::mem::take(&mut session.has_push_news) {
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
        connection.refusal = connection
            .session
            .as_ref()
            .filter(|(it, _)| !it.channel.is_up())
            .and_then(|(it, _)| it.channel.reason);
        let up = connection.session.take().filter(|(session, _)| session.channel.is_up());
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
        Self { authority, key, session: None, backoff, not_before: MonoMillis(0), refusal: None }
    }
}
