//! The parts of other commands that concern groups, such as waiting for what was written to one.

use std::time::Duration;

use serde_json::json;
use tokio::time::Instant;
use tortalk_client::session::Session;
use tortalk_client::views::english;
use tortalk_node::control::protocol::{
    ChatDelay, ContentKind, DeliveryState, GROUP_PREFIX, GroupAction, GroupLine, GroupRole,
    Request, Response, TimelineItem,
};

use crate::exit::{Exit, Failure};
use crate::lines::retry_hint;
use crate::output::{Output, Style};
use crate::{items, notices, text};

/// A node that has just started gets this long to find the members on its network.
const DISCOVERY_TIME: Duration = Duration::from_secs(2);
/// No event says that a route has appeared or failed.
pub(crate) const POLL_INTERVAL: Duration = Duration::from_millis(50);

pub(crate) fn is_selector(who: &str) -> bool {
    who.trim().to_ascii_lowercase().starts_with(GROUP_PREFIX)
}

/// Lets a node that has just started learn a group's members and timer before it writes there. It
/// takes at most half of the command's wait.
pub(crate) async fn catch_up(session: &Session, who: &str, seconds: u64) -> Result<(), Failure> {
    if session.is_running() || seconds == 0 {
        return Ok(());
    }
    let Ok(id) = items::conversation(session, who).await.map(|chat| chat.identity) else {
        return Ok(());
    };
    let deadline = Instant::now() + Duration::from_secs(seconds) / 2;
    let mut events = session.events().await?;
    while let Ok(Response::CatchUp { wait_ms: wait_ms @ 1.. }) =
        session.request(Request::CatchUp { group: id.clone() }).await
        && Instant::now() < deadline
    {
        let until = deadline.min(Instant::now() + Duration::from_millis(wait_ms));
        if let Ok(None) = tokio::time::timeout_at(until, events.next()).await {
            break;
        }
    }
    Ok(())
}

/// Prints a group's timer and other facts, unless the user has written there recently.
pub(crate) async fn state_facts(session: &Session, out: Output, who: &str) -> Result<(), Failure> {
    if out.is_json() || !is_selector(who) {
        return Ok(());
    }
    let group = fetch(session, who).await.ok();
    let Some(group) = group.filter(|one| one.can_write && !one.facts.is_empty()) else {
        return Ok(());
    };
    let (with, (before, below, after, limit, search)) = (Some(who.to_owned()), Default::default());
    let recent = session.request(Request::Timeline { with, before, below, after, limit, search });
    let is_own = |item: &TimelineItem| item.is_mine() && item.kind != ContentKind::Notice;
    if matches!(recent.await?, Response::Timeline { items } if items.iter().any(is_own)) {
        return Ok(());
    }
    group.facts.iter().try_for_each(|fact| out.line(&out.paint(Style::Waiting, &english(fact))))
}

/// Returns the sentence with the commands by which the user can leave a group, if there are any.
pub(crate) fn how_to_leave(group: &GroupLine) -> Option<String> {
    let id = items::short_id(&group.identity);
    let ways = group.offers.iter().filter_map(|offer| match offer.action {
        GroupAction::Decline => Some(format!("decline with `tortalk groups decline {id}`")),
        GroupAction::Leave => Some(format!("leave with `tortalk groups leave {id}`")),
        GroupAction::HandOverAndLeave => {
            Some(format!("leave with `tortalk groups leave {id} --hand-over PERSON`"))
        }
        GroupAction::Close => Some(format!("end the group with `tortalk groups close {id}`")),
        _ => None,
    });
    let ways = Vec::from_iter(ways);
    (!ways.is_empty()).then(|| format!("You can {}", ways.join(", or ")))
}

/// Waits until everything has left for the members who can be reached. Returns the group, unless
/// it is gone.
pub(crate) async fn wait_until_sent(
    session: &Session,
    id: &str,
    seconds: u64,
) -> Result<Option<GroupLine>, Failure> {
    let started = Instant::now();
    loop {
        let group = match fetch(session, id).await {
            Err(failure) if failure.exit == Exit::NotFound => None,
            group => Some(group?),
        };
        let has_looked = session.is_running() || started.elapsed() >= DISCOVERY_TIME;
        let is_done = group.as_ref().map_or(has_looked, |group| {
            // Tor may need all of the time to reach the first member.
            let has_reached_one = (group.waiting as usize)
                < group
                    .members
                    .iter()
                    .filter(|one| !one.is_me && one.role != GroupRole::Invited)
                    .count();
            group.waiting == 0
                || group.sending == 0 && has_looked && (has_reached_one || session.is_running())
        });
        if is_done || started.elapsed().as_secs() >= seconds {
            return Ok(group);
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

/// Waits for a text to a group, and reports its state. It is late if it has left for nobody.
pub(crate) async fn report_text(
    session: &Session,
    out: Output,
    mut item: TimelineItem,
    seconds: u64,
) -> Result<(), Failure> {
    let (started, is_late) = (Instant::now(), |item: &TimelineItem| {
        seconds > 0
            && matches!(
                item.message.delivery_state(),
                Some(DeliveryState::Queued | DeliveryState::NotConfirmed)
            )
    });
    loop {
        let left = seconds.saturating_sub(started.elapsed().as_secs());
        let group = wait_until_sent(session, &item.message.identity, left).await?;
        item = items::item(session, &item.message.message_id).await?;
        // An invitee's answer may still be at the relay.
        if left == 0 || !is_late(&item) || group.is_none_or(|group| group.members.len() < 2) {
            break;
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
    let delivery = item.view().delivery.clone().unwrap_or_default();
    let label = english(&delivery.label);
    // Without a wait, no route has been looked for.
    let delays = match seconds {
        0 => Vec::new(),
        _ => notices::delays(session, &item.message.identity).await,
    };
    if out.is_json() {
        let (id, state) = (&item.message.message_id, &item.message.state);
        let mut line = json!({ "message_id": id, "state": state, "readers": item.readers });
        if !delays.is_empty() {
            line["delays"] = json!(delays);
        }
        out.object(&line)?;
    } else if !is_late(&item) {
        out.line(&label)?;
        item.readers
            .iter()
            .filter(|one| !one.confirmed)
            .try_for_each(|one| out.line(&format!("  {}", text::one_line(&english(&one.label)))))?;
        for ChatDelay { notice, .. } in &delays {
            out.line(&out.paint(notices::style(notice), &notices::line(notice)))?;
        }
    }
    let shares_history =
        async || fetch(session, &item.message.identity).await.is_ok_and(|one| one.shares_history);
    if is_late(&item) && item.readers.is_empty() && !shares_history().await {
        let cause = "not delivered: nobody else is in this group, and people who are invited later \
                     do not get earlier messages";
        return Err(Failure::new(Exit::NotDelivered, cause));
    }
    if is_late(&item) {
        return Err(Failure::new(
            Exit::NotDelivered,
            format!(
                "not delivered yet ({label}): {}{}",
                retry_hint(session.is_running()),
                notices::clauses(&delays)
            ),
        ));
    }
    Ok(())
}

pub(crate) async fn fetch(session: &Session, group: &str) -> Result<GroupLine, Failure> {
    match session.request(Request::Group { group: group.to_owned() }).await? {
        Response::Group(group) => Ok(*group),
        _ => Err(Failure::unexpected_response()),
    }
}

/// Returns true if a list of files is to include groups. A program that reads JSON has to ask for
/// them, and an older node has none.
pub(crate) async fn are_listed(session: &Session, out: Output) -> bool {
    !out.is_json() && session.request(Request::Groups).await.is_ok()
}
