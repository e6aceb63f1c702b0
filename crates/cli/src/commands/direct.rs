//! `tortalk connect`, `disconnect` and `direct`

use std::pin::pin;
use std::time::Duration;

use tokio::time::{Instant, timeout, timeout_at};
use tortalk_client::files;
use tortalk_client::session::{EventStream, Reach, Session};
use tortalk_client::strings::direct as words;
use tortalk_node::control::event::NodeEvent;
use tortalk_node::control::protocol::{
    DirectConsent, DirectLink, DirectState, FileLine, RelayState, Request, Response,
};

use super::ask;
use crate::args::{Connect, Direct, DirectCommand, DirectSetting};
use crate::context::Context;
use crate::exit::{Exit, Failure};
use crate::lines::direct_link_line;
use crate::output::{Output, Style};
use crate::system::stop_signal;
use crate::text;

/// The time that a command's own node gets to withdraw its request before it stops.
const WITHDRAWAL_TIME: Duration = Duration::from_secs(3);

pub(crate) async fn run(context: &Context, command: DirectCommand) -> Result<(), Failure> {
    let out = context.out;
    match command {
        DirectCommand::Connect(args) => {
            context.with_node(Reach::Network, async |node| connect(node, out, args).await).await
        }
        DirectCommand::Disconnect { who } => {
            let work = async |node: &Session| request(node, Request::Disconnect { who }).await;
            show(out, &context.with_node(Reach::Profile, work).await?)
        }
        DirectCommand::Direct(args) => {
            context.with_node(Reach::Profile, async |node| direct(node, out, args).await).await
        }
    }
}

/// Returns a clause for the error about a stalled file, if a direct link could help that file.
pub(super) async fn remedy_clause(session: &Session, who: &str, file: &FileLine) -> Option<String> {
    if !files::may_need_link(file) {
        return None;
    }
    // An older node has no direct links, and the error is complete without the clause.
    let link = request(session, Request::DirectLink { who: who.to_owned() }).await.ok()?;
    words::remedy(&link).map(|remedy| format!("; {remedy}"))
}

async fn direct(session: &Session, out: Output, args: Direct) -> Result<(), Failure> {
    let links = match (args.who, args.setting) {
        (None, _) => session.direct_links().await?,
        (Some(who), None) => vec![request(session, Request::DirectLink { who }).await?],
        (Some(who), Some(setting)) => {
            let consent = match setting {
                DirectSetting::Never => DirectConsent::Never,
                DirectSetting::Ask => DirectConsent::Ask,
                DirectSetting::Always => DirectConsent::Always,
            };
            let link = request(session, Request::SetDirectConsent { who, consent }).await?;
            if consent == DirectConsent::Always && !out.is_json() {
                let exposure = words::exposure(&link.name);
                out.line(&format!("Whenever they ask, or a large file is pending, {exposure}"))?;
                out.line(
                    "After `tortalk disconnect`, you are asked again until you connect, change \
                     this setting or restart torTalk.",
                )?;
            }
            vec![link]
        }
    };
    if out.is_json() {
        return links.iter().try_for_each(|link| out.object(link));
    }
    if links.is_empty() {
        return out.line("No contacts");
    }
    links.iter().try_for_each(|link| {
        let name = out.paint(Style::Strong, &text::one_line(&link.name));
        out.line(&format!("{name} ({}): {}", words::consent(link.consent), words::state(link)))
    })
}

async fn connect(session: &Session, out: Output, args: Connect) -> Result<(), Failure> {
    let link = request(session, Request::DirectLink { who: args.who }).await?;
    let needs_consent = link.consent == DirectConsent::Ask && !args.yes;
    match link.state {
        DirectState::Unavailable => return Err(failure(Exit::Environment, &link)),
        // Without `--yes` nothing is requested, since the link could close in between.
        DirectState::Up | DirectState::Linked => return show(out, &link),
        _ if needs_consent => confirm_exposure(out, &link.name)?,
        _ => {}
    }
    let mut events = session.events().await?;
    let mut link = request(session, Request::Connect { who: link.identity }).await?;
    let deadline = Instant::now() + Duration::from_secs(args.wait.into());
    let mut stop = pin!(async {
        stop_signal()?.await;
        Ok::<_, Failure>(())
    });
    while matches!(link.state, DirectState::Waiting | DirectState::Connecting) {
        if args.wait == 0 && session.is_running() {
            return show(out, &link);
        }
        if !out.is_json() {
            out.line(&direct_link_line(out, &link))?;
        }
        let next = timeout_at(deadline, next_state(session, &mut events, &link));
        let failure = tokio::select! {
            changed = next => match changed {
                Ok(changed) => {
                    link = changed?;
                    continue;
                }
                Err(_) => timed_out(session, &link, args.wait).await,
            },
            stopped = &mut stop, if !session.is_running() => {
                stopped?;
                Failure::environment("interrupted: no direct link was opened")
            }
        };
        if !session.is_running() {
            let _left_to_expire = timeout(WITHDRAWAL_TIME, withdraw(session, events, link)).await;
        }
        return Err(failure);
    }
    if !matches!(link.state, DirectState::Up | DirectState::Linked) {
        return Err(failure(Exit::Environment, &link));
    }
    show(out, &link)?;
    if session.is_running() { Ok(()) } else { keep_running(session, out, events, link).await }
}

