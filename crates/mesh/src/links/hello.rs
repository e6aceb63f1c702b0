//! The exchange at the start of a link: hello, mailbox proofs and our card.

use core::num::NonZeroU16;

use tortalk_keys::card::{Card, CardKind};
use tortalk_keys::link_auth::Role;
use tortalk_keys::mailbox_proof;
use tortalk_model::limits::{
    MAILBOX_PROOFS_MAX, RETIRED_MAILBOXES_PROVED_MAX, UNACKED_ENVELOPES_MAX,
};
use tortalk_model::{IdentityKey, MonoMillis, Now, StoreId};
use tortalk_wire::{CardBytes, FeatureBytes, Frame, Hello, MailboxProof, Mailboxes};

use super::Link;
use crate::clocks::{PeerClock, offset_ms};
use crate::input::LinkId;
use crate::mesh::Mesh;
use crate::ready::LinkAction;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::Write;

/// Receive window: the number of unacknowledged envelopes that a peer may send.
const WINDOW: NonZeroU16 = NonZeroU16::new(UNACKED_ENVELOPES_MAX as u16).expect("256 is not zero");

impl Mesh {
    /// Sends a `Hello`, which supersedes any earlier one on the link.
    pub(crate) fn send_hello<R: Read>(&self, step: &mut Step<'_, R>, id: LinkId) {
        let Some(link) = self.links.get(&id).filter(|link| !link.is_closing()) else { return };
        let identity = &link.peer.identity;
        let card = self.contact_book.get(identity).and_then(|known| known.card.as_ref());
        // Reveal nothing about the contact card to strangers.
        let shown = if self.contact_book.is_accepted(identity) {
            CardKind::Contact
        } else {
            CardKind::Intro
        };
        let hello = Hello {
            features: FeatureBytes::default(),
            store_id: self.keyring.store_id,
            now: step.now.wall,
            your_card_seq: card.map_or(0, Card::seq),
            my_card_seq: self.contact_book.own_seq(shown),
            unacked_max: WINDOW,
        };
        step.ready.links.push(LinkAction::Send(id, Frame::Hello(hello)));
    }

    /// Tells a linked contact that we hold a card of theirs which they have not shown. Another copy
    /// of their profile may have signed it, and we would refuse their own cards from now on.
    // req: GSP-54
    pub(crate) fn report_unshown_card<R: Read>(&self, step: &mut Step<'_, R>, card: &Card) {
        for id in self.links.open_ids_for(&card.identity()) {
            let shown = self.links.get(&id).and_then(|link| link.card.as_ref());
            if shown.is_none_or(|shown| card.supersedes(shown)) {
                self.send_hello(step, id);
            }
        }
    }

    /// Sends the card that this peer is entitled to, unless it already has it.
    // req: GSP-58
    pub(crate) fn send_own_card<R: Read>(&mut self, step: &mut Step<'_, R>, id: LinkId, held: u64) {
        let Some(identity) = self.links.get(&id).map(|link| link.peer.identity) else { return };
        let accepted = self.contact_book.is_accepted(&identity);
        // req: GSP-08
        let kind = if accepted { CardKind::Contact } else { CardKind::Intro };
        let (Some(link), Some(card)) = (self.links.get_mut(&id), self.contact_book.own_card(kind))
        else {
            return;
        };
        // req: GSP-09
        if accepted && held >= card.seq() {
            return;
        }
        let shown = &mut link.sent_card_seqs[usize::from(accepted)];
        // Prevent amplification: repeating a small frame must not yield a card each time.
        // req: GSP-40
        if *shown == Some(card.seq()) {
            return;
        }
        *shown = Some(card.seq());
        let card = CardBytes::try_from(card.as_bytes()).expect("a card is within its own limit");
        step.ready.links.push(LinkAction::Send(id, Frame::Card(tortalk_wire::Card { card })));
    }

