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

/// Hues that are told apart at one lightness, without the muddy ones after orange.
const HUES: [u16; 12] = [5, 28, 52, 140, 165, 190, 215, 240, 265, 290, 315, 340];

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
        for (party, chat) in chats {
            let group = self.core.groups.get(party).filter(|group| group.avatar().is_some());
            chat.avatar = match group.map(Group::state) {
                Some(state) => state.avatar.map(|hash| HEXLOWER.encode(&hash[..8])),
                None if chat.standing != ChatStanding::Accepted => None,
                None => revisions.get(party).map(u64::to_string),
            };
            chat.hue = (*party != NOTE_TO_SELF).then(|| hue_of(party));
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

/// Returns the hue of a person or a group, which is the same on every screen and every device. The
/// apps compute the same one for somebody who is only nearby: FNV-1a of the digits, with a mix.
pub(crate) fn hue_of(identity: &IdentityKey) -> u16 {
    let hash = identity.to_string().bytes().fold(0xCBF2_9CE4_8422_2325_u64, |hash, byte| {
        (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01B3)
    });
    let hash = (hash ^ (hash >> 32)).wrapping_mul(0x9E37_79B9_7F4A_7C15);
    HUES[(hash >> 48) as usize % HUES.len()]
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn keys_spread_over_all_hues() {
        let hues = (0..100).map(|byte| hue_of(&IdentityKey::from_bytes([byte; 32])));
        assert_eq!(BTreeSet::from_iter(hues), HUES.into());
    }
}
