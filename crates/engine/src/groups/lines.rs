//! The words and symbols of the lines about a group.

use tortalk_api::protocol::{LineTopic, LineView, Text};
use tortalk_groups::{Line, LineKind};
use tortalk_model::IdentityKey;

use crate::{Driver, Engine};

impl<D: Driver> Engine<D> {
    pub(super) fn line_text(&self, line: &Line, author: &IdentityKey) -> Text {
        let id = match (self.is_me(author), self.is_me(&line.subject)) {
            // Released programs have stored a change of key as an invitation.
            (true, true) if line.kind == LineKind::Invited && *author != line.subject => {
                Some("view-group-succeeded-you")
            }
            (true, true) if line.kind == LineKind::Invited => Some("view-group-invitation"),
            (true, true) if line.kind == LineKind::DeletedBy => Some("view-deleted"),
            (is_author, is_subject) => about_user(line.kind)
                .filter(|_| is_subject)
                .or_else(|| by_user(line).filter(|_| is_author)),
        };
        let by = self.member_name(author);
        let name = match line.kind {
            LineKind::Timer => by.clone(),
            _ => self.applicant_name(&line.subject, claimed_name(line)),
        };
        let text =
            Text::new(id.unwrap_or_else(|| about_others(line))).with("name", name).with("by", by);
        match line.kind {
            LineKind::Timer | LineKind::TimerStated => {
                text.with("time", line.value.parse::<u32>().unwrap_or(0))
            }
            _ => text.with("title", &*line.value),
        }
    }

    pub(super) fn line_view(&self, group: &IdentityKey, line: &Line) -> LineView {
        let mut view = LineView::default();
        view.topic = topic(line.kind);
        let may_fold = match line.kind {
            LineKind::Invited | LineKind::Joined | LineKind::JoinedByLink => true,
            // A request stays in view until it is granted.
            LineKind::Requested => self.people_of(group).any(|one| one == line.subject),
            _ => false,
        };
        if may_fold && !self.is_me(&line.subject) {
            let face = self.face(&line.subject, claimed_name(line));
            view.folds = (face.warning.is_none() && face.digits.is_none()).then_some(face.name);
        }
        view
    }
}

/// Returns the name that a line has kept of a person who may have no card here.
fn claimed_name(line: &Line) -> &str {
    if matches!(line.kind, LineKind::Requested | LineKind::JoinedByLink) { &line.value } else { "" }
}

const fn topic(kind: LineKind) -> LineTopic {
    match kind {
        LineKind::Joined | LineKind::JoinedByLink => LineTopic::Joined,
        LineKind::Invited | LineKind::Requested | LineKind::RemovalUndone => LineTopic::Invited,
        LineKind::Left
        | LineKind::Declined
        | LineKind::Removed
        | LineKind::Purged
        | LineKind::AdmissionUndone => LineTopic::Left,
        LineKind::Promoted | LineKind::Demoted | LineKind::Owner => LineTopic::Role,
        LineKind::Succeeded | LineKind::KeyRetired | LineKind::FetchedAgain => LineTopic::Key,
        LineKind::Timer | LineKind::TimerStated | LineKind::TimerUndone => LineTopic::Timer,
        LineKind::Gap => LineTopic::Gap,
        _ => LineTopic::Other,
    }
}

/// Returns the text for a line whose subject is the user, if it has one.
const fn about_user(kind: LineKind) -> Option<&'static str> {
    Some(match kind {
        LineKind::Invited => "view-group-invited-you",
        LineKind::Joined => "view-group-joined-you",
        LineKind::JoinedByLink => "view-group-joined-by-link-you",
        LineKind::Left => "view-group-left-you",
        LineKind::Declined => "view-group-declined-you",
        LineKind::Removed => "view-group-removed-you",
        LineKind::Purged => "view-group-purged-you",
        LineKind::Promoted => "view-group-promoted-you",
        LineKind::Demoted => "view-group-demoted-you",
        LineKind::Owner => "view-group-new-owner-you",
        LineKind::Succeeded => "view-group-succeeded-you",
        LineKind::KeyRetired => "view-group-key-retired-you",
        LineKind::RemovalUndone => "view-group-undone-removal-you",
        LineKind::AdmissionUndone => "view-group-undone-admission-you",
        LineKind::DeletedBy => "view-group-you-deleted",
        _ => return None,
    })
}

