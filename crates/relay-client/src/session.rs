//! The calls of the relay service on one connection.

mod deposits;
mod pulls;
mod push;
mod unary;

use std::collections::BTreeMap;

use tortalk_mesh_io::relay_io::{RelayAction, RelayDown, RelayInput};
use tortalk_model::entropy::Entropy;
use tortalk_model::{MailboxKey, MonoMillis, PurgeKey};
use tortalk_rpc::admission::RefusalReason;
use tortalk_rpc::v1::{PushResult, SetPush};

use crate::{CallId, Response, Timing, Transport, VerifiedRelay};
use deposits::Deposits;
use pulls::Pulls;
pub use pulls::Refusal;
use unary::UnaryCalls;

/// The state of all calls on a connection to a relay.
///
/// The driver calls [`Session::poll`] after the other methods, and at [`Session::next_deadline`].
/// After an error it closes the connection, and the state machine repeats what was unanswered.
pub struct Session {
    deposits: Deposits,
    pulls: Pulls,
    unary: UnaryCalls,
}

/// An effect of a response.
#[non_exhaustive]
pub enum Event {
    /// An input for the state machine.
    Input(RelayInput),
    /// The relay has refused to register a mailbox. The driver passes this to
    /// [`Session::settle_refusal`].
    Refused(Refusal),
    /// The relay has executed the purge of these keys.
    Purged(Vec<(MailboxKey, PurgeKey)>),
    /// The relay has answered a push subscription.
    PushAnswered,
}

impl Session {
    /// Starts a session on the connection on which `relay` has proved its key.
    pub fn new(relay: &VerifiedRelay, timing: Timing) -> Self {
        Self {
            deposits: Deposits::new(relay.key),
            pulls: Pulls::new(relay, timing),
            unary: UnaryCalls::new(relay.key, timing),
        }
    }

    /// Executes an action, and returns its answer if the relay is not needed for that. An action
    /// that cannot be encoded, or whose stream has ended, is dropped.
    ///
    /// # Errors
    ///
    /// [`RelayDown::Unreachable`] if too many requests are waiting.
    pub fn apply(
        &mut self,
        action: RelayAction,
        now: MonoMillis,
        entropy: &mut dyn Entropy,
        transport: &mut dyn Transport,
    ) -> Result<Option<RelayInput>, RelayDown> {
        match action {
            // These concern the connection itself, which belongs to the driver.
            RelayAction::Connect { .. } | RelayAction::Disconnect(_) => {}
            RelayAction::Deposit { envelope, stamp, .. } => {
                self.deposits.deposit(&envelope, stamp, transport)?;
            }
            RelayAction::Pull { mailbox, .. } => {
                return Ok(self.pulls.open(mailbox, now, entropy, transport));
            }
            RelayAction::Prove { proof, .. } => self.pulls.prove(proof, now, transport),
            RelayAction::Ack { mailbox, up_to, .. } => self.pulls.ack(&mailbox, up_to, transport),
            RelayAction::StopPull { mailbox, .. } => self.pulls.stop(&mailbox, now, transport),
            RelayAction::PutCard { mailbox, drop, .. } => self.unary.put_card(mailbox, drop)?,
            RelayAction::GetCard { mailbox, .. } => self.unary.get_card(mailbox)?,
            RelayAction::Purge { keys, .. } => self.unary.purge(keys)?,
        }
        Ok(None)
    }

    /// Handles a response. One for a call that has ended is ignored.
    ///
    /// # Errors
    ///
    /// The reason for which the connection must close.
    pub fn on_response(
        &mut self,
        call: CallId,
        response: Response<'_>,
        now: MonoMillis,
        entropy: &mut dyn Entropy,
    ) -> Result<Vec<Event>, RelayDown> {
        if self.deposits.owns(call) {
            self.deposits.on_response(response)
        } else if self.unary.owns(call) {
            self.unary.on_response(call, response, now, entropy).map(Vec::from_iter)
        } else {
            self.pulls.on_response(call, response, now, entropy).map(Vec::from_iter)
        }
    }

    /// Sends the requests that are due.
    ///
    /// # Errors
    ///
    /// [`RelayDown::Unreachable`] if a call has timed out.
    pub fn poll(
        &mut self,
        now: MonoMillis,
        transport: &mut dyn Transport,
    ) -> Result<(), RelayDown> {
        self.deposits.poll(transport);
        self.pulls.poll(now, transport)?;
        self.unary.poll(now, transport)
    }

    /// Returns the time at which [`Session::poll`] has something to do.
    pub fn next_deadline(&self) -> Option<MonoMillis> {
        self.pulls.deadlines().chain(self.unary.deadlines()).min()
    }

    /// Returns true if no call is open or waiting, so that the end of the connection loses nothing.
    pub fn is_idle(&self) -> bool {
        self.deposits.is_idle() && self.pulls.is_idle() && self.next_deadline().is_none()
    }

    /// Half-closes all streams, so that acknowledgements take effect. Deposits and other calls are
    /// still completed while the driver keeps the connection.
    pub fn close(&mut self, now: MonoMillis, transport: &mut dyn Transport) {
        self.deposits.close();
        self.pulls.stop_all(now, transport);
    }

    /// Returns the input that ends a refused stream. If the relay asks for an invite code and has
    /// not just refused `configured`, that goes with the mailbox's next stream.
    pub fn settle_refusal(&mut self, refusal: &Refusal, configured: Option<&str>) -> RelayInput {
        self.pulls.settle_refusal(refusal, configured)
    }

    /// Returns the reason for which the relay does not serve one of our mailboxes.
    pub fn refusal(&self) -> Option<RefusalReason> {
        self.pulls.refusal()
    }

    /// Sets the push subscription of each mailbox that has one (spec/push.md).
    pub fn set_subscriptions(&mut self, subscriptions: &BTreeMap<MailboxKey, SetPush>) {
        self.pulls.set_subscriptions(subscriptions);
    }

    /// Asks the relay to send a push for this mailbox now.
    pub fn test_push(&mut self, mailbox: &MailboxKey) {
        self.pulls.test_push(mailbox);
    }

    /// Returns the relay's answer to the mailbox's current subscription.
    pub fn push_result(&self, mailbox: &MailboxKey) -> Option<PushResult> {
        self.pulls.push_result(mailbox)
    }
}

#[cfg(test)]
mod tests;
