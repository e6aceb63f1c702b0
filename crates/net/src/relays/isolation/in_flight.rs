//! What was asked on a stream key's connections and is not answered: when one is lost, the
//! next one is asked the same.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::sync::Notify;
use tokio::time::Instant;
use tortalk_mesh::RelayAction;
use tortalk_mesh::relay::RelayInput;
use tortalk_model::{EnvelopeId, MailboxKey, PurgeKey, RelayKey};

/// Purges that are made again; a relay that hears of fewer keeps what it has for longer.
const PURGES_MAX: usize = 16;

/// Shared with those who tell the engine what the relay says.
#[derive(Debug, Clone)]
pub(in crate::relays) struct Asked {
    questions: Arc<Mutex<Questions>>,
    /// Told when the last question is answered.
    rests: Arc<Notify>,
}

#[derive(Debug)]
struct Questions {
    /// In the order in which they came.
    all: BTreeMap<u64, Question>,
    next: u64,
    /// When something was asked or answered last.
    touched: Instant,
    /// The relay has done something of what it is there for on this connection.
    served: bool,
}

#[derive(Debug)]
struct Question {
    about: About,
    action: RelayAction,
    /// When it was sent, or the relay last answered one that was sent before it; `None`
    /// while there is no connection.
    since: Option<Instant>,
}

/// Of two questions about the same the later one counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum About {
    Pull,
    Card,
    Purge,
    Envelope(EnvelopeId),
}

impl About {
    fn of(action: &RelayAction) -> Option<Self> {
        match action {
            RelayAction::Pull { .. } => Some(Self::Pull),
            RelayAction::GetCard { .. } => Some(Self::Card),
            RelayAction::Purge { .. } => Some(Self::Purge),
            RelayAction::Deposit { envelope, .. } => Some(Self::Envelope(envelope.id())),
            // The rest is of use on the stream that it is about alone.
            _ => None,
        }
    }
}

/// What an input says about the questions.
#[derive(Debug)]
pub(in crate::relays) struct Answer {
    /// Those that it answers.
    questions: Vec<u64>,
    serves: bool,
}

impl Asked {
    pub(super) fn new() -> Self {
        let (all, touched) = (BTreeMap::new(), Instant::now());
        let questions = Questions { all, next: 0, touched, served: false };
        Self { questions: Arc::new(Mutex::new(questions)), rests: Arc::default() }
    }

    fn lock(&self) -> MutexGuard<'_, Questions> {
        self.questions.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Something is asked; `connected` says whether it goes to the relay now.
    pub(super) fn note(&self, action: &RelayAction, connected: bool) {
        let mut asked = self.lock();
        asked.touched = Instant::now();
        if let RelayAction::StopPull { .. } = action {
            return asked.all.retain(|_, question| question.about != About::Pull);
        }
        let Some(about) = About::of(action) else { return };
        if about == About::Purge {
            asked.forget_old_purges();
        } else {
            asked.all.retain(|_, question| question.about != about);
        }
        let (number, since) = (asked.next, connected.then_some(asked.touched));
        asked.next += 1;
        asked.all.insert(number, Question { about, action: action.clone(), since });
    }

    /// Everything, for a connection that was asked nothing yet.
    pub(super) fn again(&self) -> Vec<RelayAction> {
        let (mut asked, now) = (self.lock(), Instant::now());
        asked.served = false;
        let all = asked.all.values_mut().map(|question| {
            question.since = Some(now);
            question.action.clone()
        });
        all.collect()
    }

    /// What an input answers that the engine is about to hear.
    pub(in crate::relays) fn answer(&self, input: &RelayInput) -> Answer {
        let is_answered = |about: &About| match (input, about) {
            (RelayInput::PullEnded { .. }, About::Pull)
            | (RelayInput::CardFound { .. }, About::Card) => true,
            (RelayInput::Stored { receipt, .. }, About::Envelope(id)) => receipt.ids.contains(id),
            (
                RelayInput::Refused { envelope_id, .. }
                | RelayInput::Unanswered { envelope_id, .. },
                About::Envelope(id),
            ) => envelope_id == id,
            _ => false,
        };
        let asked = self.lock();
        let answered = asked.all.iter().filter(|(_, question)| is_answered(&question.about));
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
        Answer { questions, serves }
    }

    /// The engine has heard it. Whatever was asked since is another question.
    pub(in crate::relays) fn answered(&self, answer: &Answer) {
        let mut asked = self.lock();
        asked.touched = Instant::now();
        asked.served |= answer.serves;
        answer.questions.iter().for_each(|number| asked.take_off(*number));
        if asked.all.is_empty() {
            self.rests.notify_one();
        }
    }

    /// Ends when all was answered; now and then before.
    pub(super) async fn come_to_rest(&self) {
        self.rests.notified().await;
    }

