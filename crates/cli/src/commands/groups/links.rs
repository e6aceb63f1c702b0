//! `tortalk groups link`, `join`, `withdraw` and `requests`.

use std::time::{Duration, Instant};

use tortalk_client::session::{Reach, Session};
use tortalk_client::views::english;
use tortalk_node::control::protocol::{
    GroupAction, GroupRelay, GroupRole, JoinLine, JoinState, Request, Response, Text, Unreached,
};

use super::{WAITS_FOR_MAIN, all, done, show};
use crate::args::GroupLink;
use crate::commands::relays::{group_relays, relay_status};
use crate::commands::{devices, text_argument};
use crate::context::Context;
use crate::exit::{Exit, Failure};
use crate::groups::{POLL_INTERVAL, fetch, wait_until_sent};
use crate::lines::retry_hint;
use crate::output::{Output, Style};
use crate::{items, notices, qr, text, web_link};

/// The wait for the answer to an open link, once the request has left.
const ANSWER_TIME: Duration = Duration::from_secs(2);

pub(super) async fn link(context: &Context, args: &GroupLink) -> Result<(), Failure> {
    let work = async |session: &Session| {
        let group = fetch(session, &args.group).await?;
        if args.web {
            web_link::wait_for_page(session).await?;
        }
        let stays_open = group.link.is_some_and(|link| link.open) && !args.approval;
        let action = match (args.revoke, args.open || stays_open) {
            (true, _) => GroupAction::RevokeLink,
            (_, true) => GroupAction::OpenLink,
            _ => GroupAction::Link,
        };
        session
            .request(Request::GroupChange { group: group.identity.clone(), action, who: None })
            .await?;
        Ok(fetch(session, &group.identity).await?.link)
    };
    let out = context.out;
    match context.with_node(if args.web { Reach::Network } else { Reach::Profile }, work).await? {
        None => done(out, "You have no link to this group now"),
        Some(link) if out.is_json() => out.object(&link),
        Some(link) if args.web => {
            web_link::show(out, &link.web_address.ok_or_else(web_link::unavailable)?, args.qr)?;
            link.labels.iter().try_for_each(|label| out.line(&english(label)))
        }
        Some(link) => {
            out.line(&link.address)?;
            if args.qr {
                qr::show(out, &link.address.to_ascii_uppercase())?;
            }
            link.web_address.iter().try_for_each(|_| web_link::offer(out))?;
            link.labels.iter().try_for_each(|label| out.line(&english(label)))
        }
    }
}

pub(super) async fn join(context: &Context, words: &[String], seconds: u64) -> Result<(), Failure> {
    let (out, link) = (context.out, text_argument(words)?);
    crate::linking_code::refuse(&link)?;
    let work = async |session: &Session| {
        let Response::Join(target) =
            session.request(Request::GroupLink { link: link.clone() }).await?
        else {
            return Err(Failure::unexpected_response());
        };
        let earlier = group_relays(session).await?;
        session.request(Request::GroupJoin { link }).await?;
        if devices::is_linked(session).await {
            let line = match devices::wait_for_main(session, seconds).await? {
                true => "Your main device asks to join. The group appears here once you are in it.",
                false => WAITS_FOR_MAIN,
            };
            return done(out, line);
        }
        if !out.is_json() {
            out.line(&english(&Text::new("view-group-exposure")))?;
            out.line(&english(&target.label))?;
            for GroupRelay { relay, .. } in group_relays(session).await? {
                if earlier.iter().all(|known| known.relay.url != relay.url) {
                    out.line(&format!(
                        "The link's relay {} serves only this group, and ends with your request \
                         or the group.",
                        text::one_line(&relay.url)
                    ))?;
                }
            }
        }
        follow(session, out, &target.identity, seconds).await
    };
    context.with_node(if seconds == 0 { Reach::Profile } else { Reach::Network }, work).await
}

pub(super) async fn withdraw(context: &Context, group: String) -> Result<(), Failure> {
    let request = Request::GroupChange { group, action: GroupAction::Withdraw, who: None };
    context.with_node(Reach::Profile, async |session| Ok(session.request(request).await?)).await?;
    done(context.out, "You no longer ask to join. The admin may still see a request that has left")
}

pub(super) async fn requests(context: &Context, group: &str) -> Result<(), Failure> {
    let (out, group) = (
        context.out,
        context.with_node(Reach::Profile, async |session| fetch(session, group).await).await?,
    );
    if out.is_json() {
        return group.requests.iter().try_for_each(|one| out.object(one));
    }
    if group.requests.is_empty() {
        return out
            .line("No requests. They arrive while torTalk runs, at the admin who made the link.");
    }
    group.requests.iter().try_for_each(|one| out.line(&text::one_line(&one.name)))?;
    let id = items::short_id(&group.identity);
    out.line(&format!("Answer with `tortalk groups requests {id} accept|decline PERSON`"))
}

pub(super) fn print_request(out: Output, line: &JoinLine) -> Result<(), Failure> {
    if out.is_json() {
        return out.object(line);
    }
    let name = out.paint(Style::Strong, &text::one_line(&line.name));
    out.line(&format!("{name}  {}  {}", items::short_id(&line.identity), english(&line.label)))?;
    line.notice.iter().try_for_each(|notice| {
        out.line(&format!("  {}", out.paint(notices::style(notice), &notices::line(notice))))
    })
}

async fn follow(session: &Session, out: Output, id: &str, seconds: u64) -> Result<(), Failure> {
    let (started, mut left_at) = (Instant::now(), None);
    loop {
        let Some(line) = all(session).await?.1.into_iter().find(|one| one.identity == id) else {
            let group = wait_until_sent(session, id, seconds)
                .await?
                .filter(|one| one.role != GroupRole::Out);
            return show(
                session,
                out,
                group.ok_or_else(|| Failure::new(Exit::NotFound, "the request was withdrawn"))?,
            )
            .await;
        };
        let has_left = line.state != JoinState::Waiting;
        if started.elapsed().as_secs() >= seconds
            || has_left && left_at.get_or_insert_with(Instant::now).elapsed() >= ANSWER_TIME
        {
            print_request(out, &line)?;
            print_missing_codes(session, out).await?;
            if !has_left && seconds > 0 {
                return Err(Failure::new(
                    Exit::NotDelivered,
                    format!("the request has not left: {}", retry_hint(session.is_running())),
                ));
            }
            if !session.is_running() && !out.is_json() {
                out.line("The answer arrives while torTalk runs: start it with `tortalk run`")?;
            }
            return Ok(());
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

/// Names the relays that need an invite code before they hold the admin's answer.
async fn print_missing_codes(session: &Session, out: Output) -> Result<(), Failure> {
    let Response::Status(status) = session.request(Request::Status).await? else {
        return Err(Failure::unexpected_response());
    };
    let borrowed = group_relays(session).await?;
    for relay in
        status.relays.iter().chain(borrowed.iter().map(|one| &one.relay)).filter(|_| !out.is_json())
    {
        if matches!(relay.reason, Some(Unreached::InviteRequired | Unreached::InviteInvalid)) {
            out.line(&format!(
                "Relay {} {}",
                text::one_line(&relay.url),
                relay_status(out, relay)
            ))?;
        }
    }
    Ok(())
}
