//! Items that are no events. They are neither stored nor confirmed: the one who needs an answer
//! repeats them.

use tortalk_model::limits::groups::FILE_ITEMS_MAX;
use tortalk_model::{IdentityKey, MessageId};
use tortalk_records::PacketRoute;

use crate::admission::RequestId;
use crate::host::Context;
use crate::selection::Part;
use crate::sets::Slot;
use crate::{Group, Item};

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Note {
    Lapsed(Slot),
    FileHere(MessageId),
    FileWanted(MessageId),
    Request(RequestId),
    Avatar,
    AvatarWanted,
}

impl Group {
    pub(crate) fn tell(&mut self, to: &IdentityKey, note: Note) {
        if let Some(peer) = self.peers.get_mut(to) {
            peer.notes.insert(note);
            peer.wake(0);
        }
    }

    /// Returns the members who are linked, and those contacts whom only a link can reach.
    pub(crate) fn neighbours(&self, cx: &Context<'_>) -> Vec<IdentityKey> {
        let is_near = |person: &IdentityKey| match cx.host.route(person) {
            PacketRoute::Deferred => cx.is_contact(person),
            route => route == PacketRoute::Link,
        };
        self.state.members.iter().copied().filter(is_near).collect()
    }

    /// Repeats the open questions for a member whose link has come up.
    pub(crate) fn repeat_notes(&mut self, to: &IdentityKey) {
        if let Some(peer) = self.peers.get_mut(to) {
            peer.notes.extend(self.wanted_files.iter().copied().map(Note::FileWanted));
            peer.notes.extend(self.admission.forwarded.keys().copied().map(Note::Request));
        }
    }

    /// Adds the notes that are due to the parts of a packet. A gap is marked above what follows it.
    pub(crate) fn with_notes(&mut self, to: &IdentityKey, parts: Vec<Part>) -> Vec<Part> {
        let notes = self.due_notes(to).into_iter();
        let (gaps, rest): (Vec<_>, _) =
            notes.partition(|part| matches!(part, Part::Note(Note::Lapsed(_))));
        [gaps, parts, rest].concat()
    }

    /// Returns the notes for the next packet, and forgets those that are outdated.
    fn due_notes(&mut self, to: &IdentityKey) -> Vec<Part> {
        let are_members = self.is_member(to) && self.is_member(&self.me);
        let (has_avatar, lacks_avatar) = (self.avatar().is_some(), self.missing_avatar().is_some());
        let Some(peer) = self.peers.get_mut(to) else { return Vec::new() };
        // req: AVT-08
        if !are_members {
            peer.notes.clear();
        }
        peer.notes.retain(|note| match note {
            Note::Lapsed(slot) => !peer.confirmed.content.contains(*slot),
            Note::FileHere(_) => true,
            Note::FileWanted(id) => self.wanted_files.contains(id),
            Note::Request(id) => self.admission.forwarded.contains_key(id),
            Note::Avatar => has_avatar,
            Note::AvatarWanted => lacks_avatar,
        });
        peer.notes.iter().take(FILE_ITEMS_MAX).copied().map(Part::Note).collect()
    }

    pub(crate) fn note_item(&self, note: Note) -> Option<Item> {
        Some(match note {
            Note::Lapsed((chain, number)) => Item::Lapsed(chain, number),
            Note::FileHere(id) => Item::FileHere(id),
            Note::FileWanted(id) => Item::FileWanted(id),
            Note::Avatar => Item::Avatar(self.avatar()?.to_vec()),
            Note::AvatarWanted => Item::AvatarWanted(self.missing_avatar()?),
            Note::Request(id) => {
                Item::JoinRequest(self.admission.forwarded.get(&id)?.request.to_bytes())
            }
        })
    }
}
