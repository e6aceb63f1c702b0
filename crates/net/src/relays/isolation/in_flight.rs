//! Tracks a stream key's unanswered requests, so that they can be resent after a reconnect.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::sync::Notify;
use tokio::time::Instant;
use tortalk_mesh::RelayAction;
use tortalk_mesh::relay_io::RelayInput;
use tortalk_model::{EnvelopeId, MailboxKey, PurgeKey, RelayKey};

/// Maximum purges kept for resending. Dropping one only makes the relay keep the envelopes longer.
const PURGES_MAX: usize = 16;

/// The in-flight requests, shared with the tasks that report responses to the engine.
#[derive(Debug, Clone)]
pub(in crate::relays) struct InFlight {
    requests: Arc<Mutex<RequestTable>>,
    /// Notified when the last request is answered.
    drained: Arc<Notify>,
}

#[derive(Debug)]
struct RequestTable {
    /// In arrival order.
    all: BTreeMap<u64, PendingRequest>,
    next: u64,
    /// The time of the last request or response.
    last_activity: Instant,
    /// True if the relay has done useful work on this connection.
    served: bool,
}

#[derive(Debug)]
struct PendingRequest {
    subject: Subject,
    action: RelayAction,
    /// The time it was sent or, if later, the time an earlier request was answered. `None` while
    /// disconnected.
    since: Option<Instant>,
}

/// The subject of a request. A later request replaces one with the same subject.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Subject {
    Pull,
    Card,
    /// The card for our own drop. After a key change, its mailbox may have no pull stream.
    OwnCard,
    Purge,
    Envelope(EnvelopeId),
}

impl Subject {
    fn of(action: &RelayAction) -> Option<Self> {
        match action {
            RelayAction::Pull { .. } => Some(Self::Pull),
            RelayAction::GetCard { .. } => Some(Self::Card),
            RelayAction::PutCard { .. } => Some(Self::OwnCard),
            RelayAction::Purge { .. } => Some(Self::Purge),
            RelayAction::Deposit { envelope, .. } => Some(Self::Envelope(envelope.id())),
            // Other actions are meaningful only on the stream they refer to.
            _ => None,
        }
    }
}

/// The effect of a relay input on the in-flight requests.
#[derive(Debug)]
pub(in crate::relays) struct MatchedResponse {
    /// The requests it answers.
    requests: Vec<u64>,
    serves: bool,
}

impl InFlight {
    pub(super) fn new() -> Self {
        let (all, touched) = (BTreeMap::new(), Instant::now());
        let questions = RequestTable { all, next: 0, last_activity: touched, served: false };
        Self { requests: Arc::new(Mutex::new(questions)), drained: Arc::default() }
    }

    /// Returns true if an action needs a connection to be opened.
    pub(super) fn is_request(action: &RelayAction) -> bool {
        Subject::of(action).is_some()
    }

    fn lock(&self) -> MutexGuard<'_, RequestTable> {
        self.requests.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Records a request. `connected` is true if it is being sent now.
    pub(super) fn record(&self, action: &RelayAction, connected: bool) {
        let mut asked = self.lock();
        asked.last_activity = Instant::now();
        if let RelayAction::StopPull { .. } = action {
            return asked.all.retain(|_, question| question.subject != Subject::Pull);
        }
        let Some(about) = Subject::of(action) else { return };
        if about == Subject::Purge {
            asked.forget_old_purges();
        } else {
            asked.all.retain(|_, question| question.subject != about);
        }
        let (number, since) = (asked.next, connected.then_some(asked.last_activity));
        asked.next += 1;
        asked.all.insert(number, PendingRequest { subject: about, action: action.clone(), since });
    }

    /// Returns all requests for resending on a new connection.
    pub(super) fn resend_all(&self) -> Vec<RelayAction> {
        let (mut asked, now) = (self.lock(), Instant::now());
        asked.served = false;
        let all = asked.all.values_mut().map(|question| {
            question.since = Some(now);
            question.action.clone()
        });
        all.collect()
    }

