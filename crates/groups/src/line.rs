//! The lines that a conversation shows about the group itself. They are stored, and never sent.

use std::collections::BTreeSet;

use tortalk_model::IdentityKey;
use tortalk_records::GroupPart;

use crate::log::Node;
use crate::{Operation, State};

/// The meaning of a line. The order is part of the stored format.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LineKind {
    /// The group was created.
    Created,
    /// The subject was invited.
    Invited,
    /// The subject has joined.
    Joined,
    /// The subject has left.
    Left,
    /// The subject was removed.
    Removed,
    /// The subject has become an admin.
    Promoted,
    /// The subject is no longer an admin.
    Demoted,
    /// The subject has become the owner.
    Owner,
    /// The value is the new name.
    Renamed,
    /// The value is the new timer, in seconds.
    Timer,
    /// Only admins may write.
    AnnouncementsOn,
    /// Everybody may write.
    AnnouncementsOff,
    /// The following lines undo changes that turned out to be void.
    Undone,
    /// The subject's key was lost or stolen.
    KeyRetired,
    /// The subject, an admin, has deleted this message.
    DeletedBy,
    /// The author of this message was blocked when it arrived.
    Blocked,
    /// This message needs a newer version.
    Unsupported,
    /// The subject, whose name is the value, has asked to join.
    Requested,
    /// The subject has a new key, or is one.
    Succeeded,
    /// The subject's removal is void.
    RemovalUndone,
    /// The subject's admission is void.
    AdmissionUndone,
    /// The value is the name again.
    NameUndone,
    /// The timer has an earlier value again.
    TimerUndone,
    /// The picture was replaced.
    Avatar,
    /// Messages have passed their time without reaching the user.
    Gap,
    /// The subject has made a change that needs a newer version.
    UnknownChange,
    /// The subject has declined their invitation.
    Declined,
    /// The subject has joined after asking to.
    JoinedByLink,
    /// The picture was removed.
    AvatarRemoved,
    /// The description was changed.
    Described,
    /// Newcomers get the messages from here on.
    HistoryOn,
    /// Newcomers get no earlier messages.
    HistoryOff,
    /// The subject's messages were erased.
    Purged,
    /// The owner has ended the group.
    Closed,
    /// The subject carries the group on in a new one.
    Continued,
    /// The value is the timer that the group had when the user came in.
    TimerStated,
    /// Newcomers were getting earlier messages when the user came in.
    HistoryStated,
    /// The subject has asked again for messages that they had confirmed, and gets them.
    FetchedAgain,
}

const KINDS: [LineKind; 38] = [
    LineKind::Created,
    LineKind::Invited,
    LineKind::Joined,
    LineKind::Left,
    LineKind::Removed,
    LineKind::Promoted,
    LineKind::Demoted,
    LineKind::Owner,
    LineKind::Renamed,
    LineKind::Timer,
    LineKind::AnnouncementsOn,
    LineKind::AnnouncementsOff,
    LineKind::Undone,
    LineKind::KeyRetired,
    LineKind::DeletedBy,
    LineKind::Blocked,
    LineKind::Unsupported,
    LineKind::Requested,
    LineKind::Succeeded,
    LineKind::RemovalUndone,
    LineKind::AdmissionUndone,
    LineKind::NameUndone,
    LineKind::TimerUndone,
    LineKind::Avatar,
    LineKind::Gap,
    LineKind::UnknownChange,
    LineKind::Declined,
    LineKind::JoinedByLink,
    LineKind::AvatarRemoved,
    LineKind::Described,
    LineKind::HistoryOn,
    LineKind::HistoryOff,
    LineKind::Purged,
    LineKind::Closed,
    LineKind::Continued,
    LineKind::TimerStated,
    LineKind::HistoryStated,
    LineKind::FetchedAgain,
];

/// A line that is shown in place of a message.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Line {
    /// Its meaning.
    pub kind: LineKind,
    /// The person whom it is about.
    pub subject: IdentityKey,
    /// The new value of a setting.
    pub value: String,
}

