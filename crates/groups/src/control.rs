//! Accepting control events.

use tortalk_model::limits::groups::{CONTROL_EVENTS_MAX, OWNER_RESERVE};
use tortalk_model::{ChainId, IdentityKey, MessageId, SignedHash, UnixMillis};
use tortalk_records::{GroupPart, GroupWrite, IncomingMessage};
use tortalk_seal::Body;

use crate::State;
use crate::host::Context;
use crate::line::describe;
use crate::log::Node;
use crate::membership::admitted_by;
use crate::peer::LinkState;
use crate::{Event, Group, Line, LineKind, Operation, Payload, Rejection};

impl Group {
    /// Adds an authentic control event that is not stored yet.
    pub(crate) fn accept_control(
        &mut self,
        cx: &mut Context<'_>,
        event: &Event,
    ) -> Result<(), Rejection> {
        // req: GRP-19
        if self.exceeds_limits(event) {
            return Err(Rejection::Early);
        }
        let inserted = self.log.insert(event);
        if inserted == Err(Rejection::Conflict) {
            self.meta.is_split = true;
            self.report_change(cx.shared);
        }
        inserted?;
        self.index_newest();
        let old = core::mem::replace(&mut self.state, self.log.state());
        self.review_readers(&cx.shared.statements, Some(cx.host.now().wall));
        let purged = self.apply_purges(cx, &old);
        self.follow_settings(cx, &old);
        if !old.members.contains(&event.author) {
            self.inherit_block(cx, &event.author);
        }
        let Some(node) = self.log.node(&event.hash) else { return Ok(()) };

        if let Some(author) = self.peers.get_mut(&event.author) {
            author.confirmed.control.merge(&node.closure);
            author.is_dirty = true;
        }
        // A packet that is still held may have content that they must no longer get.
        // req: GRP-07
        for person in old
            .members
            .symmetric_difference(&self.state.members)
            .chain(old.admitted.difference(&self.state.admitted))
        {
            if let Some(peer) = self.peers.get_mut(person) {
                peer.withdraw(cx);
                peer.link = LinkState::default();
            }
        }
        let may_write = |state: &State| !state.is_announcement_only || state.is_staff(&self.me);
        // The members have refused what crossed the restriction.
        if may_write(&self.state) && !may_write(&old) {
            self.peers.values_mut().for_each(|peer| peer.rewind(cx));
        }
        // This admission may be dated earlier than the one that was known.
        if let Some(peer) = self.peers.get_mut(&node.subject) {
            peer.skipped = Default::default();
        }
        // Somebody who was out may have deleted the group.
        if matches!(node.operation, Operation::Admit(one) if !old.admitted.contains(&one))
            && let Some(peer) = self.peers.get_mut(&node.subject)
        {
            peer.rewind(cx);
            (peer.confirmed.control, peer.confirmed.cards) = Default::default();
        }
        let is_inside = old.members.contains(&self.me) || self.is_member(&self.me);
        let mut lines = describe(node, &old, &self.state);
        lines.extend(purged.into_iter().map(|person| Line::new(LineKind::Purged, person)));
        self.describe_succession(cx, node, &mut lines);
        self.describe_arrival(node, &mut lines);
        lines.retain(|line| self.is_kept && (is_inside || line.subject == self.me));
        if !old.admitted.contains(&self.me) && self.state.admitted.contains(&self.me) {
            self.meta.is_discarded = false;
        }
        if !old.members.contains(&self.me) {
            self.peers.values_mut().for_each(|peer| peer.link = LinkState::default());
        }
        for line in &lines {
            // The admission is the news for somebody who has waited for it.
            let is_answer = (line.kind, line.subject) == (LineKind::JoinedByLink, self.me);
            let admit = self.admission_of(&self.me).filter(|_| is_answer);
            self.show_change(cx, admit.map_or(event, |node| &node.event), line);
        }
        self.needs_upkeep = true;
        self.report_change(cx.shared);
        cx.shared.has_new_people = true;
        Ok(())
    }

    pub(crate) fn show_line(&self, cx: &mut Context<'_>, author: IdentityKey, line: &Line) {
        self.store_line(cx, author, cx.host.now().wall, line);
    }