    /// Matches an input to the requests it answers, before it is sent to the engine.
    pub(in crate::relays) fn match_response(&self, input: &RelayInput) -> MatchedResponse {
        let is_answered = |about: &Subject| match (input, about) {
            (RelayInput::PullEnded { .. }, Subject::Pull)
            | (RelayInput::CardFound { .. }, Subject::Card)
            | (RelayInput::CardPut { .. }, Subject::OwnCard) => true,
            (RelayInput::Stored { receipt, .. }, Subject::Envelope(id)) => receipt.ids.contains(id),
            (
                RelayInput::Refused { envelope_id, .. }
                | RelayInput::Unanswered { envelope_id, .. },
                Subject::Envelope(id),
            ) => envelope_id == id,
            _ => false,
        };
        let asked = self.lock();
        let answered = asked.all.iter().filter(|(_, question)| is_answered(&question.subject));
        let questions = answered.map(|(number, _)| *number).collect();
        let serves = matches!(
            input,
            RelayInput::PullOpened { .. }
                | RelayInput::Pulled { .. }
                | RelayInput::Stored { .. }
                | RelayInput::Refused { .. }
                | RelayInput::CardPut { .. }
                | RelayInput::CardFound { .. }
        );
        MatchedResponse { requests: questions, serves }
    }

    /// Removes the matched requests once the input is sent to the engine. Requests made since are
    /// unaffected.
    pub(in crate::relays) fn complete(&self, answer: &MatchedResponse) {
        let mut asked = self.lock();
        asked.last_activity = Instant::now();
        asked.served |= answer.serves;
        answer.requests.iter().for_each(|number| asked.remove(*number));
        if asked.all.is_empty() {
            self.drained.notify_one();
        }
    }

    /// Waits until all requests are answered. May wake spuriously.
    pub(super) async fn wait_drained(&self) {
        self.drained.notified().await;
    }

    /// Records that the relay has purged these keys' envelopes.
    pub(in crate::relays) fn purged(&self, done: &[(MailboxKey, PurgeKey)]) {
        let mut asked = self.lock();
        asked.last_activity = Instant::now();
        asked.all.retain(|_, question| match &question.action {
            RelayAction::Purge { keys, .. } => keys != done,
            _ => true,
        });
        if asked.all.is_empty() {
            self.drained.notify_one();
        }
    }

    /// Returns true if the relay has done useful work on this connection.
    pub(super) fn is_served(&self) -> bool {
        self.lock().served
    }

    /// Returns true if no request is in flight.
    pub(super) fn is_empty(&self) -> bool {
        self.lock().all.is_empty()
    }

    /// Returns the time of the last request or response.
    pub(super) fn last_activity(&self) -> Instant {
        self.lock().last_activity
    }

    /// Returns the mailbox whose pull stream was open or requested.
    pub(super) fn pull_mailbox(&self) -> Option<(RelayKey, MailboxKey)> {
        self.lock().all.values().find_map(|question| match question.action {
            RelayAction::Pull { relay, mailbox } => Some((relay, mailbox)),
            _ => None,
        })
    }

    /// Returns the earliest deadline of an unanswered envelope.
    pub(super) fn next_deadline(&self, patience: Duration) -> Option<Instant> {
        let asked = self.lock();
        let since = asked.all.values().filter(|question| question.envelope().is_some());
        since.filter_map(|question| question.since).min().map(|since| since + patience)
    }

    /// Returns the envelopes whose response is overdue.
    pub(super) fn overdue(&self, patience: Duration) -> Vec<EnvelopeId> {
        let (asked, now) = (self.lock(), Instant::now());
        let late = |question: &&PendingRequest| {
            question.since.is_some_and(|since| now >= since + patience)
        };
        asked.all.values().filter(late).filter_map(PendingRequest::envelope).collect()
    }

