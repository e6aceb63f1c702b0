//! Link tags, which let a contact recognise a link's responder before revealing its own identity.
//!
//! ```text
//! pair = H(LINK_PAIR ‖ X25519(own secret, the other's key) ‖ lower identity 32 ‖ higher one 32)
//! tag  = first 8 bytes of K(pair, LINK_TAG ‖ e_i 32 ‖ e_r 32)
//! ```
//!
//! Only the two users can compute their pair secret; holders of their cards and mutual contacts
//! cannot. It is derived from the identity keys only, so it does not depend on which cards they
//! have of each other.

use core::fmt;
use core::ops::Range;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use subtle::{Choice, ConstantTimeEq as _};
use tortalk_model::IdentityKey;
use tortalk_model::entropy::Entropy;
use tortalk_model::hash::{self, label};
use tortalk_model::limits::{LINK_TAG_BYTES, LINK_TAGS};
use zeroize::Zeroizing;

use crate::recovery::Statement;
use crate::{IdentitySecret, crypto};

/// A link tag.
pub type LinkTag = [u8; LINK_TAG_BYTES];

/// The ephemeral key shares of a handshake, the initiator's first.
pub type Shares<'a> = [&'a [u8; 32]; 2];

/// Tag lookup is padded to a multiple of this many contacts, so its timing hides the exact count.
const LOOKUP_PADDING: usize = 1024;

/// The pair secret shared with one other user. It is never revealed.
pub struct Acquaintance {
    me: Arc<IdentitySecret>,
    other: IdentityKey,
    pair: OnceLock<Zeroizing<[u8; 32]>>,
}

impl Acquaintance {
    /// Creates an entry for another user or for a clone of our own identity. It has no effect until
    /// it is prepared.
    pub const fn new(me: Arc<IdentitySecret>, other: IdentityKey) -> Self {
        Self { me, other, pair: OnceLock::new() }
    }

    /// Computes and caches the pair secret (about 50 µs). An invalid key gets no secret.
    pub fn prepare(&self) {
        if self.pair.get().is_some() {
            return;
        }
        let Ok(other) = crypto::check_key(self.other.as_bytes()) else { return };
        let mut identities = [self.me.public(), self.other];
        identities.sort_unstable();
        let [low, high] = &identities;
        let shared = self.me.agree(&other);
        let parts = [&shared[..], low.as_bytes(), high.as_bytes()];
        self.pair.get_or_init(|| Zeroizing::new(hash::labelled(label::LINK_PAIR, &parts)));
    }

    /// Returns this user's tag for the handshake with `shares`, or `None` if the entry is not
    /// prepared or the key is invalid.
    pub fn tag(&self, shares: Shares<'_>) -> Option<LinkTag> {
        self.pair.get().map(|pair| tag(pair, shares))
    }
}

// req: LNK-51
fn tag(pair: &[u8; 32], [initiator, responder]: Shares<'_>) -> LinkTag {
    let hash = hash::keyed(pair, label::LINK_TAG, &[initiator, responder]);
    *hash.first_chunk().expect("8 bytes of 32")
}

/// The set of users with whom we have mutual recognition on links.
#[derive(Default)]
pub struct Acquaintances {
    /// Users who get a tag on every link.
    priority: Vec<Arc<Acquaintance>>,
    /// Users who share the remaining tag slots.
    others: Vec<Arc<Acquaintance>>,
    rotation: Mutex<TagRotation>,
    /// Encoded statements for users who know us only by an earlier identity.
    statements: Vec<u8>,
}

impl fmt::Debug for Acquaintances {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Acquaintances").finish_non_exhaustive()
    }
}

impl FromIterator<Arc<Acquaintance>> for Acquaintances {
    fn from_iter<I: IntoIterator<Item = Arc<Acquaintance>>>(all: I) -> Self {
        Self::new(Vec::new(), all.into_iter().collect())
    }
}

impl Acquaintances {
    /// Creates the set. `first` get a tag on every link, up to the number of slots. `others` rotate
    /// through the remaining slots if they do not all fit.
    pub fn new(first: Vec<Arc<Acquaintance>>, others: Vec<Arc<Acquaintance>>) -> Self {
        let turns = Mutex::new(TagRotation { order: (0..others.len()).collect(), next: 0 });
        Self { priority: first, others, rotation: turns, statements: Vec::new() }
    }

    /// Adds the statements by which contacts of our earlier identities can recognise us.
    #[must_use]
    pub fn with_statements(self, statements: &[Statement]) -> Self {
        Self { statements: statements.iter().flat_map(Statement::to_bytes).collect(), ..self }
    }

