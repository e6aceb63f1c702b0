//! The sets with which nodes describe what they have.

use std::collections::BTreeMap;

use tortalk_model::IdentityKey;

/// An author's chain, and a number in it.
pub(crate) type Slot = ([u8; 8], u32);

/// Control events, by their index in the log.
#[derive(Clone, Default, PartialEq, Eq)]
pub(crate) struct EventSet(pub(crate) Vec<u64>);

impl EventSet {
    pub(crate) fn contains(&self, index: usize) -> bool {
        self.0.get(index / 64).is_some_and(|word| word >> (index % 64) & 1 == 1)
    }

    pub(crate) fn insert(&mut self, index: usize) {
        self.0.resize(self.0.len().max(index / 64 + 1), 0);
        self.0[index / 64] |= 1 << (index % 64);
    }

    pub(crate) fn merge(&mut self, other: &Self) {
        self.0.resize(self.0.len().max(other.0.len()), 0);
        self.0.iter_mut().zip(&other.0).for_each(|(word, other)| *word |= other);
    }

    pub(crate) fn iter(&self) -> impl DoubleEndedIterator<Item = usize> {
        (0..self.0.len() * 64).filter(|index| self.contains(*index))
    }
}

/// Slots as disjoint ranges: the first slot of each, with its last number.
#[derive(Clone, Default, PartialEq, Eq)]
pub(crate) struct Ranges(pub(crate) BTreeMap<Slot, u32>);

impl Ranges {
    pub(crate) fn contains(&self, slot: Slot) -> bool {
        self.end_of(slot).is_some()
    }

    pub(crate) fn insert(&mut self, slot: Slot) {
        self.insert_range(slot, slot.1);
    }

    pub(crate) fn insert_range(&mut self, (chain, mut from): Slot, mut to: u32) {
        while let Some((&start, &end)) =
            self.0.range((chain, 0)..=(chain, to.saturating_add(1))).next_back()
            && end.saturating_add(1) >= from
        {
            self.0.remove(&start);
            (from, to) = (from.min(start.1), to.max(end));
        }
        self.0.insert((chain, from), to);
    }

    pub(crate) fn merge(&mut self, other: &Self) {
        other.0.iter().for_each(|(start, end)| self.insert_range(*start, *end));
    }

    pub(crate) fn minus(&self, other: &Self) -> Self {
        let mut rest = Self::default();
        for (&(chain, first), &last) in &self.0 {
            let mut from =
                other.end_of((chain, first)).map_or(Some(first), |end| end.checked_add(1));
            while let Some(start) = from.filter(|start| *start <= last) {
                let next = other.0.range((chain, start)..=(chain, last)).next();
                rest.0.insert((chain, start), next.map_or(last, |(next, _)| next.1 - 1));
                from = next.and_then(|(_, end)| end.checked_add(1));
            }
        }
        rest
    }

    /// Returns the highest number of a chain, or 0.
    pub(crate) fn last(&self, chain: [u8; 8]) -> u32 {
        self.0.range((chain, 0)..=(chain, u32::MAX)).next_back().map_or(0, |(_, end)| *end)
    }

    /// Forgets the oldest ranges of the most fragmented chains. Their events may then come again.
    pub(crate) fn truncate(&mut self, limit: usize) {
        let (mut ranks, mut ranked) = (BTreeMap::<_, usize>::new(), Vec::new());
        for start in self.0.keys().rev().take_while(|_| self.0.len() > limit) {
            let rank = ranks.entry(start.0).or_default();
            *rank += 1;
            ranked.push((*rank, *start));
        }
        ranked.sort_unstable();
        for (_, start) in ranked.iter().skip(limit) {
            self.0.remove(start);
        }
    }

    fn end_of(&self, slot: Slot) -> Option<u32> {
        self.0
            .range((slot.0, 0)..=slot)
            .next_back()
            .map(|(_, end)| *end)
            .filter(|end| *end >= slot.1)
    }
}

/// A part of a group's events and cards.
#[derive(Clone, Default, PartialEq, Eq)]
pub(crate) struct Summary {
    pub(crate) control: EventSet,
    pub(crate) content: Ranges,
    /// Sequence numbers by the start of an identity. A statement has the highest.
    pub(crate) cards: BTreeMap<[u8; 8], u64>,
}

impl Summary {
    pub(crate) fn merge(&mut self, other: &Self) {
        self.control.merge(&other.control);
        self.content.merge(&other.content);
        for (person, seq) in &other.cards {
            let known = self.cards.entry(*person).or_default();
            *known = (*known).max(*seq);
        }
    }

    pub(crate) fn card_seq(&self, person: &IdentityKey) -> u64 {
        self.cards.get(&prefix(person.as_bytes())).copied().unwrap_or(0)
    }
}

pub(crate) fn prefix<const N: usize>(bytes: &[u8; 32]) -> [u8; N] {
    core::array::from_fn(|at| bytes[at])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ranges_agree_with_bit_masks_at_both_ends_of_a_chain() {
        for base in [0, u32::MAX - 6] {
            let of = |mask: u32| {
                let mut set = Ranges::default();
                [3, 0, 6, 1, 5, 2, 4]
                    .into_iter()
                    .filter(|bit| mask >> bit & 1 == 1)
                    .for_each(|bit| set.insert(([1; 8], base + bit)));
                set
            };
            for (a, b) in (0..128).flat_map(|a| (0..128).map(move |b| (a, b))) {
                let mut both = of(a);
                both.merge(&of(b));
                assert!(both == of(a | b) && of(a).minus(&of(b)) == of(a & !b), "{a:b} {b:b}");
                assert_eq!(both.contains(([1; 8], base + 3)), (a | b) & 8 != 0);
            }
        }
    }
}
