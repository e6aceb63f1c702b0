//! The pictures and colours of chats.

use std::collections::BTreeMap;

use data_encoding::{BASE64, HEXLOWER};
use tortalk_api::protocol::{ChatStanding, ChatSummary, ErrorKind, Response};
use tortalk_groups::Group;
use tortalk_mesh::NOTE_TO_SELF;
use tortalk_model::IdentityKey;
use tortalk_store::StoreError;

use crate::conversations::refused;
use crate::requests::PlanError;
use crate::{Driver, Engine};

/// Hues that are told apart at one lightness, in the order of the colour wheel.
const HUES: [u16; 9] = [25, 65, 105, 145, 185, 225, 265, 305, 345];

impl<D: Driver> Engine<D> {
    pub(crate) fn read_avatar(&mut self, who: &str) -> Result<Response, PlanError> {
        let party = self.resolve_conversation(who)?;
        let picture = match self.core.groups.get(&party) {
            Some(group) => group.avatar().unwrap_or_default().to_vec(),
            None => self.core.store.avatar(&party)?.unwrap_or_default().picture,
        };
        Ok(Response::FileData { data: BASE64.encode(&picture) })
    }

    /// Gives each chat of the list its picture and its hue.
    pub(crate) fn add_avatars(
        &self,
        chats: &mut [(IdentityKey, ChatSummary)],
    ) -> Result<(), StoreError> {
        let revisions = BTreeMap::from_iter(self.core.store.avatar_revisions()?);
        let mut chats = Vec::from_iter(chats);
        // In the order of their creation, so that a new chat changes no other's colour.
        chats.sort_by_key(|(_, chat)| chat.id);
        let mut uses = [0; HUES.len()];
        for (party, chat) in chats {
            let group = self.core.groups.get(party).filter(|group| group.avatar().is_some());
            chat.avatar = match group.map(Group::state) {
                Some(state) => state.avatar.map(|hash| HEXLOWER.encode(&hash[..8])),
                None if chat.standing != ChatStanding::Accepted => None,
                None => revisions.get(party).map(u64::to_string),
            };
            chat.hue = (*party != NOTE_TO_SELF).then(|| choose_hue(&mut uses, party));
        }
        Ok(())
    }
}

/// Returns the picture of a `set_avatar` request without its metadata, or nothing to remove it.
pub(crate) fn picture_of(data: &str) -> Result<Vec<u8>, PlanError> {
    let bytes = crate::media::decode_data(data)?;
    if bytes.is_empty() {
        return Ok(bytes);
    }
    // req: AVT-02
    tortalk_files::avatar::strip(&bytes).ok_or_else(|| {
        let message = "the picture must be a JPEG of at most 512 pixels per side and 12 KiB";
        refused(ErrorKind::BadPicture, message)
    })
}

/// Takes the least used hue, and of those one with the least used neighbours.
fn choose_hue(uses: &mut [usize; HUES.len()], party: &IdentityKey) -> u16 {
    let (count, first) = (HUES.len(), usize::from(party.as_bytes()[0]));
    let cost = |at: &usize| (uses[*at], uses[(at + 1) % count] + uses[(at + count - 1) % count]);
    let best = (first..first + count).map(|at| at % count).min_by_key(cost).unwrap_or_default();
    uses[best] += 1;
    HUES[best]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nine_chats_differ_and_three_are_far_apart() {
        let (mut uses, alike) = ([0; HUES.len()], IdentityKey::from_bytes([3; 32]));
        let mut hues = HUES.map(|_| choose_hue(&mut uses, &alike));
        assert_eq!(hues[..3], [145, 225, 305]);
        hues.sort_unstable();
        assert_eq!(hues, HUES);
    }
}
