//! Deciding when a person gets a packet.

use tortalk_model::MessageId;
use tortalk_model::envelope::Urgency;
use tortalk_model::limits::groups::SERVED_BYTES_PER_DAY;
use tortalk_model::{EnvelopeId, IdentityKey};
use tortalk_records::{PacketRoute, Write};
use tortalk_seal::ReceiptKind;

use crate::host::Context;
use crate::log::Node;
use crate::packet::StatusKind;
use crate::peer::{DAY, Flight, HOUR, Listed, Peer, SECOND};
use crate::selection::{CONTEXT_EVENTS_MAX, Part, Scope};
use crate::{Group, Item, Operation, Progress};

/// The times of the retries, from the first attempt.
const RETRIES: [u64; 5] = [HOUR, DAY, 7 * DAY, 14 * DAY, 28 * DAY];
/// A held packet gets this long to leave before a fuller one replaces it.
const REPLACE_AFTER: u64 = 12 * SECOND;
/// The same if it waits for a carrier, who must not leave with an old one.
const REPLACE_DEFERRED_AFTER: u64 = 3 * SECOND;
/// An admission is usually followed by a join and a card within this time.
const GATHER_FOR: u64 = 3 * SECOND;
/// The wait when there is no route, or a link has refused a packet.
pub(crate) const STALL_WAIT: u64 = 30 * SECOND;
const ASKS_PER_LINK: u32 = 5;

impl Group {
    /// Does all that is due, and sends at most `budget` packets.
    pub(crate) fn flush(&mut self, cx: &mut Context<'_>, budget: &mut usize) {
        let now = cx.shared.clock;
        if self.next_expiry <= now {
            self.settle_messages(cx);
            self.expire_entries(cx);
            self.next_expiry =
                self.entries.values().map(|entry| entry.until).min().unwrap_or(u64::MAX);
        }
        if self.meta.allowance.exhausted_until().is_some_and(|until| until <= now) {
            self.meta.allowance.release(now);
            self.report_change(cx.shared);
        }
        self.run_exchange(cx);
        let due = Vec::from_iter(
            self.peers
                .iter()
                .filter(|(_, peer)| peer.due.is_some_and(|at| at <= now))
                .map(|(person, _)| *person),
        );
        for person in due {
            if *budget > 0 {
                *budget -= usize::from(self.attend(cx, person));
            }
        }
        self.settle_messages(cx);
    }

    pub(crate) fn on_taken(&mut self, cx: &mut Context<'_>, to: &IdentityKey, id: EnvelopeId) {
        let Some(peer) = self.peers.get_mut(to) else { return };
        let Some(flight) = peer.flight.take_if(|flight| flight.id == id) else { return };
        peer.sent.merge(&flight.contents);
        peer.is_dirty = true;
        peer.wake(0);
        for (slot, entry) in flight
            .contents
            .content
            .0
            .iter()
            .flat_map(|(start, end)| self.entries.range(*start..=(start.0, *end)))
        {
            if entry.author == self.me {
                cx.shared.changes.messages.insert(entry.target);
            }
            // A forwarder gets no receipt, and must not repeat a disappearing message either.
            else if entry.is_timed {
                peer.confirmed.content.insert(*slot);
            }
        }
    }

    fn peer(&mut self, person: IdentityKey) -> &mut Peer {
        self.peers.entry(person).or_default()
    }

