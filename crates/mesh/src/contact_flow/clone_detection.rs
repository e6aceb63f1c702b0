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

use super::ContactFlow;
use crate::contact_book::{ContactBook, ContactState, KINDS, kind_index};
use crate::delivery::{DeliveryState, RetryCause};
use crate::input::PeerAuth;
use crate::keyring::Keyring;
use crate::mesh::Mesh;
use crate::ready::{CloneEvidence, Event};
use crate::records::PeerChain;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::Write;

/// Returns how long this evidence stays valid. Two active copies receive each other's beacons twice
/// a minute and take over each other's mailbox every other minute.
const fn lifetime_of(evidence: CloneEvidence) -> Duration {
    match evidence {
        CloneEvidence::Card => Duration::from_secs(600),
        CloneEvidence::Relay | CloneEvidence::Link => Duration::from_secs(180),
    }
}

/// Delay before repeating an unanswered resend request, which the contact's rate limit may have
/// dropped.
const CATCH_UP_RETRY_AFTER: Duration =
    RESEND_ANSWERED_AGAIN_AFTER.saturating_add(Duration::from_secs(60));
/// Time within which equal resend requests are sent only once.
const CATCH_UP_MERGED_FOR: Duration = Duration::from_millis(500);
/// Maximum own card sequences remembered individually.
const SIGNED_MAX: usize = 64;

/// In-memory evidence of other copies.
pub(super) struct CloneDetector {
    /// The strongest evidence and its expiry.
    evidence: Option<(CloneEvidence, MonoMillis)>,
    /// True if someone has presented a card of ours that we never signed.
    is_older: bool,
    /// The known sequences of our intro cards and contact cards.
    cards: [KnownSeqs; 2],
    /// Contacts that were asked to resend what they sent after the copy was made.
    catch_up_requests: BTreeMap<IdentityKey, CatchUpRequest>,
}

/// Known sequences of our own cards of one kind.
#[derive(Default)]
struct KnownSeqs {
    /// All sequences up to this one are known.
    up_to: u64,
    /// Later sequences that were signed here.
    since: BTreeSet<u64>,
}

/// An outstanding open-ended resend request.
#[derive(Clone, Copy)]
struct CatchUpRequest {
    id: MessageId,
    at: MonoMillis,
    request: ResendRequest,
    /// True if this is a repeated request.
    again: bool,
}

impl CloneDetector {
    /// Initialises the state from our stored cards.
    pub(super) fn new(people: &ContactBook) -> Self {
        let cards =
            KINDS.map(|kind| KnownSeqs { up_to: people.own_seq(kind), since: BTreeSet::new() });
        Self { evidence: None, is_older: false, cards, catch_up_requests: BTreeMap::new() }
    }

    const fn seqs_mut(&mut self, kind: CardKind) -> &mut KnownSeqs {
        &mut self.cards[kind_index(kind)]
    }

    /// Records a card signed here.
    pub(super) fn record_signed(&mut self, kind: CardKind, seq: u64) {
        let signed = self.seqs_mut(kind);
        signed.since.insert(seq);
        if signed.since.len() > SIGNED_MAX
            && let Some(first) = signed.since.pop_first()
        {
            signed.up_to = signed.up_to.max(first);
        }
    }

    /// Returns true if a card with this sequence appears to have been signed elsewhere.
    fn is_foreign_seq(&mut self, kind: CardKind, seq: u64) -> bool {
        let signed = self.seqs_mut(kind);
        seq > signed.up_to && !signed.since.contains(&seq)
    }

    /// Marks all sequences up to those of our current cards as known.
    fn mark_all_known(&mut self, people: &ContactBook) {
        for kind in KINDS {
            self.seqs_mut(kind).up_to = people.own_seq(kind);
        }
    }
}

