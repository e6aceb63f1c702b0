//! The view of a message in a group.

use std::collections::BTreeMap;

use tortalk_api::protocol::{
    Author, ChatStatus, ContentKind, Delivery, DeliveryIcon, DeliveryState, MessageAction,
    MessageOffer, MessageView, ReactionLine, ReactionView, ReaderLine, Severity, Text,
    TimelineItem,
};
use tortalk_api::protocol::{FileState, FileWait};
use tortalk_groups::{Event, Group, Line, LineKind, Post, Progress};
use tortalk_model::IdentityKey;
use tortalk_records::{ContactStatus, GroupPart};
use tortalk_store::{LeftOnDrive, StoreError, TimelineEntry};

use crate::conversations::NO_DEADLINE;
use crate::{Driver, Engine};

/// Where a waiting message is. The later one is named, because it is known to have left.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Place {
    Pool,
    Drive,
}

impl<D: Driver> Engine<D> {
    /// Takes the labels and the candidate actions of a private chat, and adds the group's facts.
    pub(crate) fn group_view(
        &self,
        item: &mut TimelineItem,
        entry: &TimelineEntry,
        part: &GroupPart,
    ) -> Result<MessageView, StoreError> {
        let (party, author, line) =
            (&entry.message.contact, self.author(&part.author), Line::of(part));
        (item.author, item.mentions_me) = (Some(part.author.to_string()), self.mentions_me(entry));
        if let Some(line) = &line {
            item.message.text = None;
            item.kind = match line.kind {
                LineKind::DeletedBy => ContentKind::Deleted,
                LineKind::Blocked | LineKind::Unsupported => ContentKind::Unsupported,
                _ => ContentKind::Notice,
            };
        }
        if item.kind == ContentKind::Notice {
            // A line shows only the time of its change.
            (item.message.sent_at, item.message.late) =
                (item.message.sent_at.min(item.message.stored_at), false);
        }
        let transfer = entry.attachment.as_ref().filter(|record| !record.is_inline);
        // After a restore, the user fetches their own file like any reader.
        if transfer.is_some_and(|record| record.role == tortalk_files::Role::Sender) {
            item.message.direction = direction(&author);
        }
        // An admin can delete any message. `check_group_offer` finds the real deadlines.
        item.changeable_until = Some(NO_DEADLINE);
        let mut view = item.view().into_owned();
        view.transfer = match item.file.as_ref().and_then(|file| file.waiting_for) {
            _ if transfer.is_none() => None,
            Some(FileWait::Contact) => Some(Text::new("view-group-out")),
            _ => view.transfer.map(|text| text.with("name", &*author.name)),
        };
        if author.is_me {
            (item.message.direction, item.message.read) = (direction(&author), None);
        }
        (view.author, view.quoted) = (author, None);
        if let (Some(quote), Some(target)) = (&mut item.reply_to, &entry.quote) {
            let quoted =
                tortalk_mesh::Read::annotations(&self.core.store, &target.message_id)?.group;
            view.quoted = quoted.map(|part| self.author(&part.author));
            quote.direction = view.quoted.as_ref().map(direction);
        }
        let notice = line.as_ref().filter(|_| item.kind == ContentKind::Notice);
        view.line = notice.map(|line| self.line_view(party, line));
        view.placeholder = match line {
            Some(line) => Some(self.line_text(&line, &part.author)),
            None => entry.annotations.deleted.then(|| Text::new("view-deleted")),
        };
        self.add_reactions(item, &mut view, part);
        if let Some(group) = self.core.groups.get(party) {
            view.change = change(group, entry, part, &self.core.mesh.person());
            item.action_state = view.change.as_ref().map(|_| DeliveryState::Queued);
            if view.author.is_me && matches!(item.kind, ContentKind::Text | ContentKind::File) {
                let has_old_key = part.author != self.core.mesh.person();
                add_delivery(group, item, &mut view, (part, has_old_key));
                self.add_place(item, &mut view, entry)?;
            }
        }
        Ok(view)
    }

    /// Returns false if the group would refuse an action, and otherwise sets its deadline.
    pub(crate) fn check_group_offer(
        &self,
        offer: &mut MessageOffer,
        entry: &TimelineEntry,
        part: &GroupPart,
    ) -> bool {
        let id = entry.message.message_id;
        let post = match offer.action {
            MessageAction::Reply => Post::Text(String::new(), Some(id)),
            MessageAction::React => Post::React(id, String::new()),
            MessageAction::Edit => Post::Edit(id, String::new()),
            MessageAction::DeleteForEveryone => Post::Delete(id),
            action => return action == MessageAction::Delete,
        };
        let group = self.core.groups.get(&entry.message.contact);
        let until = group.and_then(|group| group.check_post(&post, Some(part)).ok());
        offer.until = until.flatten().map(|at| at.0);
        until.is_some()
    }