    /// Sends a person a packet if one is due. Returns true if it did.
    fn attend(&mut self, cx: &mut Context<'_>, to: IdentityKey) -> bool {
        // req: GRP-11, GRP-16
        if !self.may_write_to(cx, &to) {
            let peer = self.peer(to);
            peer.withdraw(cx);
            (peer.due, peer.retry, peer.owed, peer.is_stalled) = (None, None, None, false);
            (peer.keys.is_awaited, peer.keys.has_drive) = (false, false);
            return false;
        }
        let (now, route) = (cx.shared.clock, cx.host.route(&to));
        let is_linked = route == PacketRoute::Link;
        if is_linked {
            self.peer(to).withdraw(cx);
        }
        let key_route = self.prepare_key_route(cx, &to, route);
        let timers = [self.run_retries(cx, to), self.run_asks(cx, to, route)];
        let timer = timers.into_iter().flatten().min();
        self.peer(to).due = timer;
        let (scope, known) = (self.scope_for(cx, &to, route), self.peer(to).known());
        let parts = self.select(cx, &to, &known, scope);
        let parts = self.with_notes(&to, parts);
        let mut parts = self.with_daily_keys(cx, (&to, key_route), parts);
        let can_wait = route == PacketRoute::Relay && self.is_about_newcomers(&to, &parts);
        let peer = self.peer(to);
        let has_news = parts.iter().any(|part| part.is_urgent() || is_linked || peer.is_served);
        peer.is_stalled = has_news;
        if !has_news {
            peer.is_dirty |= core::mem::take(&mut peer.is_served);
        }
        let gathers = has_news && can_wait && !peer.is_served && peer.owed < Some(StatusKind::Full);
        peer.gathers_until = gathers.then(|| peer.gathers_until.unwrap_or(now + GATHER_FOR));
        let ready_at = match peer.owed {
            _ if has_news => peer.gathers_until.unwrap_or(0),
            None => return false,
            Some(StatusKind::Receipt) if !is_linked => peer.receipt_at,
            Some(_) => 0,
        };
        // A packet need not be given time to reach a relay that has failed since.
        let is_soon =
            |at: u64| (now + REPLACE_DEFERRED_AFTER + 1..=now + REPLACE_AFTER).contains(&at);
        let replaceable_at = match peer.replaceable_at() {
            at if is_soon(at) && route == PacketRoute::Deferred => now,
            at => at,
        };
        let ready_at = ready_at.max(replaceable_at);
        if now < ready_at {
            peer.wake(if is_soon(ready_at) { now + REPLACE_DEFERRED_AFTER } else { ready_at });
            return false;
        }
        if route == PacketRoute::Missing {
            // Somebody who is gone for good is not looked for without end.
            if peer.retry.is_some() && !peer.is_given_up() || self.meta.exchange.is_some() {
                cx.host.fetch_card(&to);
                self.peer(to).wake(now + STALL_WAIT);
            }
            return false;
        }
        if peer.flight.is_some() {
            peer.withdraw(cx);
            peer.due = timer;
            let known = peer.known();
            parts = self.select(cx, &to, &known, self.scope_for(cx, &to, route));
            parts = self.with_notes(&to, parts);
            parts = self.with_daily_keys(cx, (&to, key_route), parts);
        }
        self.send_parts(cx, to, &parts, (route, key_route))
    }

