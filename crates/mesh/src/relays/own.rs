//! Mailbox registration and card upload at our own relays.

use tortalk_keys::card::{Card, CardKind};
use tortalk_keys::relay::{Authority, RelayAddress};
use tortalk_keys::relay_proof::pull::{self, PullClaim};
use tortalk_keys::{MailboxSecret, relay_proof};
use tortalk_model::entropy::Entropy;
use tortalk_model::limits::INVITE_RELAYS_MAX;
use tortalk_model::limits::relay::{OLD_AGAIN_AFTER, OWN_RELAYS_MAX};
use tortalk_model::{IdentityKey, MailboxKey, MonoMillis, Now, RelayKey, entropy};
use tortalk_seal::card_drop;

use super::Relays;
use super::card_fetch::relay_timeout;
use super::pull::StreamState;
use crate::keyring::Predecessor;
use crate::mesh::{Mesh, MeshConfig};
use crate::ready::Event;
use crate::relay_io::{CardDrop, PullProof, RelayAction};
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{RegisteredMailbox, Write};

/// The outcome of registering a mailbox at one of our relays.
#[derive(Default)]
pub(crate) struct Registration {
    /// True if the mailbox was not registered there before.
    pub(crate) is_first: bool,
    /// True if it is the contact mailbox and the relay had lost it.
    pub(crate) is_restored: bool,
}

impl MeshConfig {
    /// Returns up to two of our relays at which `intro_mailbox` is registered, best first, for use
    /// in an invite. Works without the state machine, which does not exist while the store is
    /// failing.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    // req: RLC-02
    pub fn relays_for_invite<R: Read>(
        &self,
        intro_mailbox: MailboxKey,
        store: &R,
    ) -> Result<Vec<RelayAddress>, R::Error> {
        let mut relays = Relays::load(&self.relays, store)?.own_relays_with(intro_mailbox);
        relays.truncate(INVITE_RELAYS_MAX);
        Ok(relays)
    }
}

impl Relays {
    /// Returns our relays at which `mailbox` is registered, best first.
    pub(crate) fn own_relays_with(&self, mailbox: MailboxKey) -> Vec<RelayAddress> {
        let named = |relays: &[RelayKey]| {
            let registered = relays.iter().filter(|relay| {
                self.registered.contains(&RegisteredMailbox { relay: **relay, mailbox })
            });
            let relays = registered.filter_map(|relay| self.known.get(relay));
            relays.map(|relay| relay.first_address.clone()).collect::<Vec<_>>()
        };
        let (set, adopted) = self.own.split_at(self.configured_count);
        // req: REQ-31
        match named(set) {
            set if !set.is_empty() => set,
            _ => named(adopted),
        }
    }

    /// Returns true if we should act on a relay's report that it holds a newer card of ours than
    /// the one we uploaded.
    pub(crate) fn has_newer_own_card(
        &mut self,
        relay: RelayKey,
        mailbox: MailboxKey,
        seq: u64,
        now: MonoMillis,
    ) -> bool {
        let Some(known) = self.up(&relay) else { return false };
        let shown = known.pulls.get(&mailbox).and_then(|fetching| fetching.uploaded_card_seq);
        let Some(shown) = shown else { return false };
        // Rate limited, or a relay that always claims this would make us sign and send cards
        // endlessly.
        // req: RLC-30
        if seq <= shown || now < known.next_newer_card_check {
            return false;
        }
        known.next_newer_card_check = now + OLD_AGAIN_AFTER;
        true
    }
}

impl Mesh {
    /// Returns the relays to list in our contact card: our own at which the contact mailbox is
    /// registered.
    // req: RLC-02, RLC-03
    pub(crate) fn relays_for_card(&self) -> Vec<RelayAddress> {
        self.relays.own_relays_with(self.keyring.contact_mailbox.public())
    }

    /// Returns the relays adopted from an invite because the user configured none.
    pub fn adopted_relays(&self) -> &[RelayAddress] {
        &self.relays.adopted
    }

