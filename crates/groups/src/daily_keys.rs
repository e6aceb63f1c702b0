//! Exchanging daily keys with a member, and choosing the key of a packet (spec/group-keys.md).

use tortalk_model::envelope::key_id;
use tortalk_model::limits::groups::{
    DAILY_KEY_AHEAD_MAX, DAILY_KEY_HEARD_FOR, DAILY_KEY_LIFE, DAILY_KEY_SUPPLIED_FOR,
    DAILY_KEY_WAIT, SERVED_FOR,
};
use tortalk_model::{EnvelopeId, IdentityKey, KeyId, UnixMillis};
use tortalk_records::PacketRoute;
use tortalk_seal::SealingPublic;

use crate::group::{Doubt, Entry};
use crate::host::Context;
use crate::packet::DailyKey;
use crate::peer::{Peer, SECOND};
use crate::selection::Part;
use crate::{Event, Group, Groups, Item, Operation, Status};

/// Stands for no key, in an item and in the store.
pub(crate) const NO_KEY: [u8; 8] = [0; 8];

/// The daily keys that we and one member have of each other. Times are those of the groups' clock.
#[derive(Default)]
pub(crate) struct PeerKeys {
    /// Their key, with its `not_before`.
    pub(crate) theirs: Option<(UnixMillis, Vec<u8>)>,
    /// The time at which they last named it, or `None` if they may have lost it since.
    pub(crate) heard_at: Option<u64>,
    /// The key of ours that they have.
    pub(crate) confirmed: [u8; 8],
    /// The key of ours that was last sent to them, unless that packet may be lost.
    pub(crate) supplied: [u8; 8],
    /// They get each new key of ours until this time.
    pub(crate) supplies_until: u64,
    /// We get each new key of theirs until this time.
    pub(crate) asked_until: u64,
    /// True if the packet under way has timed content under a card's key, so no relay may get it.
    pub(crate) is_for_carriers: bool,

    // The rest is not stored.
    pub(crate) has_new_key: bool,
    /// True if the next packet leaves on a drive.
    pub(crate) has_drive: bool,
    /// True if timed content waits for their key.
    pub(crate) is_wanted: bool,
    /// True if some of that content is the user's.
    pub(crate) is_awaited: bool,
}

impl PeerKeys {
    /// Makes the next packet repeat our question or our answer.
    pub(crate) const fn rewind(&mut self) {
        (self.supplied, self.asked_until) = (NO_KEY, 0);
    }

    fn their_id(&self) -> Option<KeyId> {
        self.theirs.as_ref().map(|(_, public)| key_id(public))
    }

    /// Returns true if its date shows that they will keep their key long enough for a packet.
    fn is_fresh(&self, now: UnixMillis) -> bool {
        self.heard_at.is_some()
            && self.theirs.as_ref().is_some_and(|(start, _)| {
                *start <= now.saturating_add(DAILY_KEY_AHEAD_MAX)
                    && now < start.saturating_add(DAILY_KEY_LIFE)
            })
    }
}

impl Groups {
    /// Returns the packets that an earlier run has kept from relays.
    pub fn packets_for_carriers(&self) -> impl Iterator<Item = EnvelopeId> {
        let peers = self.all.values().flat_map(|group| group.peers.values());
        peers
            .filter(|peer| peer.keys.is_for_carriers)
            .filter_map(|peer| Some(peer.flight.as_ref()?.id))
    }

    /// Records that no relay can take the packets for a person.
    pub fn on_delayed(&mut self, to: &IdentityKey) {
        let peers = self.all.values_mut().filter_map(|group| group.peers.get_mut(to));
        peers.for_each(|peer| peer.wake(0));
    }
}

impl Group {
    /// Returns true if the user's timed content waits for a daily key of this reader.
    pub fn awaits_key_of(&self, person: &IdentityKey) -> bool {
        self.peers.get(person).is_some_and(|peer| peer.keys.is_awaited)
    }

    /// Returns true for a timed message of the user that has left this node, with its edits, only
    /// on links or sealed to daily keys.
    pub fn had_only_daily_keys(&self, event: &Event) -> bool {
        self.entries.get(&event.slot()).is_some_and(|one| one.is_timed && one.avoids_card_keys)
    }