    /// Returns those statements, encoded.
    pub fn statements(&self) -> &[u8] {
        &self.statements
    }

    /// Precomputes all pair secrets. Links skip unprepared entries so that they never wait for the
    /// computation.
    pub fn prepare(&self) {
        self.all().for_each(Acquaintance::prepare);
    }

    fn all(&self) -> impl Iterator<Item = &Acquaintance> {
        self.priority.iter().chain(&self.others).map(|one| &**one)
    }

    /// Randomly selects who gets a tag on the next link, and in which slot.
    // req: LNK-51
    pub fn sample_tag_keys(&self, entropy: &mut dyn Entropy) -> TagKeys {
        let mut keys = Zeroizing::new(vec![[0; 32]; LINK_TAGS]);
        entropy.fill(keys.as_flattened_mut());
        let mut dice = [[0; 8]; 2 * LINK_TAGS];
        entropy.fill(dice.as_flattened_mut());
        let (for_turns, for_places) = dice.split_at(LINK_TAGS);
        let first = self.priority.len().min(LINK_TAGS);
        let turns = {
            let mut turns = self.rotation.lock().unwrap_or_else(PoisonError::into_inner);
            turns.select(&for_turns[first..])
        };
        let drawn = self.priority[..first].iter().chain(turns.iter().map(|&at| &self.others[at]));
        for (key, acquaintance) in keys.iter_mut().zip(drawn) {
            if let Some(pair) = acquaintance.pair.get() {
                key.copy_from_slice(&pair[..]);
            }
        }
        for (place, dice) in for_places.iter().enumerate() {
            keys.swap(place, random_index(*dice, place..LINK_TAGS));
        }
        TagKeys(keys)
    }

    /// Returns true if a user in this set made one of `tags` for the handshake with `shares`.
    ///
    /// The running time does not reveal whether or which tag matched, and reveals the size of the
    /// set only to the next multiple of 1,024.
    pub fn recognises_any(&self, tags: &[LinkTag; LINK_TAGS], shares: Shares<'_>) -> bool {
        let nobody = [0; 32];
        let pairs = self.all().map(|one| one.pair.get().map(|pair| &**pair));
        let count =
            (self.priority.len() + self.others.len()).max(1).next_multiple_of(LOOKUP_PADDING);
        let mut found = Choice::from(0);
        for pair in pairs.chain(core::iter::repeat(None)).take(count) {
            let is_somebody = Choice::from(u8::from(pair.is_some()));
            let wanted = u64::from_le_bytes(tag(pair.unwrap_or(&nobody), shares));
            let mut is_there = Choice::from(0);
            for tag in tags {
                is_there |= u64::from_le_bytes(*tag).ct_eq(&wanted);
            }
            found |= is_there & is_somebody;
        }
        found.into()
    }
}

/// Rotation of the users who compete for the remaining tag slots.
#[derive(Default)]
struct TagRotation {
    /// Circular queue that starts at `next`, longest-waiting first.
    order: Vec<usize>,
    next: usize,
}

impl TagRotation {
    /// Selects one distinct user per element of `dice`, or all users if there are fewer. Each is
    /// picked at random from the half that has waited longest. With a fixed order, a peer who dials
    /// every second link could starve.
    fn select(&mut self, dice: &[[u8; 8]]) -> Vec<usize> {
        let all = self.order.len();
        let count = dice.len().min(all);
        let among = (all - count).min(all / 2) + 1;
        let mut taken = Vec::with_capacity(count);
        for dice in &dice[..count] {
            let drawn = (self.next + random_index(*dice, 0..among)) % all;
            self.order.swap(self.next, drawn);
            taken.push(self.order[self.next]);
            self.next = (self.next + 1) % all;
        }
        taken
    }
}

/// Maps random bytes to a number in the small range `among`. The modulo bias is below 2^-32.
fn random_index(dice: [u8; 8], among: Range<usize>) -> usize {
    among.start + (u64::from_le_bytes(dice) % among.len() as u64) as usize
}

/// The keys from which a responder computes its tags: pair secrets, with random keys in the unused
/// slots. Timing does not depend on the number of either.
pub struct TagKeys(Zeroizing<Vec<[u8; 32]>>);

