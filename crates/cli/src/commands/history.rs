//! `tortalk history`

use std::collections::BTreeSet;

use tortalk_client::session::Reach;
use tortalk_client::{strings, time_format};
use tortalk_node::control::protocol::{MessageLine, Request, Response};

use crate::args;
use crate::context::Context;
use crate::exit::Failure;
use crate::lines::{carriers_of, message_lines};
use crate::output::{Output, Style};

/// Messages per response from the node.
const PAGE: usize = 500;

pub(crate) async fn history(context: &Context, args: args::History) -> Result<(), Failure> {
    let out = context.out;
    let (messages, contacts) = context
        .with_node(Reach::Profile, async |session| {
            let mut messages: Vec<MessageLine> = Vec::new();
            while messages.len() < args.limit {
                let before = messages.last().map(|message| message.row);
                let limit = PAGE.min(args.limit - messages.len());
                let request = Request::History {
                    with: args.who.clone(),
                    before,
                    below: None,
                    after: None,
                    limit: Some(limit),
                    search: args.search.clone(),
                };
                let Response::History { messages: page } = session.request(request).await? else {
                    return Err(Failure::unexpected_response());
                };
                if page.is_empty() {
                    break;
                }
                messages.extend(page);
            }
            for message in &mut messages {
                let request = if args.steps && message.state.is_some() {
                    Some(Request::Message { id: message.message_id.clone() })
                } else {
                    carriers_of(message).filter(|_| !out.is_json())
                };
                // A message deleted in the meantime is shown as first fetched.
                if let Some(request) = request
                    && let Ok(Response::Message { message: whole }) = session.request(request).await
                {
                    *message = *whole;
                }
            }
            let Response::Contacts { contacts } = session.request(Request::Contacts).await? else {
                return Err(Failure::unexpected_response());
            };
            Ok((messages, contacts))
        })
        .await?;
    let accepted: BTreeSet<_> = contacts
        .iter()
        .filter(|contact| contact.has_card)
        .map(|contact| &contact.identity)
        .collect();
    for message in messages.iter().rev() {
        if out.is_json() {
            out.object(message)?;
            continue;
        }
        let day = out.paint(Style::Faint, &time_format::day_and_time(message.sent_at));
        for line in message_lines(out, &day, time_format::day_and_time(0).len(), message) {
            out.line(&line)?;
        }
        if args.steps && message.state.is_some() {
            for line in step_lines(out, message, accepted.contains(&message.identity)) {
                out.line(&line)?;
            }
        }
    }
    for contact in contacts.iter().filter(|contact| contact.identity_before.is_some()) {
        if !out.is_json() && messages.iter().any(|message| message.identity == contact.identity) {
            out.line(&out.paint(Style::Waiting, &strings::contacts::key_changed(&contact.name)))?;
        }
    }
    Ok(())
}

/// Formats a message's delivery steps with their times, followed by the next step.
fn step_lines(out: Output, message: &MessageLine, accepted: bool) -> Vec<String> {
    let steps = strings::steps(message, &message.name, accepted);
    let line = |step: &strings::Step<'_>| {
        let time = step.at.map(time_format::day_and_time).unwrap_or_default();
        let line = format!("{:18}{time:<16}  {}", "", step.said);
        out.paint(Style::Faint, &line)
    };
    steps.iter().map(line).collect()
}
