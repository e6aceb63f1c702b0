//! English text about files and their transfers.

use tortalk_node::control::protocol::{FileLine, FileState, FileWait};
pub use tortalk_wording::units::{size, summary};

/// Describes the state of a file that we send to `contact`, or that we get from them.
pub fn state(file: &FileLine, direction: &str, contact: &str) -> String {
    let is_incoming = direction == "in";
    let downloads = is_incoming || file.sent_elsewhere && !file.readable;
    let percent = (u128::from(file.done) * 100).checked_div(file.size.into()).unwrap_or(0);
    match (file.state, is_incoming) {
        (FileState::Available, _) => "not downloaded".to_owned(),
        (FileState::Waiting, _) => waiting(file, downloads, contact),
        (FileState::Transferring, _) if downloads => format!("downloading, {percent} %"),
        (FileState::Transferring, _) => format!("sending, {percent} %"),
        (FileState::Paused, _) => format!("paused at {percent} %"),
        (FileState::AtRelay, _) => format!("at {contact}'s relay"),
        (FileState::Shared, _) => "a member has it".to_owned(),
        (FileState::Complete, true) => "downloaded".to_owned(),
        (FileState::Complete, false) => "received".to_owned(),
        (FileState::Declined, _) if downloads => "declined".to_owned(),
        (FileState::Declined, _) => format!("declined by {contact}"),
        (FileState::Cancelled, true) => format!("cancelled by {contact}"),
        (FileState::Cancelled, false) => "cancelled".to_owned(),
        (FileState::Gone, true) => format!("{contact} no longer has the file"),
        (FileState::Gone, false) => "the original file is missing or has changed".to_owned(),
        (FileState::Removed, _) => "removed from the profile".to_owned(),
        _ => "unknown state".to_owned(),
    }
}

/// Gives the reason that a download has stopped.
pub(crate) const fn download_stopped(state: FileState) -> &'static str {
    match state {
        FileState::Paused => "its download was paused",
        FileState::Cancelled => "the sender has cancelled it",
        FileState::Gone => "the sender no longer has it",
        FileState::Declined | FileState::Removed => "its download was cancelled",
        _ => "its download has stopped",
    }
}

fn waiting(file: &FileLine, is_incoming: bool, contact: &str) -> String {
    let relay = if is_incoming { "your relay".to_owned() } else { format!("{contact}'s relay") };
    match file.waiting_for.unwrap_or(FileWait::Other) {
        FileWait::Member if is_incoming => "waiting for a member who has it".to_owned(),
        FileWait::Device => "waiting for your other device".to_owned(),
        FileWait::Turn => "queued".to_owned(),
        FileWait::Link => format!("waiting until you and {contact} are connected"),
        FileWait::Upload => {
            format!("waiting for {contact} to connect, or to upload it if your relay accepts it")
        }
        FileWait::Recipient => format!("waiting for {contact} to download it"),
        FileWait::PeerPaused => format!("paused by {contact}"),
        FileWait::PeerDiskFull => format!("waiting: {contact}'s disk is full"),
        FileWait::OldVersion => format!("waiting for {contact} to update torTalk"),
        FileWait::Contact => format!("waiting until you and {contact} are contacts"),
        FileWait::RelayLimit => {
            let limit = file.limit.map(|limit| format!(" of {}", size(limit))).unwrap_or_default();
            format!(
                "waiting until you are connected to each other: over the limit{limit} of {relay}"
            )
        }
        FileWait::RelayFull => format!("waiting: {relay} has no room for it"),
        FileWait::Relay => format!("waiting: {relay} is not available"),
        FileWait::NotOffered => format!("waiting: {contact} does not offer it now"),
        FileWait::BadData => "waiting: damaged data arrived and was discarded".to_owned(),
        FileWait::DiskFull => "waiting: your disk is full".to_owned(),
        FileWait::DiskError => "waiting: the file cannot be read or written here".to_owned(),
        _ => "waiting".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_are_rounded_down_to_three_digits() {
        let sizes = [0, 1023, 1024, 1536, (1 << 20) - 1, 1 << 20, 64 << 30, u64::MAX].map(size);
        assert_eq!(
            sizes,
            ["0 B", "1023 B", "1 KiB", "1.5 KiB", "1023 KiB", "1 MiB", "64 GiB", "16777215 TiB"]
        );
    }
}
