//! Chooses the texts of a message's view.

use super::{Delivery, DeliveryIcon};
use crate::protocol::{
    ChatStatus, ContentKind, DeliveryState, FileState, FileWait, MessageLine, Severity, Text,
    TimelineItem,
};

pub(super) fn placeholder(item: &TimelineItem) -> Option<Text> {
    let id = match (item.kind, item.is_mine(), item.timer_s.unwrap_or(0)) {
        _ if item.message.text.is_some() || item.file.is_some() => return None,
        (ContentKind::Timer, true, 0) => "view-timer-you-unset",
        (ContentKind::Timer, true, _) => "view-timer-you-set",
        (ContentKind::Timer, false, 0) => "view-timer-unset",
        (ContentKind::Timer, false, _) => "view-timer-set",
        (ContentKind::Deleted, ..) => return Some(Text::new("view-deleted")),
        _ => return Some(Text::new("view-newer-version")),
    };
    Some(named(id, &item.message).with("time", item.timer_s.unwrap_or(0)))
}

/// A note to self is never sent, and a deleted message's state says nothing about its deletion.
pub(super) fn delivery(item: &TimelineItem) -> Option<Delivery> {
    let state = item.message.delivery_state().filter(|_| item.kind != ContentKind::Deleted)?;
    let text = |id| named(id, &item.message);
    let has = |kind| item.message.evidence.iter().any(|line| line.kind == kind);
    let (icon, label) = match state {
        DeliveryState::Saved => return None,
        DeliveryState::Handed => handover(&item.message),
        DeliveryState::AtRelay => missing_content(item)
            .unwrap_or_else(|| (DeliveryIcon::AtRelay, text("view-delivery-at-relay"))),
        // Only the file's description has arrived.
        DeliveryState::Delivered | DeliveryState::Read
            if let Some(mark) = unfinished_upload(item) =>
        {
            mark
        }
        DeliveryState::Delivered => (DeliveryIcon::Delivered, text("view-delivery-on-device")),
        DeliveryState::Read => (DeliveryIcon::Read, text("view-delivery-read")),
        DeliveryState::NotConfirmed => (DeliveryIcon::Failed, text("view-delivery-no-word")),
        DeliveryState::Cancelled => (DeliveryIcon::Failed, text("view-delivery-stopped")),
        DeliveryState::Queued if has("on_drive") => {
            (DeliveryIcon::Carried, Text::new("view-delivery-on-drive"))
        }
        // Nobody acknowledges a wrapper, so it is not known to have left.
        DeliveryState::Queued if has("in_pool") => {
            (DeliveryIcon::Waiting, Text::new("view-delivery-in-pool"))
        }
        _ => (DeliveryIcon::Waiting, text("view-delivery-waiting")),
    };
    Some(Delivery { icon, label, confirmed: state.is_delivered().into(), recipients: 1 })
}

/// Returns the mark of a file whose content still needs this device to stay online.
fn unfinished_upload(item: &TimelineItem) -> Option<(DeliveryIcon, Text)> {
    let file = item.file.as_ref()?;
    let is_ours =
        matches!(file.waiting_for, Some(FileWait::Turn | FileWait::Relay | FileWait::RelayFull));
    missing_content(item).filter(|_| is_ours || file.state == FileState::Transferring)
}

/// Returns the mark of a file whose message is at the relay without its content.
// req: INV-16
fn missing_content(item: &TimelineItem) -> Option<(DeliveryIcon, Text)> {
    let (icon, id) = match item.file.as_ref().filter(|file| !file.inline)?.state {
        FileState::AtRelay | FileState::Complete | FileState::Shared => return None,
        FileState::Transferring => (DeliveryIcon::Waiting, "view-file-sending"),
        FileState::Paused => (DeliveryIcon::Waiting, "view-file-paused"),
        FileState::Cancelled | FileState::Declined | FileState::Gone | FileState::Removed => {
            (DeliveryIcon::Failed, "view-delivery-stopped")
        }
        _ => (DeliveryIcon::Waiting, "view-delivery-unsent"),
    };
    Some((icon, Text::new(id)))
}

