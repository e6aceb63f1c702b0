//! Selecting what a person lacks and may have, and packing it.

use std::collections::BTreeMap;

use tortalk_model::IdentityKey;
use tortalk_model::limits::BODY_BYTES_MAX;

use crate::host::Context;
use crate::log::Node;
use crate::membership::standing_events;
use crate::packet::StatusKind;
use crate::sets::{EventSet, Ranges, Slot, Summary, prefix};
use crate::{Group, Item, Operation, Packet, Status};

/// The newest control events of others that go with our own events, unless the recipient has them.
pub(crate) const CONTEXT_EVENTS_MAX: usize = 8;

/// The authors whose events and cards are selected. Each includes those before it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Scope {
    /// Ours. Only these are retried.
    Own,
    /// Also what those whom we have invited and the other members cannot send each other yet, and
    /// recovery statements.
    Invitees,
    /// Also all control events.
    Control,
    All,
}

/// An item of a packet.
#[derive(Clone, Copy)]
pub(crate) enum Part {
    Control(usize),
    /// A person's card or statement. Only an urgent one is worth a packet.
    Card {
        of: IdentityKey,
        is_urgent: bool,
    },
    Content(Slot),
    Note(crate::notes::Note),
    /// Our item about daily keys, which every packet has, is worth one by itself.
    DailyKey,
}

impl Part {
    pub(crate) const fn is_urgent(&self) -> bool {
        !matches!(self, Self::Card { is_urgent: false, .. })
    }
}

impl Group {
    /// Returns what `to` lacks if they have `known`, in the order in which it can be accepted.
    pub(crate) fn select(
        &mut self,
        cx: &Context<'_>,
        to: &IdentityKey,
        known: &Summary,
        mut scope: Scope,
    ) -> Vec<Part> {
        let mut content = Vec::new();
        // req: GRP-07
        if self.is_member(to) && (self.is_member(&self.me) || self.owes_departure(known)) {
            content = self.select_content(to, known, scope);
        }
        let is_own = |person: &IdentityKey| *person == self.me || cx.shared.former.contains(person);
        let lacking = Vec::from_iter(
            self.entitlement(to)
                .iter()
                .filter(|index| !known.control.contains(*index))
                .map(|index| &self.log.nodes[index]),
        );
        if !self.is_member(to) {
            let is_heir = cx.is_contact(to)
                && cx.host.contact(to).is_some_and(|contact| contact.recovery.before.is_some());
            if scope < Scope::All
                && !lacking
                    .iter()
                    .any(|node| node.subject == *to && (is_heir || is_own(&node.event.author)))
            {
                return Vec::new();
            }
            scope = Scope::All;
        }
        let is_ours = |person: &IdentityKey| {
            is_own(person) || scope >= Scope::Invitees && self.invitees.contains(person)
        };
        let is_due = |node: &Node| {
            scope >= Scope::Control
                || is_own(&node.event.author)
                || matches!(node.operation, Operation::Join | Operation::Leave)
                    && is_ours(&node.subject)
        };
        // Our events wait for their past, whose author may be unable to reach the recipient.
        let has_events = !content.is_empty() || lacking.iter().any(|node| is_due(node));
        // A greeting needs only its own past. Later admissions come with their newcomers.
        let mut due = lacking.iter().filter(|node| is_due(node));
        let greeting = due.next().filter(|node| {
            node.operation == Operation::Join && content.is_empty() && due.next().is_none()
        });
        let context = lacking.iter().rev().filter(|node| {
            node.operation != Operation::Join && greeting.is_none_or(|join| join.follows(node))
        });
        let context = context.take(CONTEXT_EVENTS_MAX).filter(|_| has_events);
        let context = Vec::from_iter(context.map(|node| node.index));
        let control =
            lacking.into_iter().filter(|node| is_due(node) || context.contains(&node.index));
        // Our last words are accepted only before our departure.
        let (departure, control): (Vec<_>, Vec<_>) = control.partition(|node| {
            node.operation == Operation::Leave
                && node.subject == self.me
                && !self.is_member(&self.me)
        });
        let as_parts =
            |nodes: Vec<&Node>| Vec::from_iter(nodes.iter().map(|node| Part::Control(node.index)));
        let (mut parts, departure) = (as_parts(control), as_parts(departure));
        // req: GRP-31
        let is_warning = |person: &IdentityKey| {
            let is_removal = |node: &Node| {
                node.operation == Operation::Remove(*person) && node.event.author == self.me
            };
            scope >= Scope::Invitees
                && cx.shared.statements.contains_key(person)
                && (self.state.admitted.contains(person) || self.log.nodes.iter().any(is_removal))
        };
        let is_selected =
            |one: &IdentityKey| scope == Scope::All || is_ours(one) || is_warning(one);
        for (of, seq) in self.roster(cx, to, is_selected) {
            let theirs = known.card_seq(&of);
            let is_urgent = theirs == 0 || seq == u64::MAX || theirs < self.urgent_seq(cx, &of);
            if theirs < seq && (is_urgent || scope == Scope::All || of == self.me) {
                parts.push(Part::Card { of, is_urgent: is_urgent && of != *to });
            }
        }
        [parts, content, departure].concat()
    }

