//! Accepting messages and the actions on them, and erasing them.

use tortalk_model::limits::groups::{
    ACCEPTED_BYTES_PER_DAY, CHAINS_PER_AUTHOR_MAX, SERVED_FOR, STATUS_ENTRIES_MAX,
};
use tortalk_model::message_id::message_id;
use tortalk_model::{ChainId, IdentityKey, MessageId};
use tortalk_records::{
    Annotations, GroupAction, GroupPart, GroupWrite, IncomingMessage, Revised, Write,
};
use tortalk_seal::{Body, Content};

use crate::allowance::cost_of;
use crate::group::Entry;
use crate::host::Context;
use crate::peer::SECOND;
use crate::readers::Past;
use crate::{Event, Group, Line, LineKind, Payload, Rejection, State, Stored};

impl Group {
    /// Returns true if this content has been accepted. After an undetected restore, two messages
    /// can have one number.
    pub(crate) fn has_content(&self, cx: &mut Context<'_>, event: &Event) -> bool {
        let is_message =
            matches!(&event.payload, Payload::Content(body) if body.content().is_some());
        self.meta.received.contains(event.slot())
            && !(is_message && matches!(cx.host.message(&event.id()), Stored::Unknown))
    }

    /// Accepts authentic content that `sender` has brought.
    pub(crate) fn accept_content(
        &mut self,
        cx: &mut Context<'_>,
        sender: &IdentityKey,
        event: &Event,
    ) -> Result<(), Rejection> {
        let entry = self.accept_unrecorded(cx, sender, event)?;
        self.record(cx, event, entry);
        Ok(())
    }

    /// Applies content to its message, and returns the entry with which it would be passed on.
    pub(crate) fn accept_unrecorded(
        &mut self,
        cx: &mut Context<'_>,
        sender: &IdentityKey,
        event: &Event,
    ) -> Result<Option<Entry>, Rejection> {
        let (author, payload, now) = (event.author, &event.payload, cx.shared.clock);
        let past = self.log.state_at(&event.stamp.heads)?;
        // req: GRP-09
        if !self.permits(&past, &author, event) {
            return Err(Rejection::Forbidden);
        }
        // req: GRP-49
        if past.is_closed && !event.is_deletion() && !event.is_report() {
            return Err(Rejection::Forbidden);
        }
        // req: GRP-16
        if cx.retirement(&author).is_some() {
            return Err(Rejection::Forbidden);
        }
        let vouches = |person| self.is_member(person) && self.permits(&self.state, person, event);
        // req: GRP-09
        if !vouches(&author) && !vouches(sender) {
            return Err(Rejection::Early);
        }
        if !self.is_kept || !self.is_member(&self.me) {
            return Err(Rejection::Early);
        }
        let (target, is_purged) = (self.target_of(cx, event), self.is_purged(&author, &past));
        let stored = match cx.host.message(&target) {
            _ if is_purged && !event.is_deletion() => Stored::Gone,
            Stored::Found(party, ..) if party != self.id => Stored::Unknown,
            stored => stored,
        };
        if matches!(
            (payload, &stored),
            (
                Payload::Content(Body::Reaction { .. } | Body::Edit { .. } | Body::FileReport(_)),
                Stored::Unknown
            )
        ) {
            return Err(Rejection::Early);
        }
        let frees_room =
            event.is_deletion() && matches!(&stored, Stored::Found(_, found) if !found.deleted);
        // This comes before the daily quota, which refused content must not use up.
        if author != self.me && !frees_room && !is_purged && !cx.host.has_room(&self.id) {
            return Err(Rejection::Forbidden);
        }
        let cost = cost_of(event);
        // req: GRP-19
        if self
            .peers
            .get_mut(&author)
            .is_some_and(|peer| !peer.accepted.take(cost, ACCEPTED_BYTES_PER_DAY, now))
        {
            return Err(Rejection::Forbidden);
        }

        self.meta.entry_count += 1;
        let entry = Entry {
            author,
            id: event.id(),
            target,
            pasts: vec![Past::of(event, cx.host.now().wall)],
            number: self.meta.entry_count,
            until: now + SERVED_FOR.as_secs() * SECOND,
            is_timed: false,
            avoids_card_keys: author == self.me,
            deletion: Vec::new(),
        };
        let (sent_at, (newest, until)) = (event.stamp.sent_at.0, self.meta.newest);
        if newest <= sent_at || until <= now {
            self.meta.newest = (sent_at, entry.until);
        } else if cx.host.now().wall.0 < sent_at {
            self.meta.newest.1 = entry.until;
        }
        let entry = match (payload, stored) {
            (Payload::AdminDelete(..) | Payload::Content(Body::Delete { .. }), stored) => {
                Some(self.apply_deletion(cx, event, entry, stored))
            }
            (Payload::Content(body), Stored::Unknown) => self.store_message(cx, event, body, entry),
            (Payload::Content(body), Stored::Found(_, annotations)) if target == event.id() => {
                let is_replaced = Self::replace_copy(cx, event, annotations);
                is_replaced.then(|| self.limit_to_lifetime(cx, entry, body))
            }
            (_, Stored::Found(_, annotations)) => self.apply_action(cx, event, entry, annotations),
            // req: GRP-15
            _ => None,
        };
        if is_purged && target == event.id() && matches!(cx.host.message(&target), Stored::Unknown)
        {
            cx.write(GroupWrite::Tombstone(target));
        }
        Ok(entry)
    }