    /// Drops card and purge requests after repeated connection failures, so that cards are fetched
    /// elsewhere. Our own card is kept, since no other relay can take its place. Returns the
    /// envelopes that were to be deposited.
    pub(super) fn give_up(&self) -> Vec<EnvelopeId> {
        let mut asked = self.lock();
        asked.all.retain(|_, question| !matches!(question.subject, Subject::Card | Subject::Purge));
        asked.all.values().filter_map(PendingRequest::envelope).collect()
    }
}

impl PendingRequest {
    const fn envelope(&self) -> Option<EnvelopeId> {
        match self.subject {
            Subject::Envelope(id) => Some(id),
            _ => None,
        }
    }
}

impl RequestTable {
    /// Removes a request. An answered envelope restarts the timeouts of later requests, so that a
    /// slow link is not mistaken for a silent relay.
    fn remove(&mut self, number: u64) {
        let Some(question) = self.all.remove(&number) else { return };
        if question.envelope().is_some() {
            let later = self.all.range_mut(number..).filter_map(|(_, later)| later.since.as_mut());
            later.for_each(|since| *since = self.last_activity);
        }
    }

    fn forget_old_purges(&mut self) {
        let purges = self.all.iter().filter(|(_, question)| question.subject == Subject::Purge);
        let numbers: Vec<u64> = purges.map(|(number, _)| *number).collect();
        if numbers.len() >= PURGES_MAX {
            self.all.remove(&numbers[0]);
        }
    }
}

#[cfg(test)]
mod tests {
    use tortalk_mesh::relay_io::{DepositRefusal, PullEnd};
    use tortalk_model::{Envelope, UnixMillis};

    use super::super::super::tests::support::Owner;
    use super::*;

    const RELAY: RelayKey = RelayKey::from_bytes([1; 32]);
    const MINUTE: Duration = Duration::from_secs(60);

    fn deposit(asked: &InFlight) -> Envelope {
        let envelope = Owner::new(1).envelope().0;
        let action =
            RelayAction::Deposit { relay: RELAY, envelope: envelope.clone(), stamp: Vec::new() };
        asked.record(&action, true);
        envelope
    }

    fn answer(asked: &InFlight, envelope: &Envelope) {
        let (reason, now) = (DepositRefusal::Busy, UnixMillis(0));
        let (envelope_id, retry_after_s) = (envelope.id(), 0);
        let input = RelayInput::Refused { relay: RELAY, envelope_id, reason, retry_after_s, now };
        asked.complete(&asked.match_response(&input));
    }

    // req: RLC-28
    #[tokio::test(start_paused = true)]
    async fn a_slow_line_is_not_a_silent_relay() {
        let asked = InFlight::new();
        let envelopes = [(); 3].map(|()| deposit(&asked));
        for envelope in &envelopes {
            tokio::time::advance(MINUTE - Duration::from_secs(1)).await;
            assert!(asked.overdue(MINUTE).is_empty());
            answer(&asked, envelope);
        }
        assert!(asked.is_empty());
        let late = deposit(&asked);
        tokio::time::advance(Duration::from_secs(1)).await;
        let in_time = deposit(&asked);
        tokio::time::advance(MINUTE - Duration::from_secs(1)).await;
        assert_eq!(asked.overdue(MINUTE), [late.id()]);
        // A response to a later request does not extend earlier timeouts.
        answer(&asked, &in_time);
        assert_eq!(asked.overdue(MINUTE), [late.id()]);
    }

    #[test]
    fn a_response_does_not_complete_a_later_request() {
        let asked = InFlight::new();
        let mailbox = Owner::new(1).mailbox();
        let pull = RelayAction::Pull { relay: RELAY, mailbox };
        asked.record(&pull, true);
        let ended = RelayInput::PullEnded { relay: RELAY, mailbox, why: PullEnd::Again };
        let answer = asked.match_response(&ended);
        // The engine issues a new request before the reporter marks the old one as answered.
        asked.record(&pull, true);
        asked.complete(&answer);
        assert_eq!(asked.pull_mailbox(), Some((RELAY, mailbox)));
        asked.complete(&asked.match_response(&ended));
        assert!(asked.is_empty());
    }
}
