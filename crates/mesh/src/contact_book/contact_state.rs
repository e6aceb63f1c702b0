//! In-memory state of one contact.

use core::time::Duration;

use tortalk_keys::card::Card;
use tortalk_model::limits::{
    CONTACT_BYTES_PER_DAY, IDENTITY_CHANGES_BURST, PLACE_TAKEN_AGAIN_AFTER,
};
use tortalk_model::{EnvelopeId, IdentityKey, MessageId, MonoMillis, Now, UnixMillis};
use tortalk_records::{Consent, DevicePeer, KeyChainWrite, KeyChains, OffGridState};

use crate::rate_limit::TokenBucket;
use crate::ready::Event;
use crate::records::RepairState;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{Contact, Write};

const DAY: Duration = Duration::from_secs(24 * 3600);
/// Resynchronisations per hour that a contact can cause. Each reseals all unconfirmed messages.
const RESYNCS_PER_HOUR: u64 = 16;
/// The further claimants that are reported in one run. A holder of the recovery code can make any
/// number of them.
const CLAIMANTS_MAX: usize = 8;
/// Storage overhead charged per message.
const STORAGE_OVERHEAD_BYTES: usize = 512;

/// A stored contact, plus parsed and transient state.
pub(crate) struct ContactState {
    pub(crate) contact: Contact,
    /// The person, if this is the entry of a device.
    pub(crate) device_of: Option<IdentityKey>,
    /// The normalised name, for comparison.
    pub(super) normalised_name: String,
    /// The parsed form of `contact.card`.
    pub(crate) card: Option<Card>,
    /// The parsed form of `contact.recovery.ask_by`.
    pub(crate) ask_by: Option<Card>,
    /// The stored repair state. Change it with [`Self::update_repair`].
    pub(crate) repair: RepairState,
    /// The stored consent to direct links. Change it with [`Self::set_consent`].
    pub(crate) consent: Consent,
    /// The stored off-grid state. Change it with [`Self::update_off_grid`].
    pub(crate) off_grid: OffGridState,
    /// The stored key chains. Call [`Self::store_key_chains`] after a change.
    pub(crate) key_chains: KeyChains,
    /// True if a mutual contact or their Tor invite has shown a route for their answer to a
    /// request.
    pub(crate) can_answer_without_relay: bool,
    /// The `sent_at` of our last request that another one replaces.
    pub(crate) replaced_request_at: Option<UnixMillis>,
    /// Rate limit on resealing all unconfirmed messages.
    pub(crate) resyncs: TokenBucket,
    /// Their intro card, used for contact requests.
    pub(crate) intro_card: Option<Card>,
    /// The last intro card from their drop that was newer than their contact card.
    pub(crate) later_intro_card: Option<Card>,
    /// Their clock minus ours, from their last hello.
    pub(crate) clock_offset_ms: Option<i64>,
    /// When their last sealed message arrived in this run.
    pub(crate) heard_at: Option<UnixMillis>,
    /// When their last new card arrived in this run.
    pub(crate) card_at: Option<UnixMillis>,
    /// Number of missing messages last reported to the user.
    pub(crate) gap_shown: u64,
    /// Times at which their recent resend requests were answered.
    pub(crate) resent_at: Vec<MonoMillis>,
    /// The same for open-ended resend requests.
    pub(crate) resent_open_at: Vec<MonoMillis>,
    /// Counters of our current chain that the user cancelled before their card said whether they
    /// understand a notice. After a restart, their resend request closes the gap instead.
    pub(crate) unannounced: Vec<u64>,
    /// When they wrote their last open-ended resend request, by their clock.
    pub(crate) catch_up_sent_at: Option<UnixMillis>,
    /// Envelopes in the latest resend responses whose messages already have receipts, oldest
    /// first. They expire on their own.
    pub(crate) resent: Vec<EnvelopeId>,
    /// The confirmed messages of the current chain that the latest response has resent under their
    /// used keys, with their counters.
    pub(crate) resent_chained: Vec<(MessageId, u64)>,
    /// True if they have reported a new store and sent no card since.
    pub(crate) store_is_new: bool,
    /// Storage quota for their messages.
    pub(crate) storage_quota: TokenBucket,
    /// True if the user was told that the quota is exhausted.
    pub(crate) over_quota_reported: bool,
    /// The further identities that have claimed to succeed this one.
    claimants: Vec<IdentityKey>,
    /// Rate limit on identity changes in this run. A successor inherits it.
    pub(crate) identity_changes: TokenBucket,
}

impl ContactState {
    /// Records a further claimant. Returns true if it is to be reported.
    pub(crate) fn add_claimant(&mut self, claimant: IdentityKey) -> bool {
        let is_new = self.claimants.len() < CLAIMANTS_MAX && !self.claimants.contains(&claimant);
        self.claimants.extend(is_new.then_some(claimant));
        is_new
    }

    pub(crate) fn load(contact: Contact) -> (IdentityKey, Self) {
        let identity = contact.identity;
        (identity, Self::new(contact))
    }