    /// Asks an author whose content we pass on which joins they know, so that this can end.
    pub(crate) fn ask_for_joins(&mut self, author: &IdentityKey) {
        let (count, mut joins) = (self.log.nodes.len(), self.log.nodes.iter());
        let is_due = !self.invitees.is_empty()
            && self.peers.get(author).is_some_and(|peer| peer.asked_for_joins < count)
            && joins.any(|node| self.has_missed(author, node));
        if let Some(peer) = self.peers.get_mut(author).filter(|_| is_due) {
            peer.asked_for_joins = count;
            peer.owe(StatusKind::Ask, 0);
        }
    }

    /// Returns true if an author may not know of another member's join, and we have invited one of
    /// the two.
    fn has_missed(&self, author: &IdentityKey, join: &Node) -> bool {
        join.operation == Operation::Join
            && ![self.me, *author].contains(&join.subject)
            && self.is_member(&join.subject)
            && (self.invitees.contains(author) || self.invitees.contains(&join.subject))
            && self.peers.get(author).is_some_and(|one| !one.confirmed.control.contains(join.index))
    }

    fn owes_departure(&self, known: &Summary) -> bool {
        self.log.nodes.iter().any(|node| {
            node.operation == Operation::Leave
                && node.subject == self.me
                && !known.control.contains(node.index)
        })
    }

    /// Returns the `seq` below which a person's card does not lead to them.
    fn urgent_seq(&self, cx: &Context<'_>, person: &IdentityKey) -> u64 {
        match *person == self.me {
            true => cx.shared.urgent_seq,
            false => cx.shared.rerouted.get(person).copied().unwrap_or(0),
        }
    }

    /// Builds a packet from the first items and as many parts as fit. Returns it, its contents, and
    /// the number of those parts.
    pub(crate) fn pack(
        &mut self,
        cx: &mut Context<'_>,
        first: Vec<Item>,
        parts: &[Part],
    ) -> (Packet, Summary, usize) {
        let mut packet = Packet::new(self.id, first);
        let (mut contents, mut len) = (Summary::default(), packet.to_bytes().len());
        for (count, part) in parts.iter().enumerate() {
            let Some(item) = self.item(cx, part) else { continue };
            len += item.encoded_len();
            if len > BODY_BYTES_MAX {
                return (packet, contents, count);
            }
            packet.items.push(item);
            match part {
                Part::Control(index) => contents.control.insert(*index),
                Part::Card { of, .. } => {
                    contents.cards.extend([(prefix(of.as_bytes()), cx.shared.card_seq(of))])
                }
                Part::Content(slot) => contents.content.insert(*slot),
                Part::Note(_) | Part::DailyKey => {}
            }
        }
        (packet, contents, parts.len())
    }

    pub(crate) fn status_for(
        &self,
        cx: &Context<'_>,
        to: &IdentityKey,
        kind: StatusKind,
    ) -> Status {
        let (entitled, is_full) =
            (self.entitlement(to), kind != StatusKind::Receipt && self.is_member(to));
        let control = self.log.listing(|node| {
            node.event.author == *to
                || entitled.contains(node.index) && (is_full || node.operation != Operation::Join)
        });
        let content = if is_full { self.meta.received.clone() } else { self.received_from(to) };
        let roster =
            self.roster(cx, to, |person| is_full || cx.shared.statements.contains_key(person));
        let cards = roster
            .into_iter()
            .chain([(*to, cx.shared.card_seq(to))])
            .map(|(person, seq)| (prefix(person.as_bytes()), seq))
            .collect();
        Status { kind, control, content, cards }
    }

