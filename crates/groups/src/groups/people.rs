//! Member cards and recovery statements, which all groups share.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use tortalk_keys::member_card::MemberCard;
use tortalk_keys::recovery::Statement;
use tortalk_model::IdentityKey;
use tortalk_model::limits::SEALING_KEY_ROTATION;

use crate::packet::StatusKind;
use crate::peer::HOUR;
use crate::sets::prefix;
use crate::succession::heir_of;
use crate::{GroupId, Groups, Host, Item, Line, LineKind};

impl Groups {
    /// Returns the newest member card of each person, including the user.
    pub const fn cards(&self) -> &BTreeMap<IdentityKey, Arc<MemberCard>> {
        &self.shared.cards
    }

    /// Returns true if a statement says that this key was lost or stolen.
    pub fn is_retired(&self, person: &IdentityKey) -> bool {
        self.shared.statements.contains_key(person)
    }

    /// Returns true if a person and the user are members of one group.
    pub fn is_fellow(&self, person: &IdentityKey) -> bool {
        self.iter().any(|group| group.is_member(&self.me) && group.is_member(person))
    }

    /// Returns those people if they or the cards have changed since the last call.
    pub fn take_fellows(&mut self) -> Option<BTreeSet<IdentityKey>> {
        core::mem::take(&mut self.shared.has_new_people).then(|| self.fellows())
    }

    /// Returns the current members of the user's groups.
    pub fn fellows(&self) -> BTreeSet<IdentityKey> {
        self.iter()
            .filter(|group| group.is_member(&self.me))
            .flat_map(|group| &group.state.members)
            .filter(|one| !self.is_retired(one))
            .copied()
            .collect()
    }

    /// Returns true if the user needs a member card. An invitation alone does not call for one.
    pub fn needs_card(&self) -> bool {
        !self.applications.is_empty()
            || self.all.values().any(|group| {
                group.is_kept
                    && (group.has_ever_joined() || group.predecessor(&self.shared).is_some())
            })
    }

    /// Records the card that the user has in use.
    pub fn set_own_card(&mut self, host: &mut dyn Host, card: MemberCard) {
        let old = self.shared.cards.get(&self.me);
        let devices = |card: &MemberCard| card.details.devices.clone().unwrap_or_default();
        if self.shared.urgent_seq == u64::MAX
            || old.is_none_or(|old| {
                is_rerouted(old, &card)
                    // It is signed again when a relay has lost the mailbox.
                    || old.details == card.details && old.seq != card.seq
                    || old.details.name != card.details.name
                    || old.details.has_push != card.details.has_push
                    || old.details.recovery != card.details.recovery
                    || devices(old) != devices(&card)
            })
        {
            (self.shared.urgent_seq, self.shared.saved_clock) = (card.seq, None);
            let cx = &mut self.shared.context(host);
            self.applications.values_mut().for_each(|one| one.repeat(cx));
        }
        // Two members whose cards change at once cannot reach each other. A released inviter passes
        // the new cards on only when asked.
        if self
            .shared
            .cards
            .get(&self.me)
            .is_some_and(|old| old.details.relays != card.details.relays)
        {
            for group in self.all.values_mut().filter(|group| group.is_member(&self.me)) {
                let inviter = group.inviter().filter(|one| group.is_member(one));
                if let Some(peer) = inviter.and_then(|one| group.peers.get_mut(&one)) {
                    peer.owe(StatusKind::Ask, 0);
                }
            }
        }
        self.store_card(host, card);
    }

    /// Takes a valid card of a person whom a group names, if it is newer than the stored one.
    pub fn learn_card(&mut self, host: &mut dyn Host, card: MemberCard) {
        if card.seq <= self.shared.card_seq(&card.identity) || card.seq == u64::MAX {
            return;
        }
        if card.identity == self.me {
            // Two running copies of a profile would outrank each other without pause.
            if self.shared.clock < self.shared.outranks_from {
                return;
            }
            (self.shared.urgent_seq, self.shared.outranks_from) =
                (u64::MAX, self.shared.clock + HOUR);
        }
        self.store_card(host, card);
    }

    pub(super) fn receive_people(
        &mut self,
        host: &mut dyn Host,
        id: &GroupId,
        sender: IdentityKey,
        items: &[Item],
    ) {
        for item in items {
            let Some(group) = self.all.get(id) else { return };
            let (person, seq) = match item {
                Item::Statement(bytes) => {
                    let Ok(statement) = Statement::parse(bytes) else { return };
                    self.learn_statement(host, statement);
                    (statement.identity, u64::MAX)
                }
                Item::Card(bytes) => {
                    let Ok(MemberCard { identity, seq, .. }) = MemberCard::parse_trusted(bytes)
                    else {
                        continue;
                    };
                    let (cx, admitted) = (self.shared.context(host), &group.state.admitted);
                    // Somebody who is out and has restored a backup needs new keys to be told so.
                    let is_named = admitted.contains(&identity)
                        || identity == sender && group.peers.contains_key(&sender)
                        || admitted.iter().any(|one| heir_of(&cx, *one) == Some(identity));
                    if is_named && seq > self.shared.card_seq(&identity) {
                        let Ok(card) = MemberCard::parse(bytes) else { return };
                        self.learn_card(host, card);
                    }
                    (identity, seq)
                }
                _ => continue,
            };
            let (is_stored, Some(group)) =
                (self.shared.card_seq(&person) >= seq.max(1), self.all.get_mut(id))
            else {
                return;
            };
            if let Some(peer) = group.peers.get_mut(&sender).filter(|_| is_stored) {
                peer.sent.cards.insert(prefix(person.as_bytes()), seq);
                let listed = peer.crossed_status(self.shared.clock).map_or(0, |one| one.card_seq);
                if person == sender && seq != listed || seq == u64::MAX {
                    group.owe_receipt(&mut self.shared.context(host), &sender);
                }
            }
        }
    }

