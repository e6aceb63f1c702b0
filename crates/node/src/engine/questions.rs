//! Questions: answered one by one from what is committed, in turn from those who ask, and
//! between them everything else goes on. Whoever asks much waits for it alone.

use std::collections::VecDeque;
use std::time::{Duration, Instant};

use tortalk_store::StoreError;

use super::{Answering, Engine};
use crate::control::protocol::Request;

/// Questions are answered for so long before it is looked what else is there.
pub(super) const FOR: Duration = Duration::from_millis(10);
/// The same when the node ends.
pub(super) const AT_THE_END_FOR: Duration = Duration::from_millis(500);

/// Somebody whose questions are answered in their order: one connection, or one part of
/// this program.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Asker(pub(crate) u64);

/// Questions that wait. Each asker bounds how many there are of its own.
#[derive(Default)]
pub(super) struct Questions(VecDeque<(Asker, VecDeque<Question>)>);

pub(super) type Question = (Request, Answering);

impl Questions {
    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn add(&mut self, asker: Asker, question: Question) {
        match self.0.iter_mut().find(|(known, _)| *known == asker) {
            Some((_, theirs)) => theirs.push_back(question),
            None => self.0.push_back((asker, VecDeque::from([question]))),
        }
    }

    /// The next one of whoever's turn it is.
    fn take(&mut self) -> Option<(Asker, Question)> {
        let (asker, mut theirs) = self.0.pop_front()?;
        let question = theirs.pop_front()?;
        if !theirs.is_empty() {
            self.0.push_back((asker, theirs));
        }
        Some((asker, question))
    }
}

impl Engine {
    /// Answers questions for this long, at least one.
    ///
    /// # Errors
    /// When the store is found to be beyond use. Whoever asked is told that.
    pub(super) fn answer(&mut self, time: Duration) -> Result<(), StoreError> {
        let began = Instant::now();
        while let Some((asker, (request, answering))) = self.questions.take() {
            // Who has gone away wants no answer, and they may have asked much.
            if answering.is_closed() {
                continue;
            }
            if self.waits_for_texts(&request) {
                self.searches.push((asker, (request, answering)));
                continue;
            }
            self.reply(&request, answering)?;
            if began.elapsed() >= time {
                break;
            }
        }
        Ok(())
    }
}

/// Whether a request only asks. All others are carried out in their order.
pub(super) const fn is_question(request: &Request) -> bool {
    matches!(
        request,
        Request::Status
            | Request::Diagnose
            | Request::Address
            | Request::OwnCard
            | Request::Contacts
            | Request::Contact { .. }
            | Request::Requests
            | Request::SafetyNumber { .. }
            | Request::ContactRelays { .. }
            | Request::Nearby
            | Request::Chats
            | Request::History { .. }
            | Request::Message { .. }
            | Request::Kept { .. }
            | Request::Settings
            | Request::Safety
    )
}