    /// Returns the control events that a person may have.
    fn entitlement(&self, to: &IdentityKey) -> EventSet {
        if self.state.admitted.contains(to) {
            return self.log.all.clone();
        }
        standing_events(&self.log, &self.state, to)
    }

    /// Returns the selected people whose cards or statements `to` may have, with the sequences.
    fn roster(
        &self,
        cx: &Context<'_>,
        to: &IdentityKey,
        is_selected: impl Fn(&IdentityKey) -> bool,
    ) -> Vec<(IdentityKey, u64)> {
        let is_successor = self.predecessor(cx.shared).is_some();
        if !self.state.admitted.contains(to) || !self.is_member(&self.me) && !is_successor {
            return Vec::new();
        }
        let is_named = |person: &&IdentityKey| {
            self.peers.contains_key(person) || is_successor && cx.shared.former.contains(person)
        };
        let retired = cx
            .shared
            .former
            .iter()
            .chain(cx.shared.statements.keys().filter(|one| !cx.shared.former.contains(one)))
            .filter(is_named);
        let members = self
            .state
            .members
            .iter()
            .filter(|one| **one != self.me && !cx.shared.statements.contains_key(one));
        retired
            .chain([&self.me])
            .chain(members)
            .filter(|person| is_selected(person))
            .map(|person| (*person, cx.shared.card_seq(person)))
            .collect()
    }

    fn select_content(&mut self, to: &IdentityKey, known: &Summary, scope: Scope) -> Vec<Part> {
        let Some(peer) = self.peers.get(to) else { return Vec::new() };
        let ours = if scope == Scope::All && self.is_member(&self.me) {
            self.meta.received.clone()
        } else {
            let mut joins = self.log.nodes.iter().rev().filter(|_| !self.invitees.is_empty());
            let join = joins.find(|node| node.subject == *to && node.operation == Operation::Join);
            let join = join.filter(|_| scope >= Scope::Invitees && self.is_member(&self.me));
            // req: GRP-36
            self.received_from_any(|author| {
                *author == self.me || join.is_some_and(|join| self.has_missed(author, join))
            })
        };
        let lacking = ours.minus(&known.content).minus(&peer.skipped);
        let (mut selected, mut skipped) = (BTreeMap::new(), Ranges::default());
        for (slot, entry) in self.entries_in(&lacking) {
            // req: GRP-07
            if !self.is_reader(to, *slot, entry) {
                skipped.insert(*slot);
                continue;
            }
            // An update must not make an inviter repeat the last 30 days.
            let is_old = entry.pasts.first().is_some_and(|past| past.at.0 == 0);
            if is_old && entry.author != self.me && scope < Scope::All {
                continue;
            }
            // An author lacks its own events only after a restore.
            if entry.author != *to || peer.is_served && !entry.is_timed {
                selected.insert(entry.number, Part::Content(*slot));
            }
        }
        self.peers.entry(*to).or_default().skipped.merge(&skipped);
        selected.into_values().collect()
    }

    fn item(&mut self, cx: &mut Context<'_>, part: &Part) -> Option<Item> {
        Some(match part {
            Part::Note(note) => self.note_item(*note)?,
            Part::DailyKey => return None,
            Part::Control(index) => Item::Event(self.log.nodes[*index].event.as_bytes().to_vec()),
            Part::Card { of, .. } => match cx.shared.statements.get(of) {
                Some(statement) => Item::Statement(statement.to_bytes().to_vec()),
                None => Item::Card(cx.shared.cards.get(of)?.as_bytes().to_vec()),
            },
            Part::Content(slot) => {
                let entry = self.entries.get(slot)?;
                let (id, event) = (entry.id, entry.event(cx));
                if event.is_none() {
                    self.drop_entries(cx, |entry| entry.id == id);
                }
                Item::Event(event?)
            }
        })
    }
}