    pub(crate) fn learn_statement(&mut self, host: &mut dyn Host, statement: Statement) {
        let (person, cx) = (statement.identity, &mut self.shared.context(host));
        if cx.shared.statements.contains_key(&person) || person == self.me {
            return;
        }
        // The hash in a statement for its successor is not pinned: anybody can name anybody.
        let pinned = cx
            .host
            .contact(&person)
            .and_then(|contact| contact.recovery.hash)
            .filter(|_| cx.shared.cards.contains_key(&person));
        // req: GRP-16
        if !pinned
            .or_else(|| cx.shared.pins.get(&person).copied())
            .is_some_and(|hash| statement.is_signed_by(&hash))
        {
            return;
        }
        cx.shared.statements.insert(person, statement);
        cx.save_person(&person);
        for group in self.all.values_mut() {
            group.needs_upkeep = true;
            group.review_readers(&cx.shared.statements, Some(cx.host.now().wall));
            statement.heir.iter().for_each(|heir| group.inherit_block(cx, &heir.identity));
            group.peers.values_mut().for_each(|peer| peer.skipped = Default::default());
            let Some(peer) = group.peers.get_mut(&person) else { continue };
            peer.withdraw(cx);
            group.wake_members(0);
            if group.is_member(&self.me) && group.is_member(&person) {
                let kind = statement.heir.map_or(LineKind::KeyRetired, |_| LineKind::Succeeded);
                group.show_line(cx, person, &Line::new(kind, person));
            }
            group.report_change(cx.shared);
        }
    }

    /// Erases the records of the people whom no group names.
    pub(crate) fn erase_strangers(&mut self, host: &mut dyn Host) {
        let cx = &mut self.shared.context(host);
        for person in
            BTreeSet::from_iter(cx.shared.cards.keys().chain(cx.shared.pins.keys()).copied())
        {
            if person != self.me
                && !self.all.values().any(|group| group.peers.contains_key(&person))
            {
                cx.shared.cards.remove(&person);
                cx.shared.pins.remove(&person);
                cx.shared.statements.remove(&person);
                cx.shared.rerouted.remove(&person);
                cx.save_rerouting(&person);
                cx.save_person(&person);
            }
        }
    }

    pub(crate) fn store_card(&mut self, host: &mut dyn Host, card: MemberCard) {
        let (person, card, cx) = (card.identity, Arc::new(card), &mut self.shared.context(host));
        let old = cx.shared.cards.insert(person, Arc::clone(&card));
        if old.as_ref() == Some(&card) {
            return;
        }
        if let Some(hash) = card.details.recovery {
            cx.shared.pins.entry(person).or_insert(hash);
        }
        cx.save_person(&person);
        if person != self.me && old.as_ref().is_some_and(|old| is_rerouted(old, &card)) {
            cx.shared.rerouted.insert(person, card.seq);
            cx.save_rerouting(&person);
        }
        // Contacts find each other again. Members who are not may then need us to do so.
        let has_moved =
            cx.is_contact(&person) && old.as_ref().is_some_and(|old| has_moved(old, &card));
        let is_routine = old.as_ref().is_none_or(|old| is_weekly_renewal(old, &card));
        for group in self
            .all
            .values_mut()
            .filter(|group| person == self.me || group.peers.contains_key(&person))
        {
            // What was sealed to the old card may never be opened.
            if let Some(peer) = group.peers.get_mut(&person) {
                if old.is_some() {
                    peer.rewind(cx);
                }
                // A restored profile has no daily key either.
                peer.keys.heard_at.take_if(|_| !is_routine);
                if has_moved && group.state.members.contains(&person) {
                    peer.owe(StatusKind::Ask, 0);
                }
                peer.wake(0);
            }
            group.report_lapsed(&person, Some(self.me));
            group.spread(cx);
            group.report_change(cx.shared);
        }
    }
}

fn is_weekly_renewal(old: &MemberCard, new: &MemberCard) -> bool {
    old.details.key.not_before.saturating_add(SEALING_KEY_ROTATION) <= new.details.key.not_before
}

fn has_moved(old: &MemberCard, new: &MemberCard) -> bool {
    let (old, new) = (&old.details.relays, &new.details.relays);
    !old.is_empty() && !new.is_empty() && new.iter().all(|relay| !old.contains(relay))
}

fn is_rerouted(old: &MemberCard, new: &MemberCard) -> bool {
    // A key that starts earlier than the last one follows a correction of the clock.
    old.mailbox != new.mailbox
        || old.details.relays != new.details.relays
        || old.details.reservations != new.details.reservations
        || new.details.key.not_before < old.details.key.not_before
}