    /// Takes the first item of that kind in a packet, after the packet's status and cards.
    // req: GKY-06
    pub(crate) fn receive_daily_key(
        &mut self,
        cx: &mut Context<'_>,
        sender: IdentityKey,
        items: &[Item],
    ) {
        let item = items.iter().find_map(|item| match item {
            Item::DailyKey(item) => Some(item),
            _ => None,
        });
        let own = cx.host.daily_key().map(|(_, key)| *key.key_id().as_bytes());
        let Some(own) = own.filter(|_| self.is_member(&sender)) else { return };
        let (now, wall) = (cx.shared.clock, cx.host.now().wall);
        let is_unconfirmed = self.has_unconfirmed_timed(&sender);
        let Some(peer) = self.peers.get_mut(&sender) else { return };
        // They may have restored a backup that lacks the group, or gone back to an older program.
        let Some(item) = item else {
            peer.is_dirty |= peer.keys.heard_at.take().is_some();
            return;
        };
        let (was_fresh, keys) = (peer.keys.is_fresh(wall), &mut peer.keys);
        keys.confirmed = item.held;
        let starts_asking = item.is_wanted && keys.supplies_until <= now;
        // req: GKY-10
        keys.supplies_until = if item.is_wanted { now + millis(DAILY_KEY_SUPPLIED_FOR) } else { 0 };
        keys.supplied = if item.held == own { own } else { NO_KEY };
        let is_overtaken =
            was_fresh && keys.theirs.as_ref().is_some_and(|(start, _)| item.not_before < *start);
        if keys.their_id() == Some(item.id()) {
            keys.heard_at = Some(now);
        } else if is_overtaken {
            // The key that they have replaced is no news.
        } else if SealingPublic::from_bytes(&item.key).is_ok() {
            let old = keys.theirs.replace((item.not_before, item.key.clone()));
            (keys.heard_at, keys.has_new_key) = (Some(now), true);
            // req: GKY-11
            if old.is_some() && !was_fresh && is_unconfirmed {
                peer.rewind(cx);
            }
        } else {
            keys.heard_at = None;
        }
        peer.is_dirty = true;
        peer.wake(0);
        // They may have gone offline since, while others have the content.
        // req: GKY-17
        if starts_asking && !self.doubt.is_some_and(|(_, doubt)| self.is_open(cx, doubt)) {
            self.record_doubt(cx, sender, Doubt::Withheld(sender));
        }
    }

    /// Returns the route that decides the key of the next packet. On a slow one, takes back timed
    /// content that is held under a daily key, which might be erased before it arrives.
    pub(crate) fn prepare_key_route(
        &mut self,
        cx: &mut Context<'_>,
        to: &IdentityKey,
        route: PacketRoute,
    ) -> PacketRoute {
        let flight = self.peers.get(to).and_then(|peer| peer.flight.as_ref());
        let is_timed = flight.is_some_and(|flight| {
            self.entries_in(&flight.contents.content).any(|(_, entry)| entry.is_timed)
        });
        let Some(peer) = self.peers.get_mut(to) else { return route };
        let has_drive = core::mem::take(&mut peer.keys.has_drive);
        let is_slow = route == PacketRoute::Deferred || route == PacketRoute::Relay && has_drive;
        if is_slow && is_timed && !peer.keys.is_for_carriers && has_daily_keys(cx, to) == Some(true)
        {
            peer.withdraw(cx);
        }
        if is_slow { PacketRoute::Deferred } else { route }
    }

