//! Handling a packet.

use std::collections::BTreeSet;

use tortalk_model::limits::groups::STATUS_ENTRIES_MAX;
use tortalk_model::{ChainId, IdentityKey, UnixMillis};
use tortalk_records::PacketRoute;

use crate::event::chain_name;
use crate::group::Doubt;
use crate::host::Context;
use crate::packet::StatusKind;
use crate::peer::{HOUR, Peer, SECOND};
use crate::sets::Summary;
use crate::{Event, Group, Item, Operation, Payload, Rejection, Status};

/// The events that wait for others in memory. They are not confirmed, so they come again if lost.
const EARLY_MAX: usize = 256;
const EARLY_BYTES_MAX: usize = 1024 * 1024;
/// The wait before news is passed on, per linked member. In a full room the author's own copy
/// arrives first, and one packet carries much news.
const FORWARD_DELAY_MS: u64 = 25;
/// The longest wait of a receipt without a link, per member.
const RECEIPT_DELAY_MS: u64 = 2 * SECOND;
/// The wait of a receipt for the admission of others. It only has to precede the first retry.
const ADMISSION_RECEIPT_DELAY_MS: u64 = HOUR / 2;

impl Group {
    /// Accepts the events of a packet, in order.
    pub(crate) fn receive_events(
        &mut self,
        cx: &mut Context<'_>,
        sender: IdentityKey,
        items: &[Item],
    ) {
        let mut authors = BTreeSet::new();
        for item in items {
            let Item::Event(bytes) = item else { continue };
            let Some(event) = Event::parse(bytes).ok().filter(|event| event.group() == self.id)
            else {
                continue;
            };
            if !self.has_event(cx, &event) {
                // req: GRP-03
                if !event.is_authentic() {
                    break;
                }
                match self.accept(cx, sender, &event) {
                    Ok(()) => authors.extend([event.author]),
                    // A stranger gets no memory, and no more work.
                    Err(_) if !self.peers.contains_key(&sender) => break,
                    Err(Rejection::Early) => {
                        self.keep_early(cx, sender, event);
                        continue;
                    }
                    Err(_) => continue,
                }
            }
            self.record_brought(cx, sender, &event);
        }
        self.retry_early(cx, authors);
    }

    /// Accepts the events that have waited, and passes on the news of these authors with them.
    pub(crate) fn retry_early(&mut self, cx: &mut Context<'_>, mut authors: BTreeSet<IdentityKey>) {
        let mut count = usize::MAX;
        while core::mem::replace(&mut count, self.early.len()) > count {
            for _ in 0..count {
                let Some((sender, event)) = self.early.pop_front() else { break };
                if self.has_event(cx, &event) {
                    continue;
                }
                match self.accept(cx, sender, &event) {
                    Ok(()) => {
                        authors.insert(event.author);
                        self.record_brought(cx, sender, &event);
                    }
                    Err(Rejection::Early) => self.early.push_back((sender, event)),
                    Err(_) => {}
                }
            }
        }
        if !authors.is_empty() {
            self.spread(cx);
            self.record_activity(cx);
        }
    }

    pub(crate) fn spread(&mut self, cx: &Context<'_>) {
        let links = self.peers.values().filter(|peer| peer.link.is_synced).count() as u64;
        let at = cx.shared.clock + FORWARD_DELAY_MS * links;
        self.wake_members(at);
    }

    pub(crate) fn receive_status(
        &mut self,
        cx: &mut Context<'_>,
        sender: IdentityKey,
        (status, sent_at): (&Status, UnixMillis),
    ) {
        let mut listed = Summary {
            content: status.content.clone(),
            cards: status.cards.clone(),
            ..Summary::default()
        };
        status
            .control
            .iter()
            .filter_map(|start| self.log.by_prefix(start))
            .for_each(|node| listed.control.merge(&node.closure));
        // Once per run, or a lying member could make us use up our chains.
        // req: GRP-17
        if self.is_member(&sender)
            && listed.content.last(chain_name(&self.me, &ChainId::from_bytes(self.meta.chain_id)))
                > self.meta.counter
            && !core::mem::replace(&mut cx.shared.has_renewed_chain, true)
        {
            self.meta.chain_id = [0; 8];
        }
        let is_partial = self.is_for_invitee(&sender, &listed);
        let Some(peer) = self.peers.get_mut(&sender) else { return };
        // Carriers reorder packets, so a status from before a restore can follow the one after it.
        // req: GRP-42
        let own_seq = listed.card_seq(&sender);
        if (1..cx.shared.card_seq(&sender)).contains(&own_seq)
            && status.kind == StatusKind::Full
            && (peer.is_served || peer.flight.as_ref().is_some_and(|flight| flight.serves))
        {
            return;
        }
        let is_newest = peer.last_status.advance(sent_at, own_seq, cx.shared.card_seq(&sender));
        let confirmed = peer.confirmed.content.clone();
        if status.kind != StatusKind::Receipt {
            // Their answer to an ask shows whether they have really lost it.
            if is_partial
                && status.kind == StatusKind::Ask
                && !confirmed.minus(&listed.content).0.is_empty()
            {
                peer.owe(StatusKind::Ask, 0);
            }
            if !is_newest || is_partial {
                listed.content.merge(&confirmed);
                listed.content.truncate(STATUS_ENTRIES_MAX);
            }
            self.report_repeat(cx, sender, &confirmed.minus(&listed.content));
        }
        let new = listed.content.minus(&confirmed);
        let own = Vec::from_iter(
            self.entries_in(&new)
                .filter(|(_, entry)| entry.author == self.me)
                .map(|(_, entry)| entry.target),
        );
        // req: GRP-18
        for (slot, _) in self
            .entries_in(&confirmed.minus(&listed.content))
            .filter(|_| status.kind != StatusKind::Receipt)
            .filter(|(_, entry)| entry.is_timed)
        {
            listed.content.insert(*slot);
        }
        let Some(peer) = self.peers.get_mut(&sender) else { return };
        let was_synced = peer.link.is_synced;
        if !own.is_empty() {
            peer.retry = None;
            cx.shared.device_news.push(crate::DeviceNews::Confirmed(self.id));
        }
        cx.shared.changes.messages.extend(own);
        if status.kind == StatusKind::Receipt {
            // req: GRP-14
            peer.confirmed.merge(&listed);
            peer.confirmed.content.truncate(STATUS_ENTRIES_MAX);
            while peer.confirmed.cards.len() > STATUS_ENTRIES_MAX {
                peer.confirmed.cards.pop_last();
            }
        } else {
            // req: GRP-13
            peer.rewind(cx);
            (peer.confirmed, peer.is_served) = (listed, true);
            peer.link.is_synced = cx.host.route(&sender) == PacketRoute::Link;
        }
        if status.kind == StatusKind::Ask {
            peer.owe(StatusKind::Full, 0);
        }
        peer.is_dirty = true;
        peer.wake(0);
        if peer.link.is_synced && !was_synced {
            self.repeat_notes(&sender);
        }
        if status.kind != StatusKind::Receipt {
            self.report_lapsed(&sender, None);
        }
    }

