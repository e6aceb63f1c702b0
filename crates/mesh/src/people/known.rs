//! One person, as far as they are known.

use core::time::Duration;

use tortalk_keys::card::Card;
use tortalk_model::limits::{
    CONTACT_BYTES_PER_DAY, IDENTITY_CHANGES_BURST, PLACE_TAKEN_AGAIN_AFTER,
};
use tortalk_model::{EnvelopeId, IdentityKey, MonoMillis, Now, UnixMillis};

use crate::budget::Budget;
use crate::write::Contact;

const DAY: Duration = Duration::from_secs(24 * 3600);

/// Somebody in the store, with what was parsed or learnt in this run.
pub(crate) struct Known {
    pub(crate) contact: Contact,
    /// Their name in the form in which names are compared.
    pub(super) alike: String,
    /// The parsed form of `contact.card`.
    pub(crate) card: Option<Card>,
    /// Their card for strangers, as long as there is no other.
    pub(crate) intro_card: Option<Card>,
    /// Their clock minus ours, as their last hello told.
    pub(crate) clock_offset_ms: Option<i64>,
    /// Missing messages that the user was last told of.
    pub(crate) gap_shown: u64,
    /// When resend requests of theirs were answered, lately.
    pub(crate) resent_at: Vec<MonoMillis>,
    /// The same of those without an end.
    pub(crate) resent_open_at: Vec<MonoMillis>,
    /// Envelopes of that answer whose messages have receipts: they end by themselves.
    pub(crate) resent: Vec<EnvelopeId>,
    /// They have shown another store, and no card since.
    pub(crate) store_is_new: bool,
    /// How much of what they write is stored.
    pub(crate) allowance: Budget,
    /// The user knows that it is used up.
    pub(crate) too_much_shown: bool,
    /// Somebody else says, too, that they have taken this identity's place.
    pub(crate) claimed_again: bool,
    /// Rate limit on identity changes in this run. A successor inherits it.
    pub(crate) identity_changes: Budget,
}

impl Known {
    pub(crate) fn load(contact: Contact) -> (IdentityKey, Self) {
        let identity = contact.identity;
        (identity, Self::new(contact))
    }

    pub(crate) fn new(contact: Contact) -> Self {
        // A card that no longer parses is as good as none: a new one will come. Its signatures
        // were checked before it got into a contact.
        let reread = |bytes: &Option<Vec<u8>>| Card::reread(bytes.as_deref()?).ok();
        let (card, intro_card) = (reread(&contact.card), reread(&contact.recovery.ask_by));
        let mut known = Self {
            alike: tortalk_textnorm::name(&contact.name),
            contact,
            card: None,
            intro_card,
            clock_offset_ms: None,
            gap_shown: 0,
            resent_at: Vec::new(),
            resent_open_at: Vec::new(),
            resent: Vec::new(),
            store_is_new: false,
            allowance: Budget::per(DAY, CONTACT_BYTES_PER_DAY),
            too_much_shown: false,
            claimed_again: false,
            identity_changes: Budget::per(
                PLACE_TAKEN_AGAIN_AFTER * IDENTITY_CHANGES_BURST,
                IDENTITY_CHANGES_BURST.into(),
            ),
        };
        // Whoever was a contact before these hashes were kept has shown one all the same.
        if let Some(card) = &card {
            known.learn_recovery(card);
        }
        known.card = card;
        known
    }

    /// The card that something could be sealed to, their contact card if it is here.
    pub(crate) fn any_card(&self) -> Option<&Card> {
        self.card.as_ref().or(self.intro_card.as_ref())
    }

    /// Whether this card takes the place of the newest that is held, which may have no key
    /// left at this moment of its owner's clock.
    pub(crate) fn takes_card(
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
        let is_put_aside = source == CardSource::Passed
            && card.is_ahead_of(now.wall)
            && held.newest_sealing_key(theirs).is_some();
        // req: IDN-46
        if is_put_aside {
            return false;
        }
        card.supersedes(held)
    }

    /// Learns the hash of their recovery key, if it is the first. Whether it is.
    pub(crate) fn learn_recovery(&mut self, card: &Card) -> bool {
        let hash = &mut self.contact.recovery.hash;
        // req: IDN-60
        if hash.is_some() {
            return false;
        }
        *hash = card.recovery();
        hash.is_some()
    }
}

/// How a contact's card got here.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum CardSource {
    /// Its owner shows it on a link, or has put it into a message: whatever the clocks said
    /// when it was made, they mean it.
    Owner,
    /// From a drop or as a file; it may be of any age, and somebody else chose the moment.
    Passed,
}
