//! The invariants of a group: on the wire at all times, and on the screens in the end.

use std::collections::{BTreeMap, BTreeSet};

use tortalk_api::protocol::FileState;
use tortalk_api::protocol::{ContentKind, Request, Response, TimelineItem};
use tortalk_groups::{Event, Group, Item, Operation, Packet, Payload, Standing};
use tortalk_mesh::LinkAction;
use tortalk_model::Envelope;
use tortalk_records::Write;
use tortalk_seal::Body;
use tortalk_wire::Frame;

use super::organising::{Details, is_readable};
use crate::device::Round;
use crate::violation::{CheckFailure, CheckResult};
use crate::world::World;
use crate::{Invariant, Violation};

pub(super) type Items = BTreeMap<String, TimelineItem>;

pub(super) const FETCHED_AGAIN: &str = "view-group-fetched-again";

impl World {
    /// Opens each new packet with its recipient's key, and checks that they may read its content.
    pub(in crate::world) fn check_packets(&mut self, user: usize, round: &Round) -> CheckResult {
        if self.group.id.is_none() {
            return Ok(());
        }
        self.record_deposits(round);
        let held = round.writes.iter().filter_map(|write| match write {
            Write::PutEnvelope(held) => Some(held.envelope.clone()),
            _ => None,
        });
        let sent = round.links.iter().filter_map(|action| match action {
            LinkAction::Send(_, Frame::Msg(msg)) => {
                Envelope::parse(msg.envelope.as_slice().to_vec()).ok()
            }
            _ => None,
        });
        for envelope in held.chain(sent) {
            let Some((to, packet)) = self
                .group
                .envelopes
                .insert(envelope.id())
                .then(|| self.open_packet(&envelope))
                .flatten()
            else {
                continue;
            };
            let recipient = self.devices[to].identity();
            self.group.packets += 1;
            let (len, items) = (envelope.as_bytes().len(), describe(&packet));
            self.record_trace(format_args!("n{user} seals {len} bytes to n{to}: {items}"));
            if Some(packet.group) != self.group.id {
                continue;
            }
            let shares_history = self.group.sharing.contains(&user)
                || self.group_at(user).is_none_or(|group| group.state().shares_history);
            let is_member =
                self.group.members.get(&user).is_none_or(|all| all.contains(&recipient))
                    || self
                        .group_at(user)
                        .is_none_or(|group| group.state().members.contains(&recipient));
            if !is_member && packet.items.iter().any(|item| matches!(item, Item::Avatar(_))) {
                let seen = format!("the picture was sealed to n{to}, who is no member");
                return Err(CheckFailure::new(Invariant::Safety, seen));
            }
            for event in packet.items.iter().filter_map(|item| {
                if let Item::Event(bytes) = item { Event::parse(bytes).ok() } else { None }
            }) {
                let id = event.id().to_string();
                let text = self.group.texts.get(&id);
                let seen = match text {
                    _ if !is_member && !matches!(event.payload, Payload::Control(_)) => {
                        "is no member"
                    }
                    Some(text) if text.is_shared && shares_history => continue,
                    Some(text) if !self.may_read(to, text) => "was not invited when it was written",
                    _ => continue,
                };
                return Err(CheckFailure::new(
                    Invariant::Safety,
                    format!("{id:.8} was sealed to n{to}, who {seen}"),
                ));
            }
        }
        Ok(())
    }

    /// The threat model names the two cases in which nothing shows the order: an admin who lies,
    /// and a wrong clock when neither the author nor the inviter knew of the other's action.
    fn may_read(&self, user: usize, text: &super::Text) -> bool {
        let key = self.devices[user].identity();
        text.readers.contains(&key)
            || text.invited.contains(&user)
            || self.group.backdated.contains(&key)
            || self.group.has_wrong_clock && !text.barred.contains(&user)
    }