    pub(crate) fn owe_receipt(&mut self, cx: &mut Context<'_>, to: &IdentityKey) {
        self.owe_receipt_after(cx, to, 0);
    }

    fn owe_receipt_after(&mut self, cx: &mut Context<'_>, to: &IdentityKey, wait: u64) {
        let (from, longest) =
            (cx.shared.clock + wait, RECEIPT_DELAY_MS * self.state.members.len() as u64);
        let is_too_late =
            |peer: &&mut Peer| peer.owed.is_none() || peer.receipt_at > from + longest;
        let Some(peer) = self.peers.get_mut(to).filter(is_too_late) else { return };
        peer.receipt_at = from + u64::from_be_bytes(cx.random()) % (longest + 1);
        peer.owe(StatusKind::Receipt, 0);
    }

    fn has_event(&self, cx: &mut Context<'_>, event: &Event) -> bool {
        match event.payload {
            Payload::Control(_) => self.log.node(&event.hash).is_some(),
            _ => self.has_content(cx, event),
        }
    }

    fn accept(
        &mut self,
        cx: &mut Context<'_>,
        sender: IdentityKey,
        event: &Event,
    ) -> Result<(), Rejection> {
        if matches!(event.payload, Payload::Control(_)) {
            return self.accept_control(cx, event);
        }
        let (chain, counter) = event.slot();
        let is_known_chain = self.meta.received.last(chain) > 0;
        self.accept_content(cx, &sender, event)?;
        self.owe_receipt(cx, &event.author);
        self.ask_for_joins(&event.author);
        let gap = (is_known_chain && counter > 1).then_some(Doubt::Gap((chain, counter - 1)));
        let after =
            Some(event.stamp.after).filter(|id| id.as_bytes() != &[0; 32]).map(Doubt::After);
        if let Some(doubt) = gap.into_iter().chain(after).find(|doubt| self.is_open(cx, *doubt)) {
            self.record_doubt(cx, sender, doubt);
        }
        Ok(())
    }

    /// Notes that the sender has an event that is stored here.
    fn record_brought(&mut self, cx: &mut Context<'_>, sender: IdentityKey, event: &Event) {
        let Some(peer) = self.peers.get_mut(&sender) else { return };
        let node = self.log.node(&event.hash);
        match node {
            Some(node) => peer.sent.control.merge(&node.closure),
            None => peer.sent.content.insert(event.slot()),
        }
        if event.author != sender && !cx.shared.statements.contains_key(&event.author) {
            return;
        }
        let listed = peer.crossed_status(cx.shared.clock).map_or(0, |listed| listed.log_len);
        match node.map(|node| (&node.operation, node.index)) {
            Some((Operation::Join, index)) if event.author == sender && index < listed => {}
            Some((Operation::Admit(one), _)) if *one != self.me => {
                self.owe_receipt_after(cx, &sender, ADMISSION_RECEIPT_DELAY_MS);
            }
            _ => self.owe_receipt(cx, &sender),
        }
    }

    fn keep_early(&mut self, cx: &Context<'_>, sender: IdentityKey, event: Event) {
        if self.early.iter().any(|(other, kept)| (*other, kept.hash) == (sender, event.hash)) {
            return;
        }
        let is_new = self.early.iter().all(|(_, kept)| kept.hash != event.hash);
        let (doubt, count) = (Doubt::Early(event.hash), self.early.len());
        self.early.push_back((sender, event));
        while self.early.len() > EARLY_MAX
            || self.early.iter().map(|(_, one)| one.as_bytes().len()).sum::<usize>()
                > EARLY_BYTES_MAX
        {
            self.early.pop_front();
        }
        // Asking for what was evicted would never end.
        if is_new && self.early.len() > count {
            self.record_doubt(cx, sender, doubt);
        }
    }
}