    /// Returns true if a person has the rank for this content in a state. A new key needs none to
    /// delete the messages of those that it has replaced.
    // req: GRP-53
    pub(crate) fn permits(&self, state: &State, person: &IdentityKey, event: &Event) -> bool {
        match &event.payload {
            Payload::AdminDelete(of, _) if self.readers.succeeds(&event.author, of) => {
                state.admitted.contains(person)
            }
            payload => state.allows_content(person, payload),
        }
    }

    /// Stops passing on the selected events.
    // req: GRP-15
    pub(crate) fn drop_entries(
        &mut self,
        cx: &mut Context<'_>,
        is_selected: impl Fn(&Entry) -> bool,
    ) {
        let slots = Vec::from_iter(
            self.entries.extract_if(.., |_, entry| is_selected(entry)).map(|(slot, _)| slot),
        );
        for slot in &slots {
            self.unsettled.remove(slot);
            self.save_entry(cx, *slot);
        }
        for peer in self.peers.values_mut() {
            if peer.flight.as_ref().is_some_and(|flight| {
                slots.iter().any(|slot| flight.contents.content.contains(*slot))
            }) {
                peer.withdraw(cx);
            }
        }
    }

    pub(crate) fn target_of(&self, cx: &mut Context<'_>, event: &Event) -> MessageId {
        match &event.payload {
            Payload::AdminDelete(author, nonce) => message_id(author, &self.id, nonce),
            Payload::Content(Body::Delete { nonce, .. }) => {
                message_id(&event.author, &self.id, nonce)
            }
            // req: GRP-53
            Payload::Content(Body::Edit { nonce, .. }) => {
                let earlier = self.readers.keys_replaced_by(&event.author);
                let mut ids = earlier.map(|key| message_id(key, &self.id, nonce));
                ids.find(|id| !matches!(cx.host.message(id), Stored::Unknown))
                    .unwrap_or_else(|| message_id(&event.author, &self.id, nonce))
            }
            Payload::Content(Body::Reaction { target, .. }) => *target,
            Payload::Content(Body::FileReport(_)) => event.stamp.after,
            _ => event.id(),
        }
    }

