//! The secrets in a copy of a profile, and the ways to use them.
//!
//! A node would not use a secret that it should have erased. So each one is taken from the stored
//! form and tried alone, also in roles that it does not have.

use core::error::Error;

use tortalk_mesh::Read as _;
use tortalk_model::MessageId;
use tortalk_model::bytes::{LayoutError, Reader, Writer};
use tortalk_seal::OpenedMessage;
use tortalk_seal::capsule::ReceivedCapsule;
use tortalk_seal::key_chain::{MessageKey, ReceivingChains};
use tortalk_store::Store;

#[derive(Default)]
pub(in crate::world) struct Loot {
    /// Each is `public 32 ‖ number u64 ‖ secret 32`.
    prekeys: Vec<[u8; 72]>,
    /// The chain keys and seeds of both directions. Each is `share 32 ‖ index u32 ‖ secret 32`.
    positions: Vec<[u8; 68]>,
    keys: Vec<MessageKey>,
}

impl Loot {
    pub(in crate::world) fn take(
        store: &Store,
        messages: impl Iterator<Item = MessageId>,
    ) -> Result<Self, Box<dyn Error>> {
        let mut loot = Self::default();
        for id in messages {
            loot.keys.extend(store.protection(&id)?.1);
        }
        for (_, chains) in store.key_chains()? {
            let stored = chains.receiving.write(chains.sending.write(Writer::new()));
            let mut reader = Reader::new(stored.as_slice());
            reader.u64("number")?;
            list::<40>(&mut reader)?;
            loot.positions.extend(list::<68>(&mut reader)?);
            reader.u64("number")?;
            loot.prekeys.extend(list::<72>(&mut reader)?);
            loot.positions.extend(list::<68>(&mut reader)?);
            loot.positions.extend(list::<68>(&mut reader)?);
            reader.finish()?;
        }
        Ok(loot)
    }

    pub(in crate::world) fn open(&self, capsule: &ReceivedCapsule) -> Option<OpenedMessage> {
        let slot = capsule.slot()?;
        let mut states = Vec::from_iter(self.prekeys.iter().map(|key| state([key, &[], &[]])));
        for position in self.positions.iter().filter(|position| position.starts_with(&slot.share)) {
            let at = |index: u32| [&slot.share[..], &index.to_be_bytes(), &position[36..]].concat();
            let as_chain_key = [position.to_vec(), at(0), at(slot.index)];
            states.extend(as_chain_key.iter().map(|key| state([&[], key, &[]])));
            states.push(state([&[], &[], &at(slot.index)]));
        }
        let opened = states.iter_mut().find_map(|state| capsule.open(state).ok()?);
        opened.or_else(|| self.keys.iter().find_map(|key| capsule.open_with(key).ok()?))
    }
}

fn list<const N: usize>(reader: &mut Reader<'_>) -> Result<Vec<[u8; N]>, LayoutError> {
    (0..reader.u16("count")?).map(|_| reader.array("item")).collect()
}

/// Builds a recipient from at most one prekey, chain key and seed.
fn state(items: [&[u8]; 3]) -> ReceivingChains {
    let write = |writer: Writer, item: &[u8]| writer.u16((!item.is_empty()).into()).raw(item);
    let stored = items.into_iter().fold(Writer::new().u64(0), write);
    ReceivingChains::read(&mut Reader::new(stored.as_slice())).expect("it has the stored form")
}