    /// Leaves out the timed content that has to wait for a key, and adds a part if our item is
    /// worth a packet.
    // req: GKY-08
    pub(crate) fn with_daily_keys(
        &mut self,
        cx: &mut Context<'_>,
        (to, route): (&IdentityKey, PacketRoute),
        mut parts: Vec<Part>,
    ) -> Vec<Part> {
        let Some(peer) = self.peers.get(to) else { return parts };
        let (now, keys) = (cx.shared.clock, &peer.keys);
        let lacks_key = self.lacks_fresh_key(cx, to, route);
        let timed = parts.iter().filter_map(|part| self.entry_of(part).filter(|one| one.is_timed));
        let wait_ends = timed.clone().filter_map(|entry| self.end_of_wait(entry)).min();
        let is_overdue = wait_ends.is_some_and(|at| at <= now);
        // Its date may be old only because of a wrong clock, or because its owner is away.
        let may_try = keys.theirs.is_some()
            && keys.heard_at.is_some_and(|at| is_overdue || now < at + millis(DAILY_KEY_HEARD_FOR));
        let waits = lacks_key && !may_try && timed.clone().next().is_some();
        if waits {
            // Our last words are accepted only before our departure.
            let keeps_departure = wait_ends.is_some() && !is_overdue;
            parts.retain(|part| {
                self.entry_of(part).is_none_or(|entry| !entry.is_timed)
                    && !(keeps_departure && self.is_departure(part))
            });
        }
        // A question must be sure to open, so one follows an attempt with an old key.
        let has_tried = || {
            peer.flight.is_none()
                && parts.iter().all(|part| self.entry_of(part).is_none())
                && self.has_unconfirmed_timed(to)
        };
        let own = cx.host.daily_key().filter(|_| self.takes_key_items(cx, to));
        // req: GKY-09
        let asks = lacks_key && own.is_some() && keys.asked_until <= now && (waits || has_tried());
        let supplies = now < keys.supplies_until
            && own.is_some_and(|(_, key)| *key.key_id().as_bytes() != keys.supplied);
        parts.extend((asks || supplies).then_some(Part::DailyKey));
        let Some(peer) = self.peers.get_mut(to) else { return parts };
        wait_ends.into_iter().filter(|_| waits && !is_overdue).for_each(|at| peer.wake(at));
        peer.keys.is_wanted = waits;
        let is_awaited = waits && wait_ends.is_some();
        if core::mem::replace(&mut peer.keys.is_awaited, is_awaited) != is_awaited {
            self.report_change(cx.shared);
        }
        parts
    }

    /// Returns our item for a packet with these parts.
    // req: GKY-05
    pub(crate) fn daily_key_item(
        &self,
        cx: &Context<'_>,
        (to, route): (&IdentityKey, PacketRoute),
        status: Option<&Status>,
        parts: &[Part],
    ) -> Option<DailyKey> {
        let (not_before, own) = cx.host.daily_key().filter(|_| self.takes_key_items(cx, to))?;
        let (keys, id) = (&self.peers.get(to)?.keys, own.key_id());
        // A public key in every greeting would make joining a large group dearer.
        let is_talking = self.state.timer_s > 0
            || status.is_some_and(|status| !status.content.0.is_empty())
            || parts.iter().any(|part| self.entry_of(part).is_some());
        let is_useful = is_talking && self.has_relay(cx) || cx.shared.clock < keys.supplies_until;
        let is_whole = is_useful && keys.confirmed != *id.as_bytes();
        let held = keys.their_id().filter(|_| keys.heard_at.is_some());
        Some(DailyKey {
            not_before,
            held: held.map_or(NO_KEY, |id| *id.as_bytes()),
            is_wanted: self.lacks_fresh_key(cx, to, route)
                && (keys.is_wanted || self.has_timed(parts) || self.has_unconfirmed_timed(to)),
            key: if is_whole { own.as_bytes() } else { id.as_bytes() }.to_vec(),
        })
    }

    /// Returns the daily key for a packet with these parts, or `None` for the key of a card.
    // req: GKY-07
    pub(crate) fn daily_key_for(
        &self,
        cx: &Context<'_>,
        (to, route): (&IdentityKey, PacketRoute),
        parts: &[Part],
    ) -> Option<Vec<u8>> {
        let keys = &self.peers.get(to)?.keys;
        let is_required = self.needs_daily_key(cx, to, route) && self.has_timed(parts);
        let is_preferred = route == PacketRoute::Relay
            && has_daily_keys(cx, to) == Some(true)
            && keys.is_fresh(cx.host.now().wall)
            && parts.iter().any(|part| self.entry_of(part).is_some());
        keys.theirs.as_ref().filter(|_| is_required || is_preferred).map(|(_, key)| key.clone())
    }

