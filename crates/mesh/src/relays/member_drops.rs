//! The drops of member cards, through which a quiet group finds new sealing keys, and the drops
//! that links to groups name.

use core::time::Duration;
use std::collections::BTreeSet;
use tortalk_keys::card::CardKind;
use tortalk_keys::invite::GroupLink;
use tortalk_model::IdentityKey;

use tortalk_keys::member_card::MemberCard;
use tortalk_keys::relay::RelayAddress;
use tortalk_keys::relay_proof;
use tortalk_model::{Backoff, MailboxKey, MonoMillis, Now, RelayKey};
use tortalk_seal::card_drop;

use super::Relays;
use super::pull::StreamState;
use crate::relay_io::CardDrop;
use crate::step::Step;
use crate::{Mesh, Read, RelayAction};

/// The interval between the first reads of a drop. It doubles up to the two limits below.
const FETCH_INTERVAL_MIN: Duration = Duration::from_secs(5);
const FETCH_INTERVAL: Duration = Duration::from_secs(3600);
const ADMIN_FETCH_INTERVAL: Duration = Duration::from_secs(300);
/// The time for which the relays are kept connected.
const FETCH_TIMEOUT: Duration = Duration::from_secs(120);

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum DropKind {
    Member,
    Admin,
}

pub(super) struct Fetch {
    mailbox: MailboxKey,
    since: MonoMillis,
    /// The number of reads before this one.
    earlier: u32,
    /// Each relay that has not answered, and whether it has been asked on this connection.
    relays: Vec<(RelayAddress, bool)>,
}

impl Relays {
    /// Reads the drop that a card names, unless that was tried lately.
    pub(crate) fn fetch_member_card(&mut self, card: &MemberCard, now: MonoMillis) {
        self.fetch_member_drop((card.identity, card.mailbox), &card.details.relays, now);
    }

    pub(crate) fn fetch_member_drop(
        &mut self,
        drop: (IdentityKey, MailboxKey),
        relays: &[RelayAddress],
        now: MonoMillis,
    ) {
        // The owner has moved, so the reads of the old drop do not count.
        let key = (drop.0, DropKind::Member);
        if self.member_fetches.get(&key).is_some_and(|last| last.mailbox != drop.1) {
            self.member_fetches.remove(&key);
        }
        self.fetch_drop(drop, relays, now, DropKind::Member);
    }

    pub(crate) fn fetch_admin_card(&mut self, link: &GroupLink, now: MonoMillis) {
        self.fetch_drop((link.admin, link.intro_mailbox), &link.relays, now, DropKind::Admin);
    }

    fn fetch_drop(
        &mut self,
        (owner, mailbox): (IdentityKey, MailboxKey),
        relays: &[RelayAddress],
        now: MonoMillis,
        kind: DropKind,
    ) {
        let (key, interval) = (
            (owner, kind),
            if kind == DropKind::Admin { ADMIN_FETCH_INTERVAL } else { FETCH_INTERVAL },
        );
        let last = self.member_fetches.get(&key);
        let wait = |last: &Fetch| Backoff::new(FETCH_INTERVAL_MIN, interval).nth(last.earlier);
        if last.is_none_or(|last| now >= last.since + wait(last)) {
            let earlier = last.map_or(0, |last| last.earlier.saturating_add(1));
            let relays = relays.iter().map(|relay| (relay.clone(), false)).collect();
            self.member_fetches.insert(key, Fetch { mailbox, since: now, earlier, relays });
            self.changed = true;
        }
    }

    /// Lets the next request to this admin read their drop at once.
    pub(crate) fn forget_admin_fetch(&mut self, admin: IdentityKey) {
        self.member_fetches.remove(&(admin, DropKind::Admin));
    }

    /// Returns the drops that were wanted lately, at the relays that have not answered.
    pub(super) fn unread_member_drops(&self) -> impl Iterator<Item = (RelayAddress, MailboxKey)> {
        let fetches = self.member_fetches.values();
        fetches
            .flat_map(|fetch| fetch.relays.iter().map(|(relay, _)| (relay.clone(), fetch.mailbox)))
    }

    pub(crate) fn on_member_drop_read(&mut self, relay: RelayKey, mailbox: MailboxKey) {
        for fetch in self.member_fetches.values_mut().filter(|fetch| fetch.mailbox == mailbox) {
            fetch.relays.retain(|(address, is_asked)| !is_asked || address.key() != relay);
        }
    }

