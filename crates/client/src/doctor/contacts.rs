//! Reports the contacts and groups that messages may not reach.

use std::collections::BTreeSet;

use tortalk_node::control::protocol::{
    ChatDelay, FileWait, NoRouteReason, ProblemKind, Request, Response,
};

use super::{Check, FindingText, Findings, Value, Verdict, says};
use crate::session::Session;
use crate::views;

const FILES_PER_PAGE: usize = 500;

pub(super) async fn check(session: &Session, found: &mut Findings) {
    check_files(session, found).await;
    // A store that cannot be read is reported by the check of the messages.
    let delays = views::delays(session, None).await.unwrap_or_default();
    for delay in delays.into_iter().filter(|one| one.problem != Some(ProblemKind::KeyRevoked)) {
        let (id, verdict, line) = (finding_id(&delay), verdict(&delay), views::delay_line(&delay));
        let values = [("name", delay.name.into()), ("notice", Value::Notice(delay.notice))];
        found.add(Check::Contacts, verdict, FindingText { id, line, values: values.into() });
    }
}

const fn verdict(delay: &ChatDelay) -> Verdict {
    use NoRouteReason::{InviteExpired, NeedsTor, RelayFull};
    use ProblemKind::{KeyDisowned, NoOnionAddress, NotAccepted, RelaysUnreachable};
    match (delay.problem, delay.reason) {
        (Some(KeyDisowned | NotAccepted | NoOnionAddress | RelaysUnreachable), _)
        | (_, Some(InviteExpired | NeedsTor | RelayFull)) => Verdict::Wrong,
        // The recipient may only be offline, and any stranger can make a claim.
        _ => Verdict::Note,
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
        let said = match is_mine {
            true => says!("file-no-room", name = who),
            false => says!("file-no-room-here", name = who),
        };
        found.wrong(Check::Contacts, said);
    }
}

const fn finding_id(delay: &ChatDelay) -> &'static str {
    match (delay.problem, delay.reason) {
        _ if delay.is_group => "group-delay",
        (Some(ProblemKind::KeyDisowned), _) => "contact-key-disowned",
        (Some(ProblemKind::UnprovedSuccessor), _) => "contact-unproved",
        (Some(ProblemKind::NotAccepted), _) => "contact-not-accepted",
        (Some(ProblemKind::NoOnionAddress), _) => "contact-no-onion",
        (Some(ProblemKind::NewKeyUnconfirmed), _) => "contact-unconfirmed",
        (Some(ProblemKind::NoKey), _) => "contact-no-key",
        (_, Some(NoRouteReason::LocalInvite)) => "route-local-invite",
        (_, Some(NoRouteReason::InviteExpired)) => "route-invite-expired",
        (_, Some(NoRouteReason::NeedsTor)) => "route-needs-tor",
        (_, Some(NoRouteReason::NoRelay)) => "route-no-relay",
        (_, Some(NoRouteReason::TorNotReady)) => "route-tor-not-ready",
        (_, Some(NoRouteReason::InviteSilent)) => "route-invite-silent",
        (_, Some(NoRouteReason::Offline)) => "route-offline",
        (_, Some(NoRouteReason::NoWayBack)) => "route-no-way-back",
        (_, Some(NoRouteReason::Invisible)) => "route-invisible",
        (_, Some(NoRouteReason::RelayFull)) => "route-relay-full",
        (_, Some(_)) => "route-no-address",
        (Some(ProblemKind::RelaysUnreachable), _) => "contact-no-relay",
        (Some(_), _) => "contact-unanswered",
        (None, None) => "contact-delay",
    }
}
