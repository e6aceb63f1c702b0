//! Drives the shared relay client on one channel.

use core::time::Duration;

use tortalk_mesh::relay_io::RelayDown;
use tortalk_mesh::{RelayAction, RelayInput};
use tortalk_model::{MailboxKey, MonoMillis};
use tortalk_profile::entropy::OsEntropy;
use tortalk_relay_client::{CallId, Event, Response, Status, Timing};
use tortalk_rpc::admission::RefusalReason;
use tortalk_rpc::v1::PushResult;
use tortalk_settings::InviteCode;

use super::channel::{Channel, ChannelEvent};
use crate::push::Subscriptions;

/// A cancellation could abort the withdrawal of a subscription, so closing may take as long as
/// a call.
const TIMING: Timing = {
    let mut timing = Timing::DEFAULT;
    (timing.call, timing.close) = (Duration::from_secs(35), Duration::from_secs(35));
    timing
};

pub(super) type Reports = Result<Vec<RelayInput>, RelayDown>;

pub(crate) struct Session {
    pub(crate) channel: Channel,
    pub(super) invite_code: Option<InviteCode>,
    /// True if the relay has answered a `SetPush` since the front end was last told.
    pub(super) has_push_news: bool,
    /// `None` until the relay has proved its key.
    client: Option<tortalk_relay_client::Session>,
    /// The outcome of the actions since the last poll.
    applied: Reports,
}

impl Session {
    pub(super) const fn new(channel: Channel, invite_code: Option<InviteCode>) -> Self {
        Self { channel, invite_code, has_push_news: false, client: None, applied: Ok(Vec::new()) }
    }

    /// Returns the reason for which the relay has refused one of our mailboxes.
    pub(super) fn refusal(&self) -> Option<RefusalReason> {
        self.client.as_ref()?.refusal()
    }

    /// Returns true if it is up, and its end would lose nothing.
    pub(super) fn is_idle(&self) -> bool {
        let has_reported = self.applied.as_ref().is_ok_and(Vec::is_empty);
        has_reported && self.client.as_ref().is_some_and(|client| client.is_idle())
    }

    pub(crate) fn push_result(&self, mailbox: &MailboxKey) -> Option<PushResult> {
        self.client.as_ref()?.push_result(mailbox)
    }

    pub(super) fn test_push(&mut self, mailbox: &MailboxKey) {
        self.client.iter_mut().for_each(|client| client.test_push(mailbox));
    }

    /// Executes an action. The engine repeats those that come too early.
    pub(super) fn apply(&mut self, action: RelayAction, now: MonoMillis, push: &Subscriptions) {
        // req: RLY-08
        let (Some(client), Ok(inputs)) = (&mut self.client, &mut self.applied) else { return };
        client.set_subscriptions(push);
        match client.apply(action, now, &mut OsEntropy, &mut self.channel) {
            Ok(input) => inputs.extend(input),
            Err(why) => self.applied = Err(why),
        }
    }

    pub(super) fn poll(&mut self, now: MonoMillis, push: &Subscriptions) -> Reports {
        if self.channel.is_silent() {
            return Err(RelayDown::Unreachable);
        }
        if let Some(client) = &mut self.client {
            client.set_subscriptions(push);
            client.poll(now, &mut self.channel)?;
        }
        core::mem::replace(&mut self.applied, Ok(Vec::new()))
    }

    pub(super) fn on_event(&mut self, event: ChannelEvent<'_>, now: MonoMillis) -> Reports {
        let (call, response) = match event {
            ChannelEvent::Up(verified) => {
                self.client = Some(tortalk_relay_client::Session::new(&verified, TIMING));
                let (relay, now, epoch) = (verified.key, verified.info.now, verified.info.epoch);
                return Ok(vec![RelayInput::Up { relay, now, epoch, through_tor: false }]);
            }
            ChannelEvent::Message(call, bytes) => (call, Response::Message(bytes)),
            ChannelEvent::Status(call, code) => {
                (call, Response::Status(Status::new(code, self.channel.reason)))
            }
        };
        let mut inputs = Vec::new();
        let Some(client) = &mut self.client else { return Ok(inputs) };
        for event in client.on_response(CallId(call), response, now, &mut OsEntropy)? {
            match event {
                Event::Input(input) => inputs.push(input),
                Event::Refused(refusal) => {
                    let code = self.invite_code.as_ref().map(InviteCode::as_str);
                    inputs.push(client.settle_refusal(&refusal, code));
                }
                Event::PushAnswered => self.has_push_news = true,
                // A page does not repeat purges.
                _ => {}
            }
        }
        Ok(inputs)
    }
}

#[cfg(test)]
mod tests;
