//! The unread messages that mention the user, including those that an edit has made do so.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use tortalk_model::{IdentityKey, MessageId, UnixMillis};
use tortalk_records::{GroupWrite, Write};
use tortalk_store::{StoreError, TimelineEntry};

use crate::{Driver, Engine};

/// The newest unread messages of a group that are searched at once, and the mentions that are kept.
const SEARCHED_MAX: usize = 2048;
/// The edited messages that are remembered, so that each is announced once.
const EDITS_MAX: usize = 256;

/// A cache, because a muted group can have thousands of unread messages.
#[derive(Default)]
pub(crate) struct UnreadMentions {
    groups: BTreeMap<IdentityKey, Found>,
    /// The edited messages that have mentioned the user at some time.
    edited: VecDeque<MessageId>,
}

#[derive(Default)]
struct Found {
    /// The last row that was searched.
    searched: u64,
    /// Each mention with the time of its arrival and its row. Some have been read or erased since.
    mentions: BTreeSet<(UnixMillis, u64, MessageId)>,
    /// The messages that an edit has made unread again, with its time.
    reopened: BTreeMap<MessageId, UnixMillis>,
}

impl Found {
    fn add(&mut self, at: UnixMillis, entry: &TimelineEntry) {
        self.mentions.insert((at, entry.message.row, entry.message.message_id));
        if self.mentions.len() > SEARCHED_MAX {
            self.mentions.pop_first();
        }
    }
}

impl<D: Driver> Engine<D> {
    /// Returns the group's latest unread mention of the user, and the time of its arrival.
    pub(super) fn unread_mention(
        &mut self,
        group: &IdentityKey,
    ) -> Result<Option<(TimelineEntry, UnixMillis)>, StoreError> {
        let searched = self.unread_mentions.groups.get(group).map_or(0, |found| found.searched);
        let mut new = self.core.store.unread_entries(group, searched, SEARCHED_MAX)?;
        let searched = new.first().map_or(searched, |newest| newest.message.row);
        new.retain(|entry| self.mentions_me(entry));
        let found = self.unread_mentions.groups.entry(*group).or_default();
        found.searched = searched;
        new.iter().for_each(|entry| found.add(entry.message.at, entry));
        while let Some(&(at, _, id)) = self.unread_mentions.groups[group].mentions.last() {
            match self.core.store.timeline_entry(&id)? {
                Some(entry) if !entry.message.read && self.mentions_me(&entry) => {
                    return Ok(Some((entry, at)));
                }
                _ => self.unread_mentions.groups.entry(*group).or_default().mentions.pop_last(),
            };
        }
        Ok(None)
    }

    /// Makes a message unread again if an edit adds a mention of the user. Call it before the
    /// writes are applied.
    pub(crate) fn follow_edited_mentions(&mut self, writes: &[Write]) -> Result<(), StoreError> {
        for write in writes {
            match write {
                Write::Group(write) => {
                    if let GroupWrite::Annotate(id, new, at) = &**write
                        && let (Some(edit), Some(part)) = (&new.edit, &new.group)
                        && !self.is_me(&part.author)
                        && !self.unread_mentions.edited.contains(id)
                    {
                        self.follow_edit(id, &edit.text, *at)?;
                    }
                }
                Write::MarkRead(id) => self.close_reopened(id)?,
                _ => {}
            }
        }
        Ok(())
    }

    fn follow_edit(
        &mut self,
        id: &MessageId,
        text: &str,
        at: UnixMillis,
    ) -> Result<(), StoreError> {
        let Some(entry) = self.core.store.timeline_entry(id)? else { return Ok(()) };
        let (did, does) = (self.mentions_me(&entry), self.is_mentioned_in(text));
        let UnreadMentions { groups, edited } = &mut self.unread_mentions;
        if did || does {
            edited.truncate(EDITS_MAX - 1);
            edited.push_front(*id);
        }
        if does && !did {
            let found = groups.entry(entry.message.contact).or_default();
            found.add(at, &entry);
            if entry.message.read {
                found.reopened.retain(|id, _| edited.contains(id));
                found.reopened.insert(*id, at);
                self.core.store.mark_unread(id)?;
            }
        }
        Ok(())
    }

    /// Reading a later message ends an edit's claim too. The edited one may be so far up that no
    /// client would show it, and the chat would stay unread.
    fn close_reopened(&mut self, read: &MessageId) -> Result<(), StoreError> {
        let groups = &mut self.unread_mentions.groups;
        if groups.values().any(|found| !found.reopened.is_empty())
            && let Some(message) = self.core.store.message(read)?
            && let Some(found) = groups.get_mut(&message.contact)
        {
            found.reopened.remove(read);
            let earlier = found.reopened.extract_if(.., |_, at| *at < message.at);
            self.core.store.apply(&Vec::from_iter(earlier.map(|(id, _)| Write::MarkRead(id))))?;
        }
        Ok(())
    }
}
