//! The words for a call in progress, and for its row in the chat.

use tortalk_api::protocol::{
    CallButton, CallOutcome, CallResult, CallRoute, CallRow, CallState, CallView, ChatId,
    MessageView, Text,
};
use tortalk_call::packet::Packet;
use tortalk_call::{Status, outcome};
use tortalk_mesh::Consent;
use tortalk_mesh::punch_io::DirectState;
use tortalk_model::IdentityKey;
use tortalk_store::{Direction, StoreError, TimelineEntry};

use crate::requests::PlanError;
use crate::{Driver, Engine};

impl<D: Driver> Engine<D> {
    pub(crate) fn call_button(
        &self,
        party: &IdentityKey,
    ) -> Result<Option<CallButton>, StoreError> {
        match self.call_obstacle(party) {
            Ok(obstacle) => Ok(Some(CallButton::new(obstacle))),
            Err(PlanError::Refused(_)) => Ok(None),
            Err(PlanError::Store(error)) => Err(error),
        }
    }

    /// Makes a message's view that of a call, which has no mark of delivery.
    pub(crate) fn describe_call(&self, view: &mut MessageView, entry: &TimelineEntry) {
        let (mut row, is_live) = (CallRow::default(), self.is_live_call(&entry.message.message_id));
        row.result = stored_result(entry).filter(|_| !is_live);
        row.missed = self.is_missed_call(entry);
        row.title = Text::new(match entry.message.direction {
            Direction::Outgoing => "view-call-outgoing",
            _ if row.missed => "view-call-missed",
            _ => "view-call-incoming",
        });
        row.detail = row.result.and_then(|result| match (result.outcome, result.seconds) {
            (CallOutcome::Missed, _) | (CallOutcome::Answered, 0) => None,
            (_, 0) => Some(Text::new(outcome_id(result.outcome))),
            (_, seconds @ ..60) => Some(Text::new("view-call-seconds").with("count", seconds)),
            (_, seconds) => Some(Text::new("view-call-minutes").with("count", seconds / 60)),
        });
        (view.placeholder, view.delivery) = (Some(row.title.clone()), None);
        view.call = Some(Box::new(row));
    }

    /// A call without an outcome was not joined, or was ringing when the node stopped.
    pub(crate) fn is_missed_call(&self, entry: &TimelineEntry) -> bool {
        entry.message.direction == Direction::Incoming
            && !self.is_live_call(&entry.message.message_id)
            && stored_result(entry).is_none_or(|result| result.outcome == CallOutcome::Missed)
    }

    pub(super) fn call_view(&mut self, status: &Status) -> Result<CallView, StoreError> {
        let (mut view, person) = (CallView::default(), &status.person);
        (view.id, view.identity) = (status.number, person.to_string());
        view.name = self.core.name_of(person)?;
        view.chat = self.core.store.chat_number(person)?.map(ChatId::new);
        (view.state, view.route, view.result) = (status.state, status.route, status.result);
        view.since = self.calls.live.get(&status.message).and_then(|live| live.since);
        view.muted = status.own_flags & Packet::MUTED != 0;
        view.silent = self.core.store.chat_state(person)?.is_muted;
        let direct = self.core.mesh.direct_status(person);
        view.offers_direct = self.could_go_direct(status)
            && direct.consent == Consent::Ask
            && matches!(
                direct.state,
                DirectState::Idle | DirectState::Suggested | DirectState::Asked
            );
        view.status = status_id(status).map(Text::new);
        view.detail = detail_id(status).map(|id| Text::new(id).with("name", &*view.name));
        Ok(view)
    }
}

fn stored_result(entry: &TimelineEntry) -> Option<CallResult> {
    entry.annotations.edit.as_ref().map(|edit| outcome::from_revision(edit.revision))
}

fn status_id(status: &Status) -> Option<&'static str> {
    Some(match status.state {
        CallState::Calling => "view-call-calling",
        CallState::Ringing => "view-call-ringing",
        CallState::Incoming => "view-call-incoming",
        CallState::Connecting => "view-call-connecting",
        CallState::Reconnecting => "view-call-reconnecting",
        _ => outcome_id(status.result?.outcome),
    })
}

fn detail_id(status: &Status) -> Option<&'static str> {
    use CallOutcome::{Busy, NoAnswer, NoBridge, NotReached, Unavailable};
    let (ours, theirs) =
        (|flag| status.own_flags & flag != 0, |flag| status.their_flags & flag != 0);
    Some(match status.state {
        CallState::Ended => match status.result?.outcome {
            NotReached | NoAnswer | Unavailable | Busy | NoBridge => "view-call-shows-as-missed",
            _ => return None,
        },
        CallState::Reconnecting => "view-call-no-sound",
        _ if ours(Packet::MUTED) => "view-call-muted",
        _ if ours(Packet::NO_MICROPHONE) => "view-call-no-microphone",
        _ if theirs(Packet::MUTED) => "view-call-peer-muted",
        _ if theirs(Packet::NO_MICROPHONE) => "view-call-peer-no-microphone",
        CallState::Calling => "view-call-finding-route",
        _ => match status.route? {
            CallRoute::Local => "view-call-local",
            CallRoute::Direct => "view-call-direct",
            CallRoute::Relay => "view-call-relay",
            _ => "view-call-tor",
        },
    })
}

const fn outcome_id(outcome: CallOutcome) -> &'static str {
    match outcome {
        CallOutcome::Missed => "view-call-missed",
        CallOutcome::NotReached => "view-call-not-reached",
        CallOutcome::NoAnswer => "view-call-no-answer",
        CallOutcome::Cancelled => "view-call-cancelled",
        CallOutcome::Unavailable => "view-call-unavailable",
        CallOutcome::Busy => "view-call-busy",
        CallOutcome::NoBridge => "view-call-no-bridge",
        CallOutcome::Crossed => "view-call-crossed",
        CallOutcome::Elsewhere => "view-call-elsewhere",
        CallOutcome::Declined => "view-call-declined",
        CallOutcome::Lost => "view-call-lost",
        _ => "view-call-ended",
    }
}
