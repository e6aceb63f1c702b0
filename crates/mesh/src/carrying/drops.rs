//! The card drops that contacts hold for each other (spec/carrying.md, section 8).
//!
//! A node has all three roles: it hands over its own drops, holds those of its contacts, and asks
//! for the drops of people for whom something is waiting.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use tortalk_keys::card::{Card, CardKind};
use tortalk_keys::{Signature, relay_proof};
use tortalk_model::limits::FEATURE_DROPS;
use tortalk_model::limits::reach::{DROP_QUERIES_MAX, HELD_DROP_LIFE};
use tortalk_model::{IdentityKey, UnixMillis};
use tortalk_records::{HeldDrop, OffGridState, has_passed};
use tortalk_seal::card_drop;
use tortalk_wire::{DropFrame, Frame, TokenDrop};

use super::offering::shuffle;
use crate::contact_book::{ContactState, DropAddress, KINDS};
use crate::rate_limit::TokenBucket;
use crate::relays::own::seal_drop;
use crate::step::Step;
use crate::{LinkAction, LinkId, Mesh, Read, Write};

const HOUR: Duration = Duration::from_secs(3600);
/// Unchanged drops are stored again at most this often, which extends their life.
const RENEW_AFTER: Duration = Duration::from_secs(24 * 3600);
/// Maximum contacts whose drops are held: 16 MiB.
const OWNERS_MAX: usize = 1024;
/// Maximum drops from one contact that are stored or opened per hour.
const RECEIVED_PER_HOUR: u64 = 128;

type Token = [u8; 32];

#[derive(Default)]
pub(crate) struct Drops {
    per_link: BTreeMap<LinkId, LinkDrops>,
    /// Rate limits per contact, so that a new link does not reset them.
    limits: BTreeMap<IdentityKey, Limits>,
    /// Contacts for whom something may have started to wait.
    changed: BTreeSet<IdentityKey>,
}

#[derive(Default)]
struct LinkDrops {
    /// The sequences of our cards in the drops that we have handed over.
    given: [u64; 2],
    /// True once all contacts have been considered for queries.
    is_scanned: bool,
    asked: BTreeMap<Token, DropAddress>,
    /// The people whose drops the peer holds.
    found: BTreeSet<IdentityKey>,
    /// The peer's queries, which are answered again when a drop changes.
    standing: BTreeSet<Token>,
}

struct Limits {
    queries: TokenBucket,
    received: TokenBucket,
}

impl Drops {
    pub(crate) fn track_writes<R: Read>(&mut self, step: &Step<'_, R>) {
        self.changed.extend(step.ready.writes.iter().filter_map(|write| match write {
            Write::PutContact(contact) => Some(contact.identity),
            Write::PutOutgoing(message) => Some(message.contact),
            Write::PutRepairState { contact, .. } => Some(*contact),
            _ => None,
        }));
    }

    /// Returns true if the peer of `link` has shown a drop of `owner`, and so is their contact.
    pub(super) fn has_found(&self, link: LinkId, owner: &IdentityKey) -> bool {
        self.per_link.get(&link).is_some_and(|drops| drops.found.contains(owner))
    }

    /// Considers all contacts for queries again.
    pub(crate) fn rescan(&mut self) {
        self.per_link.values_mut().for_each(|link| link.is_scanned = false);
    }

    pub(super) fn remove_link(&mut self, link: LinkId) {
        self.per_link.remove(&link);
    }

    fn limits(&mut self, contact: IdentityKey) -> &mut Limits {
        self.limits.entry(contact).or_insert_with(|| Limits {
            queries: TokenBucket::per(HOUR, DROP_QUERIES_MAX as u64),
            received: TokenBucket::per(HOUR, RECEIVED_PER_HOUR),
        })
    }
}

