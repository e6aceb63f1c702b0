//! `tortalk history`

use std::collections::BTreeSet;

use tortalk_client::session::{Reach, Session};
use tortalk_client::{strings, time_format};
use tortalk_node::control::protocol::{
    ALL_CHATS, ContentKind, DeliveryState, MessageLine, Request, Response, Text, TimelineItem,
};

use crate::context::Context;
use crate::exit::Failure;
use crate::items::{self, FlatItem, short_id};
use crate::lines::{carriers_of, fold, folds_with, message_lines};
use crate::output::{Output, Style};
use crate::{args, text};

/// Messages per response from the node.
const PAGE: usize = 500;

pub(crate) async fn history(context: &Context, args: args::History) -> Result<(), Failure> {
    let out = context.out;
    let (mut messages, contacts) = context
        .with_node(Reach::Profile, async |session| {
            let with = match &args.who {
                None if !out.is_json() && lists_all_chats(session, &args).await => {
                    Some(ALL_CHATS.to_owned())
                }
                who => who.clone(),
            };
            let mut messages: Vec<TimelineItem> = Vec::new();
            while messages.len() < args.limit {
                let before = messages.last().map(|item| item.message.row);
                let limit = PAGE.min(args.limit - messages.len());
                let request = Request::Timeline {
                    with: with.clone(),
                    before,
                    below: None,
                    after: None,
                    limit: Some(limit),
                    search: args.search.clone(),
                };
                let Response::Timeline { items: page } = items::request(session, request).await?
                else {
                    return Err(Failure::unexpected_response());
                };
                if page.is_empty() {
                    break;
                }
                messages.extend(page);
            }
            start_timers(session, &mut messages).await?;
            for TimelineItem { message, readers, protection, .. } in &mut messages {
                if args.steps
                    && message.state.is_some()
                    && let Ok(item) = items::item(session, &message.message_id).await
                {
                    (*readers, *protection) = (item.readers, item.protection);
                }
                let request = if args.steps && message.state.is_some() {
                    Some(Request::Message { id: message.message_id.clone() })
                } else {
                    carriers_of(message).filter(|_| !out.is_json())
                };
                // A message deleted in the meantime is shown as first fetched.
                if let Some(request) = request
                    && let Ok(Response::Message { message: whole }) = session.request(request).await
                {
                    (message.state, message.peers) = (whole.state, whole.peers);
                    message.evidence = whole.evidence;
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
    messages.reverse();
    // Search results are not adjacent in their chat.
    if !out.is_json() && !args.unfold && args.search.is_none() {
        messages = messages.chunk_by(folds_with).filter_map(fold).collect();
    }
    for item in &messages {
        let message = &item.message;
        if out.is_json() {
            out.object(&FlatItem::new(item))?;
            continue;
        }
        let (day, id) = (time_format::day_and_time(item.time()), short_id(&message.message_id));
        let mut margin = format!("{day}  {id}");
        // The user's own line names its chat already.
        let is_anonymous =
            item.author.is_some() && (!item.is_mine() || item.kind == ContentKind::Notice);
        if is_anonymous && args.who.as_deref().is_none_or(|who| who == ALL_CHATS) {
            margin += &format!("  [{}]", text::one_line(&message.name));
        }
        for line in message_lines(out, &margin, item) {
            out.line(&line)?;
        }
        let travels = message.delivery_state().is_some_and(|state| state != DeliveryState::Saved);
        for reader in &item.readers {
            out.line(&detail_line(out, &reader.label))?;
        }
        if args.steps && travels && item.author.is_none() && item.kind != ContentKind::Deleted {
            for line in step_lines(out, message, accepted.contains(&message.identity)) {
                out.line(&line)?;
            }
        }
        if let Some(protection) = &item.protection {
            out.line(&detail_line(out, &protection.label))?;
        }
    }
    for contact in contacts.iter().filter(|contact| contact.identity_before.is_some()) {
        if !out.is_json() && messages.iter().any(|item| item.message.identity == contact.identity) {
            out.line(&out.paint(Style::Waiting, &strings::contacts::key_changed(&contact.name)))?;
        }
    }
    Ok(())
}

/// Returns false for an older node, which can list only its private chats together.
async fn lists_all_chats(session: &Session, args: &args::History) -> bool {
    let (with, search) = (Some(ALL_CHATS.to_owned()), args.search.clone());
    let (before, below, after, limit) = (None, None, None, Some(0));
    session.request(Request::Timeline { with, before, below, after, limit, search }).await.is_ok()
}

/// Starts the timers of the disappearing messages that are about to be shown or quoted.
async fn start_timers(session: &Session, shown: &mut [TimelineItem]) -> Result<(), Failure> {
    for item in shown.iter_mut() {
        if let Some(started) = items::start_timer(session, item).await? {
            *item = started;
        }
    }
    let rows: BTreeSet<u64> = shown.iter().map(|item| item.message.row).collect();
    for quote in shown.iter().filter_map(|item| item.reply_to.as_ref()) {
        if quote.row.is_some_and(|row| !rows.contains(&row))
            && let Ok(target) = items::item(session, &quote.message_id).await
        {
            items::start_timer(session, &target).await?;
        }
    }
    Ok(())
}

fn detail_line(out: Output, label: &Text) -> String {
    let words = text::one_line(&tortalk_client::views::english(label));
    out.paint(Style::Faint, &format!("{:18}{words}", ""))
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
