//! By what a contact recognises the responder of a link, before it shows itself.
//!
//! ```text
//! pair = H(LINK_PAIR ‖ X25519(own secret, the other's key) ‖ lower identity 32 ‖ higher one 32)
//! tag  = first 8 bytes of K(pair, LINK_TAG ‖ e_i 32 ‖ e_r 32)
//! ```
//!
//! Two people have one pair secret, which nobody else can know: neither who was shown a card
//! of theirs nor who was a contact of both. It is made of the identities alone, so it holds
//! whatever cards they have of each other.

use core::fmt;
use core::ops::Range;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use subtle::{Choice, ConstantTimeEq as _};
use tortalk_model::IdentityKey;
use tortalk_model::entropy::Entropy;
use tortalk_model::hash::{self, label};
use tortalk_model::limits::{LINK_TAG_BYTES, LINK_TAGS};
use zeroize::Zeroizing;

use crate::{IdentitySecret, crypto};

/// One tag.
pub type LinkTag = [u8; LINK_TAG_BYTES];

/// The shares of both ends of a handshake, the initiator's first.
pub type Shares<'a> = [&'a [u8; 32]; 2];

/// Whoever has up to so many contacts, or a multiple, takes the same time to look for their tags.
const COMPARED: usize = 1024;

/// What we have in common with one person. Nothing of it is ever shown.
pub struct Acquaintance {
    me: Arc<IdentitySecret>,
    other: IdentityKey,
    pair: OnceLock<Zeroizing<[u8; 32]>>,
}

impl Acquaintance {
    /// With somebody, or with another copy of ourselves. It counts once it is prepared.
    pub const fn new(me: Arc<IdentitySecret>, other: IdentityKey) -> Self {
        Self { me, other, pair: OnceLock::new() }
    }

    /// Computes the secret, once and for 50 µs. What is no key has nothing in common with anybody.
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

    /// The tag for this person on the link with these shares; `None` before it is prepared, and
    /// for what is no key.
    pub fn tag(&self, shares: Shares<'_>) -> Option<LinkTag> {
        self.pair.get().map(|pair| tag(pair, shares))
    }
}

// req: LNK-51
fn tag(pair: &[u8; 32], [initiator, responder]: Shares<'_>) -> LinkTag {
    let hash = hash::keyed(pair, label::LINK_TAG, &[initiator, responder]);
    *hash.first_chunk().expect("8 bytes of 32")
}

/// Everybody who may recognise us, and whom we recognise.
#[derive(Default)]
pub struct Acquaintances {
    /// Those who have a tag on each link.
    first: Vec<Arc<Acquaintance>>,
    /// Those who share the places that are left.
    others: Vec<Arc<Acquaintance>>,
    turns: Mutex<Turns>,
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
    /// `first` have a tag on each link, as far as there are places; the others take turns where
    /// there are too many.
    pub fn new(first: Vec<Arc<Acquaintance>>, others: Vec<Arc<Acquaintance>>) -> Self {
        let turns = Mutex::new(Turns { order: (0..others.len()).collect(), next: 0 });
        Self { first, others, turns }
    }

    /// Computes now what is computed once. Who is not prepared yet is passed over on links, so
    /// that none waits for it.
    pub fn prepare(&self) {
        self.all().for_each(Acquaintance::prepare);
    }

    fn all(&self) -> impl Iterator<Item = &Acquaintance> {
        self.first.iter().chain(&self.others).map(|one| &**one)
    }

    /// Draws who has a tag on the next link, and where it stands.
    // req: LNK-51
    pub fn draw(&self, entropy: &mut dyn Entropy) -> TagKeys {
        let mut keys = Zeroizing::new(vec![[0; 32]; LINK_TAGS]);
        entropy.fill(keys.as_flattened_mut());
        let mut dice = [[0; 8]; 2 * LINK_TAGS];
        entropy.fill(dice.as_flattened_mut());
        let (for_turns, for_places) = dice.split_at(LINK_TAGS);
        let first = self.first.len().min(LINK_TAGS);
        let turns = {
            let mut turns = self.turns.lock().unwrap_or_else(PoisonError::into_inner);
            turns.take(&for_turns[first..])
        };
        let drawn = self.first[..first].iter().chain(turns.iter().map(|&at| &self.others[at]));
        for (key, acquaintance) in keys.iter_mut().zip(drawn) {
            if let Some(pair) = acquaintance.pair.get() {
                key.copy_from_slice(&pair[..]);
            }
        }
        for (place, dice) in for_places.iter().enumerate() {
            keys.swap(place, die(*dice, place..LINK_TAGS));
        }
        TagKeys(keys)
    }

