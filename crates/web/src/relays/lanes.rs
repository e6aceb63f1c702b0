//! The page's connections to one relay, one for each [`Lane`] in use. If one fails with work
//! outstanding, the relay is down, and the engine repeats what was unanswered.

use tortalk_mesh::relay_io::RelayDown;
use tortalk_mesh::{RelayAction, RelayInput};
use tortalk_model::{Epoch, MonoMillis};
use tortalk_relay_client::Lane;

use super::channel::ChannelEvent;
use super::session::{Reports, Session};
use crate::SocketId;
use crate::push::Subscriptions;

pub(super) struct Lanes {
    /// Never empty. The first connection has no lane until one takes it.
    sessions: Vec<(Option<Lane>, Session)>,
    /// The epoch that the engine was told. `None` until the relay is up.
    epoch: Option<Epoch>,
    /// The actions whose lane is not up yet, which the engine's windows bound.
    waiting: Vec<(Lane, RelayAction)>,
}

impl Lanes {
    pub(super) fn new(first: Session) -> Self {
        Self { sessions: vec![(None, first)], epoch: None, waiting: Vec::new() }
    }

    pub(super) const fn is_up(&self) -> bool {
        self.epoch.is_some()
    }

    pub(super) fn all(&self) -> impl Iterator<Item = &Session> {
        self.sessions.iter().map(|(_, session)| session)
    }

    pub(super) fn all_mut(&mut self) -> impl Iterator<Item = &mut Session> {
        self.sessions.iter_mut().map(|(_, session)| session)
    }

    /// Returns a connection that is up, if possible the one with the contact mailbox.
    pub(super) fn main(&self) -> Option<&Session> {
        let up = self.sessions.iter().filter(|(_, session)| session.channel.is_up());
        up.max_by_key(|(lane, _)| *lane == Some(Lane::Mailboxes)).map(|(_, session)| session)
    }

    /// Executes or queues an action. The engine repeats those that come before the relay is up.
    pub(super) fn apply(
        &mut self,
        lane: Lane,
        action: RelayAction,
        now: MonoMillis,
        push: &Subscriptions,
    ) {
        if !self.is_up() {
            return;
        }
        if lane.takes_first_connection() && !self.has(lane) {
            self.sessions[0].0.get_or_insert(lane);
        }
        let own = self.sessions.iter_mut().find(|(of, _)| *of == Some(lane));
        match own.filter(|(_, session)| session.channel.is_up()) {
            Some((_, session)) => session.apply(action, now, push),
            None => self.waiting.push((lane, action)),
        }
    }

    /// Polls every connection, after opening those for which actions wait.
    pub(super) fn poll(
        &mut self,
        now: MonoMillis,
        push: &Subscriptions,
        open: impl Fn() -> Result<Session, RelayDown>,
    ) -> Reports {
        while let Some((lane, _)) = self.waiting.iter().find(|(lane, _)| !self.has(*lane)) {
            self.sessions.push((Some(*lane), open()?));
        }
        let mut inputs = Vec::new();
        for session in self.all_mut() {
            inputs.extend(session.poll(now, push)?);
        }
        Ok(inputs)
    }

    /// Handles a message of any socket, or with `None` its end.
    pub(super) fn on_message(
        &mut self,
        socket: SocketId,
        bytes: Option<&[u8]>,
        now: MonoMillis,
        push: &Subscriptions,
    ) -> Reports {
        let Some(index) = self.all().position(|session| session.channel.owns(socket)) else {
            return Ok(Vec::new());
        };
        // A relay closes a connection without calls (RLY-59).
        if bytes.is_none() && self.sessions.len() > 1 && self.sessions[index].1.is_idle() {
            self.sessions.remove(index);
            return Ok(Vec::new());
        }
        let (lane, session) = &mut self.sessions[index];
        let Some(event) = session.channel.on_message(socket, bytes)? else { return Ok(Vec::new()) };
        let ChannelEvent::Up(relay) = &event else { return session.on_event(event, now) };
        let epoch = relay.info.epoch;
        let up: Vec<RelayInput> = session.on_event(event, now)?;
        match self.epoch.replace(epoch) {
            None => Ok(up),
            // The engine learns of a new database (RLC-29) when the relay comes up again.
            Some(told) if told != epoch => Err(RelayDown::Unreachable),
            Some(_) => {
                for (_, action) in self.waiting.extract_if(.., |(of, _)| Some(*of) == *lane) {
                    session.apply(action, now, push);
                }
                Ok(Vec::new())
            }
        }
    }

    fn has(&self, lane: Lane) -> bool {
        self.sessions.iter().any(|(of, _)| *of == Some(lane))
    }
}