    /// Returns the group and the event of an own message.
    fn own_event(&self, entry: &TimelineEntry) -> Option<(&tortalk_groups::Group, Event)> {
        let part = entry.annotations.group.as_ref().filter(|part| part.is_own)?;
        Some((self.core.groups.get(&entry.message.contact)?, Event::parse(&part.event).ok()?))
    }

    pub(crate) fn had_only_daily_keys(&self, entry: &TimelineEntry) -> bool {
        self.own_event(entry).is_some_and(|(group, event)| group.had_only_daily_keys(&event))
    }

    pub(crate) fn readers_of(&self, entry: &TimelineEntry) -> Vec<IdentityKey> {
        let progress = self.own_event(entry).map(|(group, event)| group.progress(&event));
        progress.into_iter().flatten().map(|(person, _)| person).collect()
    }

    pub(crate) fn reader_lines(
        &self,
        entry: &TimelineEntry,
    ) -> Result<Vec<ReaderLine>, StoreError> {
        let Some((group, event)) = self.own_event(entry) else { return Ok(Vec::new()) };
        let drive = self.core.store.left_on_drive()?;
        let line = |(person, progress): (IdentityKey, Progress)| {
            let id = match progress {
                Progress::Confirmed
                    if entry.attachment.as_ref().is_some_and(|file| !file.is_inline) =>
                {
                    "view-group-offered-to"
                }
                Progress::Confirmed => "view-delivery-on-device",
                _ if !group.is_sending(&event) && !self.is_linked_device() => {
                    "view-delivery-no-word"
                }
                _ if self.core.groups.is_retired(&person) => "view-group-key-retired",
                _ if self
                    .core
                    .mesh
                    .contact(&person)
                    .is_some_and(|one| one.standing != ContactStatus::Accepted) =>
                {
                    "view-group-blocked-reader"
                }
                _ if !group.state().members.contains(&person) => "view-group-not-joined",
                Progress::Sent => "view-group-sent-to",
                Progress::Waiting if group.awaits_key_of(&person) => "view-group-awaits-key-of",
                Progress::Waiting => match self.place(group, (entry, &event), &person, &drive) {
                    Some(Place::Drive) => "view-group-on-drive",
                    Some(Place::Pool) => "view-group-in-pool",
                    None => "view-delivery-waiting",
                },
            };
            let mut line = ReaderLine::default();
            (line.identity, line.label) =
                (person.to_string(), Text::new(id).with("name", self.member_name(&person)));
            line.confirmed = progress == Progress::Confirmed;
            line
        };
        Ok(group.progress(&event).into_iter().map(line).collect())
    }

    /// Names the place of a message that no reader or relay has acknowledged.
    // req: INV-13
    fn add_place(
        &self,
        item: &TimelineItem,
        view: &mut MessageView,
        entry: &TimelineEntry,
    ) -> Result<(), StoreError> {
        if item.message.delivery_state() == Some(DeliveryState::Queued)
            && let (Some(delivery), Some((group, event))) =
                (&mut view.delivery, self.own_event(entry))
        {
            let (drive, readers) = (self.core.store.left_on_drive()?, group.progress(&event));
            let places =
                readers.iter().filter_map(|(to, _)| self.place(group, (entry, &event), to, &drive));
            (delivery.icon, delivery.label) = match places.max() {
                Some(Place::Drive) => (DeliveryIcon::Carried, Text::new("view-delivery-on-drive")),
                Some(Place::Pool) => (DeliveryIcon::Waiting, Text::new("view-delivery-in-pool")),
                None => return Ok(()),
            };
        }
        Ok(())
    }

    fn place(
        &self,
        group: &Group,
        (entry, event): (&TimelineEntry, &Event),
        to: &IdentityKey,
        drive: &LeftOnDrive,
    ) -> Option<Place> {
        if drive.time_of(&entry.message.message_id, to).is_some() {
            return Some(Place::Drive);
        }
        self.core.mesh.is_pooled(&group.packet_with(event, to)?).then_some(Place::Pool)
    }

