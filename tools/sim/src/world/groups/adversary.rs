//! A passive adversary who records what relays get, and seizes members (spec/group-keys.md).

use std::collections::BTreeMap;

use tortalk_groups::{Event, Item, Payload};
use tortalk_mesh::RelayAction;
use tortalk_model::{Envelope, EnvelopeId};
use tortalk_seal::Body;

use crate::device::Round;
use crate::time::{DAY, Moment};
use crate::world::World;
use crate::{Invariant, Violation};

/// The age from which no recorded packet with timed content opens.
const SECRET_AFTER: u64 = 4 * DAY;

/// The packets with timed content, each with its recipient and the time of its first deposit.
pub(super) type Recording = BTreeMap<EnvelopeId, (usize, Moment, Envelope)>;

impl World {
    pub(super) fn record_deposits(&mut self, round: &Round) {
        let Some(mut recording) = self.group.recording.take() else { return };
        for action in &round.relays {
            if let RelayAction::Deposit { envelope, .. } = action
                && let Some((to, packet)) = self.open_packet(envelope)
                && packet.items.iter().any(is_secret)
            {
                recording.entry(envelope.id()).or_insert_with(|| (to, self.now, envelope.clone()));
            }
        }
        self.group.recording = Some(recording);
    }

    /// Tries the whole recording with the keys in a member's files.
    pub(super) fn seize_member(&mut self, user: usize) -> Result<(), Violation> {
        let store_id = self.devices[user].keyring().store_id;
        let keyring = self.on_device(user, |device| device.open_keys())?.keyring(store_id);
        let recorded = self.group.recording.iter().flat_map(BTreeMap::values);
        for (_, at, envelope) in recorded.filter(|(to, ..)| *to == user) {
            let opens = keyring.sealing.iter().any(|key| {
                tortalk_seal::open(envelope, &key.secret, &keyring.identity.public()).is_ok()
            });
            let is_old = self.now.since(*at) >= SECRET_AFTER;
            if opens && is_old {
                let seen = format!("its keys open timed content that a relay got at {at}");
                return Err(self.violation(user, Invariant::Secrecy, seen));
            }
            self.adversary.tally.opened += u64::from(opens);
            self.adversary.tally.deleted += u64::from(is_old);
        }
        self.adversary.tally.copies += 1;
        Ok(())
    }
}

/// The histories of this adversary edit only timed texts.
fn is_secret(item: &Item) -> bool {
    let Item::Event(bytes) = item else { return false };
    Event::parse(bytes).is_ok_and(|event| match &event.payload {
        Payload::Content(body) => body.lifetime().is_some() || matches!(body, Body::Edit { .. }),
        _ => false,
    })
}