    fn send_parts(
        &mut self,
        cx: &mut Context<'_>,
        to: IdentityKey,
        parts: &[Part],
        (route, key_route): (PacketRoute, PacketRoute),
    ) -> bool {
        let is_on_link = route == PacketRoute::Link;
        let (now, is_member) = (cx.shared.clock, self.is_member(&to));
        // Our greeting confirms theirs, which they then need not send.
        let greets = is_member && parts.iter().any(|part| self.is_own_join(part));
        let status = self.peer(to).owed.or_else(|| greets.then_some(StatusKind::Receipt));
        let listing = status.map(|kind| self.status_for(cx, &to, kind));
        let listed =
            Listed { at: now, log_len: self.log.nodes.len(), card_seq: cx.shared.card_seq(&to) };
        let key_item = self.daily_key_item(cx, (&to, key_route), listing.as_ref(), parts);
        let first =
            listing.map(Item::Status).into_iter().chain(key_item.clone().map(Item::DailyKey));
        let (packet, contents, count) = self.pack(cx, first.collect(), parts);
        let daily_key = self.daily_key_for(cx, (&to, key_route), &parts[..count]);
        let has_key_alone = !parts.iter().any(|part| matches!(part, Part::DailyKey))
            && matches!(packet.items[..], [Item::DailyKey(_)]);
        let is_news = parts[..count].iter().any(|part| self.is_news(part, &to));
        let urgency = if is_news { Urgency::Normal } else { Urgency::Quiet };
        let is_whole = count == parts.len();
        let (peer, bytes) = (self.peer(to), packet.to_bytes());
        if packet.items.is_empty() || has_key_alone {
            peer.is_stalled = false;
            return false;
        }
        // req: GRP-19
        if !peer.served.take(bytes.len().max(1024), SERVED_BYTES_PER_DAY, now) {
            peer.wake(now + HOUR);
            return false;
        }
        // A profile that lacks the group does not read its member mailbox. Odd attempts avoid it.
        let is_doubted = peer.doubted_card == Some(cx.shared.card_seq(&to));
        let attempt = peer.retry.map_or(0, |(_, attempts)| attempts) | u8::from(is_doubted);
        let sent = match &daily_key {
            Some(key) => cx.host.send_with_key((to, key), bytes, urgency, attempt),
            None => cx.host.send(to, bytes, urgency, attempt),
        };
        let Some(id) = sent else {
            peer.wake(now + STALL_WAIT);
            return false;
        };
        let replaceable_at = match (route, is_whole) {
            (PacketRoute::Link, _) => u64::MAX,
            (PacketRoute::Deferred, true) => now + REPLACE_DEFERRED_AFTER,
            (_, true) => now + REPLACE_AFTER,
            _ => now + 7 * DAY,
        };
        let notes = parts[..count]
            .iter()
            .filter_map(
                |part| if let Part::Note(note) = part { peer.notes.take(note) } else { None },
            )
            .collect();
        peer.flight = Some(Flight {
            id,
            contents,
            notes,
            status,
            serves: peer.is_served,
            replaceable_at,
            is_on_link,
        });
        peer.is_served = !is_whole && (peer.is_served || !is_member);
        (peer.owed, peer.is_stalled, peer.gathers_until) = (None, false, None);
        peer.listed = status.map(|_| listed).or(peer.listed);
        peer.is_dirty |= !is_on_link;
        peer.keys.is_for_carriers = false;
        if let Some(item) = &key_item {
            peer.record_key_item(item, daily_key.is_none(), now);
        }
        if !is_on_link && daily_key.is_none() {
            self.record_card_key(cx, (&to, key_route), id, &parts[..count]);
        }
        true
    }

    fn is_own_join(&self, part: &Part) -> bool {
        let Part::Control(index) = part else { return false };
        let node = &self.log.nodes[*index];
        node.operation == Operation::Join && node.subject == self.me
    }

    /// Returns true if the parts only tell a member that others have come, and if a newcomer's own
    /// packet would bring all the admissions among them.
    fn is_about_newcomers(&self, to: &IdentityKey, parts: &[Part]) -> bool {
        let mut admissions = 0;
        let is_arrival = |part: &Part| match part {
            Part::Control(index) => match &self.log.nodes[*index] {
                Node { operation: Operation::Admit(_), .. } => {
                    admissions += 1;
                    true
                }
                node => node.operation == Operation::Join && node.subject != self.me,
            },
            Part::Card { of, is_urgent } => {
                !is_urgent || self.invitees.contains(of) && !self.readers.is_retired(of)
            }
            Part::Content(_) | Part::Note(_) | Part::DailyKey => false,
        };
        self.is_member(to) && parts.iter().all(is_arrival) && admissions <= CONTEXT_EVENTS_MAX
    }

