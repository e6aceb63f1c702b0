//! The confirmations that reach a device other than in a member's status (spec/devices.md, DEV-46).

use tortalk_model::IdentityKey;
use tortalk_model::limits::groups::STATUS_ENTRIES_MAX;

use crate::host::Context;
use crate::peer::Peer;
use crate::sets::Ranges;
use crate::{DeviceNews, Event, Group, GroupId, Groups, Host};

/// The ranges of one person that a linked device is sent at a time. It keeps the earlier ones.
const SENT_RANGES_MAX: usize = 16;

/// The content that a person has confirmed: the chain and first number of each range, and its last.
pub type Confirmations = (IdentityKey, Vec<(([u8; 8], u32), u32)>);

impl Groups {
    /// Adds the confirmations that the main device has received.
    // req: DEV-46
    pub fn merge_confirmations(
        &mut self,
        host: &mut dyn Host,
        id: &GroupId,
        all: &[Confirmations],
    ) {
        let (cx, Some(group)) = (&mut self.shared.context(host), self.all.get_mut(id)) else {
            return;
        };
        for (person, ranges) in all {
            let valid = ranges.iter().filter(|((_, first), last)| first <= last);
            group.change_copied(cx, person, |copied| {
                valid.for_each(|(first, last)| copied.insert_range(*first, *last));
            });
        }
    }

    /// Notes that a device of `person` has confirmed the copy of one of the user's events.
    // req: DEV-46
    pub fn confirm_copy(&mut self, host: &mut dyn Host, event: &Event, person: &IdentityKey) {
        let cx = &mut self.shared.context(host);
        if let Some(group) = self.all.get_mut(&event.group()) {
            group.change_copied(cx, person, |copied| copied.insert(event.slot()));
        }
    }

    /// Passes the confirmations of a copy to the signed event that replaces it.
    pub fn inherit_confirmations(&mut self, host: &mut dyn Host, copy: &Event, signed: &Event) {
        let cx = &mut self.shared.context(host);
        let Some(group) = self.all.get_mut(&copy.group()) else { return };
        for person in Vec::from_iter(group.peers.keys().copied()) {
            group.change_copied(cx, &person, |copied| {
                if copied.0.remove(&copy.slot()).is_some() {
                    copied.insert(signed.slot());
                }
            });
        }
    }
}

impl Group {
    /// Returns the latest ranges of the user's content that each person has confirmed.
    pub fn own_confirmations(&self) -> Vec<Confirmations> {
        let own = self.received_from(&self.me);
        let of = |(person, peer): (&IdentityKey, &Peer)| {
            let mut ranges = own.minus(&own.minus(&peer.confirmed.content).minus(&peer.copied));
            ranges.truncate(SENT_RANGES_MAX);
            (!ranges.0.is_empty()).then(|| (*person, ranges.0.into_iter().collect()))
        };
        self.peers.iter().filter_map(of).collect()
    }

    fn change_copied(
        &mut self,
        cx: &mut Context<'_>,
        person: &IdentityKey,
        change: impl FnOnce(&mut Ranges),
    ) {
        let Some(Peer { copied, .. }) = self.peers.get_mut(person) else { return };
        let before = copied.clone();
        change(copied);
        copied.truncate(STATUS_ENTRIES_MAX);
        if *copied != before {
            self.save_copied(cx, person);
            cx.shared.device_news.push(DeviceNews::Confirmed(self.id));
        }
    }
}
