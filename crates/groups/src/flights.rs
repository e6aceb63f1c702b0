//! Queries about the packets that are under way.

use tortalk_model::{EnvelopeId, IdentityKey, MessageId};

use crate::{Event, Group};

impl Group {
    /// Returns the packet that is under way to a person, if it holds this event.
    pub fn packet_with(&self, event: &Event, to: &IdentityKey) -> Option<EnvelopeId> {
        let flight = self.peers.get(to)?.flight.as_ref()?;
        flight.contents.content.contains(event.slot()).then_some(flight.id)
    }

    /// Returns the user's messages in a packet that is under way to a person.
    pub fn own_messages_in(&self, packet: &EnvelopeId, to: &IdentityKey) -> Vec<MessageId> {
        let flight = self.peers.get(to).and_then(|peer| peer.flight.as_ref());
        let flight = flight.filter(|flight| flight.id == *packet).into_iter();
        let entries = flight.flat_map(|flight| self.entries_in(&flight.contents.content));
        entries.filter(|(_, entry)| entry.author == self.me).map(|(_, entry)| entry.id).collect()
    }
}
