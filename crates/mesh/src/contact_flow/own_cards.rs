//! Signing and refreshing our own intro card and contact card.

use std::sync::Arc;

use tortalk_keys::card::{
    Card, CardDraft, CardKind, ContactPart, MailboxKind, MailboxSigner, SealingKeyEntry,
};
use tortalk_keys::{card, name};
use tortalk_model::limits::relay::CARD_AGAIN_AFTER;
use tortalk_model::limits::{
    CARD_AHEAD_MAX, FEATURE_ACTIONS, FEATURE_AVATARS, FEATURE_CALLS, FEATURE_CANCELLATION,
    FEATURE_CAPTION_EDITS, FEATURE_DEVICES, FEATURE_DROPS, FEATURE_FILES, FEATURE_GROUPS,
    FEATURE_KEY_CHAINS, FEATURE_LARGE_PREVIEW, FEATURE_NAT, FEATURE_PUSH, FEATURE_WEB,
};
use tortalk_model::{MonoMillis, Now, UnixMillis, entropy, envelope};

use crate::contact_book::{KINDS, kind_index};
use crate::keyring::{Keyring, SealingKey};
use crate::mesh::{CommandResult, Mesh};
use crate::ready::Outcome;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{OwnCardBytes, Write};

/// Maximum random offset between the sequences of our intro and contact cards. Anyone can query a
/// drop's sequence, which reveals the signing time.
const SEQ_OFFSET_HOURS_MAX: u64 = 12;
/// A copy skips at least this many sequences, which is more than the original uses in an hour.
const COPY_SKIP_MIN: u64 = 1 << 16;
/// Clocks that differ by more than this disagree on the day.
const SAME_DAY_MS: u64 = 24 * 3_600_000;

/// State that decides when our cards are re-signed and who is sent them.
#[derive(Default)]
pub(super) struct CardSigning {
    /// Lower bounds for our next sequences, from cards that others have seen and we may lack.
    floors: [u64; 2],
    /// Expiry of the newest key that our contacts could have learned so far.
    known_until: Option<UnixMillis>,
    /// Since when the current contact card has been kept in place of one that would list no relay.
    held_since: Option<MonoMillis>,
    /// When each card was last signed in this run.
    signed_at: [Option<MonoMillis>; 2],
}

impl CardSigning {
    pub(super) fn load(known_until: Option<UnixMillis>) -> Self {
        Self { known_until, ..Self::default() }
    }

    /// Records that others have seen a card of ours with `seq`, so later cards get larger ones.
    pub(super) const fn raise_floor(&mut self, kind: CardKind, seq: u64) {
        self.floors[kind_index(kind)] = seq.saturating_add(1);
    }
}

/// Returns the feature bytes of our cards. Strangers could tell versions apart by them, and get
/// only the one that a linked device needs for its request.
fn features(kind: CardKind, is_web_page: bool, has_push: bool) -> Vec<u8> {
    const FIRST: u8 =
        1 << FEATURE_FILES | 1 << FEATURE_DEVICES | 1 << FEATURE_GROUPS | 1 << FEATURE_CANCELLATION;
    const SECOND: u8 = 1 << (FEATURE_ACTIONS - 8)
        | 1 << (FEATURE_DROPS - 8)
        | 1 << (FEATURE_LARGE_PREVIEW - 8)
        | 1 << (FEATURE_CAPTION_EDITS - 8)
        | 1 << (FEATURE_AVATARS - 8)
        | 1 << (FEATURE_KEY_CHAINS - 8);
    let second = SECOND | u8::from(has_push) << (FEATURE_PUSH - 8);
    match kind {
        // req: DEV-01
        CardKind::Intro => vec![1 << FEATURE_DEVICES],
        // req: WEB-14
        CardKind::Contact if is_web_page => vec![FIRST | 1 << FEATURE_WEB, second],
        CardKind::Contact => vec![FIRST, second | 1 << (FEATURE_NAT - 8)],
    }
}