/// Takes the request off the contact's screen, because no node would be left to answer them.
async fn withdraw(
    session: &Session,
    mut events: EventStream,
    link: DirectLink,
) -> Result<(), Failure> {
    let mut link = request(session, Request::Disconnect { who: link.identity }).await?;
    while link.withdrawing && events.next().await.is_some() {
        link = request(session, Request::DirectLink { who: link.identity }).await?;
    }
    Ok(())
}

/// Keeps this command's own node, and with it the link, until the link closes or the user stops.
async fn keep_running(
    session: &Session,
    out: Output,
    mut events: EventStream,
    link: DirectLink,
) -> Result<(), Failure> {
    let stop = stop_signal()?;
    if !out.is_json() {
        out.line("Leave this running. Ctrl-C closes the link.")?;
    }
    tokio::select! {
        _ = stop => Ok(()),
        changed = next_state(session, &mut events, &link) => show(out, &changed?),
    }
}

/// Waits until the contact's state differs from that in `link`.
async fn next_state(
    session: &Session,
    events: &mut EventStream,
    link: &DirectLink,
) -> Result<DirectLink, Failure> {
    loop {
        match events.next().await.map(|line| line.event) {
            None | Some(NodeEvent::Stopped) => {
                return Err(Failure::environment("torTalk has stopped"));
            }
            // A queued event can be older than the response that gave `link`.
            Some(NodeEvent::DirectLink { .. } | NodeEvent::Missed { .. }) => {}
            Some(_) => continue,
        }
        let now = request(session, Request::DirectLink { who: link.identity.clone() }).await?;
        if now.state != link.state {
            return Ok(now);
        }
    }
}

fn confirm_exposure(out: Output, name: &str) -> Result<(), Failure> {
    let exposure = words::exposure(name);
    match ask(out, &format!("{exposure} Connect? [y/N] "))?.as_deref() {
        Some("y" | "yes") => Ok(()),
        Some(_) => {
            out.line("No direct link was requested")?;
            Err(Failure::quiet(Exit::Done))
        }
        None => Err(Failure::new(Exit::Usage, format!("{exposure} Add --yes to agree"))),
    }
}

async fn timed_out(session: &Session, link: &DirectLink, wait: u32) -> Failure {
    let is_cut_off = matches!(
        session.request(Request::Status).await,
        Ok(Response::Status(status)) if status.relays.iter().all(|own| own.state != RelayState::Up)
    );
    let cause = match link.state {
        _ if is_cut_off => "none of your relays is reachable",
        DirectState::Waiting => "they are offline, have Safety on or have not agreed",
        _ => "the attempt has not finished",
    };
    let sequel = if session.is_running() {
        let who = words::argument(link);
        format!("torTalk keeps waiting, and `tortalk disconnect {who}` withdraws your consent")
    } else {
        "try again, or keep `tortalk run` going".to_owned()
    };
    let name = &link.name;
    let line = format!("no direct link to {name} after {wait} s ({cause}): {sequel}");
    Failure::new(Exit::NotDelivered, line)
}

fn failure(exit: Exit, link: &DirectLink) -> Failure {
    Failure::new(exit, format!("{}: {}", link.name, words::state(link)))
}

async fn request(session: &Session, request: Request) -> Result<DirectLink, Failure> {
    match session.request(request).await? {
        Response::DirectLink { link } => Ok(link),
        _ => Err(Failure::unexpected_response()),
    }
}

fn show(out: Output, link: &DirectLink) -> Result<(), Failure> {
    if out.is_json() { out.object(link) } else { out.line(&direct_link_line(out, link)) }
}