    pub(crate) fn new(contact: Contact) -> Self {
        // Treat a card that no longer parses as absent; a new one will arrive. Its signatures were
        // verified before it was stored.
        let reread = |bytes: &Option<Vec<u8>>| Card::parse_trusted(bytes.as_deref()?).ok();
        let (card, ask_by) = (reread(&contact.card), reread(&contact.recovery.ask_by));
        let mut known = Self {
            normalised_name: tortalk_textnorm::name(&contact.name),
            device_of: DevicePeer::person_of(&contact),
            contact,
            card: None,
            intro_card: ask_by.clone(),
            later_intro_card: None,
            ask_by,
            repair: RepairState::default(),
            consent: Consent::default(),
            off_grid: OffGridState::default(),
            key_chains: KeyChains::default(),
            can_answer_without_relay: false,
            replaced_request_at: None,
            resyncs: TokenBucket::per(DAY / 24, RESYNCS_PER_HOUR),
            clock_offset_ms: None,
            heard_at: None,
            card_at: None,
            gap_shown: 0,
            resent_at: Vec::new(),
            resent_open_at: Vec::new(),
            resent_chained: Vec::new(),
            unannounced: Vec::new(),
            catch_up_sent_at: None,
            resent: Vec::new(),
            store_is_new: false,
            storage_quota: TokenBucket::per(DAY, CONTACT_BYTES_PER_DAY),
            over_quota_reported: false,
            claimants: Vec::new(),
            identity_changes: TokenBucket::per(
                PLACE_TAKEN_AGAIN_AFTER * IDENTITY_CHANGES_BURST,
                IDENTITY_CHANGES_BURST.into(),
            ),
        };
        // Contacts stored before recovery hashes were recorded still have one in their card.
        if let Some(card) = &card {
            known.pin_recovery_hash(card);
        }
        known.card = card;
        known
    }

    /// Changes the consent to direct links and stores it.
    pub(crate) fn set_consent<R: Read>(&mut self, step: &mut Step<'_, R>, consent: Consent) {
        self.consent = consent;
        step.write(Write::PutConsent { contact: self.contact.identity, consent });
    }

    /// Changes the off-grid state, and stores it if it differs.
    pub(crate) fn update_off_grid<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        change: impl FnOnce(&mut OffGridState),
    ) {
        let mut state = self.off_grid.clone();
        change(&mut state);
        if state != self.off_grid {
            self.off_grid = state.clone();
            step.write(Write::PutOffGridState { contact: self.contact.identity, state });
        }
    }

    pub(crate) fn store_key_chains<R: Read>(&self, step: &mut Step<'_, R>) {
        step.write(KeyChainWrite::Put(self.contact.identity, self.key_chains.clone()).into());
    }

    // req: KCH-18
    pub(crate) fn erase_key_chains<R: Read>(&mut self, step: &mut Step<'_, R>) {
        self.key_chains = KeyChains::default();
        self.store_key_chains(step);
    }

    /// Charges a message of this size to their storage quota, and returns true if it fits.
    pub(crate) fn charge_quota<R: Read>(&mut self, step: &mut Step<'_, R>, bytes: usize) -> bool {
        let bytes = (bytes + STORAGE_OVERHEAD_BYTES) as u64;
        let is_allowed = self.storage_quota.take_many(bytes, step.now.mono);
        if !is_allowed && !self.over_quota_reported {
            step.ready.events.push(Event::TooMuch { contact: self.contact.identity });
        }
        self.over_quota_reported = !is_allowed;
        is_allowed
    }

    /// Returns true if their contact card has this feature bit.
    pub(crate) fn has_feature(&self, bit: usize) -> bool {
        self.card.as_ref().is_some_and(|card| card.has_feature(bit))
    }

    /// Returns the contact card if we have it, otherwise the intro card.
    pub(crate) fn any_card(&self) -> Option<&Card> {
        self.card.as_ref().or(self.intro_card.as_ref())
    }

    /// Returns true if `card` should replace the stored one, which may have no valid key left at
    /// the owner's time `theirs`.
    pub(crate) fn accepts_card(
        &self,
        card: &Card,
        source: CardSource,
        now: Now,
        theirs: UnixMillis,
    ) -> bool {
        if self.contact.recovery.ended.is_some() {
            return false;
        }
        let Some(held) = &self.card else { return true };
        let is_put_aside = source == CardSource::ThirdParty
            && card.is_ahead_of(now.wall)
            && held.newest_sealing_key(theirs).is_some();
        // req: IDN-46
        if is_put_aside {
            return false;
        }
        // A card that was signed under a wrong clock has no key that seems valid.
        let is_unusable = source == CardSource::ThirdParty
            && card.newest_sealing_key(theirs).is_none()
            && held.newest_sealing_key(theirs).is_some();
        !is_unusable && card.supersedes(held)
    }

    /// Pins the recovery key hash from `card` if none is known yet. Returns true if it did.
    pub(crate) fn pin_recovery_hash(&mut self, card: &Card) -> bool {
        let hash = &mut self.contact.recovery.hash;
        // req: IDN-60
        if hash.is_some() {
            return false;
        }
        *hash = card.recovery();
        hash.is_some()
    }
}

/// The source of a contact's card.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum CardSource {
    /// Sent by its owner on a link or in a message. It is authoritative regardless of the clock it
    /// was made with.
    Owner,
    /// From a drop or a file. It may be of any age, and a third party chose when to present it.
    ThirdParty,
}
