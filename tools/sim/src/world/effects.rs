//! Executes what an engine has dispatched, and checks its responses and events against the ledger.

use data_encoding::HEXLOWER;
use tortalk_api::event::NodeEvent;
use tortalk_api::protocol::{self, RequestError, Response};
use tortalk_mesh::DeliveryState;
use tortalk_model::MessageId;

use super::World;
use crate::device::{PendingCommand, Round};
use crate::violation::{CheckFailure, CheckResult, Invariant};

impl World {
    /// Executes the effects that followed one commit.
    pub(super) fn execute(&mut self, device: usize, round: Round) -> CheckResult {
        let is_thief = self.devices[device].is_thief();
        if round.disk_was_full {
            self.record_trace(format_args!("n{device} disk full"));
        }
        self.update_transfers(device, &round.transfers);
        round.calls.into_iter().for_each(|order| self.order_call(device, order));
        for (asked, result) in round.answers {
            self.answered(device, asked, result)?;
        }
        // A thief's screen is not checked.
        for event in round.events.iter().filter(|_| !is_thief) {
            if self.watch.is_some() {
                self.watch_event(device, event)?;
            } else {
                self.show(device, event)?;
            }
            self.show_call_event(device, event);
            self.observe_event(device, event)?;
            self.check_file_event(device, event)?;
            self.check_no_removed_text(device, event)?;
        }
        let mut links = round.links;
        if round.is_cut_short {
            links.truncate(links.len() / 2);
        }
        let links = self.devices[device].apply_lies(links);
        self.apply_link_actions(device, links)?;
        if round.disconnects_relays {
            self.end_calls(device);
        }
        self.apply_punches(device, &round.punches)?;
        if !round.is_cut_short {
            self.observe_signals(device, &round.relays)?;
            self.act_on_relays(device, round.relays);
        }
        for dial in round.dials {
            self.dial(device, dial);
        }
        for dial in round.onion_dials {
            self.dial_over_tor(device, dial);
        }
        for address in round.pool_dials {
            self.dial_pool(device, address);
        }
        for batch in round.errands {
            self.run_errands(device, batch)?;
        }
        for dial in round.invite_dials {
            self.dial_invite(device, dial);
        }
        if let Some(invites) = round.invites {
            self.devices[device].invites = invites;
        }
        if let Some(access) = round.access {
            self.devices[device].access = access;
        }
        if round.beacon {
            self.check_beacon(device)?;
            self.beacon(device);
        }
        Ok(())
    }

    fn answered(
        &mut self,
        device: usize,
        asked: PendingCommand,
        result: Result<Response, RequestError>,
    ) -> CheckResult {
        match (result, asked) {
            (Ok(Response::Queued(queued)), PendingCommand::Text { to, text }) => {
                let id = message_id(&queued.message_id)?;
                let (name, len) = (self.ledger.message_name(&id), text.len());
                self.record_trace(format_args!("n{device} writes {name} to n{to}, {len} bytes"));
                if let Some(fate) = self.ledger.messages.get_mut(&id) {
                    fate.accepted = true;
                }
            }
            (result, PendingCommand::Awaited) => self.life.response = Some(result),
            (result, PendingCommand::Transfer(name)) => {
                self.on_event_answered(device, name, result.is_ok());
            }
            (Err(error), _) => self.record_trace(format_args!("n{device} may not: {error}")),
            _ => {}
        }
        Ok(())
    }

    fn show(&mut self, device: usize, event: &NodeEvent) -> CheckResult {
        match event {
            NodeEvent::Received { message } => {
                let id = message_id(&message.message_id)?;
                let name = self.ledger.message_name(&id);
                self.record_trace(format_args!("n{device} gets {name}"));
                let text = message.text.as_deref().filter(|_| !message.request);
                self.ledger.record_shown(device, id, text)
            }
            NodeEvent::State { message_id: id, state, peers, .. } => {
                let id = message_id(id)?;
                let name = self.ledger.message_name(&id);
                self.record_trace(format_args!("n{device} sees {name} {state}"));
                self.ledger.record_state_shown(&id, delivery_state(state, *peers)?)
            }
            NodeEvent::Missed { .. } => Err(CheckFailure::new(
                Invariant::NoInternalError,
                "a committed event could not be rendered",
            )),
            _ => Ok(()),
        }
    }
}

fn message_id(digits: &str) -> Result<MessageId, CheckFailure> {
    let bytes = HEXLOWER.decode(digits.as_bytes()).ok().and_then(|bytes| bytes.try_into().ok());
    let malformed =
        || CheckFailure::new(Invariant::NoInternalError, format!("`{digits}` is not a message id"));
    bytes.map(MessageId::from_bytes).ok_or_else(malformed)
}

fn delivery_state(state: &str, peers: Option<u32>) -> Result<DeliveryState, CheckFailure> {
    use protocol::DeliveryState as Shown;
    Ok(match (Shown::parse(state), peers) {
        (Shown::Queued, None) => DeliveryState::Queued,
        (Shown::WaitingForKey, None) => DeliveryState::WaitingForKey,
        (Shown::Handed, Some(peers)) => DeliveryState::Handed { peers },
        (Shown::AtRelay, None) => DeliveryState::AtRelay,
        (Shown::Delivered, None) => DeliveryState::Delivered,
        (Shown::Read, None) => DeliveryState::Read,
        (Shown::NotConfirmed, None) => DeliveryState::NotConfirmed,
        (Shown::Cancelled, None) => DeliveryState::Cancelled,
        (Shown::Saved, None) => DeliveryState::Saved,
        _ => {
            let seen = format!("`{state}` with {peers:?} peers is not a delivery state");
            return Err(CheckFailure::new(Invariant::NoInternalError, seen));
        }
    })
}
