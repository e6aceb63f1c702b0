//! Detection of another active copy of this profile, and recovery after a profile is restored or
//! moved to another host.
//!
//! Both copies have the same keys, so each message reaches only one of them. They can be detected
//! only through their interactions: a link to our own identity, a mailbox stream taken over by
//! another client, or a card of ours that we never signed. A false alarm is worse than a late one,
//! so anything that we could have caused ourselves is ignored.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use tortalk_keys::card::CardKind;
use tortalk_model::limits::relay::PROOF_TIMEOUT;
use tortalk_model::limits::{CARD_AHEAD_MAX, RESEND_ANSWERED_AGAIN_AFTER, RESEND_MESSAGES_MAX};
use tortalk_model::{ChainId, IdentityKey, MessageId, MonoMillis, entropy};
use tortalk_seal::{Body, ResendRequest};

use super::Relations;
use crate::delivery::DeliveryState;
use crate::input::PeerAuth;
use crate::keyring::Keyring;
use crate::mesh::Mesh;
use crate::people::{KINDS, People, place};
use crate::read::Read;
use crate::ready::{Elsewhere, Event};
use crate::step::Step;
use crate::write::Write;

impl Elsewhere {
    /// Returns how long this evidence stays valid. Two active copies receive each other's beacons
    /// twice a minute and take over each other's mailbox every other minute.
    const fn holds_for(self) -> Duration {
        match self {
            Self::Card => Duration::from_secs(600),
            Self::Relay | Self::Link => Duration::from_secs(180),
        }
    }
}

/// Delay before repeating an unanswered resend request, which the contact's rate limit may have
/// dropped.
const ASKED_AGAIN_AFTER: Duration =
    RESEND_ANSWERED_AGAIN_AFTER.saturating_add(Duration::from_secs(60));
/// Maximum own card sequences remembered individually.
const SIGNED_MAX: usize = 64;

/// In-memory evidence of other copies.
pub(super) struct Copies {
    /// The strongest evidence and its expiry.
    sign: Option<(Elsewhere, MonoMillis)>,
    /// True if someone has presented a card of ours that we never signed.
    is_older: bool,
    /// The known sequences of our intro cards and contact cards.
    cards: [Signed; 2],
    /// Contacts that were asked to resend what they sent after the copy was made.
    asked: BTreeMap<IdentityKey, Asked>,
}

/// Known sequences of our own cards of one kind.
#[derive(Default)]
struct Signed {
    /// All sequences up to this one are known.
    up_to: u64,
    /// Later sequences that were signed here.
    since: BTreeSet<u64>,
}

/// An outstanding open-ended resend request.
#[derive(Clone, Copy)]
struct Asked {
    id: MessageId,
    at: MonoMillis,
    /// The first counter requested.
    from: u64,
    /// True if this is a repeated request.
    again: bool,
}

impl Copies {
    /// Initialises the state from our stored cards.
    pub(super) fn begin(people: &People) -> Self {
        let cards =
            KINDS.map(|kind| Signed { up_to: people.own_seq(kind), since: BTreeSet::new() });
        Self { sign: None, is_older: false, cards, asked: BTreeMap::new() }
    }

    const fn of(&mut self, kind: CardKind) -> &mut Signed {
        &mut self.cards[place(kind)]
    }

    /// Records a card signed here.
    pub(super) fn signed(&mut self, kind: CardKind, seq: u64) {
        let signed = self.of(kind);
        signed.since.insert(seq);
        if signed.since.len() > SIGNED_MAX
            && let Some(first) = signed.since.pop_first()
        {
            signed.up_to = signed.up_to.max(first);
        }
    }

    /// Returns true if a card with this sequence appears to have been signed elsewhere.
    fn is_news(&mut self, kind: CardKind, seq: u64) -> bool {
        let signed = self.of(kind);
        seq > signed.up_to && !signed.since.contains(&seq)
    }

    /// Marks all sequences up to those of our current cards as known.
    fn know_all(&mut self, people: &People) {
        for kind in KINDS {
            self.of(kind).up_to = people.own_seq(kind);
        }
    }
}

impl Relations {
    fn found_elsewhere<R: Read>(&mut self, step: &mut Step<'_, R>, how: Elsewhere) {
        let new = (how, step.now.mono + how.holds_for());
        let before = self.copies.sign;
        let sign = match before {
            None | Some((Elsewhere::Card, _)) => new,
            // The active copy that we already know of signed that card.
            Some(known) if how == Elsewhere::Card => known,
            Some((known, _)) => (known.max(how), new.1),
        };
        self.copies.sign = Some(sign);
        if before.is_none_or(|(known, _)| known != sign.0) {
            step.ready.events.push(Event::ProfileElsewhere { how: Some(sign.0) });
        }
    }

    /// Handles a relay handing our mailbox stream to another holder of its key.
    ///
    /// A young stream may have been taken over by ourselves: data sent by a killed process can
    /// reach the relay after its successor's, for as long as the relay waits for a proof.
    // req: GSP-49
    pub(crate) fn taken_over<R: Read>(&mut self, step: &mut Step<'_, R>, lived: Duration) {
        if lived > PROOF_TIMEOUT {
            self.found_elsewhere(step, Elsewhere::Relay);
        }
    }
}

