//! Advice on a transfer: what it needs from the user, and what prevents a direct link for it.

use tortalk_client::files::{may_need_link, needed_original};
use tortalk_node::control::protocol::{
    DirectReason, DirectState, FileState, FileWait, TimelineItem,
};

use crate::state::PersonId;
use crate::tr;
use crate::window::ViewContext;

/// The size above which the node suggests a direct link. A wait for a smaller upload is routine.
const LARGE_BYTES: u64 = 16 * 1024 * 1024;

/// Returns the sentences that follow the state of a transfer. `who` and `name` are the other party.
pub(in crate::window) fn for_transfer(
    scene: ViewContext<'_>,
    item: &TimelineItem,
    who: &PersonId,
    name: &str,
) -> Vec<String> {
    let (words, mut lines) = (scene.words, Vec::new());
    let Some(file) = item.file.as_deref() else { return lines };
    let awaits_upload = file.waiting_for == Some(FileWait::Upload);
    if may_need_link(file) && file.large_preview {
        // The sender includes a large preview only if it has no route that could arrange a link.
        lines.push(words.tr("view-no-network-drive").into_owned());
    } else if may_need_link(file)
        && item.author.is_none()
        && (!awaits_upload || file.size > LARGE_BYTES)
        && (scene.state.safety.on || scene.state.direct_link(who).is_some())
    {
        // The recipient's node is not told that its relay finds the file too large.
        lines.extend(awaits_upload.then(|| words.tr("files-advice-upload").into_owned()));
        lines.extend(for_connection(scene, who, name));
    }
    // Deleting a message sends no report (spec/attachments.md).
    let awaits_sender = awaits_upload || file.waiting_for == Some(FileWait::Link);
    if !item.is_mine() && file.state == FileState::Waiting && awaits_sender {
        lines.push(tr!(words, "files-advice-deleted", name = name));
    }
    match file.path.as_ref().filter(|_| !file.sent_elsewhere) {
        Some(path) if item.is_mine() && file.state == FileState::Gone => {
            lines.push(tr!(words, "files-advice-restore", path = path));
        }
        Some(_) if item.is_mine() && needed_original(file).is_some() => {
            lines.push(tr!(words, "files-advice-keep", name = name));
        }
        _ => {}
    }
    lines
}

/// Says what prevents or would open a direct link. `None` if a link is offered, pending or up.
fn for_connection(scene: ViewContext<'_>, who: &PersonId, name: &str) -> Option<String> {
    let words = scene.words;
    if scene.state.is_invisible() {
        return Some(words.tr("files-advice-invisible").into_owned());
    }
    if scene.state.safety.on {
        return Some(words.tr("files-advice-safety").into_owned());
    }
    let link = scene.state.direct_link(who)?;
    let cause = link.reason.and_then(reason_id).map(|id| {
        let reason = words.format(id, &[("name", name.into())]);
        tr!(words, "files-advice-no-link", reason = &reason)
    });
    let connect = words.tr("files-advice-connect");
    match link.state {
        DirectState::Unavailable if link.reason == Some(DirectReason::Never) => {
            Some(tr!(words, "files-advice-never", name = name))
        }
        DirectState::Unavailable => cause,
        DirectState::Idle | DirectState::Failed => {
            Some(cause.map_or_else(|| connect.to_string(), |cause| format!("{cause}\n{connect}")))
        }
        _ => None,
    }
}

/// Returns the message id of the reason that a direct link is unavailable or has failed.
pub(in crate::window) const fn reason_id(reason: DirectReason) -> Option<&'static str> {
    Some(match reason {
        DirectReason::Safety => "direct-reason-safety",
        DirectReason::Offline => "direct-reason-offline",
        DirectReason::Never => "direct-reason-never",
        DirectReason::NotAccepted => "direct-reason-not-accepted",
        DirectReason::OldVersion => "direct-reason-old-version",
        DirectReason::NoOwnRelay => "direct-reason-no-own-relay",
        DirectReason::NoPeerRelay => "direct-reason-no-peer-relay",
        DirectReason::NoAnswer => "direct-reason-no-answer",
        DirectReason::NoPath => "direct-reason-no-path",
        DirectReason::Busy => "direct-reason-busy",
        _ => return None,
    })
}