    /// Adopts an invite's relays if we have none, so that the answer has somewhere to be deposited.
    // req: REQ-29
    pub(crate) fn adopt_relays<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relays: &[RelayAddress],
    ) {
        let has_own = self.config.awaits_relays || !self.relays.own.is_empty();
        if has_own || relays.is_empty() {
            return;
        }
        self.add_adopted_relays(step, relays);
    }

    /// Adopts the relays of a contact's fresh invite, unless the user has configured any. Those
    /// that were adopted earlier may be gone.
    // req: REQ-48
    pub(crate) fn adopt_more_relays<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relays: &[RelayAddress],
    ) {
        if !self.config.awaits_relays
            && self.relays.configured_count == 0
            && !relays.iter().all(|relay| self.relays.is_own(&relay.key()))
        {
            self.add_adopted_relays(step, relays);
        }
    }

    /// Removes an adopted relay from the store, with every key that invites have given for its
    /// address. The user sees one relay per address.
    pub(crate) fn remove_adopted_relay<R: Read>(&mut self, step: &mut Step<'_, R>, key: RelayKey) {
        let adopted = &mut self.relays.adopted;
        let address = adopted.iter().find(|relay| relay.key() == key).map(RelayAddress::authority);
        adopted.retain(|relay| Some(relay.authority()) != address);
        step.write(Write::PutAdoptedRelays(adopted.clone()));
    }

    /// Forgets the adoption of relays that the user has since configured. It would keep them in use
    /// after the user removes them.
    pub(super) fn drop_configured_from_adopted<R: Read>(&mut self, step: &mut Step<'_, R>) {
        let configured = &self.relays.own[..self.relays.configured_count];
        let before = self.relays.adopted.len();
        self.relays.adopted.retain(|relay| !configured.contains(&relay.key()));
        if self.relays.adopted.len() < before {
            step.write(Write::PutAdoptedRelays(self.relays.adopted.clone()));
        }
    }

    /// Puts `relays` in front of the adopted ones, and drops the oldest that do not fit.
    fn add_adopted_relays<R: Read>(&mut self, step: &mut Step<'_, R>, relays: &[RelayAddress]) {
        let before = core::mem::take(&mut self.relays.own);
        let earlier = core::mem::take(&mut self.relays.adopted);
        for address in relays.iter().chain(&earlier) {
            let key = address.key();
            if self.relays.is_own(&key) {
                continue;
            }
            self.relays.learn_relay(address);
            if self.relays.own.len() < OWN_RELAYS_MAX {
                self.relays.own.push(key);
                self.relays.adopted.push(address.clone());
            }
            if !before.contains(&key) {
                step.ready.events.push(Event::RelayAdopted { relay: address.clone() });
            }
        }
        step.write(Write::PutAdoptedRelays(self.relays.adopted.clone()));
        self.relays.follow_hosts(step);
    }

    /// Returns true if we expect to have a relay but none has registered our mailbox yet, so a peer
    /// without a link could not answer us.
    pub(crate) fn waits_for_registration(&self) -> bool {
        let has_own = self.config.awaits_relays || !self.relays.own.is_empty();
        has_own && self.relays_for_card().is_empty()
    }

    /// Returns true if a request to this person has to wait, because no answer could reach us.
    // req: REQ-30
    pub(crate) fn lacks_answer_route(&self, to: &IdentityKey) -> bool {
        self.waits_for_registration()
            && self.contact_book.member_route(to).is_none()
            && self.links.open_ids_for(to).is_empty()
            && !self.contact_book.get(to).is_some_and(|known| known.can_answer_without_relay)
    }

    /// Returns true if our card names a relay that has not failed.
    pub(crate) fn has_working_own_relay(&self) -> bool {
        self.relays_for_card().iter().any(|relay| !self.relays.has_failed(&relay.key()))
    }

    /// Returns true if a contact has a relay that has not failed.
    pub(crate) fn has_working_relay(&self, contact: &IdentityKey) -> bool {
        self.relay_keys_of(contact).iter().any(|relay| !self.relays.has_failed(relay))
    }

    /// Returns the deadline, counted from `since`, for our relays to register the contact mailbox,
    /// or `None` if there is nothing to wait for.
    pub(crate) fn registration_deadline(&self, since: MonoMillis) -> Option<MonoMillis> {
        let mailbox = self.keyring.contact_mailbox.public();
        let missing = self.relays.own.iter().filter(|relay| {
            !self.relays.registered.contains(&RegisteredMailbox { relay: **relay, mailbox })
        });
        let missing = missing.filter_map(|relay| self.relays.known.get(relay));
        let awaited = missing.filter(|relay| !relay.failed && !relay.full);
        awaited.map(|relay| since + relay_timeout(relay)).max()
    }

    /// Returns true if a relay that the user removed from the settings knows our current contact
    /// mailbox and deposit key. The driver then rotates them.
    // req: RLC-32
    pub fn is_known_to_former_relay(&self) -> bool {
        let mailbox = self.keyring.contact_mailbox.public();
        // This cannot be decided while some configured relays' keys are unknown.
        !self.config.awaits_relays
            && self.relays.registered.iter().any(|registered| {
                registered.mailbox == mailbox && !self.relays.is_own(&registered.relay)
            })
    }

    /// Returns the mailboxes to pull: the current ones and the retired ones still in use.
    // req: RLC-43
    pub(super) fn own_mailboxes(&self, now: Now) -> Vec<MailboxKey> {
        let keys = &self.keyring;
        let retired = keys.retired_mailboxes.iter().filter(|retired| now.wall < retired.until);
        let current = [&keys.intro_mailbox, &keys.contact_mailbox];
        let all = current.into_iter().chain(retired.map(|retired| &retired.secret));
        all.chain(self.contact_book.members.own_mailbox()).map(MailboxSecret::public).collect()
    }

    /// Returns the key with which a relay verifies the stamps for one of our mailboxes.
    // req: RLC-04
    pub(crate) fn deposit_key_of(&self, mailbox: MailboxKey) -> Option<[u8; 32]> {
        let member = self.contact_book.members.own.iter().find(|(card, _)| card.mailbox == mailbox);
        let is_for_contacts = mailbox == self.keyring.contact_mailbox.public();
        let of_member = member.map(|(card, _)| card.details.deposit_key());
        is_for_contacts.then_some(self.keyring.deposit_key).or(of_member)
    }

    pub(crate) fn mailbox_secret(&self, mailbox: MailboxKey) -> Option<&MailboxSecret> {
        let keys = &self.keyring;
        let retired = keys.retired_mailboxes.iter().map(|retired| &retired.secret);
        let all = [&keys.intro_mailbox, &keys.contact_mailbox].into_iter().chain(retired);
        all.chain(self.contact_book.members.own_mailbox()).find(|secret| secret.public() == mailbox)
    }

    /// Answers a relay's challenge for a stream that we opened.
    pub(crate) fn prove_to_relay<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
        mailbox: MailboxKey,
        challenge: &[u8; 32],
        authority: &Authority,
    ) {
        let client_nonce = entropy::array(&mut *self.entropy);
        let Some(known) = self.relays.up(&relay) else { return };
        // Sign only challenges that we requested.
        let Some(fetching) = known.pulls.get_mut(&mailbox) else { return };
        if !matches!(fetching.stream, StreamState::Requested) {
            return;
        }
        fetching.stream = StreamState::Proved;
        let deposit_key = self.deposit_key_of(mailbox);
        let Some(secret) = self.mailbox_secret(mailbox) else { return };
        let consumer = [0; 8];
        let claim = PullClaim {
            relay,
            // req: TOR-39
            authority,
            challenge,
            client_nonce: &client_nonce,
            mailbox,
            consumer,
            deposit_key: deposit_key.as_ref(),
        };
        let signature = *pull::sign(secret, &claim).as_bytes();
        let proof = PullProof { mailbox, client_nonce, consumer, deposit_key, signature };
        step.ready.relays.push(RelayAction::Prove { relay, proof });
    }

    /// Records that a relay has registered one of our mailboxes. Our card can now list the relay
    /// and be uploaded to it.
    pub(crate) fn mailbox_registered<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
        mailbox: MailboxKey,
    ) -> Registration {
        let (main, is_own) = (self.main_mailbox(&relay), self.relays.is_own(&relay));
        let Some(known) = self.relays.up(&relay) else { return Registration::default() };
        let Some(fetching) = known.pulls.get_mut(&mailbox) else {
            return Registration::default();
        };
        if !matches!(fetching.stream, StreamState::Proved) {
            return Registration::default();
        }
        fetching.stream = StreamState::Open { since: step.now.mono };
        fetching.uploaded_card_seq = None;
        fetching.is_refused = false;
        let is_back = mailbox == main && core::mem::take(&mut known.epoch_changed);
        // The relay serves us only with both mailboxes, and may answer for them in either order.
        let both = [self.keyring.intro_mailbox.public(), self.keyring.contact_mailbox.public()];
        let is_refused = |own| known.pulls.get(own).is_some_and(|pull| pull.is_refused);
        let has_room = !is_own || both.contains(&mailbox) && !both.iter().any(is_refused);
        if has_room && core::mem::take(&mut known.full) {
            step.ready.events.push(Event::RelayUp { relay });
        }
        Registration {
            is_first: self.record_registration(step, relay, mailbox),
            is_restored: is_back,
        }
    }

    /// Returns true if the mailbox was not registered at that relay before.
    pub(crate) fn record_registration<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
        mailbox: MailboxKey,
    ) -> bool {
        let is_first = self.relays.registered.insert(RegisteredMailbox { relay, mailbox });
        if is_first {
            self.forget_old_registrations(step.now);
            let registered = self.relays.registered.iter().copied().collect();
            step.write(Write::PutOwnRelays(registered));
        }
        is_first
    }

    /// Drops the registrations of former mailboxes and of relays no longer in the settings, which
    /// no card lists.
    fn forget_old_registrations(&mut self, now: Now) {
        let mailboxes = self.own_mailboxes(now);
        let own = self.relays.hosts();
        self.relays.registered.retain(|registered| {
            own.contains(&registered.relay) && mailboxes.contains(&registered.mailbox)
        });
    }

    /// Uploads our newest cards to the drops that are out of date.
    pub(super) fn put_own_cards<R: Read>(&mut self, step: &mut Step<'_, R>) {
        let cards = (
            self.contact_book.own_card(CardKind::Intro),
            self.contact_book.own_card(CardKind::Contact),
        );
        let (Some(intro), Some(contact)) = cards else { return };
        let keys = &self.keyring;
        // Retired mailboxes get no drop, because the removed contact knows their read key.
        // req: RLC-05
        let cards: [(&MailboxSecret, &Card, &[u8; 32]); 2] = [
            (&keys.intro_mailbox, intro, &keys.intro_read_key),
            (&keys.contact_mailbox, contact, &keys.contact_read_key),
        ];
        for (secret, card, read_key) in cards {
            let mailbox = secret.public();
            // The previous card may still be current while a relay registers the new mailbox.
            if !card.mailboxes().iter().any(|entry| entry.mailbox == mailbox) {
                continue;
            }
            for key in &self.relays.own {
                let Some(relay) = self.relays.known.get_mut(key) else { continue };
                let Some(fetching) = relay.pulls.get_mut(&mailbox) else { continue };
                let open = matches!(fetching.stream, StreamState::Open { .. });
                if !open || fetching.uploaded_card_seq == Some(card.seq()) {
                    continue;
                }
                fetching.uploaded_card_seq = Some(card.seq());
                let drop = seal_drop(secret, card, read_key, &mut *self.entropy);
                step.ready.relays.push(RelayAction::PutCard { relay: *key, mailbox, drop });
                if card.kind() == CardKind::Intro {
                    let drops = forwarding_drops(&self.predecessors, card, &mut *self.entropy);
                    let put = |(mailbox, drop)| RelayAction::PutCard { relay: *key, mailbox, drop };
                    step.ready.relays.extend(drops.into_iter().map(put));
                }
            }
        }
    }
}