    pub(in crate::world) fn record_members(&mut self, user: usize) {
        let Some(group) = self.group_at(user) else { return };
        let (members, heads) = (group.state().members.clone(), group.log().heads());
        let admitted = group.state().admitted.iter().filter_map(|one| self.people.get(one));
        let admitted = admitted.copied().collect();
        let (is_out, shares_history) = (
            !group.state().admitted.contains(&self.devices[user].identity()),
            group.state().shares_history,
        );
        self.group.admitted.insert(user, admitted);
        if shares_history {
            self.group.sharing.insert(user);
        } else {
            self.group.sharing.remove(&user);
        }
        if is_out {
            self.group.promises.unaware.remove(&self.devices[user].identity());
        }
        if self.group.members.insert(user, members.clone()).as_ref() != Some(&members) {
            let numbers =
                BTreeSet::from_iter(members.iter().filter_map(|one| self.people.get(one)).copied());
            self.record_trace(format_args!("n{user} has the members {numbers:?}"));
        }
        if !self.group.pasts.contains(&heads) {
            self.group.pasts.push(heads);
        }
    }

    pub(super) fn check_group(&mut self) -> Result<(), Violation> {
        let screens = (0..self.devices.len())
            .map(|user| self.items_at(user))
            .collect::<Result<Vec<_>, _>>()?;
        let details = (0..screens.len())
            .map(|user| self.details_at(user, &screens[user]))
            .collect::<Result<Vec<_>, _>>()?;
        let warned = screens.iter().position(|items| count_lines(items, FETCHED_AGAIN) > 0);
        let is_false = self.group.restored.is_empty() && self.group.hostile.is_empty();
        if let Some(user) = warned.filter(|_| is_false) {
            let seen = "it warns of a member who has lost nothing";
            return Err(self.violation(user, Invariant::Truth, seen));
        }
        let screen = |user: usize| (user, &screens[user], details[user].as_ref());
        let honest = || (0..screens.len()).filter(|user| !self.group.hostile.contains(user));
        let mut compared = 0;
        for (a, b) in honest().flat_map(|a| honest().map(move |b| (a, b))) {
            compared += self.compare(screen(a), screen(b)).map_err(|seen| {
                self.violation(b, Invariant::Agreement, format!("{seen}, unlike n{a}"))
            })?;
        }
        self.group.compared = compared;
        self.check_requests()
    }

    pub(super) fn check_counts(
        &mut self,
        user: usize,
        expected: (usize, usize),
    ) -> Result<(), Violation> {
        let texts =
            self.items_at(user)?.values().filter(|item| item.kind == ContentKind::Text).count();
        let found = (self.group_at(user).map_or(0, |group| group.state().members.len()), texts);
        self.check_equal(user, found, expected)
    }

    pub(super) fn check_equal<T: Copy + PartialEq + core::fmt::Debug>(
        &self,
        user: usize,
        found: T,
        expected: T,
    ) -> Result<(), Violation> {
        if found == expected {
            Ok(())
        } else {
            Err(self.violation(user, Invariant::Truth, format!("{found:?}, not {expected:?}")))
        }
    }

    pub(super) fn check_confirmed(&mut self, user: usize, expected: u32) -> Result<(), Violation> {
        let items = self.items_at(user)?;
        let found = self
            .group
            .last_texts
            .get(&user)
            .and_then(|id| Some(items.get(id)?.view().delivery.as_ref()?.confirmed));
        if found == Some(expected) {
            Ok(())
        } else {
            Err(self.violation(
                user,
                Invariant::Evidence,
                format!("{found:?} confirmations, not {expected}"),
            ))
        }
    }

    pub(super) fn check_delivered(
        &mut self,
        user: usize,
        expected: (u32, u32),
    ) -> Result<(), Violation> {
        let items = self.items_at(user)?;
        let last = self.group.last_texts.get(&user).and_then(|id| items.get(id));
        let delivery = last.and_then(|item| item.view().delivery.clone());
        self.check_equal(user, delivery.map(|one| (one.confirmed, one.recipients)), Some(expected))
    }

    pub(super) fn check_lines(
        &mut self,
        user: usize,
        id: &str,
        expected: usize,
    ) -> Result<(), Violation> {
        let found = count_lines(&self.items_at(user)?, id);
        self.check_equal(user, found, expected)
    }