    /// The relay has forgotten what these keys are for.
    pub(in crate::relays) fn purged(&self, done: &[(MailboxKey, PurgeKey)]) {
        let mut asked = self.lock();
        asked.touched = Instant::now();
        asked.all.retain(|_, question| match &question.action {
            RelayAction::Purge { keys, .. } => keys != done,
            _ => true,
        });
        if asked.all.is_empty() {
            self.rests.notify_one();
        }
    }

    /// Whether the relay has done something of what it is there for on this connection.
    pub(super) fn is_served(&self) -> bool {
        self.lock().served
    }

    /// Whether nobody waits for an answer.
    pub(super) fn is_empty(&self) -> bool {
        self.lock().all.is_empty()
    }

    /// When something was asked or answered last.
    pub(super) fn touched(&self) -> Instant {
        self.lock().touched
    }

    /// The mailbox whose stream was open, or was to be.
    pub(super) fn pulled(&self) -> Option<(RelayKey, MailboxKey)> {
        self.lock().all.values().find_map(|question| match question.action {
            RelayAction::Pull { relay, mailbox } => Some((relay, mailbox)),
            _ => None,
        })
    }

    /// When the first envelope will have waited for its answer for too long.
    pub(super) fn patience_ends(&self, patience: Duration) -> Option<Instant> {
        let asked = self.lock();
        let since = asked.all.values().filter(|question| question.envelope().is_some());
        since.filter_map(|question| question.since).min().map(|since| since + patience)
    }

    /// Envelopes that the relay has had for too long without a word.
    pub(super) fn overdue(&self, patience: Duration) -> Vec<EnvelopeId> {
        let (asked, now) = (self.lock(), Instant::now());
        let late =
            |question: &&Question| question.since.is_some_and(|since| now >= since + patience);
        asked.all.values().filter(late).filter_map(Question::envelope).collect()
    }

    /// No connection comes about: who waits for a card asks others. The envelopes that
    /// were to be left.
    pub(super) fn give_up(&self) -> Vec<EnvelopeId> {
        let mut asked = self.lock();
        asked.all.retain(|_, question| !matches!(question.about, About::Card | About::Purge));
        asked.all.values().filter_map(Question::envelope).collect()
    }
}

impl Question {
    const fn envelope(&self) -> Option<EnvelopeId> {
        match self.about {
            About::Envelope(id) => Some(id),
            _ => None,
        }
    }
}

impl Questions {
    /// A slow line is not a silent relay: what was sent later waits from now.
    fn take_off(&mut self, number: u64) {
        let Some(question) = self.all.remove(&number) else { return };
        if question.envelope().is_some() {
            let later = self.all.range_mut(number..).filter_map(|(_, later)| later.since.as_mut());
            later.for_each(|since| *since = self.touched);
        }
    }

    fn forget_old_purges(&mut self) {
        let purges = self.all.iter().filter(|(_, question)| question.about == About::Purge);
        let numbers: Vec<u64> = purges.map(|(number, _)| *number).collect();
        if numbers.len() >= PURGES_MAX {
            self.all.remove(&numbers[0]);
        }
    }
}

#[cfg(test)]
mod tests {
    use tortalk_mesh::relay::{DepositRefusal, PullEnd};
    use tortalk_model::{Envelope, UnixMillis};

    use super::super::super::tests::support::Owner;
    use super::*;

    const RELAY: RelayKey = RelayKey::from_bytes([1; 32]);
    const MINUTE: Duration = Duration::from_secs(60);

    fn deposit(asked: &Asked) -> Envelope {
        let envelope = Owner::new(1).envelope().0;
        let action =
            RelayAction::Deposit { relay: RELAY, envelope: envelope.clone(), stamp: Vec::new() };
        asked.note(&action, true);
        envelope
    }

    fn answer(asked: &Asked, envelope: &Envelope) {
        let (reason, now) = (DepositRefusal::Busy, UnixMillis(0));
        let (envelope_id, retry_after_s) = (envelope.id(), 0);
        let input = RelayInput::Refused { relay: RELAY, envelope_id, reason, retry_after_s, now };
        asked.answered(&asked.answer(&input));
    }

    // req: RLC-28
    #[tokio::test(start_paused = true)]
    async fn a_slow_line_is_not_a_silent_relay() {
        let asked = Asked::new();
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
        // One that was sent later has no say for those before it.
        answer(&asked, &in_time);
        assert_eq!(asked.overdue(MINUTE), [late.id()]);
    }

    #[test]
    fn an_answer_is_none_to_what_was_asked_since() {
        let asked = Asked::new();
        let mailbox = Owner::new(1).mailbox();
        let pull = RelayAction::Pull { relay: RELAY, mailbox };
        asked.note(&pull, true);
        let ended = RelayInput::PullEnded { relay: RELAY, mailbox, why: PullEnd::Again };
        let answer = asked.answer(&ended);
        // The engine is faster than whoever told it.
        asked.note(&pull, true);
        asked.answered(&answer);
        assert_eq!(asked.pulled(), Some((RELAY, mailbox)));
        asked.answered(&asked.answer(&ended));
        assert!(asked.is_empty());
    }
}
