//! The pictures of the user and of their contacts (spec/avatars.md). The user's is stored under
//! [`NOTE_TO_SELF`]. A picture has a row of its own, because the chat list reads all states.

use tortalk_model::IdentityKey;
use tortalk_records::{NOTE_TO_SELF, SentAvatar};
use tortalk_seal::Avatar;

use crate::contact_meta::ContactMeta;
use crate::rows::{self, MalformedRow, Plaintext};
use crate::stale_rows::StaleTable;
use crate::{Store, StoreError};

#[derive(Default, PartialEq)]
pub(crate) struct AvatarState {
    /// The signer and the revision of their newest picture. The row follows a contact to a new
    /// key, but the picture does not: a thief may have chosen it, and its revision.
    pub(crate) version: Option<(IdentityKey, u64)>,
    /// False if that revision has removed the picture, or has an invalid one.
    pub(crate) is_shown: bool,
    pub(crate) sent: Option<SentAvatar>,
}

#[derive(Default, PartialEq)]
pub(crate) struct AvatarPicture(pub(crate) Vec<u8>);

impl AvatarState {
    // req: AVT-05
    fn revision_by(&self, person: &IdentityKey) -> Option<u64> {
        self.version.filter(|(signer, _)| signer == person).map(|(_, revision)| revision)
    }
}

impl ContactMeta for AvatarState {
    const PREFIX: &str = "avatar ";

    fn encode(&self) -> Result<Plaintext, StoreError> {
        Ok(rows::avatar_state(self))
    }

    fn decode(bytes: &[u8]) -> Result<Self, MalformedRow> {
        rows::read_avatar_state(bytes)
    }
}

impl ContactMeta for AvatarPicture {
    const PREFIX: &str = "picture ";

    fn encode(&self) -> Result<Plaintext, StoreError> {
        Ok(rows::avatar_picture(self))
    }

    fn decode(bytes: &[u8]) -> Result<Self, MalformedRow> {
        rows::read_avatar_picture(bytes)
    }
}

impl Store {
    /// Returns the newest picture of a contact, or the user's for [`NOTE_TO_SELF`].
    ///
    /// # Errors
    /// If the database cannot be read or a row is damaged.
    pub fn avatar(&self, person: &IdentityKey) -> Result<Option<Avatar>, StoreError> {
        let revision = self.contact_meta::<AvatarState>(person)?.revision_by(person);
        let with_picture =
            |revision| Ok(Avatar::new(revision, self.contact_meta::<AvatarPicture>(person)?.0));
        revision.map(with_picture).transpose()
    }

    /// Returns the people who have a picture, each with its revision.
    ///
    /// # Errors
    /// If the database cannot be read or a row is damaged.
    pub fn avatar_revisions(&self) -> Result<Vec<(IdentityKey, u64)>, StoreError> {
        let all = self.read_contact_meta::<AvatarState>()?.into_iter();
        let shown = all.filter(|(_, state)| state.is_shown);
        Ok(shown.filter_map(|(one, state)| Some((one, state.revision_by(&one)?))).collect())
    }

    pub(crate) fn put_avatar(&mut self, of: &IdentityKey, new: &Avatar) -> Result<(), StoreError> {
        self.db.intern_person(of, &mut *self.entropy)?;
        let mut state = self.contact_meta::<AvatarState>(of)?;
        // req: AVT-04
        if *of != NOTE_TO_SELF && state.revision_by(of) >= Some(new.revision) {
            return Ok(());
        }
        // req: AVT-03
        let picture = tortalk_files::avatar::strip(&new.picture).unwrap_or_default();
        if state.is_shown {
            self.mark_erased(StaleTable::Meta);
        }
        (state.version, state.is_shown) = (Some((*of, new.revision)), !picture.is_empty());
        self.put_contact_meta(of, &state)?;
        self.put_contact_meta(of, &AvatarPicture(picture))
    }

    pub(crate) fn put_sent_avatar(
        &mut self,
        to: &IdentityKey,
        sent: SentAvatar,
    ) -> Result<(), StoreError> {
        let state = AvatarState { sent: Some(sent), ..self.contact_meta(to)? };
        self.put_contact_meta(to, &state)
    }

    pub(crate) fn drop_avatar(&mut self, of: &IdentityKey) -> Result<(), StoreError> {
        // No later picture of the user's would replace the copy that was sent to this person.
        if let Ok(AvatarState { sent: Some(sent), .. }) = self.contact_meta(of) {
            self.delete_message(&sent.message_id)?;
        }
        self.put_contact_meta(of, &AvatarState::default())?;
        self.mark_erased(StaleTable::Meta);
        self.put_contact_meta(of, &AvatarPicture::default())
    }
}