    fn author(&self, person: &IdentityKey) -> Author {
        let (mut author, marked) = (Author::default(), self.core.marked(person, ""));
        (author.is_me, author.face) = (self.is_me(person), Some(Box::new(marked.face)));
        if !author.is_me {
            (author.identity, author.name) = (person.to_string(), marked.plain);
        }
        author
    }

    fn add_reactions(&self, item: &mut TimelineItem, view: &mut MessageView, part: &GroupPart) {
        let is_hidden = |person| {
            self.core
                .mesh
                .contact(person)
                .is_some_and(|one| one.standing != ContactStatus::Accepted)
        };
        let mut by_emoji = BTreeMap::<_, ReactionView>::new();
        for action in part.actions.iter().filter(|action| !is_hidden(&action.author)) {
            let Some(emoji) =
                action.reaction.as_ref().map(|one| &one.text).filter(|emoji| !emoji.is_empty())
            else {
                continue;
            };
            let (author, shown) = (self.author(&action.author), by_emoji.entry(emoji).or_default());
            item.reactions.push(ReactionLine::new(direction(&author), emoji.clone()));
            shown.emoji.clone_from(emoji);
            shown.authors.push(author);
        }
        view.reactions = by_emoji.into_values().collect();
    }
}

fn direction(author: &Author) -> String {
    if author.is_me { "out" } else { "in" }.to_owned()
}

/// Says if the user's deletion, edit or reaction has yet to reach a reader.
fn change(
    group: &Group,
    entry: &TimelineEntry,
    part: &GroupPart,
    me: &IdentityKey,
) -> Option<ChatStatus> {
    let own = part.actions.iter().filter(|one| one.author == *me);
    let mut own = own.filter_map(|one| Event::parse(&one.event).ok());
    let (event, id) = match own.rfind(|event| !event.is_report()) {
        Some(event) => (event, "view-change-pending"),
        None if entry.annotations.deleted => {
            (group.own_deletion(&entry.message.message_id)?, "view-deletion-pending")
        }
        None => return None,
    };
    group.is_unconfirmed(&event).then(|| ChatStatus::new(Severity::Neutral, id))
}

fn add_delivery(
    group: &Group,
    item: &mut TimelineItem,
    view: &mut MessageView,
    (part, has_old_key): (&GroupPart, bool),
) {
    let event = Event::parse(&part.event).ok();
    let progress = event.as_ref().map(|event| group.progress(event)).unwrap_or_default();
    let count = |wanted| progress.iter().filter(|(_, one)| *one == wanted).count() as u32;
    let (mut confirmed, sent, mut total) =
        (count(Progress::Confirmed), count(Progress::Sent), progress.len() as u32);
    // A message does not become undelivered because its readers have left.
    if let Some(event) = event.as_ref().filter(|_| total == 0) {
        confirmed = group.confirmations(event) as u32;
        total = confirmed;
    }
    let (state, icon) = match &event {
        None => (DeliveryState::Cancelled, DeliveryIcon::Failed),
        _ if confirmed > 0 && confirmed == total => {
            (DeliveryState::Delivered, DeliveryIcon::Delivered)
        }
        // req: GRP-41
        Some(event) if has_old_key || confirmed == 0 && !group.is_sending(event) => {
            (DeliveryState::NotConfirmed, DeliveryIcon::Failed)
        }
        _ if confirmed + sent > 0 => (DeliveryState::Handed, DeliveryIcon::Sent),
        _ => (DeliveryState::Queued, DeliveryIcon::Waiting),
    };
    let id = match (state, total) {
        (DeliveryState::Cancelled, _) => "view-delivery-stopped",
        (DeliveryState::NotConfirmed, _) if event.is_some_and(|one| group.is_held_back(&one)) => {
            "view-group-held-back"
        }
        (_, 0) => "view-group-no-readers",
        (DeliveryState::NotConfirmed, _) if has_old_key => "view-group-old-key",
        _ if item.file.as_ref().is_some_and(|file| !file.inline) => "view-group-offered",
        _ => "view-group-delivery",
    };
    if let Some(file) = item.file.as_mut().filter(|file| file.inline && confirmed > 0) {
        let state = if confirmed == total { FileState::Complete } else { FileState::Shared };
        (file.state, file.waiting_for, file.done) = (state, None, file.size);
    }
    let mut delivery = Delivery::default();
    (delivery.icon, delivery.label) =
        (icon, Text::new(id).with("count", confirmed).with("total", total));
    // A front end hides the label once everybody has confirmed.
    (delivery.confirmed, delivery.recipients) = (confirmed, total.max(1));
    (item.message.state, view.delivery) = (Some(state.to_string()), Some(delivery));
}