/// Returns the text for a change that the user has made, if it has one.
fn by_user(line: &Line) -> Option<&'static str> {
    Some(match line.kind {
        LineKind::Created => "view-group-you-created",
        LineKind::Invited => "view-group-you-invited",
        LineKind::Removed => "view-group-you-removed",
        LineKind::Purged => "view-group-you-purged",
        LineKind::Promoted => "view-group-you-promoted",
        LineKind::Demoted => "view-group-you-demoted",
        LineKind::Owner => "view-group-you-handed-over",
        LineKind::Renamed => "view-group-you-renamed",
        LineKind::Avatar => "view-group-you-changed-avatar",
        LineKind::AvatarRemoved => "view-group-you-removed-avatar",
        LineKind::Described => "view-group-you-described",
        LineKind::Timer if line.value == "0" => "view-timer-you-unset",
        LineKind::Timer => "view-timer-you-set",
        LineKind::HistoryOn => "view-group-you-history-on",
        LineKind::HistoryOff => "view-group-you-history-off",
        LineKind::Closed => "view-group-you-closed",
        LineKind::Continued => "view-group-you-continued",
        _ => return None,
    })
}

fn about_others(line: &Line) -> &'static str {
    match line.kind {
        LineKind::Requested => "view-group-requested",
        LineKind::Created => "view-group-created",
        LineKind::Invited => "view-group-invited",
        LineKind::Joined => "view-group-joined",
        LineKind::Left => "view-group-left",
        LineKind::Removed => "view-group-removed",
        LineKind::Promoted => "view-group-promoted",
        LineKind::Demoted => "view-group-demoted",
        LineKind::Owner => "view-group-new-owner",
        LineKind::Renamed => "view-group-renamed",
        LineKind::Avatar => "view-group-avatar",
        LineKind::Timer if line.value == "0" => "view-timer-unset",
        LineKind::Timer => "view-timer-set",
        LineKind::AnnouncementsOn => "view-group-announcements-on",
        LineKind::AnnouncementsOff => "view-group-announcements-off",
        LineKind::Succeeded => "view-group-succeeded",
        LineKind::RemovalUndone => "view-group-undone-removal",
        LineKind::AdmissionUndone => "view-group-undone-admission",
        LineKind::NameUndone => "view-group-undone-name",
        LineKind::TimerUndone => "view-group-undone-timer",
        LineKind::Undone => "view-group-undone",
        LineKind::KeyRetired => "view-group-key-retired",
        LineKind::DeletedBy => "view-group-deleted-by",
        LineKind::Blocked => "view-group-blocked",
        LineKind::Unsupported => "view-newer-version",
        LineKind::Gap => "view-group-gap",
        LineKind::FetchedAgain => "view-group-fetched-again",
        LineKind::UnknownChange => "view-group-unknown-change",
        LineKind::Declined => "view-group-declined",
        LineKind::JoinedByLink => "view-group-joined-by-link",
        LineKind::AvatarRemoved => "view-group-avatar-removed",
        LineKind::Described => "view-group-described",
        LineKind::HistoryOn => "view-group-history-on",
        LineKind::HistoryOff => "view-group-history-off",
        LineKind::Purged => "view-group-purged",
        LineKind::Closed => "view-group-closed-by",
        LineKind::Continued => "view-group-continued-by",
        LineKind::TimerStated => "view-group-fact-timer",
        LineKind::HistoryStated => "view-group-fact-history",
    }
}
