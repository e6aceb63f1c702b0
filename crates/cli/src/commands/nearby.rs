//! `tortalk nearby`

use std::time::Duration;

use tortalk_client::session::Reach;
use tortalk_node::control::protocol::{NearbyLine, Request, Response};

use crate::args;
use crate::context::Context;
use crate::exit::Failure;
use crate::notices;
use crate::output::{Output, Style, warn};
use crate::text;

pub(crate) async fn nearby(context: &Context, args: &args::Nearby) -> Result<(), Failure> {
    let answer = context.with_node(Reach::Network, async |session| {
        if !session.is_running() {
            tokio::time::sleep(Duration::from_secs(args.wait)).await;
        }
        if session.routes().await?.is_some_and(|routes| routes.nearby_incomplete) {
            warn("this network is crowded, so some people may be missing: their invites work");
        }
        let Response::Nearby { people } = session.request(Request::Nearby).await? else {
            return Err(Failure::unexpected_response());
        };
        let mut lines = Vec::new();
        for person in &people {
            lines.push(person_line(context.out, person));
            if person.contact.is_none() {
                lines.extend(notices::about_stranger(context.out, session, &person.identity).await);
            }
        }
        Ok((people, lines))
    });
    let (people, lines) = answer.await?;
    let out = context.out;
    if out.is_json() {
        return people.iter().try_for_each(|person| out.object(person));
    }
    if people.is_empty() {
        out.line("No one is nearby")?;
        let line = "People appear here while they run torTalk on the same network. If someone is \
                    missing, run `tortalk doctor`.";
        return out.line(&out.paint(Style::Faint, line));
    }
    lines.iter().try_for_each(|line| out.line(line))?;
    let Some(stranger) = people.iter().find(|person| person.contact.is_none()) else {
        return Ok(());
    };
    let number = text::digits(&stranger.identity);
    let line = format!(
        "Send a contact request with `tortalk add {number}`, or chat with `tortalk chat {number}`"
    );
    out.line(&out.paint(Style::Faint, &line))
}

/// Formats a peer. A stranger's name is quoted, so that it never looks like a contact's.
fn person_line(out: Output, person: &NearbyLine) -> String {
    let identity = out.paint(Style::Faint, &text::digits(&person.identity));
    match (&person.contact, &person.own_name) {
        (Some(name), _) => {
            format!("{identity}  {}", out.paint(Style::Strong, &text::one_line(name)))
        }
        (None, own_name) => {
            let calls = match own_name {
                Some(name) => format!("stranger, using the name “{}”", text::one_line(name)),
                None => "stranger".to_owned(),
            };
            let wants = if person.wants_contact { ", has added you as a contact" } else { "" };
            format!("{identity}  {}", out.paint(Style::Waiting, &format!("{calls}{wants}")))
        }
    }
}