    pub(super) fn check_idle(&mut self, ms: u64) -> Result<(), Violation> {
        let before = self.group.packets;
        self.run_until(self.now + ms)?;
        if self.group.packets == before {
            Ok(())
        } else {
            Err(self.violation(0, Invariant::Bounded, "a packet was sent without a cause"))
        }
    }

    pub(super) fn items_at(&mut self, user: usize) -> Result<Items, Violation> {
        let request = Request::Timeline {
            with: Some(self.group_selector()),
            before: None,
            below: None,
            after: None,
            limit: Some(500),
            search: None,
        };
        let Some(Response::Timeline { items }) = self.call(user, request)? else {
            return Ok(Items::new());
        };
        let (count, items) = (
            items.len(),
            Items::from_iter(items.into_iter().map(|item| (item.message.message_id.clone(), item))),
        );
        if items.len() == count {
            Ok(items)
        } else {
            Err(self.violation(user, Invariant::OnceOnly, "a message is shown twice"))
        }
    }

    /// Checks `b` against `a`, if `a` takes both for members. Returns the messages compared.
    fn compare(
        &self,
        (a, ours, our_details): (usize, &Items, Option<&Details>),
        (b, theirs, their_details): (usize, &Items, Option<&Details>),
    ) -> Result<u64, String> {
        let person = self.devices[b].identity();
        let Some(group) = self.group_at(a).filter(|group| {
            group.standing() == Standing::Member && group.state().members.contains(&person)
        }) else {
            return Ok(0);
        };
        let visible = |group: &Group| {
            let state = group.state().clone();
            (
                state.owner,
                state.admins,
                state.admitted,
                state.members,
                state.name,
                state.timer_s,
                state.is_announcement_only,
                state.avatar,
            )
        };
        let standing = |one: usize, of: usize| {
            Some(self.devices[of].core()?.mesh().contact(&self.devices[one].identity())?.standing)
        };
        let is_contact = |one, of| standing(one, of).is_some();
        // A block leaves only the routes through other members, who are compared with both.
        if [standing(a, b), standing(b, a)]
            .into_iter()
            .flatten()
            .any(|one| one != tortalk_records::ContactStatus::Accepted)
        {
            return Ok(0);
        }
        let are_linked = self.devices[a].peers.values().any(|peer| *peer == b);
        match self.group_at(b) {
            // Only a contact can bring back a group that a backup lacks.
            None if !is_contact(a, b) || !is_contact(b, a) => return Ok(0),
            other if group.is_split() || other.is_some_and(Group::is_split) => return Ok(0),
            other if other.map(visible) != Some(visible(group)) => {
                return Err(format!(
                    "it has other members or settings as {:?}",
                    other.map(Group::standing)
                ));
            }
            Some(other) if are_linked && group.avatar().is_some() && other.avatar().is_none() => {
                return Err("it lacks the picture".to_owned());
            }
            _ => {}
        }
        if let Some((one, other)) = our_details.zip(their_details) {
            one.compare(ours, other, theirs)?;
        }
        self.check_effects(a, (b, theirs))?;
        // A wrong clock can make a text seem older than 30 days.
        let has_history = group.state().shares_history && !self.group.has_wrong_clock;
        // A hostile owner can leave earlier keys admitted, which a newcomer takes for invitees.
        let is_spare = |key: &&tortalk_model::IdentityKey| {
            self.people.get(*key).is_some_and(|user| {
                self.group.hostile.contains(user) && self.devices[*user].identity() != **key
            }) && self.devices[a].core().is_some_and(|core| !core.groups().is_retired(key))
        };
        let spare_keys = group.state().admitted.iter().filter(is_spare).count();
        let mut compared = 0;
        for (id, text) in self.group.texts.iter().filter(|(_, text)| !text.is_timed) {
            let (original, copy, is_restored) =
                (ours.get(id), theirs.get(id), self.group.restored.contains(&b));
            let is_current = self.devices.iter().any(|one| one.identity() == text.author);
            let is_owed = (text.readers.contains(&person) || text.is_owed_to_all && has_history)
                && is_current
                && !text.is_deleted
                && !group.state().is_announcement_only;
            let counted = original.and_then(|item| item.view().delivery.clone());
            let readers = (0..self.devices.len())
                .filter(|one| *one != a && self.may_read(*one, text))
                .count()
                + spare_keys;
            let is_author = text.author == self.devices[a].identity();
            let fault = match (original, copy) {
                (_, Some(_)) if text.erased_by.contains(&b) && !is_restored => "has come back",
                _ if text.erased_by.contains(&b) => continue,
                (Some(_), None) if is_owed => "is missing",
                (_, None) if text.kept_by.contains(&b) && !text.is_deleted && !is_restored => {
                    "has ended with the group"
                }
                _ if counted.is_some_and(|one| one.recipients as usize > readers.max(1)) => {
                    "counts a later reader"
                }
                (Some(one), Some(other))
                    if is_owed
                        && is_withheld(one, other)
                        && a != b
                        && (are_linked || is_author && !self.group.restored.contains(&a)) =>
                {
                    "lacks its file"
                }
                (None, None) if is_owed && text.author == person && !is_restored => "is lost",
                (Some(one), Some(other))
                    if is_current
                        && is_readable(other)
                        && one
                            .view()
                            .placeholder
                            .as_ref()
                            .is_some_and(|line| line.id == "view-deleted") =>
                {
                    "is not deleted"
                }
                (Some(one), Some(other))
                    if is_owed
                        && is_readable(one)
                        && is_readable(other)
                        && [a, b].iter().all(|user| {
                            text.followers.contains(&self.devices[*user].identity())
                        })
                        && one.message.text != other.message.text =>
                {
                    "has another text"
                }
                _ => {
                    compared += u64::from(a != b && original.and(copy).is_some());
                    continue;
                }
            };
            return Err(format!("{id:.8} {fault}"));
        }
        Ok(compared)
    }

