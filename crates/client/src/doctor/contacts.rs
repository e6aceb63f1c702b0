//! Reports the contacts whom messages may not reach.

use std::collections::BTreeSet;

use tortalk_node::control::protocol::{
    FileWait, NoRouteReason, ProblemKind, Request, Response, Text,
};

use super::{Check, Findings, says};
use crate::session::Session;
use crate::strings;

const FILES_PER_PAGE: usize = 500;

pub(super) async fn check(session: &Session, found: &mut Findings) {
    check_routes(session, found).await;
    check_files(session, found).await;
    // A store that cannot be read is reported by the check of the messages.
    for problem in session.problems().await.unwrap_or_default() {
        let (line, who) = (strings::contacts::problem(&problem), problem.name.as_str());
        let said = match problem.kind {
            ProblemKind::KeyRevoked => continue,
            ProblemKind::KeyDisowned => says!("contact-key-disowned", "{line}", name = who),
            ProblemKind::UnprovedSuccessor => says!("contact-unproved", "{line}", name = who),
            ProblemKind::NotAccepted => says!("contact-not-accepted", "{line}", name = who),
            ProblemKind::RelaysUnreachable => says!("contact-no-relay", "{line}", name = who),
            ProblemKind::NoOnionAddress => says!("contact-no-onion", "{line}", name = who),
            ProblemKind::NewKeyUnconfirmed => says!("contact-unconfirmed", "{line}", name = who),
            ProblemKind::NoKey => says!("contact-no-key", "{line}", name = who),
            _ => says!("contact-unanswered", "{line}", name = who),
        };
        match problem.kind {
            ProblemKind::KeyDisowned
            | ProblemKind::NotAccepted
            | ProblemKind::NoOnionAddress
            | ProblemKind::RelaysUnreachable => found.wrong(Check::Contacts, said),
            // The contact may only be offline, and any stranger can make a claim.
            _ => found.note(Check::Contacts, said),
        }
    }
}

/// Repeats what the chats say about files for which a relay has no room.
async fn check_files(session: &Session, found: &mut Findings) {
    let (mut waiting, mut before) = (BTreeSet::new(), None);
    while let Ok(Response::Timeline { items }) =
        session.request(Request::Files { with: None, before, limit: Some(FILES_PER_PAGE) }).await
        && !items.is_empty()
    {
        before = items.iter().map(|item| item.message.row).min();
        let stalled = items.iter().filter(|item| {
            item.file.as_ref().is_some_and(|file| file.waiting_for == Some(FileWait::RelayFull))
        });
        waiting.extend(stalled.map(|item| (item.message.name.clone(), item.is_mine())));
    }
    for (who, is_mine) in waiting {
        let who = who.as_str();
        let id = if is_mine { "view-file-no-room" } else { "view-file-no-room-here" };
        let line = [id, "view-file-no-room-advice"]
            .map(|id| crate::views::english(&Text::new(id).with("name", who)))
            .join(" ");
        let said = match is_mine {
            true => says!("file-no-room", "{line}", name = who),
            false => says!("file-no-room-here", "{line}", name = who),
        };
        found.wrong(Check::Contacts, said);
    }
}

async fn check_routes(session: &Session, found: &mut Findings) {
    for waiting in session.routes().await.ok().flatten().unwrap_or_default().waiting {
        let (line, who) = (strings::routes::no_route(&waiting), waiting.name.as_str());
        let said = match waiting.reason {
            NoRouteReason::LocalInvite => says!("route-local-invite", "{line}", name = who),
            NoRouteReason::InviteExpired => says!("route-invite-expired", "{line}", name = who),
            NoRouteReason::NeedsTor => says!("route-needs-tor", "{line}", name = who),
            NoRouteReason::NoRelay => says!("route-no-relay", "{line}", name = who),
            NoRouteReason::TorNotReady => says!("route-tor-not-ready", "{line}", name = who),
            NoRouteReason::InviteSilent => says!("route-invite-silent", "{line}", name = who),
            NoRouteReason::Offline => says!("route-offline", "{line}", name = who),
            NoRouteReason::NoWayBack => says!("route-no-way-back", "{line}", name = who),
            NoRouteReason::Invisible => says!("route-invisible", "{line}", name = who),
            NoRouteReason::RelayFull => says!("route-relay-full", "{line}", name = who),
            _ => says!("route-no-address", "{line}", name = who),
        };
        match waiting.reason {
            NoRouteReason::InviteExpired | NoRouteReason::NeedsTor | NoRouteReason::RelayFull => {
                found.wrong(Check::Contacts, said)
            }
            // The contact may only be offline.
            _ => found.note(Check::Contacts, said),
        }
    }
}