pub(super) fn change(item: &TimelineItem) -> Option<ChatStatus> {
    let own = item.message.delivery_state().filter(|_| item.kind == ContentKind::Timer);
    let state = own
        .or(item.action_state)
        .filter(|one| !one.is_delivered() && *one != DeliveryState::Saved)?;
    Some(match (item.kind == ContentKind::Deleted, state.is_final()) {
        (true, false) => ChatStatus::new(Severity::Neutral, "view-deletion-pending"),
        (true, true) => ChatStatus::new(Severity::Danger, "view-deletion-failed"),
        (false, false) => ChatStatus::new(Severity::Neutral, "view-change-pending"),
        (false, true) => ChatStatus::new(Severity::Danger, "view-change-failed"),
    })
}

pub(super) fn transfer(item: &TimelineItem) -> Option<Text> {
    let (file, is_incoming) = (item.file.as_ref()?, !item.is_mine());
    let id = match (file.state, is_incoming) {
        (FileState::Transferring, _) if is_incoming || file.sent_elsewhere => "view-file-receiving",
        (FileState::Transferring, _) => "view-file-sending",
        (FileState::Complete, true) => return None,
        (FileState::Complete, false) if item.message.state.as_deref() == Some("saved") => {
            return None;
        }
        (FileState::Complete, false) => "view-file-received",
        (FileState::Available, _) => "view-file-available",
        (FileState::Waiting, _) => wait_id(file.waiting_for, is_incoming),
        (FileState::Shared, _) => "view-file-shared",
        (FileState::Paused, _) => "view-file-paused",
        (FileState::AtRelay, _) => "view-file-at-relay",
        (FileState::Declined, false) if !file.sent_elsewhere => "view-file-declined",
        (FileState::Declined, _) | (FileState::Cancelled, false) => "view-file-cancelled",
        (FileState::Cancelled, true) => "view-file-withdrawn",
        (FileState::Gone, true) => "view-file-gone-theirs",
        (FileState::Gone, false) => "view-file-gone",
        (FileState::Removed, true) if file.path.is_some() => "view-file-displaced",
        (FileState::Removed, _) => "view-file-removed",
        _ => "view-file-unknown",
    };
    Some(
        file.limit
            .into_iter()
            .fold(named(id, &item.message), |text, limit| text.with("limit", limit)),
    )
}

fn handover(message: &MessageLine) -> (DeliveryIcon, Text) {
    let mut takers = message.evidence.iter().filter(|line| line.kind == "handed");
    if takers.clone().any(|line| line.peer.as_ref() == Some(&message.identity)) {
        return (DeliveryIcon::Sent, named("view-delivery-reached", message));
    }
    let label = match (takers.find_map(|line| line.name.as_deref()), message.peers.unwrap_or(1)) {
        (Some(name), ..=1) => Text::new("view-delivery-with").with("name", name),
        (Some(name), count) => {
            Text::new("view-delivery-with-others").with("name", name).with("count", count - 1)
        }
        (None, count) => Text::new("view-delivery-with-people").with("count", count),
    };
    (DeliveryIcon::Carried, label)
}

const fn wait_id(reason: Option<FileWait>, is_incoming: bool) -> &'static str {
    match reason {
        Some(FileWait::Turn) => "view-file-wait-turn",
        Some(FileWait::Link) => "view-file-wait-link",
        Some(FileWait::Upload) => "view-file-wait-upload",
        Some(FileWait::Recipient) => "view-file-wait-recipient",
        Some(FileWait::PeerPaused) => "view-file-wait-peer-paused",
        Some(FileWait::PeerDiskFull) => "view-file-wait-peer-disk",
        Some(FileWait::OldVersion) => "view-file-wait-old-version",
        Some(FileWait::Contact) => "view-file-wait-contact",
        Some(FileWait::RelayLimit) => "view-file-wait-relay-limit",
        Some(FileWait::RelayFull) => "view-file-wait-relay-full",
        Some(FileWait::Relay) => "view-file-wait-relay",
        Some(FileWait::NotOffered) => "view-file-wait-not-offered",
        Some(FileWait::BadData) => "view-file-wait-bad-data",
        Some(FileWait::DiskFull) => "view-file-wait-disk-full",
        Some(FileWait::DiskError) if is_incoming => "view-file-wait-disk-write",
        Some(FileWait::DiskError) => "view-file-wait-disk-read",
        Some(FileWait::Member) if is_incoming => "view-file-wait-holder",
        Some(FileWait::Member) => "view-file-wait-member",
        Some(FileWait::Device) => "view-file-wait-device",
        _ => "view-file-wait",
    }
}

fn named(id: &str, message: &MessageLine) -> Text {
    Text::new(id).with("name", &*message.name)
}