    /// Whether one of these tags was made by one of them, for the link with these shares.
    /// Which one, or that it is none, does not show in the time that this takes; nor does how
    /// many they are, but for the thousands.
    pub fn made_one_of(&self, tags: &[LinkTag; LINK_TAGS], shares: Shares<'_>) -> bool {
        let nobody = [0; 32];
        let pairs = self.all().map(|one| one.pair.get().map(|pair| &**pair));
        let count = (self.first.len() + self.others.len()).max(1).next_multiple_of(COMPARED);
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

/// Whose turn it is, of so many that not all have a place.
#[derive(Default)]
struct Turns {
    /// From `next` on, around the end: who has waited longest.
    order: Vec<usize>,
    next: usize,
}

impl Turns {
    /// As many as there are dice, or all; nobody twice. It is each time one of the half that has
    /// waited longer: with an order that holds, somebody who dials each second time could miss
    /// their turn for ever.
    fn take(&mut self, dice: &[[u8; 8]]) -> Vec<usize> {
        let all = self.order.len();
        let count = dice.len().min(all);
        let among = (all - count).min(all / 2) + 1;
        let mut taken = Vec::with_capacity(count);
        for dice in &dice[..count] {
            let drawn = (self.next + die(*dice, 0..among)) % all;
            self.order.swap(self.next, drawn);
            taken.push(self.order[self.next]);
            self.next = (self.next + 1) % all;
        }
        taken
    }
}

/// One of a few numbers. The first ones are more probable by less than 2^-32.
fn die(dice: [u8; 8], among: Range<usize>) -> usize {
    among.start + (u64::from_le_bytes(dice) % among.len() as u64) as usize
}

/// By what a responder makes its tags: pair secrets, and random keys in the places that are left.
/// It takes the same time however many there are of each.
pub struct TagKeys(Zeroizing<Vec<[u8; 32]>>);

impl TagKeys {
    /// The tags on the link with these shares.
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
    fn a_tag_is_found_wherever_it_stands() {
        let known: Acquaintances = (2..9).map(|other| with(1, other)).collect();
        let mut tags = [[7; LINK_TAG_BYTES]; LINK_TAGS];
        assert!(!known.made_one_of(&tags, SHARES));
        for (at, other) in [(0, 2), (LINK_TAGS - 1, 8), (20, 5)] {
            let before = core::mem::replace(&mut tags[at], tag_of(other, 1));
            assert!(known.made_one_of(&tags, SHARES));
            assert!(!known.made_one_of(&tags, [&[1; 32], &[3; 32]]));
            assert!(!Acquaintances::default().made_one_of(&tags, SHARES));
            tags[at] = before;
        }
        tags[3] = tag_of(9, 1);
        assert!(!known.made_one_of(&tags, SHARES), "no contact");
        tags[3] = tag(&[0; 32], SHARES);
        assert!(!known.made_one_of(&tags, SHARES), "what is compared to take time is nobody's");
    }

    // req: LNK-51
    #[test]
    fn who_comes_first_has_a_tag_each_time_and_the_others_take_turns() {
        let first = (1..=20).map(|other| with(0, other)).collect();
        let all = Acquaintances::new(first, (21..=76).map(|other| with(0, other)).collect());
        let expected: Vec<_> = (1..=76).map(|other| tag_of(0, other)).collect();
        let mut entropy = Seeded::new(1);
        let mut last = [0; 76];
        let (mut longest, mut places) = (0, BTreeSet::new());
        for link in 1..=200 {
            let tags = all.draw(&mut entropy).tags(SHARES);
            assert_eq!(BTreeSet::from(tags).len(), LINK_TAGS, "nobody twice");
            assert!(expected[..20].iter().all(|tag| tags.contains(tag)));
            let known = tags.iter().filter(|tag| expected.contains(tag)).count();
            assert_eq!(known, LINK_TAGS, "no place is left free");
            places.extend(tags.iter().position(|tag| *tag == expected[0]));
            // Each second link, as for somebody who shares the node with one who dials as often.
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
    fn few_have_a_tag_each_time_and_the_rest_is_random() {
        for count in [0, 1, 47, 48] {
            let all: Acquaintances = (1..=count).map(|other| with(0, other)).collect();
            let [one, other] = [1, 2].map(|seed| all.draw(&mut Seeded::new(seed)).tags(SHARES));
            let both = BTreeSet::from(one).intersection(&BTreeSet::from(other)).count();
            assert_eq!(both, usize::from(count));
            assert!((1..=count).all(|other| one.contains(&tag_of(0, other))));
        }
    }

    #[test]
    fn what_is_no_key_has_nothing_in_common_with_anybody() {
        for none in [[0; 32], [0xff; 32]] {
            let none = Acquaintance::new(secret(1), IdentityKey::from_bytes(none));
            none.prepare();
            assert_eq!(none.tag(SHARES), None);
        }
    }
}
