//! A group's picture (spec/avatars.md, section 3). A control event names its hash, and members
//! pass its bytes on.

use std::collections::BTreeMap;

use tortalk_model::IdentityKey;
use tortalk_model::hash::{label, labelled};

use crate::host::Context;
use crate::notes::Note;
use crate::packet::StatusKind;
use crate::{Group, GroupError, GroupId, Groups, Host, Item, Operation};

/// The neighbours who are asked at once. In a full room, each of them would answer.
const NEIGHBOURS_ASKED: usize = 2;

type Hash = [u8; 32];

#[derive(Default)]
pub(crate) struct AvatarState {
    held: Option<(Hash, Vec<u8>)>,
    /// The picture that the members were last asked for in this run.
    asked: Option<Hash>,
    /// The members who have asked for a picture that is not here yet.
    waiting: BTreeMap<IdentityKey, Hash>,
}

impl AvatarState {
    pub(crate) fn hold(&mut self, picture: &[u8]) {
        self.held = Some((hash_of(picture), picture.to_vec()));
    }
}

impl Groups {
    /// Sets a group's picture to a result of [`tortalk_files::avatar::strip`], or removes it if
    /// that is empty.
    ///
    /// # Errors
    /// As [`Group::check_operation`].
    pub fn set_avatar(
        &mut self,
        host: &mut dyn Host,
        id: &GroupId,
        picture: &[u8],
    ) -> Result<(), GroupError> {
        let hash = (!picture.is_empty()).then(|| hash_of(picture));
        self.change(host, id, Operation::Avatar(hash))?;
        if let Some(group) = self.all.get_mut(id).filter(|group| group.missing_avatar().is_some()) {
            group.keep_avatar(&mut self.shared.context(host), picture);
            group.state.members.clone().iter().for_each(|one| group.tell(one, Note::Avatar));
        }
        Ok(())
    }
}

impl Group {
    /// Returns the picture, if the group has one and it has arrived.
    pub fn avatar(&self) -> Option<&[u8]> {
        let (hash, picture) = self.avatar.held.as_ref()?;
        (self.state.avatar == Some(*hash)).then_some(picture)
    }

    pub(crate) fn missing_avatar(&self) -> Option<Hash> {
        self.state.avatar.filter(|_| self.avatar().is_none())
    }

    pub(crate) fn wants_avatar(&self, picture: &[u8]) -> bool {
        is_named(self.state.avatar, picture)
    }

    pub(crate) fn erase_old_avatar(&mut self, cx: &mut Context<'_>) {
        if self.avatar().is_none() && self.avatar.held.take().is_some() {
            self.save_avatar(cx, None);
        }
    }

    /// Erases a picture that was replaced, and asks for one that is missing.
    pub(crate) fn review_avatar(&mut self, cx: &mut Context<'_>) {
        self.erase_old_avatar(cx);
        let missing = self.missing_avatar().filter(|_| self.is_member(&self.me));
        if core::mem::replace(&mut self.avatar.asked, missing) == missing || missing.is_none() {
            return;
        }
        let setting =
            self.log.nodes.iter().rfind(|one| one.operation == Operation::Avatar(missing));
        let holders = [setting.map(|node| node.event.author), self.inviter()];
        let neighbours = self.neighbours(cx).into_iter().take(NEIGHBOURS_ASKED);
        for person in holders.into_iter().flatten().chain(neighbours) {
            self.tell(&person, Note::AvatarWanted);
        }
    }

    pub(crate) fn receive_avatar_items(
        &mut self,
        cx: &mut Context<'_>,
        sender: IdentityKey,
        items: &[Item],
    ) {
        // req: AVT-08
        if !self.is_member(&sender) || !self.is_member(&self.me) {
            return;
        }
        for item in items {
            match item {
                Item::Avatar(picture) if is_named(self.missing_avatar(), picture) => {
                    self.keep_avatar(cx, picture)
                }
                Item::AvatarWanted(hash) => {
                    self.avatar.waiting.insert(sender, *hash);
                }
                // A full status opens each link and each daily comparison.
                Item::Status(status)
                    if status.kind != StatusKind::Receipt && self.missing_avatar().is_some() =>
                {
                    self.tell(&sender, Note::AvatarWanted)
                }
                _ => {}
            }
        }
        let held = self.avatar().and(self.state.avatar);
        let served = self.avatar.waiting.extract_if(.., |_, hash| Some(*hash) == held);
        for (person, _) in Vec::from_iter(served) {
            self.tell(&person, Note::Avatar);
        }
    }

    pub(crate) fn keep_avatar(&mut self, cx: &mut Context<'_>, picture: &[u8]) {
        cx.shared.device_news.push(crate::DeviceNews::Picture(self.id));
        self.avatar.hold(picture);
        self.save_avatar(cx, Some(picture));
        self.report_change(cx.shared);
    }
}

// req: AVT-09
fn is_named(hash: Option<Hash>, picture: &[u8]) -> bool {
    hash.is_some_and(|hash| hash == hash_of(picture))
        && tortalk_files::avatar::strip(picture).as_deref() == Some(picture)
}

fn hash_of(picture: &[u8]) -> Hash {
    labelled(label::GROUP_AVATAR, &[picture])
}

#[cfg(test)]
mod tests {
    use super::*;

    // req: AVT-09
    #[test]
    fn only_the_named_picture_is_taken_and_only_if_it_is_valid() {
        let jpeg = |side| [0xff, 0xd8, 0xff, 0xc0, 0, 7, 8, side, 0, side, 0, 0xff, 0xd9];
        let is_taken = |named, sent| is_named(Some(hash_of(&jpeg(named))), &jpeg(sent));
        assert_eq!([is_taken(1, 1), is_taken(1, 2), is_taken(3, 3)], [true, false, false]);
        assert!(!is_named(None, &jpeg(1)));
    }
}
