//! The places of a waiting message that nobody acknowledges: a drive, and this node's pool.

use std::collections::BTreeMap;

use tortalk_api::event::NodeEvent;
use tortalk_api::protocol::{EvidenceLine, MessageChange};
use tortalk_mesh::{DeliveryState, Purpose, Read as _, Ready, Write};
use tortalk_model::{EnvelopeId, IdentityKey, MessageId};
use tortalk_store::{HistoryEntry, StoreError};

use crate::{Batch, Driver, Engine};

/// The most own envelopes that are looked for in the pool, which wraps no more either.
const POOLED_MAX: usize = 4096;

/// Finds the messages whose place has changed, so that clients are told.
#[derive(Default)]
pub(crate) struct Places {
    /// The own envelopes in the pool, with their messages.
    pooled: BTreeMap<EnvelopeId, Vec<MessageId>>,
    is_pool_known: bool,
    moved: Vec<MessageId>,
}

impl Places {
    pub(crate) fn record_output(&mut self, ready: &Ready) {
        self.is_pool_known &= !ready.writes.iter().any(|write| matches!(write, Write::Pool(_)));
    }
}

impl<D: Driver> Engine<D> {
    /// Returns the places of a private message that no peer or relay has acknowledged.
    // req: INV-13
    pub(crate) fn place_lines(
        &self,
        message: &HistoryEntry,
    ) -> Result<Vec<EvidenceLine>, StoreError> {
        if message.state != Some(DeliveryState::Queued) {
            return Ok(Vec::new());
        }
        let (id, store) = (&message.message_id, &self.core.store);
        let envelope = store.outgoing(id)?.and_then(|message| message.envelope_id);
        let is_pooled = envelope.is_some_and(|envelope| self.core.mesh.is_pooled(&envelope));
        let places = [
            ("on_drive", store.left_on_drive()?.time_of(id, &message.contact)),
            ("in_pool", is_pooled.then_some(message.at)),
        ];
        let line = |(kind, at): (&str, Option<tortalk_model::UnixMillis>)| {
            Some(EvidenceLine { kind: kind.to_owned(), at: at?.0, peer: None, name: None })
        };
        Ok(places.into_iter().filter_map(line).collect())
    }

    /// Records the messages in the envelopes that a drive now holds. An envelope is replaced at
    /// each retry, so its id would not last.
    pub(crate) fn record_left_on_drive(
        &mut self,
        batch: &mut Batch<D>,
        envelopes: &[EnvelopeId],
    ) -> Result<(), StoreError> {
        let mut messages = Vec::new();
        for id in envelopes {
            let inside = self.messages_in(id)?;
            // An envelope was left out if its recipient's read key is unknown.
            if !inside.is_empty() && self.core.mesh.bundle_envelope(id, &self.core.store)?.is_some()
            {
                messages.extend(inside);
            }
        }
        self.places.moved.extend(messages.iter().map(|(message, _)| *message));
        self.begin(batch)?;
        self.core.store.put_left_on_drive(self.driver.now().wall, &messages)
    }

    pub(crate) fn emit_place_changes(&mut self) {
        if let Err(error) = self.try_emit_place_changes() {
            self.on_read_error(error);
        }
    }

    fn try_emit_place_changes(&mut self) -> Result<(), StoreError> {
        if !core::mem::replace(&mut self.places.is_pool_known, true) {
            self.review_pool()?;
        }
        let mut moved = core::mem::take(&mut self.places.moved);
        moved.sort_unstable();
        moved.dedup();
        for id in moved {
            let Some(item) = self.item(&id)?.map(Box::new) else { continue };
            let change = MessageChange::Delivery;
            if item.author.is_some() {
                self.emit(NodeEvent::GroupItem { change, item });
            } else if item.message.state.as_deref() == Some("queued") {
                self.emit(NodeEvent::MessageChanged { change, item });
            }
        }
        Ok(())
    }

    fn review_pool(&mut self) -> Result<(), StoreError> {
        let mut before = core::mem::take(&mut self.places.pooled);
        let mut pooled = match self.core.mesh.pool_terms() {
            Some(_) => self.core.store.own_pending(POOLED_MAX)?,
            None => Vec::new(),
        };
        pooled.retain(|id| self.core.mesh.is_pooled(id));
        for id in pooled {
            let messages = match before.remove(&id) {
                Some(messages) => messages,
                None => {
                    let new = Vec::from_iter(self.messages_in(&id)?.iter().map(|(one, _)| *one));
                    self.places.moved.extend(&new);
                    new
                }
            };
            self.places.pooled.insert(id, messages);
        }
        self.places.moved.extend(before.into_values().flatten());
        Ok(())
    }

    /// Returns the user's messages in a held envelope, each with the envelope's recipient.
    fn messages_in(&self, id: &EnvelopeId) -> Result<Vec<(MessageId, IdentityKey)>, StoreError> {
        let Some(held) = self.core.store.envelope(id)? else { return Ok(Vec::new()) };
        let messages = match held.purpose {
            Purpose::Message(message) => vec![message],
            _ => {
                let groups = self.core.groups.iter();
                groups.flat_map(|group| group.own_messages_in(id, &held.contact)).collect()
            }
        };
        Ok(messages.into_iter().map(|message| (message, held.contact)).collect())
    }
}
