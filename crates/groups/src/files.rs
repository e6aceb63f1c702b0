//! Finding a member who has a file (spec/group-files.md). The engine moves the pieces.

use std::collections::BTreeSet;
use std::sync::Arc;

use tortalk_files::Report;
use tortalk_model::limits::groups::{CONTENT_BYTES_MAX, FAN_OUT_BYTES_MAX, FILE_ITEMS_MAX};
use tortalk_model::{IdentityKey, MessageId};
use tortalk_records::GroupPart;

use crate::host::Context;
use crate::notes::Note;
use crate::{Event, Group, GroupId, Groups, Host, Item, State, Stored};

/// The files that are remembered as wanted, by the user or by one member.
const WANTED_MAX: usize = 4096;
/// The room in an event for a manifest's other fields.
const MANIFEST_RESERVE: usize = 6 * 1024;

/// News about the file of a message.
#[non_exhaustive]
pub enum FileNews {
    /// This reader lacks it.
    WantedBy(IdentityKey),
    /// This member says that they have it.
    HeldBy(IdentityKey),
    /// Its author has reported this.
    Reported(Report),
}

impl Groups {
    /// Returns the news since the last call, each with its message.
    pub fn take_file_news(&mut self) -> Vec<(MessageId, FileNews)> {
        core::mem::take(&mut self.shared.file_news)
    }

    /// Asks a file's author and the members nearby for it, and every member who links later.
    pub fn ask_for_file(
        &mut self,
        host: &mut dyn Host,
        id: &GroupId,
        message: MessageId,
        author: IdentityKey,
    ) {
        let (cx, Some(group)) = (self.shared.context(host), self.all.get_mut(id)) else { return };
        insert_bounded(&mut group.wanted_files, message);
        for person in group.neighbours(&cx).into_iter().chain([author]) {
            group.tell(&person, Note::FileWanted(message));
        }
    }

    /// Records that the user is not fetching a file, or that their own has made progress.
    pub fn settle_file(&mut self, id: &GroupId, message: &MessageId) {
        if let Some(group) = self.all.get_mut(id) {
            group.wanted_files.remove(message);
            // The timer of the user's message may have waited for this.
            if !group.unsettled.is_empty() {
                group.next_expiry = 0;
            }
        }
    }

    /// Tells those who have asked for a file, and `also`, that the user has it. Returns true if
    /// anybody has asked.
    pub fn offer_file(
        &mut self,
        id: &GroupId,
        message: MessageId,
        also: Option<IdentityKey>,
    ) -> bool {
        let Some(group) = self.all.get_mut(id) else { return false };
        let waiting =
            Vec::from_iter(group.peers.iter_mut().filter_map(|(person, peer)| {
                peer.wanted_files.remove(&message).then_some(*person)
            }));
        waiting.iter().chain(&also).for_each(|person| group.tell(person, Note::FileHere(message)));
        !waiting.is_empty()
    }
}

impl Group {
    /// Returns the bytes that a manifest's preview and inline content may have together. Every
    /// member gets a copy of them.
    pub fn inline_bytes_max(&self) -> usize {
        (FAN_OUT_BYTES_MAX / self.state.admitted.len().max(1))
            .min(CONTENT_BYTES_MAX - MANIFEST_RESERVE)
    }

    /// Returns the state that the author of a message knew. [`Self::readers`] can include others.
    pub fn past_of(&self, message: &GroupPart) -> Option<Arc<State>> {
        self.log.state_at(&Event::parse(&message.event).ok()?.stamp.heads).ok()
    }

    pub(crate) fn receive_file_items(
        &mut self,
        cx: &mut Context<'_>,
        sender: IdentityKey,
        items: &[Item],
    ) {
        if !self.is_member(&sender) || !self.is_member(&self.me) {
            return;
        }
        let all = items.iter().filter_map(|item| match item {
            Item::FileWanted(id) => Some((*id, FileNews::WantedBy(sender))),
            Item::FileHere(id) => Some((*id, FileNews::HeldBy(sender))),
            _ => None,
        });
        for (id, news) in all.take(FILE_ITEMS_MAX) {
            let part = match cx.host.message(&id) {
                Stored::Found(party, found) if party == self.id => found.group,
                _ => None,
            };
            let Some(part) = part else { continue };
            // A holder may have changed their key since. The manifest verifies what they serve.
            let is_offer = matches!(news, FileNews::HeldBy(_)) && !part.is_own;
            if is_offer
                || self.origin_of(&part).is_some_and(|one| self.readers.include(&sender, &one))
            {
                if let (FileNews::WantedBy(_), Some(peer)) = (&news, self.peers.get_mut(&sender)) {
                    insert_bounded(&mut peer.wanted_files, id);
                }
                cx.shared.file_news.push((id, news));
            }
        }
    }
}

fn insert_bounded(wanted: &mut BTreeSet<MessageId>, id: MessageId) {
    if wanted.len() >= WANTED_MAX {
        wanted.pop_first();
    }
    wanted.insert(id);
}
