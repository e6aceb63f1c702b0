//! Records what an engine commits and dispatches, for the world to act on afterwards.

use std::cell::RefCell;
use std::rc::Rc;

use tortalk_api::event::NodeEvent;
use tortalk_api::protocol::{RequestError, Response};
use tortalk_engine::Responder;
use tortalk_engine::files::TransferUpdate;
use tortalk_mesh::{Access, Dial, LinkAction, OnionDial, PunchAction, RelayAction, Write};

use super::PendingCommand;
use crate::violation::{CheckFailure, Invariant};

/// One commit and the effects that the engine dispatched before the next one.
#[derive(Default)]
pub(crate) struct Round {
    pub(crate) writes: Vec<Write>,
    pub(crate) answers: Vec<(PendingCommand, Result<Response, RequestError>)>,
    pub(crate) events: Vec<NodeEvent>,
    pub(crate) transfers: Vec<TransferUpdate>,
    pub(crate) calls: Vec<tortalk_call::Order>,
    pub(crate) links: Vec<LinkAction>,
    /// All relay connections end before `relays` applies.
    pub(crate) disconnects_relays: bool,
    pub(crate) relays: Vec<RelayAction>,
    pub(crate) punches: Vec<PunchAction>,
    pub(crate) dials: Vec<Dial>,
    pub(crate) onion_dials: Vec<OnionDial>,
    pub(crate) invite_dials: Vec<OnionDial>,
    pub(crate) pool_dials: Vec<core::net::SocketAddr>,
    pub(crate) errands: Vec<tortalk_mesh::errand_io::ErrandBatch>,
    pub(crate) invites: Option<Vec<[u8; 32]>>,
    pub(crate) access: Option<Access>,
    pub(crate) beacon: bool,
    /// The commit failed because the disk is full.
    pub(crate) disk_was_full: bool,
    /// The process crashes after half of the link actions and before the relay actions.
    pub(crate) is_cut_short: bool,
}

/// The output of one process since the world last collected it.
#[derive(Default)]
pub(crate) struct Outbox {
    pub(crate) rounds: Vec<Round>,
    /// The writes of the open transaction.
    pub(crate) uncommitted: Vec<Write>,
    /// The process has crashed: its further effects are lost.
    pub(crate) is_dead: bool,
    /// The first violated invariant.
    pub(crate) broken: Option<CheckFailure>,
}

impl Outbox {
    /// Records an effect, which must not precede the commit of the open transaction (GSP-01).
    pub(crate) fn record(&mut self, effect: impl FnOnce(&mut Round)) {
        if !self.uncommitted.is_empty() {
            let seen = "an effect was dispatched before its batch was committed";
            self.broken
                .get_or_insert_with(|| CheckFailure::new(Invariant::PersistBeforeSend, seen));
        }
        self.record_unchecked(effect);
    }

    /// Records an effect that promises nothing and may therefore happen at any time.
    pub(crate) fn record_unchecked(&mut self, effect: impl FnOnce(&mut Round)) {
        if !self.is_dead {
            let mut round = self.rounds.pop().unwrap_or_default();
            effect(&mut round);
            self.rounds.push(round);
        }
    }
}

/// Puts the result of a user's request into the outbox.
pub(crate) struct SimResponder {
    pub(super) asked: PendingCommand,
    pub(super) outbox: Rc<RefCell<Outbox>>,
}

impl Responder for SimResponder {
    fn respond(self, result: Result<Response, RequestError>) {
        self.outbox.borrow_mut().record(|round| round.answers.push((self.asked, result)));
    }

    fn is_closed(&self) -> bool {
        false
    }
}
