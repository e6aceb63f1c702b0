//! Chooses the actions that are useful for a message. The engine decides which are permitted.

use super::{MessageAction as Action, MessageOffer};
use crate::protocol::{ContentKind, DeliveryState, FileLine, FileState, FileWait, TimelineItem};

pub(super) fn applicable(item: &TimelineItem) -> Vec<MessageOffer> {
    use FileState::{AtRelay, Paused, Transferring, Waiting};
    let (file, is_text) = (item.file.as_deref(), item.kind == ContentKind::Text);
    let (has_content, is_changeable) = (is_text || file.is_some(), item.changeable_until.is_some());
    let state = item.message.delivery_state().filter(|_| has_content || item.message.request);
    let transfer = file.filter(|file| !file.inline);
    let all = [
        (Action::Reply, has_content),
        (Action::React, has_content),
        (Action::Edit, has_content && is_changeable),
        (Action::Forward, is_text || file.is_some_and(|file| file.readable)),
        (Action::Cancel, state.is_some_and(|state| !state.is_final())),
        (
            Action::Resend,
            matches!(state, Some(DeliveryState::NotConfirmed | DeliveryState::Cancelled)),
        ),
        (Action::Delete, true),
        (Action::DeleteForEveryone, (has_content || item.author.is_some()) && is_changeable),
        (
            Action::CancelFile,
            transfer.is_some_and(|file| {
                matches!(file.state, Waiting | Transferring | Paused | AtRelay)
            }),
        ),
        (
            Action::RemoveFile,
            transfer.is_some_and(|file| file.stored_bytes > 0 && file.path.is_none()),
        ),
    ];
    let all = all.into_iter().filter_map(|(action, applies)| applies.then_some(action));
    let offer = |action| {
        let until = item
            .changeable_until
            .filter(|_| matches!(action, Action::Edit | Action::DeleteForEveryone));
        MessageOffer { action, disabled: None, until }
    };
    let control = |file: &FileLine| start_or_pause(file, item.is_mine() && !file.sent_elsewhere);
    all.chain(transfer.and_then(control)).map(offer).collect()
}

const fn start_or_pause(file: &FileLine, is_mine: bool) -> Option<Action> {
    use FileWait::{BadData, DiskError, DiskFull, NotOffered, Relay, RelayFull};
    Some(match (file.state, file.waiting_for) {
        (FileState::Available | FileState::Declined | FileState::Removed, _) if !is_mine => {
            Action::Download
        }
        (FileState::Paused, _) => Action::Resume,
        (
            FileState::Waiting,
            Some(BadData | DiskError | DiskFull | NotOffered | Relay | RelayFull),
        ) => Action::Retry,
        (FileState::Cancelled, _) if is_mine && file.readable => Action::Retry,
        (FileState::Gone, _) if is_mine => Action::Retry,
        (FileState::Waiting | FileState::Transferring, _) => Action::Pause,
        _ => return None,
    })
}
