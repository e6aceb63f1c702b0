//! Builds the items for a mark from the current rows.

use tortalk_devices::{Item, Key};
use tortalk_mesh::Read as _;
use tortalk_model::{IdentityKey, MessageId};
use tortalk_records::{NOTE_TO_SELF, Progress, Replica};
use tortalk_seal::DeviceBody;
use tortalk_store::StoreError;

use crate::{Driver, Engine};

/// The encoded items for one mark. There are none if the thing is gone.
#[derive(Default)]
pub(super) struct Built {
    pub(super) items: Vec<u8>,
    /// The flags that their message needs.
    pub(super) flags: u8,
    /// The group, if they can also travel in one of its packets.
    pub(super) group: Option<IdentityKey>,
}

impl Built {
    pub(super) fn of(item: &Item) -> Self {
        Self { items: item.to_bytes(), ..Self::default() }
    }

    /// Says that the items have the text of this message, or act on it.
    // req: DEV-25
    pub(super) fn with_content(mut self, message: &Replica) -> Self {
        self.flags |= DeviceBody::CONTENT | (u8::from(message.is_timed()) * DeviceBody::TIMED);
        self
    }
}

impl<D: Driver> Engine<D> {
    pub(super) fn build(&mut self, to: IdentityKey, key: Key) -> Result<Built, StoreError> {
        let store = &self.core.store;
        let item = match key {
            Key::Own(()) => self.own_record(&to)?.map(Item::Own),
            Key::Address(()) => self.own_address().map(Item::Address),
            Key::Commands(()) => {
                self.core.devices.role().map(|role| Item::Commands(role.commands.clone()))
            }
            Key::Person(party) => {
                let items = self.person_items(party, self.person_record(party)?);
                return Ok(Built { items, ..Built::default() });
            }
            Key::Avatar(party) => {
                let avatar = if party == NOTE_TO_SELF {
                    store.own_avatar()?
                } else {
                    store.avatar(&party)?
                };
                avatar.map(|avatar| Item::Avatar((party, (avatar.revision, avatar.picture))))
            }
            Key::Record(id) => return self.build_record(&to, &id),
            Key::Copy(ids) => return self.build_copy(to, ids),
            Key::Progress(id) => {
                store.outgoing(&id)?.map(|it| Item::Progress((id, Progress::of(&it))))
            }
            Key::Erased(id) => Some(Item::Erased(id)),
            Key::Cleared(party) => Some(Item::Cleared(party)),
            Key::Seen(id) => Some(Item::Seen(id)),
            Key::File(id) => self.file_item(&to, id),
            _ => return Ok(self.build_group_state(to, key).unwrap_or_default()),
        };
        Ok(item.as_ref().map(Built::of).unwrap_or_default())
    }

    fn build_record(&self, to: &IdentityKey, id: &MessageId) -> Result<Built, StoreError> {
        let Some((replica, row)) = self.core.store.replica(id)? else {
            return Ok(Built::default());
        };
        let linked = self.core.devices.stored.linked.get(to);
        let is_old = linked.is_some_and(|linked| row < linked.news_from);
        // req: DEV-13
        if is_old && (replica.is_timed() || linked.is_some_and(|it| row < it.history_from)) {
            return Ok(Built::default());
        }
        let item = if is_old { Item::History } else { Item::Record };
        Ok(Built::of(&item(Box::new(replica.clone()))).with_content(&replica))
    }

    fn build_copy(
        &self,
        to: IdentityKey,
        (shown, id): (MessageId, MessageId),
    ) -> Result<Built, StoreError> {
        let target = self.core.store.replica(&shown)?.map(|(replica, _)| replica);
        let Some(message) = self.core.store.outgoing(&id)? else {
            return Ok(self.build_group_copy(to, (shown, id), target.as_ref()).unwrap_or_default());
        };
        if message.signed.is_empty() || Progress::of(&message) == Progress::Cancelled {
            return Ok(Built::default());
        }
        let mut built = Built::of(&Item::Copy(message.signed));
        // With its target, the main device's copy of the action is erased when that is.
        if to == self.core.mesh.person() {
            built.items.splice(..0, self.build_record(&to, &shown)?.items);
        }
        Ok(match &target {
            Some(target) => built.with_content(target),
            None => built,
        })
    }
}