    pub(super) fn run_member_fetches<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        wanted: &mut BTreeSet<RelayKey>,
    ) {
        let (now, mut fetches) = (step.now.mono, core::mem::take(&mut self.member_fetches));
        fetches.retain(|_, fetch| now < fetch.since + 2 * FETCH_INTERVAL);
        for fetch in fetches.values_mut().filter(|fetch| now < fetch.since + FETCH_TIMEOUT) {
            self.wake(fetch.since + FETCH_TIMEOUT);
            for (address, is_asked) in &mut fetch.relays {
                let relay = address.key();
                self.learn_relay(address);
                wanted.insert(relay);
                let is_up = self.up(&relay).is_some();
                if !core::mem::replace(is_asked, is_up) && is_up {
                    step.ready.relays.push(RelayAction::GetCard { relay, mailbox: fetch.mailbox });
                }
            }
        }
        self.member_fetches = fetches;
    }
}

impl Mesh {
    /// Looks for a newer card of a fellow member for whom our contact request waits.
    pub(crate) fn fetch_member_route(&mut self, to: &IdentityKey, now: Now) {
        if let Some(card) = self.contact_book.member_route(to) {
            self.relays.fetch_member_card(card, now.mono);
        }
    }

    /// Returns the card in a drop, if it is a member's that we have asked for.
    pub(crate) fn open_member_drop(
        &self,
        mailbox: MailboxKey,
        drop: &CardDrop,
    ) -> Option<MemberCard> {
        let ((owner, _), _) =
            self.relays.member_fetches.iter().find(|(_, fetch)| fetch.mailbox == mailbox)?;
        let wanted = self.contact_book.members.wanted.get(owner);
        if let Some(address) = wanted.filter(|address| address.mailbox == mailbox) {
            return card_drop::open_member_at(&drop.blob, drop.seq, address).ok();
        }
        card_drop::open_member(&drop.blob, drop.seq, self.contact_book.members.cards.get(owner)?)
            .ok()
    }

    /// Keeps the card in a drop that a link names, and returns its owner.
    pub(crate) fn open_admin_drop(
        &mut self,
        mailbox: MailboxKey,
        drop: &CardDrop,
    ) -> Option<IdentityKey> {
        let (link, known) = self
            .contact_book
            .members
            .admins
            .values_mut()
            .find(|(link, _)| link.intro_mailbox == mailbox)?;
        let expected = card_drop::Expected {
            identity: link.admin,
            kind: CardKind::Intro,
            mailbox,
            seq: drop.seq,
            read_key: &link.read_key,
        };
        *known = Some(
            card_drop::open(&drop.blob, &expected)
                .ok()
                .filter(|card| known.as_ref().is_none_or(|old| card.supersedes(old)))?,
        );
        Some(link.admin)
    }

    /// Returns true if a relay is delivering the member mailbox.
    pub fn is_member_mailbox_open(&self) -> bool {
        self.contact_book.members.own.as_ref().is_some_and(|(card, _)| {
            self.relays
                .known
                .values()
                .filter_map(|known| known.pulls.get(&card.mailbox))
                .any(|pull| matches!(pull.stream, StreamState::Open { .. }))
        })
    }

    /// Returns true if our relays know us, but all of them refuse the member mailbox.
    pub fn is_member_mailbox_refused(&self) -> bool {
        let hosts = self.relays.hosts();
        !hosts.is_empty() && hosts.iter().all(|relay| self.refuses_member_mailbox(relay))
    }

    /// Returns true if our member card names no relay yet, and one is about to register it.
    pub fn is_member_mailbox_pending(&self) -> bool {
        let may_register = |relay: &RelayKey| {
            !self.relays.has_failed(relay) && !self.refuses_member_mailbox(relay)
        };
        self.contact_book
            .members
            .own
            .as_ref()
            .is_some_and(|(card, _)| card.details.relays.is_empty())
            && self.relays.hosts().iter().any(may_register)
    }

    fn refuses_member_mailbox(&self, relay: &RelayKey) -> bool {
        let own = self.contact_book.members.own.as_ref().zip(self.relays.known.get(relay));
        own.and_then(|((card, _), known)| known.pulls.get(&card.mailbox))
            .is_some_and(|pull| pull.is_refused)
    }

    pub(super) fn put_member_card<R: Read>(&mut self, step: &mut Step<'_, R>) {
        let Some((card, secret)) = &self.contact_book.members.own else { return };
        let (mailbox, seq) = (card.mailbox, card.seq);
        for (&relay, known) in &mut self.relays.known {
            if let Some(pull) = known.pulls.get_mut(&mailbox)
                && matches!(pull.stream, StreamState::Open { .. })
                && pull.uploaded_card_seq.replace(seq) != Some(seq)
            {
                let blob = card_drop::seal_member(card, &mut *self.entropy);
                let signature = *relay_proof::card_drop::sign(secret, seq, &blob).as_bytes();
                step.ready.relays.push(RelayAction::PutCard {
                    relay,
                    mailbox,
                    drop: CardDrop { seq, blob, signature },
                });
            }
        }
    }
}