impl TagKeys {
    /// Computes the tags for the handshake with `shares`.
    pub fn tags(&self, shares: Shares<'_>) -> [LinkTag; LINK_TAGS] {
        core::array::from_fn(|place| tag(&self.0[place], shares))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use tortalk_testkit::Seeded;

    use super::*;

    const SHARES: Shares<'_> = [&[1; 32], &[2; 32]];

    fn secret(number: u8) -> Arc<IdentitySecret> {
        Arc::new(IdentitySecret::from_seed([number; 32]))
    }

    fn with(me: u8, other: u8) -> Arc<Acquaintance> {
        let acquaintance = Acquaintance::new(secret(me), secret(other).public());
        acquaintance.prepare();
        Arc::new(acquaintance)
    }

    fn tag_of(me: u8, other: u8) -> LinkTag {
        with(me, other).tag(SHARES).expect("it is prepared")
    }

    // req: LNK-51
    #[test]
    fn two_people_make_the_same_tag_and_nobody_else_does() {
        let tag = tag_of(1, 2);
        assert_eq!(tag, tag_of(2, 1));
        assert_ne!(tag, tag_of(1, 3));
        assert_ne!(tag, tag_of(3, 2));
        let swapped = with(1, 2).tag([SHARES[1], SHARES[0]]);
        assert_ne!(Some(tag), swapped, "for this handshake alone");
        assert_eq!(tag_of(1, 1), tag_of(1, 1), "another copy of us");
    }

    #[test]
    fn tag_is_found_in_any_slot() {
        let known: Acquaintances = (2..9).map(|other| with(1, other)).collect();
        let mut tags = [[7; LINK_TAG_BYTES]; LINK_TAGS];
        assert!(!known.recognises_any(&tags, SHARES));
        for (at, other) in [(0, 2), (LINK_TAGS - 1, 8), (20, 5)] {
            let before = core::mem::replace(&mut tags[at], tag_of(other, 1));
            assert!(known.recognises_any(&tags, SHARES));
            assert!(!known.recognises_any(&tags, [&[1; 32], &[3; 32]]));
            assert!(!Acquaintances::default().recognises_any(&tags, SHARES));
            tags[at] = before;
        }
        tags[3] = tag_of(9, 1);
        assert!(!known.recognises_any(&tags, SHARES), "no contact");
        tags[3] = tag(&[0; 32], SHARES);
        assert!(!known.recognises_any(&tags, SHARES), "what is compared to take time is nobody's");
    }

    // req: LNK-51
    #[test]
    fn priority_users_always_get_a_tag_and_others_rotate() {
        let first = (1..=20).map(|other| with(0, other)).collect();
        let all = Acquaintances::new(first, (21..=76).map(|other| with(0, other)).collect());
        let expected: Vec<_> = (1..=76).map(|other| tag_of(0, other)).collect();
        let mut entropy = Seeded::new(1);
        let mut last = [0; 76];
        let (mut longest, mut places) = (0, BTreeSet::new());
        for link in 1..=200 {
            let tags = all.sample_tag_keys(&mut entropy).tags(SHARES);
            assert_eq!(BTreeSet::from(tags).len(), LINK_TAGS, "nobody twice");
            assert!(expected[..20].iter().all(|tag| tags.contains(tag)));
            let known = tags.iter().filter(|tag| expected.contains(tag)).count();
            assert_eq!(known, LINK_TAGS, "no place is left free");
            places.extend(tags.iter().position(|tag| *tag == expected[0]));
            // Sample every second link, as seen by one of two peers that dial equally often.
            for (person, tag) in expected.iter().enumerate().filter(|_| link % 2 == 0) {
                if tags.contains(tag) {
                    longest = longest.max(link - last[person]);
                    last[person] = link;
                }
            }
        }
        longest = longest.max(200 - last.iter().min().expect("people"));
        assert!(longest < 40, "28 of 56 each time, and somebody waited for {longest} links");
        assert!(places.len() > 40, "a place tells nothing: {places:?}");
    }

    // req: LNK-51
    #[test]
    fn unused_tag_slots_are_random() {
        for count in [0, 1, 47, 48] {
            let all: Acquaintances = (1..=count).map(|other| with(0, other)).collect();
            let [one, other] =
                [1, 2].map(|seed| all.sample_tag_keys(&mut Seeded::new(seed)).tags(SHARES));
            let both = BTreeSet::from(one).intersection(&BTreeSet::from(other)).count();
            assert_eq!(both, usize::from(count));
            assert!((1..=count).all(|other| one.contains(&tag_of(0, other))));
        }
    }

    #[test]
    fn invalid_key_has_no_tag() {
        for none in [[0; 32], [0xff; 32]] {
            let none = Acquaintance::new(secret(1), IdentityKey::from_bytes(none));
            none.prepare();
            assert_eq!(none.tag(SHARES), None);
        }
    }
}
