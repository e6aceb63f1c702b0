//! `tortalk relays`

use std::cell::Cell;
use std::time::Duration;

use serde_json::json;
use tortalk_client::session::{Reach, Session};
use tortalk_client::strings;
use tortalk_client::views::english;
use tortalk_node::control::protocol::{
    GroupRelay, RelayLine, RelayOperator, RelayState, Request, Response, Text,
};
use tortalk_node::{RelayUrl, Scheme};

use super::address;
use crate::args::Relays;
use crate::context::{Attempt, Context};
use crate::exit::Failure;
use crate::output::{Output, Style, warn};
use crate::text;

/// Time to retry an unreachable relay, which may have only just been started.
const STARTUP_GRACE: Duration = Duration::from_secs(3);

const LAST_RELAY: &str = "That was your last relay: people who are far away now reach you only \
                          through mutual contacts, or while both are online with `tortalk tor on`.";

pub(crate) async fn relays(context: &Context, command: Option<Relays>) -> Result<(), Failure> {
    match command.unwrap_or(Relays::List) {
        Relays::List => list(context).await,
        Relays::Add { url, insecure } => {
            add(context, RelayUrl::with_default_scheme(&url), insecure).await
        }
        Relays::Retry => {
            let retry = async |session: &Session| {
                session.request(Request::TryAgain).await?;
                Ok(session.is_running())
            };
            match (context.with_node(Reach::Profile, retry).await?, context.out) {
                (_, out) if out.is_json() => out.object(&json!({})),
                (true, out) => out.line("Trying again. `tortalk status` shows the result."),
                (false, out) => out.line("Nothing is being retried: start `tortalk run`."),
            }
        }
        Relays::Keep { url } => {
            let keep =
                async |session: &Session| Ok(session.request(Request::KeepRelay { url }).await?);
            context.with_node(Reach::Profile, keep).await?;
            let out = context.out;
            if out.is_json() {
                return out.object(&json!({}));
            }
            out.line(&format!("It is your relay. {}", english(&Text::new("view-keep-relay-means"))))
        }
        Relays::Remove { url } => {
            let remove = async |session: &Session| {
                session.request(Request::RemoveRelay { url }).await?;
                Ok(session.routes().await?)
            };
            let left = context.with_node(Reach::Profile, remove).await?;
            let out = context.out;
            if out.is_json() {
                return out.object(&json!({}));
            }
            out.line("Relay removed. Messages still stored there will not be fetched.")?;
            if left.is_some_and(|left| !left.has_relay) {
                out.line(LAST_RELAY)?;
            }
            Ok(())
        }
    }
}

/// Lists the user's relays, with their status if a node is running.
async fn list(context: &Context) -> Result<(), Failure> {
    let asked = context.with_node(Reach::Profile, async |session| {
        let status = session.request(Request::Status).await?;
        Ok((status, operators(session).await, group_relays(session).await?, session.is_running()))
    });
    let (Response::Status(status), operators, borrowed, running) = asked.await? else {
        return Err(Failure::unexpected_response());
    };
    let out = context.out;
    if out.is_json() {
        status.relays.iter().try_for_each(|relay| out.object(relay))?;
        return borrowed.iter().try_for_each(|one| {
            let mut line = json!(one.relay);
            line["groups"] = json!(one.groups);
            out.object(&line)
        });
    }
    for GroupRelay { relay, groups, can_keep, .. } in &borrowed {
        let (url, groups) = (text::one_line(&relay.url), text::one_line(&groups.join(", ")));
        let state = if running { relay_status(out, relay) } else { String::new() };
        out.line(format!("{url} (only for {groups}) {state}").trim_end())?;
        if *can_keep {
            out.line(&format!("  `tortalk relays keep {url}` makes it yours, for all contacts"))?;
        }
    }
    if status.relays.is_empty() && !borrowed.is_empty() {
        return out.line("You have no relay of your own.");
    }
    if status.relays.is_empty() {
        return out
            .line("No relays yet. Add one with `tortalk relays add https://relay.example:8443`.");
    }
    for relay in &status.relays {
        let url = text::one_line(&relay.url);
        out.line(&if running { format!("{url} {}", relay_status(out, relay)) } else { url })?;
        let operator = operators.iter().find(|operator| operator.url == relay.url);
        print_operator(out, operator, (!relay.adopted).then_some(&relay.url))?;
    }
    if running {
        return Ok(());
    }
    let line = "Relay status is available only while torTalk is running: `tortalk run`";
    out.line(&out.paint(Style::Faint, line))
}

