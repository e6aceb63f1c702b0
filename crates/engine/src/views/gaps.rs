//! The marker above a group's message whose predecessor has not arrived.

use std::collections::BTreeSet;

use tortalk_api::event::NodeEvent;
use tortalk_api::protocol::{MessageChange, Text};
use tortalk_groups::Event;
use tortalk_mesh::Read as _;
use tortalk_model::MessageId;
use tortalk_model::limits::groups::SERVED_FOR;
use tortalk_records::{GroupWrite, Write};
use tortalk_store::{StoreError, TimelineEntry};

use crate::{Driver, Engine};

/// The markers whose end is announced. Any other ends when a client fetches its message again.
const WATCHED_MAX: usize = 1024;

/// The markers that clients may be showing.
#[derive(Default)]
pub(crate) struct Gaps {
    /// Each missing message, with a message that follows it.
    open: BTreeSet<(MessageId, MessageId)>,
    /// The messages whose marker has ended.
    closed: Vec<MessageId>,
}

impl Gaps {
    pub(crate) fn record_writes(&mut self, writes: &[Write]) {
        for write in writes {
            let Write::Group(write) = write else { continue };
            let id = match &**write {
                GroupWrite::Message(message, ..) => message.message_id,
                GroupWrite::Tombstone(id) => *id,
                _ => continue,
            };
            let [first, last] = [0, u8::MAX].map(|byte| (id, MessageId::from_bytes([byte; 32])));
            self.closed
                .extend(self.open.extract_if(first..=last, |_| true).map(|(_, below)| below));
        }
    }
}

impl<D: Driver> Engine<D> {
    pub(super) fn gap_above(&mut self, entry: &TimelineEntry) -> Result<Option<Text>, StoreError> {
        let message = &entry.message;
        // After this time no member passes the missing message on.
        let until = message.sent_at.min(message.at).saturating_add(SERVED_FOR);
        let part = entry.annotations.group.as_ref().filter(|part| !part.is_own);
        let part = part.filter(|_| self.driver.now().wall < until);
        let Some(event) = part.and_then(|part| Event::parse(&part.event).ok()) else {
            return Ok(None);
        };
        let (after, group) = (event.stamp.after, self.core.groups.get(&message.contact));
        if after == MessageId::from_bytes([0; 32])
            || !group.is_some_and(|group| group.has_earlier_content(&event))
            || self.core.store.is_known(&after)?
        {
            return Ok(None);
        }
        if self.gaps.open.len() == WATCHED_MAX {
            self.gaps.open.pop_first();
        }
        self.gaps.open.insert((after, message.message_id));
        self.views.invalidate_at(until);
        Ok(Some(Text::new("view-group-missing")))
    }

    pub(super) fn announce_closed_gaps(&mut self) {
        for id in core::mem::take(&mut self.gaps.closed) {
            match self.item(&id) {
                Ok(Some(item)) => self.emit(NodeEvent::GroupItem {
                    change: MessageChange::Delivery,
                    item: Box::new(item),
                }),
                Ok(None) => {}
                Err(error) => self.on_read_error(error),
            }
        }
    }
}