    /// Returns our current contact mailbox, then the retired ones, newest first. Envelopes sealed
    /// for those may still be in transit.
    pub(crate) fn contact_mailboxes(
        &self,
        now: Now,
    ) -> impl Iterator<Item = &tortalk_keys::MailboxSecret> {
        let retired = self.keyring.retired_mailboxes.iter().rev();
        let retired = retired
            .filter(move |mailbox| now.wall < mailbox.until)
            .take(RETIRED_MAILBOXES_PROVED_MAX);
        core::iter::once(&self.keyring.contact_mailbox).chain(retired.map(|m| &m.secret))
    }

    /// Proves our intro mailbox to any peer, and our contact mailboxes to contacts.
    pub(crate) fn prove_mailboxes<R: Read>(&self, step: &mut Step<'_, R>, id: LinkId) {
        let Some(link) = self.links.get(&id) else { return };
        if link.is_closing() {
            return;
        }
        let role = link.role;
        let prove = |secret: &tortalk_keys::MailboxSecret| MailboxProof {
            mailbox: secret.public(),
            signature: *mailbox_proof::sign(secret, role, &link.handshake_hash).as_bytes(),
        };
        let mut proofs = vec![prove(&self.keyring.intro_mailbox)];
        // req: GSP-07
        if self.contact_book.is_accepted(&link.peer.identity) {
            // req: REQ-28
            proofs.extend(self.contact_mailboxes(step.now).map(prove));
            proofs.extend(self.contact_book.members.own_mailbox().map(prove));
        }
        let proofs = Mailboxes::new(proofs).expect("from one to the limit");
        step.ready.links.push(LinkAction::Send(id, Frame::Mailboxes(proofs)));
    }

    pub(crate) fn on_mailboxes<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: LinkId,
        frame: &Mailboxes,
    ) {
        let Some(link) = self.links.get_mut(&id) else { return };
        let role = match link.role {
            Role::Initiator => Role::Responder,
            Role::Responder => Role::Initiator,
        };
        for proof in frame.proofs() {
            if link.proved.contains(&proof.mailbox) {
                continue;
            }
            // req: LIM-06
            if link.proved.len() >= MAILBOX_PROOFS_MAX {
                self.close_for_protocol_error(step, id);
                return;
            }
            let signature = tortalk_keys::Signature::from_bytes(proof.signature);
            let (mailbox, hash) = (&proof.mailbox, &link.handshake_hash);
            let holds_for = |role| mailbox_proof::verify(mailbox, role, hash, &signature).is_ok();
            // req: GSP-06
            if !holds_for(role) {
                self.close_for_protocol_error(step, id);
                return;
            }
            link.proved.push(proof.mailbox);
            link.rescan_backlog();
        }
    }

    /// Records a contact's current store id.
    pub(crate) fn record_peer_store<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: &IdentityKey,
        store_id: StoreId,
    ) {
        let Some(known) = self.contact_book.get_mut(identity) else { return };
        let before = known.contact.store_id.replace(store_id);
        if before == Some(store_id) {
            return;
        }
        known.store_is_new = before.is_some();
        step.write(Write::PutContact(Box::new(known.contact.clone())));
        // req: GSP-10
        if before.is_some() {
            step.write(Write::ForgetHandedOver { peer: *identity });
            self.links.rescan_backlog_for(identity);
        }
    }

    /// Saves a linked contact's clock offset for use after the link closes.
    pub(crate) fn record_peer_clock(&mut self, contact: &IdentityKey, now: Now) {
        let Some(clock) = self.links.clock_shown_by(contact) else { return };
        if let Some(known) = self.contact_book.get_mut(contact) {
            known.clock_offset_ms = Some(offset_ms(clock.now(now), now.wall));
        }
    }
}

impl Link {
    /// Records the peer's hello. Returns true if it is the first on this link.
    pub(crate) fn record_hello(&mut self, hello: &Hello, now: MonoMillis) -> bool {
        self.unacked_max = UNACKED_ENVELOPES_MAX.min(usize::from(hello.unacked_max.get()));
        let first = self.clock.is_none();
        if first {
            // The peer's clock may make more envelopes deliverable.
            self.rescan_backlog();
        }
        self.clock = Some(PeerClock { reported: hello.now, at: now });
        self.store_id = Some(hello.store_id);
        first
    }
}