impl Mesh {
    /// Switches to new secrets. Links depend only on the identity and stay up.
    pub(crate) fn keyring_changed<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        keyring: Arc<Keyring>,
    ) {
        let mailboxes =
            |keys: &Keyring| (keys.intro_mailbox.public(), keys.contact_mailbox.public());
        let before = mailboxes(&self.keyring);
        self.keyring = keyring;
        // Prove the mailboxes before sending the card that lists them, since envelopes for them may
        // arrive immediately.
        if mailboxes(&self.keyring) != before {
            for id in self.links.ids() {
                self.prove_mailboxes(step, id);
            }
        }
        self.refresh_own_cards(step);
    }

    /// Re-signs each card whose contents would now differ.
    pub(crate) fn refresh_own_cards<R: Read>(&mut self, step: &mut Step<'_, R>) {
        let outdated = |kind: &CardKind| {
            self.contact_book.own_card(*kind).is_none_or(|card| {
                !self.is_card_current(card)
                    || card.seq() < self.contact_flow.signing.floors[kind_index(*kind)]
            })
        };
        let mut kinds: Vec<CardKind> = KINDS.into_iter().filter(outdated).collect();
        if kinds.contains(&CardKind::Contact) && self.waits_for_relay(step.now.mono) {
            kinds.retain(|kind| *kind != CardKind::Contact);
        }
        self.sign_own_cards(step, &kinds);
    }

    /// Returns true if the current contact card should be kept for now. A new one would list no
    /// relay, leaving contacts nowhere to deposit, and a relay is about to register the new
    /// mailbox.
    // req: RLC-31
    fn waits_for_relay(&mut self, now: MonoMillis) -> bool {
        let last = self.own_contact_card().and_then(Card::contact);
        let named = last.map_or(&[][..], |part| &part.relays);
        let goes_on = !named.is_empty()
            && named.iter().all(|relay| self.relays.is_own(&relay.key()))
            && self.relays_for_card().is_empty();
        if !goes_on {
            self.contact_flow.signing.held_since = None;
            return false;
        }
        let since = *self.contact_flow.signing.held_since.get_or_insert(now);
        let until = self.registration_deadline(since).filter(|until| now < *until);
        self.next_tick = self.next_tick.min(until.unwrap_or(self.next_tick));
        until.is_some()
    }

    /// Re-signs the cards if the wait for a relay has timed out.
    pub(crate) fn wake_own_cards<R: Read>(&mut self, step: &mut Step<'_, R>) {
        if self.contact_flow.signing.held_since.is_some() {
            self.refresh_own_cards(step);
        }
    }

    /// Re-signs both cards of a copied profile with larger sequences.
    pub(super) fn renew_own_cards<R: Read>(&mut self, step: &mut Step<'_, R>) {
        // The other copy may have counted up from the same sequence. A contact would keep its card,
        // and neither side would notice.
        // req: IDN-62
        for kind in KINDS {
            let last = self.contact_book.own_seq(kind);
            let is_dated = !self.doubts_clock(last, step.now);
            let last = if is_dated { last.max(step.now.wall.ceil_to_hour().0) } else { last };
            let skipped =
                COPY_SKIP_MIN + u64::from(u16::from_be_bytes(entropy::array(&mut *self.entropy)));
            self.contact_flow.signing.raise_floor(kind, last.saturating_add(skipped));
        }
        self.sign_own_cards(step, &KINDS);
    }

    /// Re-signs both cards if a contact's card confirms a later date than they have. No clock is
    /// reported on a stick, so a restored profile would otherwise never outrank its lost cards.
    // req: WRP-27
    pub(crate) fn redate_own_cards<R: Read>(&mut self, step: &mut Step<'_, R>, theirs: &Card) {
        let (last, now) = (UnixMillis(self.contact_book.own_seq(CardKind::Contact)), step.now.wall);
        let Some(at) = theirs.newest_sealing_key(now).map(|key| key.not_before) else { return };
        if at <= last || now <= last.saturating_add(CARD_AHEAD_MAX) {
            return;
        }
        for kind in KINDS {
            let floor = self.contact_flow.signing.floors[kind_index(kind)];
            let seq = self.dated_seq(kind, Some(floor), at);
            self.contact_flow.signing.raise_floor(kind, seq);
        }
        self.refresh_own_cards(step);
    }

    /// Re-signs the cards of these kinds. An existing card of the other kind is kept.
    fn sign_own_cards<R: Read>(&mut self, step: &mut Step<'_, R>, kinds: &[CardKind]) {
        if kinds.is_empty() {
            return;
        }
        let [Some(intro), Some(contact)] = KINDS.map(|kind| {
            let stays =
                self.contact_book.own_card(kind).filter(|_| !kinds.contains(&kind)).cloned();
            stays.or_else(|| {
                let seq = self.next_seq(kind, step.now);
                self.contact_flow.clones.record_signed(kind, seq);
                self.contact_flow.signing.signed_at[kind_index(kind)] = Some(step.now.mono);
                self.sign_card(kind, seq)
            })
        }) else {
            return;
        };
        step.write(Write::PutOwnCards(OwnCardBytes {
            intro: intro.as_bytes().to_vec(),
            contact: contact.as_bytes().to_vec(),
        }));
        let way = |card: &Card| {
            let part = card.contact().map(|part| (part.relays.clone(), part.onion.clone()));
            (
                card.intro_mailbox(),
                card.contact_mailbox(),
                part,
                card.recovery(),
                card.predecessors(),
                // req: ACT-22
                card.features().to_vec(),
                (card.devices(), card.claimed_person()),
            )
        };
        let is_now = way(&contact);
        let before = self.contact_book.replace_own_cards(Some([intro, contact]));
        // After a clock jump, peers learn the new time only once we have a key for it.
        let had_no_key = before
            .as_ref()
            .is_some_and(|[_, contact]| contact.newest_sealing_key(step.now.wall).is_none());
        for id in self.links.ids() {
            self.send_own_card(step, id, 0);
            if had_no_key {
                self.send_hello(step, id);
            }
        }
        self.relays.mark_changed();
        // With the old card, contacts would deposit where we do not pull, or nowhere, would not
        // know of a recovery code or of new features, or would have only keys from a clock that was
        // ahead.
        let is_ahead =
            |card: &Card| card.sealing_keys().iter().all(|key| step.now.wall < key.not_before);
        if before.is_some_and(|[_, contact]| way(&contact) != is_now || is_ahead(&contact)) {
            self.contact_flow.send_card_to_all(step);
        }
        // Without a relay there is no drop to wait for.
        if self.relays_for_card().is_empty() {
            self.on_card_published(step);
        }
    }

    /// Returns the sequence for the next card of this kind.
    // req: IDN-44
    fn next_seq(&mut self, kind: CardKind, now: Now) -> u64 {
        let last = self.contact_book.own_card(kind).map(Card::seq);
        let last = last.max(
            Some(self.contact_flow.signing.floors[kind_index(kind)]).filter(|&floor| floor > 0),
        );
        // req: IDN-50
        if let Some(last) = last.filter(|last| self.doubts_clock(*last, now)) {
            return last.saturating_add(1);
        }
        self.dated_seq(kind, last, now.wall)
    }

    /// Returns a sequence above `last` for a card that is dated `at`.
    fn dated_seq(&mut self, kind: CardKind, last: Option<u64>, at: UnixMillis) -> u64 {
        let [hours, skipped] = entropy::array(&mut *self.entropy).map(u64::from);
        // req: IDN-51
        let later = match kind {
            CardKind::Intro => (1 + hours % SEQ_OFFSET_HOURS_MAX) * 3_600_000,
            _ => 0,
        };
        // The exact time would show a relay our clock's error. The random step keeps two copies of
        // a profile from signing the same sequence.
        // req: IDN-63
        let hour = UnixMillis(at.0.saturating_add(later)).ceil_to_hour();
        card::next_seq(last, hour).saturating_add(skipped)
    }

    /// Returns true if our clock has jumped ahead and others do not confirm it. A card dated now
    /// could then make readers ignore later ones (IDN-46).
    fn doubts_clock(&self, last: u64, now: Now) -> bool {
        if now.wall <= UnixMillis(last).saturating_add(CARD_AHEAD_MAX) {
            return false;
        }
        let others = self.clocks(now);
        let agree = others.iter().filter(|(_, offset)| offset.unsigned_abs() <= SAME_DAY_MS);
        if others.is_empty() {
            !self.clock.is_steady(now, &self.keyring)
        } else {
            agree.count() * 2 < others.len()
        }
    }

    /// Records that our newest card is available to contacts. If the previous key had expired, they
    /// could not write to us and rarely poll the drop, so the card is sent to them.
    // req: REQ-34
    pub(crate) fn on_card_published<R: Read>(&mut self, step: &mut Step<'_, R>) {
        let keys = self.own_contact_card().map(Card::sealing_keys).unwrap_or_default();
        let Some(until) = keys.iter().map(|key| key.not_after).max() else { return };
        let before = self.contact_flow.signing.known_until.replace(until);
        if before == Some(until) {
            return;
        }
        step.write(Write::KeyKnownUntil(until));
        if before.is_some_and(|ended| ended <= step.now.wall) {
            self.contact_flow.send_card_to_all(step);
        }
    }

    /// Returns true if a newly signed card would have the same contents as `card`.
    fn is_card_current(&self, card: &Card) -> bool {
        let keys = &self.keyring;
        let (name, ext) = self.name_and_ext(card.kind());
        let published = keys.published(card.kind()).into_iter().map(|key| key.secret.key_id());
        let named = card.sealing_keys().iter().map(|key| envelope::key_id(&key.public[..]));
        let for_contacts = |part: &ContactPart| {
            let relays = self.relays_for_card();
            card.contact_mailbox() == Some(keys.contact_mailbox.public())
                && part.deposit_key == keys.deposit_key
                && part.read_key == keys.contact_read_key
                && part.onion.as_ref() == self.links.own_onion()
                && part.relays == relays
        };
        card.identity() == self.me()
            && (card.name(), card.ext()) == (name.as_str(), ext.as_slice())
            && card.features() == self.own_features(card.kind())
            && named.eq(published)
            && card.intro_mailbox() == keys.intro_mailbox.public()
            && card.contact().is_none_or(for_contacts)
    }

    /// With all recovery items there is no room for the name's exact spelling, which matters less.
    fn name_and_ext(&self, kind: CardKind) -> (String, Vec<u8>) {
        let (name, spelling) = card::spell(self.config.name.trim());
        let ext = self.ext_with(kind, &spelling).or_else(|| self.ext_with(kind, &[]));
        (name, ext.unwrap_or_else(|| self.shortened_ext(kind)))
    }

    fn own_features(&self, kind: CardKind) -> Vec<u8> {
        let mut bytes = features(kind, self.is_web_page, self.has_push);
        bytes[0] |= u8::from(kind == CardKind::Contact && self.lists_web_page()) << FEATURE_WEB;
        // req: CAL-01
        bytes.extend(
            (kind == CardKind::Contact && self.takes_calls).then_some(1 << (FEATURE_CALLS - 16)),
        );
        bytes
    }

    fn sign_card(&self, kind: CardKind, seq: u64) -> Option<Card> {
        let keys = &self.keyring;
        let sealing_key = |key: &SealingKey| {
            let public = Box::new(key.secret.public().as_bytes().try_into().ok()?);
            let (device_id, not_before, not_after) =
                (keys.device_id, key.not_before, key.not_after);
            Some(SealingKeyEntry { device_id, not_before, not_after, public })
        };
        let (name, ext) = self.name_and_ext(kind);
        let draft = CardDraft {
            device_id: keys.device_id,
            seq,
            name,
            sealing_keys: keys.published(kind).into_iter().filter_map(sealing_key).collect(),
            contact: match kind {
                CardKind::Intro => None,
                CardKind::Contact => Some(ContactPart {
                    deposit_key: keys.deposit_key,
                    read_key: keys.contact_read_key,
                    relays: self.relays_for_card(),
                    // req: TOR-71
                    onion: self.links.own_onion().cloned(),
                }),
            },
            features: self.own_features(kind),
            ext,
        };
        let device_id = keys.device_id;
        let signer = |kind, secret| MailboxSigner { kind, device_id, secret };
        let mut mailboxes = vec![signer(MailboxKind::Intro, &keys.intro_mailbox)];
        if kind == CardKind::Contact {
            mailboxes.push(signer(MailboxKind::Contact, &keys.contact_mailbox));
        }
        Card::sign(draft, &keys.identity, &mailboxes).ok()
    }

    pub(crate) fn set_own_name<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        new_name: String,
    ) -> CommandResult {
        name::check(&new_name)?;
        self.config.name = new_name;
        self.refresh_own_cards(step);
        Ok(Outcome::Done)
    }

    /// Re-signs cards whose drops are about to expire.
    pub(crate) fn refresh_old_cards<R: Read>(&mut self, step: &mut Step<'_, R>) {
        // req: RLC-07
        if !self.relays.has_own() || !self.clock.is_steady(step.now, &self.keyring) {
            return;
        }
        let is_old = |kind: &CardKind| {
            let seq = self.contact_book.own_seq(*kind);
            // Under a doubted clock, a new card gets no date (IDN-50) and would seem old at once.
            let is_recent = self.contact_flow.signing.signed_at[kind_index(*kind)]
                .is_some_and(|at| step.now.mono.since(at) < CARD_AGAIN_AFTER);
            step.now.wall >= UnixMillis(seq).saturating_add(CARD_AGAIN_AFTER)
                && !(is_recent && self.doubts_clock(seq, step.now))
        };
        let old: Vec<CardKind> = KINDS.into_iter().filter(is_old).collect();
        self.sign_own_cards(step, &old);
    }
}