impl ContactFlow {
    fn record_clone_evidence<R: Read>(&mut self, step: &mut Step<'_, R>, how: CloneEvidence) {
        let new = (how, step.now.mono + lifetime_of(how));
        let before = self.clones.evidence;
        let sign = match before {
            None | Some((CloneEvidence::Card, _)) => new,
            // The active copy that we already know of signed that card.
            Some(known) if how == CloneEvidence::Card => known,
            Some((known, _)) => (known.max(how), new.1),
        };
        self.clones.evidence = Some(sign);
        if before.is_none_or(|(known, _)| known != sign.0) {
            step.ready.events.push(Event::ProfileElsewhere { how: Some(sign.0) });
        }
    }

    /// Handles a relay handing our mailbox stream to another holder of its key.
    ///
    /// A young stream may have been taken over by ourselves: data sent by a killed process can
    /// reach the relay after its successor's, for as long as the relay waits for a proof.
    // req: GSP-49
    pub(crate) fn on_stream_taken_over<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        lived: Duration,
    ) {
        if lived > PROOF_TIMEOUT {
            self.record_clone_evidence(step, CloneEvidence::Relay);
        }
    }
}

impl Mesh {
    /// Returns the current evidence of another copy of this profile, if any.
    pub fn elsewhere(&self) -> Option<CloneEvidence> {
        self.contact_flow.clones.evidence.map(|(how, _)| how)
    }

    /// Returns true if others know a newer state of this profile than it has itself. The driver
    /// then treats it as a copy (see [`crate::Input::Copied`]), but only once per run, since a
    /// contact could trigger this repeatedly.
    pub const fn is_older_copy(&self) -> bool {
        self.contact_flow.clones.is_older
    }

    /// Checks whether a link's peer is another copy of this profile. A link to this same process,
    /// through one of our own addresses, does not count.
    // req: GSP-49
    pub(crate) fn check_peer_is_clone<R: Read>(&mut self, step: &mut Step<'_, R>, peer: PeerAuth) {
        if peer.identity == self.me() && !self.links.is_own_instance_id(peer.instance_id) {
            self.contact_flow.record_clone_evidence(step, CloneEvidence::Link);
        }
    }

