//! What is done beside other work, and the searches that wait for it.
//!
//! After a start the texts of the history are read into memory, a few at a time. A search
//! before that would open one message after the other, and everybody else would wait.

use tortalk_api::protocol::Request;

use crate::{Driver, Engine};

impl<D: Driver> Engine<D> {
    /// Whether a request is a search that is answered when all texts are there.
    pub(crate) const fn waits_for_texts(&self, request: &Request) -> bool {
        matches!(request, Request::History { search: Some(_), .. })
            && self.core.store.is_reading_texts()
    }

    /// True if [`Self::do_background_work`] has something to do.
    pub fn has_background_work(&self) -> bool {
        self.core.mesh.has_work_ahead() || self.core.store.has_work()
    }

    /// Does a little of what nobody waits for.
    pub fn do_background_work(&mut self) {
        if self.core.mesh.has_work_ahead() {
            self.core.mesh.work_ahead();
        } else {
            self.read_texts();
        }
    }

    /// Has the store do a little of what it has to do beside other work. When all texts are
    /// there, the searches are questions like all others again.
    pub(crate) fn read_texts(&mut self) {
        if let Err(error) = self.core.store.work() {
            tracing::error!("{error}");
        }
        if !self.core.store.is_reading_texts() {
            for (asker, search) in self.searches.drain(..) {
                self.questions.add(asker, search);
            }
        }
    }
}