impl Mesh {
    /// Returns the current evidence of another copy of this profile, if any.
    pub fn elsewhere(&self) -> Option<Elsewhere> {
        self.relations.copies.sign.map(|(how, _)| how)
    }

    /// Returns true if others know a newer state of this profile than it has itself. The driver
    /// then treats it as a copy (see [`crate::Input::Copied`]), but only once per run, since a
    /// contact could trigger this repeatedly.
    pub const fn is_older_copy(&self) -> bool {
        self.relations.copies.is_older
    }

    /// Checks whether a link's peer is another copy of this profile. A link to this same process,
    /// through one of our own addresses, does not count.
    // req: GSP-49
    pub(crate) fn look_for_ourselves<R: Read>(&mut self, step: &mut Step<'_, R>, peer: PeerAuth) {
        if peer.identity == self.me() && !self.links.is_own_name(peer.instance_id) {
            self.relations.found_elsewhere(step, Elsewhere::Link);
        }
    }

    /// Handles a relay or contact reporting a card of ours with this sequence.
    pub(crate) fn own_card_seen<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        kind: CardKind,
        seq: u64,
    ) {
        // A forged far-future sequence would invalidate all our later cards.
        let believable = seq <= step.now.wall.saturating_add(CARD_AHEAD_MAX).0;
        if !believable || !self.relations.copies.is_news(kind, seq) {
            return;
        }
        // req: RLC-06, GSP-48
        if seq > self.people.own_seq(kind) {
            self.relations.signing.is_seen(kind, seq);
            self.refresh_own_cards(step);
        }
        self.relations.copies.know_all(&self.people);
        self.relations.copies.is_older = true;
        self.relations.found_elsewhere(step, Elsewhere::Card);
    }

    /// Recovers after this profile was copied: requests the messages received since, and starts new
    /// chains so that counters do not collide with the other copy's.
    // req: GSP-47, SEA-53, DLV-31
    pub(crate) fn begin_as_copy<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        keyring: Arc<Keyring>,
    ) -> Result<(), R::Error> {
        self.keyring = keyring;
        for id in self.links.ids() {
            self.say_hello(step, id);
        }
        for known in self.people.all_mut() {
            known.contact.chain_id = ChainId::from_bytes(entropy::array(&mut *self.entropy));
            known.contact.next_counter = 1;
            step.write(Write::PutContact(Box::new(known.contact.clone())));
        }
        // Send our card before the resend requests. Replies sealed with the other copy's card may
        // use a key that we lack.
        self.renew_own_cards(step);
        self.relations.send_card_to_all(step);
        self.give_cards_to(step, usize::MAX)?;
        self.relations.copies.know_all(&self.people);
        self.ask_all_for_later(step);
        Ok(())
    }

    fn ask_all_for_later<R: Read>(&mut self, step: &mut Step<'_, R>) {
        for contact in self.people.ids().collect::<Vec<_>>() {
            self.ask_for_later(step, &contact, false);
        }
    }

    /// Asks a contact to resend everything after the last message we have.
    fn ask_for_later<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
        again: bool,
    ) {
        let known = self.people.get(contact).filter(|_| self.people.is_accepted(contact));
        // A contact who has not accepted us has sent nothing.
        let Some(known) = known.filter(|known| known.card.is_some()) else { return };
        let chain = known.contact.their_chain.as_ref();
        let (chain_id, from) =
            chain.map_or((ChainId::from_bytes([0; 8]), 1), |chain| (chain.chain_id, chain.next));
        let request = ResendRequest { chain_id, from, to: u64::MAX };
        if let Some((id, _)) = self.compose(step, contact, Body::ResendRequest(request)) {
            let at = step.now.mono;
            self.relations.copies.asked.insert(*contact, Asked { id, at, from, again });
        }
    }

    /// Expires old evidence and requests the messages that went to the other copy. Repeats a
    /// request that got no response or a maximum-size one.
    pub(crate) fn wake_copies<R: Read>(&mut self, step: &mut Step<'_, R>) -> Result<(), R::Error> {
        let now = step.now.mono;
        if let Some((how, _)) = self.relations.copies.sign.take_if(|(_, until)| now >= *until) {
            step.ready.events.push(Event::ProfileElsewhere { how: None });
            // While both copies were active, each message reached only one of them.
            if how != Elsewhere::Card {
                self.ask_all_for_later(step);
            }
        }
        if let Some((_, until)) = self.relations.copies.sign {
            self.next_tick = self.next_tick.min(until);
        }
        let asked = self.relations.copies.asked.iter().map(|(contact, asked)| (*contact, *asked));
        let due = asked.filter(|(_, asked)| now >= asked.at + ASKED_AGAIN_AFTER);
        for (contact, asked) in due.collect::<Vec<_>>() {
            let question = step.store.outgoing(&asked.id)?;
            if question.is_some_and(|message| !DeliveryState::of(&message).is_final()) {
                // The request is still in flight.
                self.relations.copies.asked.insert(contact, Asked { at: now, ..asked });
                continue;
            }
            self.relations.copies.asked.remove(&contact);
            let known = self.people.get(&contact);
            let chain = known.and_then(|known| known.contact.their_chain.as_ref());
            let came = chain.map_or(1, |chain| chain.next).saturating_sub(asked.from);
            if came >= RESEND_MESSAGES_MAX as u64 || came == 0 && !asked.again {
                self.ask_for_later(step, &contact, true);
            }
        }
        Ok(())
    }
}
