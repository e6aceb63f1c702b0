//! Contact requests in the member mailbox that have overtaken the news that their sender has joined
//! a group. The groups handle their packets only at the end of a batch, so this is common.

use std::collections::VecDeque;

use tortalk_model::limits::EARLY_REQUESTS_MAX;
use tortalk_model::{Envelope, IdentityKey};
use tortalk_seal::Unsealed;

use super::requests::EnvelopeSource;
use crate::step::Step;
use crate::{Mesh, Read};

/// The requests that wait, oldest first. They are not stored, because their senders repeat them.
#[derive(Default)]
pub(crate) struct EarlyRequests(VecDeque<(IdentityKey, EnvelopeSource, Envelope)>);

impl EarlyRequests {
    // req: REQ-67
    pub(super) fn keep(
        &mut self,
        sender: IdentityKey,
        source: EnvelopeSource,
        envelope: &Envelope,
    ) {
        self.0.retain(|(other, ..)| *other != sender);
        if self.0.len() >= EARLY_REQUESTS_MAX {
            self.0.pop_front();
        }
        self.0.push_back((sender, source, envelope.clone()));
    }
}

impl Mesh {
    /// Returns the position of a request whose sender has turned out to be a fellow member.
    pub(crate) fn due_early_request(&self) -> Option<usize> {
        let fellows = &self.contact_book.members.fellows;
        self.early_requests.0.iter().position(|(sender, ..)| fellows.contains(sender))
    }

    // req: REQ-67
    pub(crate) fn receive_early_requests<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        while let Some((sender, source, envelope)) =
            self.due_early_request().and_then(|at| self.early_requests.0.remove(at))
        {
            let Ok(Unsealed::Message(opened)) = self.open(&envelope) else { continue };
            if self.contact_book.is_accepted(&sender) {
                self.deliver_and_mark_seen(step, &envelope, &opened)?;
            } else {
                self.handle_contact_request(step, source, &envelope, &opened)?;
            }
        }
        Ok(())
    }
}