/// Seals and signs one of our cards for the drop of its mailbox.
pub(crate) fn seal_drop(
    secret: &MailboxSecret,
    card: &Card,
    read_key: &[u8; 32],
    entropy: &mut dyn Entropy,
) -> CardDrop {
    let blob = card_drop::seal(card, &secret.public(), read_key, entropy);
    let signature = relay_proof::card_drop::sign(secret, card.seq(), &blob);
    CardDrop { seq: card.seq(), blob, signature: *signature.as_bytes() }
}

/// Returns our intro card sealed for the drop of each earlier identity, where contacts who have
/// missed or forgotten the change look for it.
// req: RLC-34
fn forwarding_drops(
    predecessors: &[Predecessor],
    card: &Card,
    entropy: &mut dyn Entropy,
) -> Vec<(MailboxKey, CardDrop)> {
    let places = predecessors.iter().rev().zip(1..).flat_map(|(earlier, changes)| {
        let retired =
            earlier.retired.iter().rev().map(move |(secret, key)| (secret, &**key, changes));
        [(&earlier.contact_mailbox, &earlier.read_key, changes)].into_iter().chain(retired)
    });
    let drops = places.map(|(secret, read_key, changes)| {
        let mailbox = secret.public();
        let (seq, blob) = card_drop::seal_forwarding(card, changes, &mailbox, read_key, entropy);
        let signature = *relay_proof::card_drop::sign(secret, seq, &blob).as_bytes();
        (mailbox, CardDrop { seq, blob, signature })
    });
    drops.collect()
}