    fn record(&mut self, cx: &mut Context<'_>, event: &Event, entry: Option<Entry>) {
        let (slot, meta) = (event.slot(), &mut self.meta);
        meta.received.insert(slot);
        meta.received.truncate(STATUS_ENTRIES_MAX);
        if !meta.chains.contains(&(slot.0, event.author)) {
            meta.chains.push((slot.0, event.author));
            let mut theirs = meta.chains.iter().rev().filter(|(_, author)| *author == event.author);
            if let Some(&(oldest, _)) = theirs.nth(CHAINS_PER_AUTHOR_MAX) {
                meta.chains.retain(|(chain, _)| *chain != oldest);
                meta.received.0.retain(|start, _| start.0 != oldest);
                self.lapsed.remove(&oldest);
                self.save_lapsed(cx, oldest);
            }
        }
        if let Some(entry) = entry {
            if entry.author == self.me && entry.id == entry.target {
                self.unsettled.insert(slot);
            }
            self.next_expiry = self.next_expiry.min(entry.until);
            self.entries.insert(slot, entry);
            self.save_entry(cx, slot);
        }
    }

    fn store_message(
        &self,
        cx: &mut Context<'_>,
        event: &Event,
        body: &Body,
        entry: Entry,
    ) -> Option<Entry> {
        let (author, stamp) = (event.author, &event.stamp);
        let mut part = GroupPart::new(author, author == self.me, event.as_bytes().to_vec());
        let line = match body.content()? {
            _ if cx.host.contact(&author).is_some() && !cx.is_contact(&author) => {
                Some(LineKind::Blocked)
            }
            Content::Text { .. } | Content::File(_) => None,
            _ => Some(LineKind::Unsupported),
        };
        part.line = line.map(|kind| Line::new(kind, author).to_bytes()).unwrap_or_default();
        let shown = match (line, body.lifetime(), Body::Text(String::new())) {
            (None, ..) => body.clone(),
            (_, Some(seconds), empty) => Body::Timed { seconds, inner: Box::new(empty) },
            (.., empty) => empty,
        };
        let (message_id, at, is_blocked) =
            (entry.id, cx.host.now().wall, line == Some(LineKind::Blocked));
        let message = IncomingMessage {
            message_id,
            contact: self.id,
            signed_hash: event.hash,
            sent_at: stamp.sent_at,
            received_at: at,
            chain_id: ChainId::from_bytes(event.slot().0),
            counter: stamp.counter.into(),
            body: shown,
            receipt_at: None,
            read: part.is_own || is_blocked,
        };
        cx.write(GroupWrite::Message(Box::new(message), part, Some(stamp.after)));
        if is_blocked {
            cx.host.write(Write::StartTimer { message_id, at });
        }
        Some(self.limit_to_lifetime(cx, entry, body))
    }

    fn limit_to_lifetime(&self, cx: &Context<'_>, mut entry: Entry, message: &Body) -> Entry {
        entry.is_timed = message.lifetime().is_some();
        // req: GRP-18
        if let Some(seconds) = message.lifetime().filter(|_| entry.author != self.me) {
            entry.until = cx.shared.clock + u64::from(seconds) * SECOND;
        }
        entry
    }

