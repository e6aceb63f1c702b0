//! The decoded pictures of contacts, groups and the user.

use std::collections::BTreeMap;

use super::files::FileJob;
use super::{Effect, PersonId, State};
use crate::picture::Frames;

/// Chats further down the list show their initial, which bounds the memory to 32 MiB.
const PICTURES_MAX: usize = 512;

#[derive(Debug, Default)]
pub(super) struct Avatars {
    /// Each picture with the value of `avatar` that it belongs to. `None` if it is damaged.
    loaded: BTreeMap<PersonId, (String, Option<Frames>)>,
    /// One is decoded at a time, so that the pictures of the open chat need not wait.
    is_loading: bool,
}

impl State {
    /// Returns the hue and the picture of a chat. "Note to self" has the user's own picture.
    pub fn avatar_of(&self, who: &PersonId) -> (Option<u16>, Option<&Frames>) {
        let picture = self.list.avatars.loaded.get(who).and_then(|(_, frames)| frames.as_ref());
        (self.person(who).and_then(|chat| chat.avatar.0), picture)
    }

    /// Drops the pictures that the chat list no longer names, and loads the first that is missing.
    pub(super) fn follow_avatars(&mut self) -> Option<Effect> {
        let mut all = Vec::from_iter(self.people.values().chain([&self.list.note_to_self]));
        all.sort_by_key(|chat| chat.position);
        let wanted = all.into_iter().filter_map(|chat| Some((&chat.id, chat.avatar.1.as_ref()?)));
        let wanted = Vec::from_iter(wanted.take(PICTURES_MAX));
        let Avatars { loaded, is_loading } = &mut self.list.avatars;
        loaded.retain(|who, (version, _)| wanted.contains(&(who, version)));
        let (who, version) = wanted.into_iter().find(|(who, _)| !loaded.contains_key(who))?;
        let job = FileJob::LoadAvatar(who.clone(), version.clone());
        (!std::mem::replace(is_loading, true)).then_some(Effect::File(job))
    }

    pub(super) fn on_avatar(
        &mut self,
        who: PersonId,
        loaded: (String, Option<Frames>),
    ) -> Option<Effect> {
        self.list.avatars.loaded.insert(who, loaded);
        self.list.avatars.is_loading = false;
        self.follow_avatars()
    }
}