    /// Shows a line with the author and the time of its event.
    pub(crate) fn show_change(&self, cx: &mut Context<'_>, event: &Event, line: &Line) {
        let (at, now) = (event.stamp.sent_at, cx.host.now().wall);
        self.store_line(cx, event.author, if at.is_unset() { now } else { at.min(now) }, line);
    }

    fn follow_settings(&mut self, cx: &mut Context<'_>, old: &State) {
        // A packet that is still held may have history.
        // req: GRP-07
        if old.shares_history != self.state.shares_history {
            for peer in self.peers.values_mut() {
                peer.withdraw(cx);
                peer.skipped = Default::default();
            }
        }
        if old.pins != self.state.pins {
            let both = old.pins.iter().chain(&self.state.pins);
            cx.shared.changes.messages.extend(both.map(|(id, _)| *id));
        }
    }

    /// Words an admission by link as one step, and tells the user under which settings they join.
    fn describe_arrival(&self, node: &Node, lines: &mut Vec<Line>) {
        let is_requested = |line: &Line| {
            self.admission_of(&line.subject).is_some_and(|admit| admit.event.stamp.is_requested)
        };
        lines.retain(|line| line.kind != LineKind::Invited || !is_requested(line));
        let Some(joined) = lines.iter_mut().find(|line| line.kind == LineKind::Joined) else {
            return;
        };
        if is_requested(joined) {
            joined.kind = LineKind::JoinedByLink;
        }
        if joined.subject == self.me && node.operation == Operation::Join {
            let value = self.state.timer_s.to_string();
            let timer = Line { value, ..Line::new(LineKind::TimerStated, self.me) };
            lines.extend((self.state.timer_s > 0).then_some(timer));
            let history = Line::new(LineKind::HistoryStated, self.me);
            lines.extend(self.state.shares_history.then_some(history));
        }
    }

    fn store_line(&self, cx: &mut Context<'_>, author: IdentityKey, at: UnixMillis, line: &Line) {
        // A replica gets its lines from the main device.
        if self.meta.is_discarded || cx.shared.is_replica {
            return;
        }
        let (now, mut part) =
            (cx.host.now().wall, GroupPart::new(author, author == self.me, Vec::new()));
        part.line = line.to_bytes();
        let message = IncomingMessage {
            message_id: MessageId::from_bytes(cx.random()),
            contact: self.id,
            signed_hash: SignedHash::from_bytes([0; 32]),
            sent_at: at,
            received_at: now,
            chain_id: ChainId::from_bytes([0; 8]),
            counter: 0,
            body: Body::Text(String::new()),
            receipt_at: None,
            read: match line.kind {
                LineKind::Invited | LineKind::JoinedByLink => line.subject != self.me,
                kind => kind != LineKind::Requested,
            },
        };
        cx.write(GroupWrite::Message(Box::new(message), part, None));
    }

    /// Anybody who was ever admitted can sign joins and leaves without end, and a former admin
    /// anything. Beyond a few, such events are stored only as the past of a member's event.
    fn exceeds_limits(&self, event: &Event) -> bool {
        let (author, nodes) = (&event.author, &self.log.nodes);
        let reserve = if self.state.owner == Some(*author) { 0 } else { OWNER_RESERVE };
        if nodes.len() + reserve >= CONTROL_EVENTS_MAX {
            return true;
        }
        let has_effect = match &event.payload {
            Payload::Control(Operation::Leave) => self.state.admitted.contains(author),
            Payload::Control(Operation::Join) => {
                event.stamp.heads == self.log.heads() && !self.is_member(author)
            }
            _ => self.state.is_staff(author),
        };
        let admissions = nodes.iter().flat_map(admitted_by).filter(|one| one == author).count();
        let is_within = match &event.payload {
            Payload::Control(Operation::Join | Operation::Leave) => {
                self.attendance(*author).count() < 4 * admissions.max(1)
            }
            _ => nodes.iter().filter(|node| node.event.author == *author).count() < OWNER_RESERVE,
        };
        let needs = |(_, later): &(_, Event)| {
            later.author != *author
                && self.is_member(&later.author)
                && later.stamp.heads.contains(&event.hash)
        };
        !has_effect && !is_within && !self.early.iter().any(needs)
    }
}