    fn apply_action(
        &mut self,
        cx: &mut Context<'_>,
        event: &Event,

        mut entry: Entry,
        mut annotations: Annotations,
    ) -> Option<Entry> {
        let part = annotations.group.as_mut()?;
        let original = Event::parse(&part.event).ok()?;
        let (new, file) =
            (Some(revision_of(event)?), original.manifest().map(|one| one.contents.file_id()));
        let (is_reaction, report) = match &event.payload {
            Payload::Content(Body::FileReport(report)) => (false, Some(report)),
            payload => (matches!(payload, Payload::Content(Body::Reaction { .. })), None),
        };
        // Only the author edits a message, under any of their keys, or reports on its file.
        let is_authors = match report {
            Some(report) => (event.author, Some(report.file_id)) == (original.author, file),
            None => self.readers.succeeds(&event.author, &original.author),
        };
        // req: GRP-21
        if !is_reaction && !is_authors {
            return None;
        }
        if let Payload::Content(Body::Edit { text, .. }) = &event.payload
            && !original.takes_edit(text)
        {
            return None;
        }
        let replaced = part
            .actions
            .extract_if(.., |one| {
                self.readers.succeeds(&event.author, &one.author)
                    && one.reaction.is_some() == is_reaction
                    && Event::parse(&one.event).is_ok_and(|one| one.is_report()) == report.is_some()
            })
            .next();
        if let Some(replaced) = replaced.and_then(|one| Event::parse(&one.event).ok()) {
            // A linked device may have brought this action before its author did.
            let is_same = replaced.id() == event.id() && !event.is_copy();
            if revision_of(&replaced) >= new && !is_same {
                return None;
            }
            let id = replaced.id();
            self.drop_entries(cx, |entry| entry.id == id);
        }
        part.actions.push(GroupAction::new(
            event.author,
            new.clone().filter(|_| is_reaction),
            event.as_bytes().to_vec(),
        ));
        let is_blocked = cx.host.contact(&event.author).is_some() && !cx.is_contact(&event.author);
        if let Some(report) = report {
            cx.shared.file_news.push((entry.target, crate::FileNews::Reported(report.clone())));
        } else if !is_reaction && part.line.is_empty() && !is_blocked {
            annotations.edit = new;
        }
        cx.write(GroupWrite::Annotate(entry.target, annotations, cx.host.now().wall));
        // req: GRP-07
        entry.pasts.push(self.stored_past(&original));
        let Payload::Content(body) = &original.payload else { return None };
        Some(self.limit_to_lifetime(cx, entry, body))
    }

    fn apply_deletion(
        &mut self,
        cx: &mut Context<'_>,
        event: &Event,
        entry: Entry,
        stored: Stored,
    ) -> Entry {
        match stored {
            Stored::Unknown => cx.write(GroupWrite::Tombstone(entry.target)),
            Stored::Found(_, Annotations { deleted: false, group: Some(old), .. }) => {
                let (mut marker, mut part) =
                    (Annotations::default(), GroupPart::new(old.author, old.is_own, Vec::new()));
                if !self.readers.succeeds(&event.author, &old.author) {
                    part.line = Line::new(LineKind::DeletedBy, event.author).to_bytes();
                }
                (marker.deleted, marker.group) = (true, Some(Box::new(part)));
                cx.write(GroupWrite::Annotate(entry.target, marker, cx.host.now().wall));
                self.drop_entries(cx, |other| other.target == entry.target);
                self.wanted_files.remove(&entry.target);
            }
            Stored::Found(..) | Stored::Gone => {}
        }
        // Somebody who was out at the time may have the message, and be a member again.
        Entry { pasts: Vec::new(), deletion: event.as_bytes().to_vec(), ..entry }
    }
}

impl Entry {
    /// Reads the event, unless it has been erased.
    pub(crate) fn event(&self, cx: &mut Context<'_>) -> Option<Vec<u8>> {
        if !self.deletion.is_empty() {
            return Some(self.deletion.clone());
        }
        let Stored::Found(_, annotations) = cx.host.message(&self.target) else { return None };
        let part = annotations.group?;
        let actions =
            part.actions.into_iter().filter(|one| one.author == self.author).map(|one| one.event);
        core::iter::once(part.event)
            .chain(actions)
            .find(|bytes| Event::parse(bytes).is_ok_and(|event| event.id() == self.id))
    }
}

/// Returns the value by which an action replaces its author's earlier one.
pub(crate) fn revision_of(event: &Event) -> Option<Revised> {
    match &event.payload {
        Payload::Content(
            Body::Reaction { revision, emoji: text, .. } | Body::Edit { revision, text, .. },
        ) => Some(Revised::new(*revision, text)),
        Payload::Content(Body::FileReport(report)) => Some(Revised::new(report.revision, "")),
        _ => None,
    }
}