impl Mesh {
    /// Hands our drops to the linked contacts, and asks them for those that we need.
    pub(crate) fn exchange_drops<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        let changed = core::mem::take(&mut self.carrying.drops.changed);
        // A peer that has not proved its contact mailbox would ignore these frames.
        // req: CAR-40
        let holders = self.links.values().filter(|link| {
            let known = self.contact_book.accepted(&link.peer.identity);
            link.takes_envelopes()
                && link.proved.len() > 1
                && known.is_some_and(|known| known.has_feature(FEATURE_DROPS))
        });
        let holders: Vec<_> = holders.map(|link| (link.id, link.peer.identity)).collect();
        if holders.is_empty() {
            return Ok(());
        }
        let mut is_scanned = true;
        for &(id, holder) in &holders {
            let link = self.carrying.drops.per_link.entry(id).or_default();
            is_scanned &= core::mem::replace(&mut link.is_scanned, true);
            self.give_drops(step, id, &holder);
        }
        let mut queries = Vec::new();
        for contact in if is_scanned { changed } else { self.contact_book.ids().collect() } {
            if let Some(known) = self.contact_book.accepted(&contact)
                && self.needs_drop(step, known)?
            {
                queries.extend(known.card_drops());
            }
        }
        // req: CAR-44
        for (link, _) in self.contact_book.members.admins.values().filter(|_| !is_scanned) {
            let is_reached = link.relays.iter().any(|relay| !self.relays.has_failed(&relay.key()))
                || !self.links.open_ids_for(&link.admin).is_empty();
            queries.extend((!is_reached).then_some(DropAddress {
                owner: link.admin,
                kind: CardKind::Intro,
                mailbox: link.intro_mailbox,
                read_key: link.read_key,
            }));
        }
        // If they exceed the limit, others get their turn in the next hour.
        shuffle(&mut queries, &mut *self.entropy);
        for (id, holder) in holders {
            let asked = &mut self.carrying.drops.per_link.entry(id).or_default().asked;
            let mut tokens = Vec::new();
            for query in &queries {
                let token = card_drop::token(&query.read_key, &query.mailbox, &holder);
                if asked.len() < DROP_QUERIES_MAX && asked.insert(token, *query).is_none() {
                    tokens.push(token);
                }
            }
            if !tokens.is_empty() {
                send(step, id, DropFrame::Want(tokens));
            }
        }
        Ok(())
    }

    /// Handles a frame about drops. Returns the verified card in a drop that we have asked for.
    pub(crate) fn on_drop_frame<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: LinkId,
        frame: DropFrame,
    ) -> Option<Card> {
        let peer = self.links.get(&id)?.peer.identity;
        // req: CAR-40
        if !self.contact_book.is_accepted(&peer) {
            return None;
        }
        match frame {
            DropFrame::Put(drops) if self.config.carry => self.hold_drops(step, peer, drops),
            DropFrame::Want(tokens) if self.config.carry => {
                self.answer_queries(step, id, peer, tokens)
            }
            DropFrame::Found(drop) => {
                let drops = &mut self.carrying.drops;
                let is_allowed = drops.limits(peer).received.take(step.now.mono);
                let link = drops.per_link.get_mut(&id).filter(|_| is_allowed)?;
                let card = open(&drop, link.asked.get(&drop.token)?)?;
                link.found.insert(card.identity());
                self.carrying.rescan_offers_on(id);
                return Some(card);
            }
            _ => {}
        }
        None
    }

    /// Deletes old drops, and lets our queries be repeated. Called hourly.
    pub(crate) fn expire_drops<R: Read>(&mut self, step: &mut Step<'_, R>) {
        for known in self.contact_book.all_mut() {
            if known.off_grid.drops_at.is_some()
                && is_older(&known.off_grid, HELD_DROP_LIFE, step.now.wall)
            {
                known.update_off_grid(step, |state| {
                    (state.drops, state.drops_at) = (Vec::new(), None)
                });
            }
        }
        let Drops { per_link, limits, .. } = &mut self.carrying.drops;
        limits.retain(|contact, _| self.contact_book.is_accepted(contact));
        for link in per_link.values_mut() {
            link.asked.clear();
            link.is_scanned = false;
        }
    }

    /// A query tells a holder that we know the owner, so we ask only when it would learn that by
    /// carrying anyway.
    // req: CAR-44
    fn needs_drop<R: Read>(
        &self,
        step: &Step<'_, R>,
        known: &ContactState,
    ) -> Result<bool, R::Error> {
        Ok(!self.has_working_relay(&known.contact.identity) && self.waits_for_card(step, known)?)
    }

    /// Returns true if something waits for an absent contact who may have a newer card.
    pub(crate) fn waits_for_card<R: Read>(
        &self,
        step: &Step<'_, R>,
        known: &ContactState,
    ) -> Result<bool, R::Error> {
        let contact = &known.contact.identity;
        let is_unasked = known.card.is_none() && known.contact.requested.is_none();
        Ok(self.links.open_ids_for(contact).is_empty()
            && (known.uses_invite() || self.needs_newer_card(contact, step.now))
            && (is_unasked
                || !known.repair.owed_receipts.is_empty()
                || !step.store.oldest_unfinished(contact, 1)?.is_empty()))
    }

    fn give_drops<R: Read>(&mut self, step: &mut Step<'_, R>, id: LinkId, holder: &IdentityKey) {
        let seqs = KINDS.map(|kind| self.contact_book.own_seq(kind));
        let link = self.carrying.drops.per_link.entry(id).or_default();
        if core::mem::replace(&mut link.given, seqs) == seqs {
            return;
        }
        let keys = &self.keyring;
        let secrets = [
            (&keys.intro_mailbox, &keys.intro_read_key),
            (&keys.contact_mailbox, &keys.contact_read_key),
        ];
        let drops = KINDS.into_iter().zip(secrets).filter_map(|(kind, (mailbox, read_key))| {
            let card = self.contact_book.own_card(kind)?;
            let drop = seal_drop(mailbox, card, read_key, &mut *self.entropy);
            TokenDrop::new(
                card_drop::token(read_key, &mailbox.public(), holder),
                drop.seq,
                drop.blob,
                drop.signature,
            )
        });
        send(step, id, DropFrame::Put(drops.collect()));
    }

    // req: CAR-42
    fn hold_drops<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        owner: IdentityKey,
        drops: Vec<TokenDrop>,
    ) {
        let now = step.now;
        let owners =
            self.contact_book.all().filter(|known| known.off_grid.drops_at.is_some()).count();
        let Some(known) = self.contact_book.get_mut(&owner) else { return };
        let held = known.off_grid.drops.iter().map(|drop| (drop.token, drop.seq));
        let is_same = held.eq(drops.iter().map(|drop| (drop.token, drop.seq)));
        if (is_same && !is_older(&known.off_grid, RENEW_AFTER, now.wall))
            || (owners >= OWNERS_MAX && known.off_grid.drops_at.is_none())
            || !self.carrying.drops.limits(owner).received.take(now.mono)
        {
            return;
        }
        for (id, link) in &self.carrying.drops.per_link {
            if self.links.get(id).is_some_and(|link| !link.is_closing()) {
                for drop in drops.iter().filter(|drop| link.standing.contains(&drop.token)) {
                    send(step, *id, DropFrame::Found(Box::new(drop.clone())));
                }
            }
        }
        let hold = |drop: TokenDrop| {
            HeldDrop::new(drop.token, drop.seq, drop.blob.into_vec(), drop.signature)
        };
        known.update_off_grid(step, |state| {
            state.drops = drops.into_iter().map(hold).collect();
            state.drops_at = Some(now.wall);
        });
    }

    // req: CAR-52
    fn answer_queries<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: LinkId,
        peer: IdentityKey,
        tokens: Vec<Token>,
    ) {
        for token in tokens {
            // req: CAR-43
            if !self.carrying.drops.limits(peer).queries.take(step.now.mono) {
                return;
            }
            let standing = &mut self.carrying.drops.per_link.entry(id).or_default().standing;
            if standing.len() >= DROP_QUERIES_MAX {
                standing.pop_first();
            }
            standing.insert(token);
            // A contact who has someone's read key could hand over rubbish under their token, so
            // every match is sent.
            for known in self.contact_book.all() {
                if let Some(held) = known.off_grid.drops.iter().find(|held| held.token == token)
                    && self.contact_book.is_accepted(&known.contact.identity)
                    && !is_older(&known.off_grid, HELD_DROP_LIFE, step.now.wall)
                    && let Some(drop) =
                        TokenDrop::new(token, held.seq, held.blob.clone(), held.signature)
                {
                    send(step, id, DropFrame::Found(Box::new(drop)));
                }
            }
        }
    }
}

fn is_older(state: &OffGridState, age: Duration, now: UnixMillis) -> bool {
    state.drops_at.is_none_or(|at| has_passed(at, age, now))
}

// req: CAR-47
fn open(drop: &TokenDrop, query: &DropAddress) -> Option<Card> {
    let &DropAddress { owner: identity, kind, mailbox, ref read_key } = query;
    let signature = Signature::from_bytes(drop.signature);
    relay_proof::card_drop::verify(&mailbox, drop.seq, &drop.blob, &signature).ok()?;
    card_drop::open(
        &drop.blob,
        &card_drop::Expected { identity, kind, mailbox, seq: drop.seq, read_key },
    )
    .ok()
}

fn send<R: Read>(step: &mut Step<'_, R>, link: LinkId, frame: DropFrame) {
    step.ready.links.push(LinkAction::Send(link, Frame::Drop(frame)));
}