    /// Returns true for a message, an invitation of `to`, or a request to join.
    fn is_news(&self, part: &Part, to: &IdentityKey) -> bool {
        match part {
            Part::Content(slot) => {
                self.entries.get(slot).is_some_and(|entry| entry.id == entry.target)
            }
            Part::Control(index) => self.log.nodes[*index].operation == Operation::Admit(*to),
            Part::Note(note) => matches!(note, crate::notes::Note::Request(_)),
            Part::Card { .. } | Part::DailyKey => false,
        }
    }

    fn may_write_to(&self, cx: &Context<'_>, to: &IdentityKey) -> bool {
        let has_declined =
            || self.attendance(self.me).next().is_some() && self.inviter() == Some(*to);
        cx.retirement(to).is_none()
            && match self.is_kept {
                true => {
                    self.has_ever_joined()
                        || self.predecessor(cx.shared).is_some()
                        || has_declined()
                }
                // Before anything is stored, only a request for the group's events is sent.
                false => self.peers.get(to).is_some_and(|peer| {
                    peer.owed == Some(StatusKind::Ask) || peer.flight.is_some()
                }),
            }
    }

    fn scope_for(&self, cx: &Context<'_>, to: &IdentityKey, route: PacketRoute) -> Scope {
        let Some(peer) = self.peers.get(to) else { return Scope::Own };
        // Without a relay, a contact may be out of the reach of every other member.
        let forwards = peer.link.is_synced || route == PacketRoute::Deferred && cx.is_contact(to);
        let is_unanswered =
            peer.link.asks > 1 || peer.retry.is_some_and(|(_, attempts)| attempts > 0);
        let may_not_know_us =
            || {
                !self.log.nodes.iter().any(|node| {
                    node.subject == self.me && peer.confirmed.control.contains(node.index)
                })
            };
        if peer.is_served || forwards && self.is_member(to) && self.is_member(&self.me) {
            Scope::All
        } else if is_unanswered && (peer.link.asks > 1 || may_not_know_us()) {
            Scope::Control
        } else {
            Scope::Invitees
        }
    }

    /// Starts, runs or ends the retries of our unconfirmed events. Returns the time of the next.
    fn run_retries(&mut self, cx: &mut Context<'_>, to: IdentityKey) -> Option<u64> {
        let (now, confirmed) = (cx.shared.clock, self.peer(to).confirmed.clone());
        let is_unconfirmed =
            self.select(cx, &to, &confirmed, Scope::Own).iter().any(Part::is_urgent);
        let peer = self.peer(to);
        let retry = is_unconfirmed.then(|| peer.retry.unwrap_or((now, 0)));
        peer.is_dirty |= core::mem::replace(&mut peer.retry, retry) != retry;
        let (since, mut attempts) = retry?;
        let at = |attempts: u8| RETRIES.get(usize::from(attempts)).map(|wait| since + wait);
        if at(attempts)? <= now {
            while at(attempts).is_some_and(|at| at <= now) {
                attempts += 1;
            }
            // req: GRP-73
            if self.is_last_word(cx, to) {
                let peer = self.peer(to);
                (peer.retry, peer.is_dirty) = (Some((since, RETRIES.len() as u8)), true);
                return None;
            }
            let peer = self.peer(to);
            peer.retry = Some((since, attempts));
            peer.rewind(cx);
            cx.host.fetch_card(&to);
        }
        at(attempts)
    }

    /// Returns true if a relay has taken all that we owe a person in a group that has ended for us,
    /// and no receipt can come back. A retry would only show that relay our address again.
    fn is_last_word(&mut self, cx: &mut Context<'_>, to: IdentityKey) -> bool {
        let (known, is_under_way) = (self.peer(to).known(), self.peer(to).flight.is_some());
        let own = cx.shared.cards.get(&self.me);
        (self.state.is_closed || !self.state.admitted.contains(&self.me))
            && own.is_some_and(|card| card.details.relays_for([self.id]).is_empty())
            && cx.host.route(&to) == PacketRoute::Relay
            && !is_under_way
            && !self.select(cx, &to, &known, Scope::Own).iter().any(Part::is_urgent)
    }