/// Returns the relays that serve only groups.
pub(super) async fn group_relays(session: &Session) -> Result<Vec<GroupRelay>, Failure> {
    Ok(session.routes().await?.map(|routes| routes.group_relays).unwrap_or_default())
}

/// Returns the details of the relays' operators. A released node does not know the request.
async fn operators(session: &Session) -> Vec<RelayOperator> {
    match session.request(Request::RelayOperators).await {
        Ok(Response::RelayOperators { operators }) => operators,
        _ => Vec::new(),
    }
}

/// `configured` is the relay's URL, unless it is adopted.
fn print_operator(
    out: Output,
    operator: Option<&RelayOperator>,
    configured: Option<&str>,
) -> Result<(), Failure> {
    let Some(RelayOperator { contact, terms, moved_to, .. }) = operator else { return Ok(()) };
    for (label, value) in [("operator", contact), ("terms", terms)] {
        if let Some(value) = value {
            out.line(&format!("  {label}: {}", text::one_line(value)))?;
        }
    }
    let Some(new) = moved_to else { return Ok(()) };
    let line = text::one_line(&strings::relay_moved(new, configured));
    out.line(&format!("  {}", out.paint(Style::Waiting, &line)))
}

/// Formats a relay's status, for display after its URL.
pub(super) fn relay_status(out: Output, relay: &RelayLine) -> String {
    let style = match relay.state {
        RelayState::Up => Style::Good,
        RelayState::Connecting => Style::Waiting,
        _ => Style::Bad,
    };
    let words = strings::relay(relay.state, relay.reason);
    let whose = if relay.adopted { "(from an invite or a link) " } else { "" };
    out.paint(style, &format!("{whose}{words}"))
}

/// Adds the relay and waits until the invite can name it.
async fn add(context: &Context, url: String, insecure: bool) -> Result<(), Failure> {
    let is_added = Cell::new(false);
    let parsed = RelayUrl::split_invite_code(&url).0.parse::<RelayUrl>().ok();
    let asked = context.with_network_if_needed(async |session, reach| {
        if !is_added.replace(true) {
            let request = Request::AddRelay { url: url.clone(), insecure };
            session.request(request).await?;
        }
        let own = address::wait_for_invite(session, reach, STARTUP_GRACE).await?;
        let mut unfinished = None;
        if let Some(url) = &parsed {
            let named = (&own.address, url);
            unfinished =
                address::wait_for_contact_mailbox(session, reach, named, STARTUP_GRACE).await?;
        }
        let operators = operators(session).await;
        Ok(if own.address.lacks.is_empty() && unfinished.is_none() {
            Attempt::Complete((own, unfinished, operators))
        } else {
            Attempt::Partial((own, unfinished, operators))
        })
    });
    let is_plain = parsed
        .as_ref()
        .is_some_and(|url| url.scheme == Scheme::Http && !url.is_loopback_or_onion());
    let (own, unfinished, operators) = asked.await.map_err(|failure| {
        if failure.kind != "bad_setting" || !is_plain || insecure {
            return failure;
        }
        // The node's message names a line of settings.toml that was never written.
        let line = "the connection to this relay is not encrypted: use https://, or allow it with \
                    --insecure";
        Failure { line: line.to_owned(), ..failure }
    })?;
    own.warn();
    if let Some(RelayLine { url, state, reason, .. }) = &unfinished {
        let words = match state {
            RelayState::Up => "has not answered yet".to_owned(),
            _ => strings::relay(*state, *reason),
        };
        warn(&format!("relay {url} {words}; until then it stores no messages from your contacts"));
    }
    let out = context.out;
    if out.is_json() {
        return out.object(&own.address);
    }
    if parsed.as_ref().is_some_and(RelayUrl::is_onion) {
        out.line("This is an onion relay, so torTalk uses Tor for as long as you keep it.")?;
    }
    let is_named =
        parsed.as_ref().is_some_and(|url| own.address.relays.contains(&url.at.to_string()));
    let url = parsed.map(|url| url.to_string()).unwrap_or_default();
    if let Some(operator) = operators.iter().find(|operator| operator.url == url) {
        out.line(&url)?;
        print_operator(out, Some(operator), Some(&url))?;
    }
    if !own.address.lacks.is_empty() || unfinished.is_some() {
        return out.line("Relay saved. torTalk will keep trying to connect whenever it runs.");
    }
    // The invite was complete without it, so nothing has waited for this relay.
    if !is_named {
        return out
            .line("Relay saved. It is not in your invite; `tortalk relays` shows its state.");
    }
    out.line("Relay added. It stores your messages while you are offline. Your invite is now:")?;
    out.line(&out.paint(Style::Strong, &own.address.address))
}