    /// Records that a held packet with these parts is sealed to a card's key.
    pub(crate) fn record_card_key(
        &mut self,
        cx: &mut Context<'_>,
        (to, route): (&IdentityKey, PacketRoute),
        packet: EnvelopeId,
        parts: &[Part],
    ) {
        // The user may only be offline for a moment.
        if route == PacketRoute::Deferred
            && has_daily_keys(cx, to) == Some(true)
            && self.has_timed(parts)
        {
            cx.host.keep_from_relays(packet);
            self.peers.entry(*to).or_default().keys.is_for_carriers = true;
        }
        let entries = parts.iter().filter_map(|part| self.entry_of(part));
        let own = entries.filter(|entry| entry.is_timed && entry.author == self.me);
        for target in Vec::from_iter(own.filter(|one| one.avoids_card_keys).map(|one| one.target)) {
            let affected = self.entries.iter_mut().filter(|(_, entry)| entry.target == target);
            let slots = Vec::from_iter(affected.map(|(slot, entry)| {
                entry.avoids_card_keys = false;
                *slot
            }));
            slots.into_iter().for_each(|slot| self.save_entry(cx, slot));
        }
    }

    /// Returns true if the timer of our message no longer waits for this reader's key.
    // req: GKY-12
    pub(crate) fn has_given_up_on_key(&self, now: u64, to: &IdentityKey, entry: &Entry) -> bool {
        self.awaits_key_of(to) && self.end_of_wait(entry).is_some_and(|at| at <= now)
    }

    /// Wakes the members who get each new key of ours.
    pub(crate) fn supply_daily_key(&mut self, now: u64) {
        let peers = self.peers.values_mut().filter(|peer| now < peer.keys.supplies_until);
        peers.for_each(|peer| peer.wake(0));
    }

    /// Without a relay of ours, the answer to a question would have no way back.
    fn needs_daily_key(&self, cx: &Context<'_>, to: &IdentityKey, route: PacketRoute) -> bool {
        route == PacketRoute::Relay && has_daily_keys(cx, to) == Some(true) && self.has_relay(cx)
    }

    /// A relay of the user's counts even if it refuses the mailbox, or it could end the waiting.
    fn has_relay(&self, cx: &Context<'_>) -> bool {
        cx.host.has_relay()
            || (cx.shared.cards.get(&self.me))
                .is_some_and(|own| !own.details.relays_for([self.id]).is_empty())
    }

    fn lacks_fresh_key(&self, cx: &Context<'_>, to: &IdentityKey, route: PacketRoute) -> bool {
        self.needs_daily_key(cx, to, route)
            && self.peers.get(to).is_none_or(|peer| !peer.keys.is_fresh(cx.host.now().wall))
    }

    fn takes_key_items(&self, cx: &Context<'_>, to: &IdentityKey) -> bool {
        self.is_member(to) && has_daily_keys(cx, to) != Some(false) && self.has_ever_joined()
    }

    fn end_of_wait(&self, entry: &Entry) -> Option<u64> {
        let written_at = entry.until.saturating_sub(millis(SERVED_FOR));
        (entry.author == self.me).then_some(written_at + millis(DAILY_KEY_WAIT))
    }

    fn has_unconfirmed_timed(&self, to: &IdentityKey) -> bool {
        self.peers.get(to).is_some_and(|peer| {
            let unconfirmed = peer.known().content.minus(&peer.confirmed.content);
            self.entries_in(&unconfirmed).any(|(_, one)| one.is_timed && one.author == self.me)
        })
    }

    fn has_timed(&self, parts: &[Part]) -> bool {
        parts.iter().filter_map(|part| self.entry_of(part)).any(|entry| entry.is_timed)
    }

    fn entry_of(&self, part: &Part) -> Option<&Entry> {
        if let Part::Content(slot) = part { self.entries.get(slot) } else { None }
    }

    fn is_departure(&self, part: &Part) -> bool {
        let Part::Control(index) = part else { return false };
        let node = &self.log.nodes[*index];
        node.operation == Operation::Leave && node.subject == self.me && !self.is_member(&self.me)
    }
}

impl Peer {
    /// Records our item in a packet that has left. Only one under a card's key is sure to open.
    pub(crate) fn record_key_item(&mut self, item: &DailyKey, is_sure: bool, now: u64) {
        self.keys.supplied = *item.id().as_bytes();
        if !item.is_wanted {
            self.keys.asked_until = 0;
        } else if is_sure {
            self.keys.asked_until = now + millis(DAILY_KEY_SUPPLIED_FOR);
        }
    }
}

fn has_daily_keys(cx: &Context<'_>, person: &IdentityKey) -> Option<bool> {
    cx.shared.cards.get(person).map(|card| card.details.has_daily_keys)
}

const fn millis(time: core::time::Duration) -> u64 {
    time.as_secs() * SECOND
}