    /// Asks a linked member for their status until it arrives. Returns when to ask next.
    fn run_asks(
        &mut self,
        cx: &mut Context<'_>,
        to: IdentityKey,
        route: PacketRoute,
    ) -> Option<u64> {
        let (now, are_members) = (cx.shared.clock, self.is_member(&to) && self.is_member(&self.me));
        let peer = self.peer(to);
        if route != PacketRoute::Link
            || !are_members
            || peer.link.is_synced
            || peer.link.asks == ASKS_PER_LINK
        {
            return None;
        }
        if peer.link.next_ask <= now {
            if peer.link.asks > 0 {
                peer.rewind(cx);
            }
            peer.link.asks += 1;
            peer.link.next_ask = now + 4_u64.pow(peer.link.asks) * SECOND;
            peer.owed = Some(StatusKind::Ask);
        }
        Some(peer.link.next_ask)
    }

    /// Returns true if erasing our message now would keep it, or its file, from a reader.
    fn is_needed(&self, cx: &mut Context<'_>, message: MessageId) -> bool {
        let (now, own) = (cx.shared.clock, self.received_from(&self.me));
        let mut events = self.entries_in(&own).filter(|(_, entry)| entry.target == message);
        let is_reachable =
            |to| matches!(cx.host.route(&to), PacketRoute::Link | PacketRoute::Relay);
        events.any(|(slot, entry)| {
            let mut waiting = self.waiting_for(*slot, entry);
            waiting.any(|to| is_reachable(to) && !self.has_given_up_on_key(now, &to, entry))
        }) || cx.host.is_only_copy(&message)
    }

    /// Starts the timers of our messages that one reader has and no reachable reader waits for.
    fn settle_messages(&mut self, cx: &mut Context<'_>) {
        for slot in self.unsettled.clone() {
            let Some(entry) = self.entries.get(&slot) else { continue };
            let progress =
                entry.pasts.first().map(|past| self.progress_at(slot, past)).unwrap_or_default();
            let is_confirmed =
                progress.is_empty() || progress.iter().any(|(_, one)| *one == Progress::Confirmed);
            if entry.until <= cx.shared.clock
                || is_confirmed
                    && !(entry.is_timed && !progress.is_empty() && self.is_needed(cx, entry.id))
            {
                let (message_id, at) = (entry.id, cx.host.now().wall);
                cx.host.write(Write::ReceiptMade { message_id, kind: ReceiptKind::Delivered, at });
                cx.host.write(Write::StartTimer { message_id, at });
                cx.shared.changes.messages.insert(message_id);
                self.unsettled.remove(&slot);
                self.save_entry(cx, slot);
            }
        }
    }
}

impl Peer {
    /// Nobody acknowledges a packet in a wrapper, so only a status shows that it has arrived.
    fn replaceable_at(&self) -> u64 {
        let is_confirmed = |flight: &&Flight| {
            let content = &flight.contents.content;
            !flight.is_on_link
                && !content.0.is_empty()
                && content.minus(&self.confirmed.content).0.is_empty()
        };
        self.flight
            .as_ref()
            .filter(|flight| !is_confirmed(flight))
            .map_or(0, |flight| flight.replaceable_at)
    }

    /// Ends the waits that gather several events or receipts into one packet.
    pub(crate) fn stop_gathering(&mut self, now: u64) {
        (self.receipt_at, self.gathers_until, self.keys.has_drive) = (0, Some(0), true);
        if let Some(flight) = &mut self.flight
            && flight.replaceable_at <= now + REPLACE_AFTER
        {
            flight.replaceable_at = 0;
        }
        self.wake(0);
    }

    /// Returns true if the retries have ended without a confirmation.
    pub(crate) fn is_given_up(&self) -> bool {
        self.retry.is_some_and(|(_, attempts)| usize::from(attempts) >= RETRIES.len())
    }
}