    pub(super) fn open_packet(&self, envelope: &Envelope) -> Option<(usize, Packet)> {
        let (to, secret) = self
            .devices
            .iter()
            .find_map(|one| Some((one, one.keyring().sealing_secret(envelope.header().key_id)?)))?;
        let opened = tortalk_seal::open(envelope, secret, &to.identity()).ok()?;
        let Body::Group(bytes) = opened.body() else { return None };
        Some((to.index, Packet::parse(bytes).ok()?))
    }
}

fn count_lines(items: &Items, id: &str) -> usize {
    let is_it =
        |item: &&TimelineItem| item.view().placeholder.as_ref().is_some_and(|line| line.id == id);
    items.values().filter(is_it).count()
}

/// Counts the items of a packet by kind, for the trace.
fn describe(packet: &Packet) -> String {
    let mut counts = BTreeMap::<_, usize>::new();
    for item in &packet.items {
        let kind = match item {
            Item::Event(bytes) => match Event::parse(bytes).map(|event| event.payload) {
                Ok(Payload::Control(Operation::Admit(_))) => "admit",
                Ok(Payload::Control(Operation::Join)) => "join",
                Ok(Payload::Control(_)) => "control",
                _ => "content",
            },
            Item::Card(_) => "card",
            Item::Status(_) => "status",
            Item::JoinRequest(_) => "request",
            Item::DailyKey(key) if key.is_wanted() => "key wanted",
            Item::DailyKey(key) if key.is_whole() => "key",
            Item::DailyKey(_) => "key id",
            _ => "other",
        };
        *counts.entry(kind).or_default() += 1;
    }
    Vec::from_iter(counts.iter().map(|(kind, count)| format!("{count} {kind}"))).join(", ")
}

/// Returns true if one member offers the file that another is still fetching.
fn is_withheld(source: &TimelineItem, copy: &TimelineItem) -> bool {
    use FileState::{Cancelled, Paused, Transferring, Waiting};
    source.file.as_ref().zip(copy.file.as_ref()).is_some_and(|(source, copy)| {
        source.readable
            && !matches!(source.state, Cancelled | Paused)
            && !copy.readable
            && matches!(copy.state, Waiting | Transferring)
    })
}
