//! Queue of read-only queries. They run against committed state, round-robin across clients and
//! interleaved with other work, so a busy client delays only itself.

use std::collections::VecDeque;

use tortalk_api::protocol::Request;
use tortalk_store::StoreError;

use crate::{Driver, Engine, Responder as _};

/// A client whose queries are answered in order: one connection or one in-process component.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ClientId(u64);

impl ClientId {
    /// The client with this number, which the driver chooses.
    pub const fn new(id: u64) -> Self {
        Self(id)
    }

    /// Returns that number.
    pub const fn number(self) -> u64 {
        self.0
    }
}

/// Pending queries per client. Each client bounds its own queue.
pub(crate) struct QueryQueue<R>(VecDeque<(ClientId, VecDeque<PendingQuery<R>>)>);

pub(crate) type PendingQuery<R> = (Request, R);

impl<R> Default for QueryQueue<R> {
    fn default() -> Self {
        Self(VecDeque::new())
    }
}

impl<R> QueryQueue<R> {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn add(&mut self, asker: ClientId, question: PendingQuery<R>) {
        match self.0.iter_mut().find(|(known, _)| *known == asker) {
            Some((_, theirs)) => theirs.push_back(question),
            None => self.0.push_back((asker, VecDeque::from([question]))),
        }
    }

    /// Pops the next query, round-robin.
    fn pop(&mut self) -> Option<(ClientId, PendingQuery<R>)> {
        let (asker, mut theirs) = self.0.pop_front()?;
        let question = theirs.pop_front()?;
        if !theirs.is_empty() {
            self.0.push_back((asker, theirs));
        }
        Some((asker, question))
    }
}

impl<D: Driver> Engine<D> {
    /// True if [`Self::answer_next_query`] has work.
    pub fn has_queries(&self) -> bool {
        !self.query_queue.is_empty()
    }

    /// Answers one queued query, taking the clients in turn.
    ///
    /// # Errors
    /// If the store is damaged. The client gets the error too.
    pub fn answer_next_query(&mut self) -> Result<(), StoreError> {
        while let Some((asker, (request, responder))) = self.query_queue.pop() {
            // Skip the queries of a disconnected client, which may have queued many.
            if responder.is_closed() {
                continue;
            }
            if self.waits_for_texts(&request) {
                self.searches.push((asker, (request, responder)));
                continue;
            }
            return self.reply(&request, responder);
        }
        Ok(())
    }
}