impl Line {
    /// Returns the line of a message, if it has one.
    pub fn of(part: &GroupPart) -> Option<Self> {
        let (kind, rest) = part.line.split_first()?;
        let (subject, value) = rest.split_first_chunk()?;
        Some(Self {
            kind: *KINDS.get(usize::from(*kind))?,
            subject: IdentityKey::from_bytes(*subject),
            value: String::from_utf8_lossy(value).into_owned(),
        })
    }

    pub(crate) const fn new(kind: LineKind, subject: IdentityKey) -> Self {
        Self { kind, subject, value: String::new() }
    }

    pub(crate) fn to_bytes(&self) -> Vec<u8> {
        [&[self.kind as u8], &self.subject.as_bytes()[..], self.value.as_bytes()].concat()
    }
}

/// Describes the effect of one event. Comparing the states also finds what the event has voided.
pub(crate) fn describe(node: &Node, old: &State, new: &State) -> Vec<Line> {
    let setting = |kind, value| Line { value, ..Line::new(kind, node.event.author) };
    if old.owner.is_none() {
        return vec![setting(LineKind::Created, new.name.clone())];
    }
    if new.is_closed {
        // The changes that follow it are only for programs that ignore it.
        return Vec::from_iter((!old.is_closed).then(|| setting(LineKind::Closed, String::new())));
    }
    let mut lines = Vec::new();
    for one in old.admitted.union(&new.admitted) {
        let change = |set: fn(&State) -> &BTreeSet<IdentityKey>| {
            (set(old).contains(one), set(new).contains(one))
        };
        let kind = match (
            change(|state| &state.admitted),
            change(|state| &state.members),
            change(|state| &state.admins),
        ) {
            ((_, false), (true, _), _) if node.operation == Operation::Leave => LineKind::Left,
            ((_, false), ..) if node.operation == Operation::Leave => LineKind::Declined,
            ((_, false), ..) => LineKind::Removed,
            _ if new.owner == Some(*one) && new.owner != old.owner => LineKind::Owner,
            (_, (false, true), _) => LineKind::Joined,
            ((false, _), ..) | (_, (true, false), _) => LineKind::Invited,
            (.., (false, true)) => LineKind::Promoted,
            (.., (true, false)) => LineKind::Demoted,
            _ => continue,
        };
        lines.push(Line::new(kind, *one));
    }
    if old.name != new.name {
        lines.push(setting(LineKind::Renamed, new.name.clone()));
    }
    if old.avatar != new.avatar && matches!(node.operation, Operation::Avatar(_)) {
        let kind = new.avatar.map_or(LineKind::AvatarRemoved, |_| LineKind::Avatar);
        lines.push(setting(kind, String::new()));
    }
    if old.description != new.description && matches!(node.operation, Operation::Set(_)) {
        lines.push(setting(LineKind::Described, String::new()));
    }
    if old.shares_history != new.shares_history {
        let kind = if new.shares_history { LineKind::HistoryOn } else { LineKind::HistoryOff };
        lines.push(setting(kind, String::new()));
    }
    if old.successor != new.successor && matches!(node.operation, Operation::Set(_)) {
        lines.push(setting(LineKind::Continued, String::new()));
    }
    if matches!(node.operation, Operation::Unknown(_)) && new.counts(node.index) {
        lines.push(setting(LineKind::UnknownChange, String::new()));
    }
    if old.timer_s != new.timer_s {
        lines.push(setting(LineKind::Timer, new.timer_s.to_string()));
    }
    if old.is_announcement_only != new.is_announcement_only {
        lines.push(setting(
            if new.is_announcement_only {
                LineKind::AnnouncementsOn
            } else {
                LineKind::AnnouncementsOff
            },
            String::new(),
        ));
    }
    lines.sort_by_key(|line| line.subject != node.subject);
    if let Some(first) = lines.iter().position(|line| line.subject != node.subject) {
        for line in &mut lines[first..] {
            line.kind = match line.kind {
                LineKind::Joined | LineKind::Invited if !old.admitted.contains(&line.subject) => {
                    LineKind::RemovalUndone
                }
                LineKind::Removed => LineKind::AdmissionUndone,
                LineKind::Renamed => LineKind::NameUndone,
                LineKind::Timer => LineKind::TimerUndone,
                kind => kind,
            };
        }
        lines.insert(first, Line::new(LineKind::Undone, node.subject));
    }
    lines
}
