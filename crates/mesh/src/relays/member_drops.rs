//! The drops of member cards, through which a quiet group finds new sealing keys.

use core::time::Duration;
use std::collections::BTreeSet;

use tortalk_keys::member_card::MemberCard;
use tortalk_keys::relay::RelayAddress;
use tortalk_keys::relay_proof;
use tortalk_model::{MailboxKey, MonoMillis, RelayKey};
use tortalk_seal::card_drop;

use super::Relays;
use super::pull::StreamState;
use crate::relay_io::CardDrop;
use crate::step::Step;
use crate::{Mesh, Read, RelayAction};

const FETCH_INTERVAL: Duration = Duration::from_secs(3600);
/// The time for which the relays are kept connected.
const FETCH_TIMEOUT: Duration = Duration::from_secs(120);

pub(super) struct Fetch {
    mailbox: MailboxKey,
    since: MonoMillis,
    /// Each relay, and whether it has been asked.
    relays: Vec<(RelayAddress, bool)>,
}

impl Relays {
    /// Reads the drop that a card names, unless that was tried lately.
    pub(crate) fn fetch_member_card(&mut self, card: &MemberCard, now: MonoMillis) {
        if self
            .member_fetches
            .get(&card.identity)
            .is_none_or(|last| now >= last.since + FETCH_INTERVAL)
        {
            let relays = card.details.relays.iter().map(|relay| (relay.clone(), false)).collect();
            self.member_fetches
                .insert(card.identity, Fetch { mailbox: card.mailbox, since: now, relays });
            self.changed = true;
        }
    }

    pub(super) fn run_member_fetches<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        wanted: &mut BTreeSet<RelayKey>,
    ) {
        let (now, mut fetches) = (step.now.mono, core::mem::take(&mut self.member_fetches));
        fetches.retain(|_, fetch| now < fetch.since + FETCH_INTERVAL);
        for fetch in fetches.values_mut().filter(|fetch| now < fetch.since + FETCH_TIMEOUT) {
            self.wake(fetch.since + FETCH_TIMEOUT);
            for (address, is_asked) in &mut fetch.relays {
                let relay = address.key();
                self.learn_relay(address);
                wanted.insert(relay);
                if self.up(&relay).is_some() && !core::mem::replace(is_asked, true) {
                    step.ready.relays.push(RelayAction::GetCard { relay, mailbox: fetch.mailbox });
                }
            }
        }
        self.member_fetches = fetches;
    }
}

impl Mesh {
    /// Returns the card in a drop, if it is a member's that we have asked for.
    pub(crate) fn open_member_drop(
        &self,
        mailbox: MailboxKey,
        drop: &CardDrop,
    ) -> Option<MemberCard> {
        let (owner, _) =
            self.relays.member_fetches.iter().find(|(_, fetch)| fetch.mailbox == mailbox)?;
        card_drop::open_member(&drop.blob, drop.seq, self.contact_book.members.cards.get(owner)?)
            .ok()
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
