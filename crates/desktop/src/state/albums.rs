//! Albums, whose pictures are separate messages: one notification, and actions on all of them.

use std::collections::BTreeMap;

use tortalk_node::control::protocol::TimelineItem;

use super::files::{AlbumUse, FileAction};
use super::{Action, Dialog, Effect, PersonId, State};

#[derive(Debug, Default)]
pub(super) struct Announced {
    /// The latest albums of each chat. In a group, several can arrive at once.
    latest: BTreeMap<PersonId, Vec<String>>,
    /// The notification of a message without a text, until the next event describes its file.
    held: Option<Effect>,
}

const LATEST_MAX: usize = 8;

impl State {
    pub(super) fn use_album(
        &mut self,
        who: PersonId,
        purpose: AlbumUse,
        items: Vec<TimelineItem>,
    ) -> Vec<Effect> {
        let ids = Vec::from_iter(items.into_iter().map(|item| item.message.message_id));
        let has_moved_on = self.dialog.is_some() || self.open_chat() != Some(&who);
        self.handle_action(match purpose {
            AlbumUse::Save => Action::File(who, FileAction::SaveAll(ids)),
            _ if has_moved_on => return Vec::new(),
            AlbumUse::Forward => Action::OpenDialog(Dialog::Forward(ids)),
            AlbumUse::Delete(scope) => Action::OpenDialog(Dialog::DeleteMessages(who, ids, scope)),
        })
    }

    /// Holds back the notification of a message that may continue an album.
    pub(super) fn hold_for_album(&mut self, mut effects: Vec<Effect>) -> Vec<Effect> {
        let may_continue = |effect: &mut Effect| {
            matches!(effect, Effect::Notify { who, text, .. }
                if text.is_empty() && self.albums.latest.contains_key(who))
        };
        let new = effects.extract_if(.., may_continue).next();
        effects.splice(..0, std::mem::replace(&mut self.albums.held, new));
        effects
    }

    /// True if an earlier message has announced this one's album, and it adds no caption.
    pub(super) fn continues_album(&self, who: &PersonId, item: &TimelineItem) -> bool {
        let known = album_of(item).zip(self.albums.latest.get(who));
        known.is_some_and(|(album, latest)| latest.contains(album))
            && item.message.text.as_ref().is_none_or(String::is_empty)
    }

    /// Returns the notification that was held for a new message, if it is still due.
    pub(super) fn release_from_album(
        &mut self,
        who: &PersonId,
        item: &TimelineItem,
    ) -> Option<Effect> {
        let held = self.albums.held.take();
        if self.continues_album(who, item) {
            let id = &item.message.message_id;
            self.arrivals.pending.retain(|(_, pending)| pending != id);
            return held.filter(
                |held| !matches!(held, Effect::Notify { message_id, .. } if message_id == id),
            );
        }
        if let Some(album) = album_of(item) {
            let latest = self.albums.latest.entry(who.clone()).or_default();
            latest.insert(0, album.clone());
            latest.truncate(LATEST_MAX);
        }
        held
    }
}

fn album_of(item: &TimelineItem) -> Option<&String> {
    item.file.as_ref().filter(|_| !item.is_mine())?.album.as_ref()
}