    /// Handles a relay or contact reporting a card of ours with this sequence.
    pub(crate) fn on_own_card_reported<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        kind: CardKind,
        seq: u64,
    ) {
        // A forged far-future sequence would invalidate all our later cards.
        let believable = seq <= step.now.wall.saturating_add(CARD_AHEAD_MAX).0;
        if !believable || !self.contact_flow.clones.is_foreign_seq(kind, seq) {
            return;
        }
        // req: RLC-06, GSP-48
        if seq > self.contact_book.own_seq(kind) {
            self.contact_flow.signing.raise_floor(kind, seq);
            self.refresh_own_cards(step);
            // Contacts have refused the card that we sent them after a restore.
            if kind == CardKind::Contact && self.contact_flow.restored_at.is_some() {
                self.contact_flow.send_card_to_all(step);
            }
        }
        self.contact_flow.clones.mark_all_known(&self.contact_book);
        self.contact_flow.clones.is_older = true;
        self.contact_flow.record_clone_evidence(step, CloneEvidence::Card);
    }

    /// Recovers after this profile was copied: requests the messages received since, and starts new
    /// chains so that counters do not collide with the other copy's.
    // req: GSP-47, SEA-53, DLV-31
    pub(crate) fn start_as_copy<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        keyring: Arc<Keyring>,
    ) -> Result<(), R::Error> {
        (self.keyring, self.contact_flow.restored_at) = (keyring, Some(step.now.wall));
        step.write(Write::RestoredAt(step.now.wall));
        for id in self.links.ids() {
            self.send_hello(step, id);
        }
        for known in self.contact_book.all_mut() {
            known.contact.chain_id = ChainId::from_bytes(entropy::array(&mut *self.entropy));
            known.unannounced.clear();
            known.contact.next_counter = 1;
            step.write(Write::PutContact(Box::new(known.contact.clone())));
        }
        for contact in Vec::from_iter(self.contact_book.ids()) {
            self.abandon_chain(step, &contact);
        }
        self.doubt_all_cards(step);
        // req: REQ-50
        self.messages.queue_messages(step.store.unfinished(None)?, RetryCause::Copied);
        // Send our card before the resend requests. Replies sealed with the other copy's card may
        // use a key that we lack.
        self.renew_own_cards(step);
        self.contact_flow.send_card_to_all(step);
        self.advance_card_broadcast(step, usize::MAX)?;
        self.contact_flow.clones.mark_all_known(&self.contact_book);
        self.request_catch_up_from_all(step);
        Ok(())
    }

    fn request_catch_up_from_all<R: Read>(&mut self, step: &mut Step<'_, R>) {
        for contact in self.contact_book.ids().collect::<Vec<_>>() {
            self.request_catch_up(step, &contact, false);
        }
    }

    /// Asks a contact to resend everything from the first message that we lack.
    pub(super) fn request_catch_up<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
        again: bool,
    ) {
        let chain = self.contact_book.get(contact).and_then(|k| k.contact.their_chain.as_ref());
        let start = chain.map(|chain| (chain.chain_id, chain.first_absent()));
        self.request_catch_up_from(step, contact, start, again);
    }

    /// Asks a contact to resend everything from this position, or all that they may resend.
    pub(super) fn request_catch_up_from<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
        start: Option<(ChainId, u64)>,
        again: bool,
    ) {
        let known =
            self.contact_book.get(contact).filter(|_| self.contact_book.is_accepted(contact));
        // A contact who has never accepted us has sent nothing.
        let has_talked = |known: &&ContactState| {
            known.card.is_some()
                || known.ask_by.is_some()
                || known.contact.recovery.before.is_some()
        };
        if known.filter(has_talked).is_none() {
            return;
        }
        let (chain_id, from) = start.unwrap_or((ChainId::from_bytes([0; 8]), 1));
        let request = ResendRequest { chain_id, from, to: u64::MAX };
        let at = step.now.mono;
        // The contact answers only a few requests in a row (DLV-19).
        let last = self.contact_flow.clones.catch_up_requests.get(contact);
        if last.is_some_and(|last| last.request == request && at < last.at + CATCH_UP_MERGED_FOR) {
            return;
        }
        if let Some((id, _)) = self.compose(step, contact, Body::ResendRequest(request)) {
            self.contact_flow
                .clones
                .catch_up_requests
                .insert(*contact, CatchUpRequest { id, at, request, again });
        }
    }

    /// Expires old evidence and requests the messages that went to the other copy. Repeats a
    /// request that got no response or a maximum-size one.
    pub(crate) fn wake_clone_detection<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        let now = step.now.mono;
        if let Some((how, _)) =
            self.contact_flow.clones.evidence.take_if(|(_, until)| now >= *until)
        {
            step.ready.events.push(Event::ProfileElsewhere { how: None });
            // While both copies were active, each message reached only one of them.
            if how != CloneEvidence::Card {
                self.request_catch_up_from_all(step);
            }
        }
        if let Some((_, until)) = self.contact_flow.clones.evidence {
            self.next_tick = self.next_tick.min(until);
        }
        let asked = self
            .contact_flow
            .clones
            .catch_up_requests
            .iter()
            .map(|(contact, asked)| (*contact, *asked));
        let due = asked.filter(|(_, asked)| now >= asked.at + CATCH_UP_RETRY_AFTER);
        for (contact, asked) in due.collect::<Vec<_>>() {
            let question = step.store.outgoing(&asked.id)?;
            if question.is_some_and(|message| !DeliveryState::of(&message).is_final()) {
                // The request is still in flight.
                self.contact_flow
                    .clones
                    .catch_up_requests
                    .insert(contact, CatchUpRequest { at: now, ..asked });
                continue;
            }
            self.contact_flow.clones.catch_up_requests.remove(&contact);
            let known = self.contact_book.get(&contact);
            let chain = known.and_then(|known| known.contact.their_chain.as_ref());
            let came = chain.map_or(1, PeerChain::first_absent).saturating_sub(asked.request.from);
            if came >= RESEND_MESSAGES_MAX as u64 || came == 0 && !asked.again {
                self.request_catch_up(step, &contact, true);
            }
        }
        Ok(())
    }
}
