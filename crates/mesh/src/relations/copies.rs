//! One profile in two places: signs that another copy of it is at work, and what a
//! copy does that was put back or brought to another machine.
//!
//! Two copies have the same keys, so each message comes to one of them alone. Only
//! what happens between them tells: a link with ourselves, a stream of a mailbox
//! that somebody else takes over, a card of ours that we never signed. A false alarm
//! is worse than a late one, so what may have been ourselves counts for nothing.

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
    /// For how long one sign holds: two that are at work hear each other's beacons
    /// twice a minute, and take a mailbox from each other every other minute.
    const fn holds_for(self) -> Duration {
        match self {
            Self::Card => Duration::from_secs(600),
            Self::Relay | Self::Link => Duration::from_secs(180),
        }
    }
}

/// An answer that has not come by then may have been refused, since a contact answers
/// only so often.
const ASKED_AGAIN_AFTER: Duration =
    RESEND_ANSWERED_AGAIN_AFTER.saturating_add(Duration::from_secs(60));
/// Own cards that are remembered one by one.
const SIGNED_MAX: usize = 64;

/// What is known of other copies, in this run.
pub(super) struct Copies {
    /// The sign that tells most, and until when it holds.
    sign: Option<(Elsewhere, MonoMillis)>,
    /// Somebody has shown a card of ours that we never signed.
    is_older: bool,
    /// What tells nothing new: of the cards for strangers, and of those for contacts.
    cards: [Signed; 2],
    /// Contacts who were asked for what came after a copy was made.
    asked: BTreeMap<IdentityKey, Asked>,
}

/// Own cards that are known here.
#[derive(Default)]
struct Signed {
    /// Those with a sequence up to this one.
    up_to: u64,
    /// The sequences of those that were signed since.
    since: BTreeSet<u64>,
}

/// A question for all that came later.
#[derive(Clone, Copy)]
struct Asked {
    id: MessageId,
    at: MonoMillis,
    /// The first number that was asked for.
    from: u64,
    /// It is not the first question.
    again: bool,
}

impl Copies {
    /// Begins with the own cards in the store.
    pub(super) fn begin(people: &People) -> Self {
        let cards =
            KINDS.map(|kind| Signed { up_to: people.own_seq(kind), since: BTreeSet::new() });
        Self { sign: None, is_older: false, cards, asked: BTreeMap::new() }
    }

    const fn of(&mut self, kind: CardKind) -> &mut Signed {
        &mut self.cards[place(kind)]
    }

    /// A card was signed here.
    pub(super) fn signed(&mut self, kind: CardKind, seq: u64) {
        let signed = self.of(kind);
        signed.since.insert(seq);
        if signed.since.len() > SIGNED_MAX
            && let Some(first) = signed.since.pop_first()
        {
            signed.up_to = signed.up_to.max(first);
        }
    }

    /// Whether a card with this sequence was signed elsewhere, as far as is known.
    fn is_news(&mut self, kind: CardKind, seq: u64) -> bool {
        let signed = self.of(kind);
        seq > signed.up_to && !signed.since.contains(&seq)
    }

    /// All that others may show from now on is known.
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
            // Whoever is at work has signed that card.
            Some(known) if how == Elsewhere::Card => known,
            Some((known, _)) => (known.max(how), new.1),
        };
        self.copies.sign = Some(sign);
        if before.is_none_or(|(known, _)| known != sign.0) {
            step.ready.events.push(Event::ProfileElsewhere { how: Some(sign.0) });
        }
    }

    /// A relay gave the stream of a mailbox of ours to somebody else who has its key.
    ///
    /// A young one may have gone to ourselves: what a process sent before it was killed
    /// can come to the relay after what the next one sent, as long as a relay waits for
    /// a proof.
    // req: GSP-49
    pub(crate) fn taken_over<R: Read>(&mut self, step: &mut Step<'_, R>, lived: Duration) {
        if lived > PROOF_TIMEOUT {
            self.found_elsewhere(step, Elsewhere::Relay);
        }
    }
}

impl Mesh {
    /// How another copy of this profile has shown itself, while that holds.
    pub fn elsewhere(&self) -> Option<Elsewhere> {
        self.relations.copies.sign.map(|(how, _)| how)
    }

    /// Whether others know more of this profile than it does itself. The driver does then
    /// what it does for a copy (see [`crate::Input::Copied`]), once in a run: a contact
    /// could say so again and again.
    pub const fn is_older_copy(&self) -> bool {
        self.relations.copies.is_older
    }

    /// Whoever is linked with us may be us. An address of our own leads to this very
    /// process, and that is no copy.
    // req: GSP-49
    pub(crate) fn look_for_ourselves<R: Read>(&mut self, step: &mut Step<'_, R>, peer: PeerAuth) {
        if peer.identity == self.me() && !self.links.is_own_name(peer.instance_id) {
            self.relations.found_elsewhere(step, Elsewhere::Link);
        }
    }

    /// A relay or a contact has a card of ours with this sequence.
    pub(crate) fn own_card_seen<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        kind: CardKind,
        seq: u64,
    ) {
        // Whoever makes up a sequence far ahead would make all later cards worthless.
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

    /// This profile is a copy: what was said since it was made is asked for, and
    /// nothing is numbered as the other copy may have numbered it.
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
        // Before they are asked: what they seal by a card of the other copy may be for a
        // key that is not here.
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

    /// Asks a contact for everything after the last message that is here.
    fn ask_for_later<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
        again: bool,
    ) {
        let known = self.people.get(contact).filter(|_| self.people.is_accepted(contact));
        // Who has not accepted us has written nothing.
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

    /// Forgets a sign that is old, and asks for what went to the other copy. Asks again
    /// where there was no answer, or one that was as long as one may be.
    pub(crate) fn wake_copies<R: Read>(&mut self, step: &mut Step<'_, R>) -> Result<(), R::Error> {
        let now = step.now.mono;
        if let Some((how, _)) = self.relations.copies.sign.take_if(|(_, until)| now >= *until) {
            step.ready.events.push(Event::ProfileElsewhere { how: None });
            // What came while two were at work went to one of them.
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
                // It is on its way still.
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
