//! `tortalk send` and `tortalk forward`

mod files;
mod transfers;

use std::time::Duration;

use serde_json::json;
use tokio::time::{Instant, timeout_at};
use tortalk_client::files::message_has_location;
use tortalk_client::session::{EventStream, Reach, Session, SessionError};
use tortalk_client::strings;
use tortalk_media::Worker;
use tortalk_node::control::event::NodeEvent;
use tortalk_node::control::protocol::{
    ActionSupport, ChatDelay, DeliveryState, ErrorKind, MessageLine, NOTE_TO_SELF, Queued, Request,
    RequestError, Response,
};

use super::text_argument;
use crate::args::{Forward, Send};
use crate::context::Context;
use crate::exit::{Exit, Failure};
use crate::lines::{message_state_label, retry_hint, style_of};
use crate::output::{Output, Style, warn};
use crate::{items, notices, text};

pub(crate) async fn send(context: &Context, args: Send) -> Result<(), Failure> {
    if !args.attach.files.is_empty() || !args.attach.folders.is_empty() {
        return files::send(context, args).await;
    }
    let text = text_argument(&args.text)?;
    let queue = async |session: &Session| -> Result<_, Failure> {
        crate::groups::catch_up(session, &args.who, args.wait.seconds).await?;
        crate::groups::state_facts(session, context.out, &args.who).await?;
        let Some(id) = &args.reply_to else {
            return Ok((
                session.request(Request::Send { to: args.who.clone(), text }).await?,
                None,
            ));
        };
        let conversation = items::conversation(session, &args.who).await?;
        let target = items::item(session, id).await?.message;
        if target.identity != conversation.identity {
            let line = format!(
                "that message is in the conversation “{}”, not “{}”: check the id",
                target.name, conversation.name
            );
            return Err(RequestError::new(ErrorKind::NotAllowed, line).into());
        }
        let reason = match conversation.actions {
            ActionSupport::OldVersion => Some("uses an older version of torTalk"),
            ActionSupport::NotAccepted => Some("has not accepted you yet"),
            _ => None,
        };
        Ok((session.request(Request::Reply { id: target.message_id, text }).await?, reason))
    };
    let (out, wait) = (context.out, args.wait.seconds);
    let work = async |session: &Session| report(session, out, wait, queue(session).await?).await;
    context.with_node(reach_for(&args.who, wait), work).await
}

pub(crate) async fn forward(context: &Context, args: Forward) -> Result<(), Failure> {
    let (out, wait) = (context.out, args.wait.seconds);
    let work = async |session: &Session| {
        crate::groups::catch_up(session, &args.who, wait).await?;
        crate::groups::state_facts(session, out, &args.who).await?;
        let sources = to_forward(session, &args).await?;
        for source in &sources {
            if let Some(file) = source.file.as_ref().filter(|file| file.readable) {
                let id = &source.message.message_id;
                let found = message_has_location(session, &Worker::new(), id).await;
                files::location_warning(&format!("“{}”", file.name), &found)
                    .inspect(|line| warn(line));
            }
        }
        let mut queued = Vec::new();
        for source in &sources {
            let (id, to) = (source.message.message_id.clone(), args.who.clone());
            let response = items::request(session, Request::Forward { id, to }).await?;
            // The copy shows the text, so the original counts as read.
            items::start_timer(session, source).await?;
            match response {
                Response::Queued(one) if source.file.is_some() => {
                    queued.push(transfers::Transfer::new(one.message_id, None));
                }
                response => return report(session, out, wait, (response, None)).await,
            }
        }
        let conversation = items::conversation(session, &args.who).await?;
        transfers::follow(session, out, &conversation, queued, wait).await
    };
    context.with_node(reach_for(&args.who, wait), work).await
}

async fn to_forward(
    session: &Session,
    args: &Forward,
) -> Result<Vec<tortalk_node::control::protocol::TimelineItem>, Failure> {
    if !args.album {
        return Ok(vec![items::item(session, &args.id).await?]);
    }
    match items::request(session, Request::Album { id: args.id.clone() }).await? {
        Response::Timeline { items } => Ok(items),
        _ => Err(Failure::unexpected_response()),
    }
}

fn reach_for(who: &str, wait: u64) -> Reach {
    if wait == 0 || who.trim().eq_ignore_ascii_case(NOTE_TO_SELF) {
        Reach::Profile
    } else {
        Reach::Network
    }
}

/// Waits for the delivery of a queued text and reports its state. `plain_text` is the reason that
/// a reply goes as a plain text.
async fn report(
    session: &Session,
    out: Output,
    wait: u64,
    (response, plain_text): (Response, Option<&str>),
) -> Result<(), Failure> {
    let Response::Queued(Queued { message_id, state }) = response else {
        return Err(Failure::unexpected_response());
    };
    if let Ok(item) = items::item(session, &message_id).await
        && item.author.is_some()
    {
        return crate::groups::report_text(session, out, item, wait).await;
    }
    let mut sent = Sent { message_id, state, peers: None };
    if wait > 0 {
        let until = Instant::now() + Duration::from_secs(wait);
        // Subscribe first, so that no state change is missed.
        let mut events = session.events().await.map_err(|_| has_ended())?;
        sent.refresh(session).await?;
        wait_for_final_state(session, &mut events, &mut sent, until).await?;
    }
    let message = sent.refresh(session).await?;
    let recipient = Recipient::of(session, &message).await;
    // JSON output uses the node's state name.
    let said = if out.is_json() { sent.state.clone() } else { recipient.describe(&message) };
    let kept = if wait > 0 && !sent.delivery_state().is_delivered() {
        session.safety().await?.and_then(|safety| strings::safety::warning(&safety))
    } else {
        None
    };
    let running = session.is_running();

    let state = sent.delivery_state();
    let delivered = state.is_delivered() || state == DeliveryState::Saved;
    let mut delays = recipient.delays.clone();
    // Without a wait, no route has been looked for.
    let is_known = |it: &ChatDelay| it.problem.is_some() || notices::waits_for_main(&it.notice);
    delays.retain(|delay| !delivered && (wait > 0 || is_known(delay)));
    recipient.warn(out)?;
    if let Some(reason) = plain_text.filter(|_| !out.is_json()) {
        let name = text::one_line(&recipient.name);
        let line = format!("{name} {reason}, so this goes as a plain text, without the quote");
        out.line(&out.paint(Style::Waiting, &line))?;
    }
    if out.is_json() {
        let mut line = json!({ "message_id": sent.message_id, "state": sent.state });
        if let Some(peers) = sent.peers {
            line["peers"] = peers.into();
        }
        if let Some(before) = recipient.identity_before {
            line["identity_before"] = before.into();
        }
        if let Some(problem) = delays.iter().find_map(|delay| delay.problem) {
            line["problem"] = json!(problem);
        }
        if !delays.is_empty() {
            line["delays"] = json!(delays);
        }
        if plain_text.is_some() {
            line["plain_text"] = true.into();
        }
        out.object(&line)?;
    } else if delivered || wait == 0 {
        out.line(&out.paint(style_of(sent.delivery_state()), &said))?;
        for delay in &delays {
            out.line(&out.paint(Style::Waiting, &notices::line(&delay.notice)))?;
        }
    }
    if delivered || wait == 0 {
        return Ok(());
    }
    let remedy = notices::clauses(&delays);
    let line = if sent.delivery_state().is_final() {
        format!("{said}: send it again if needed{remedy}")
    } else {
        // req: TOR-53
        let kept = kept.map(|kept| format!("; {kept}")).unwrap_or_default();
        format!("not delivered within {} s ({said}): {}{kept}{remedy}", wait, retry_hint(running))
    };
    let mut failure = Failure::new(Exit::NotDelivered, line);
    if out.is_json() {
        // The state has already been written to stdout.
        failure.kind = "not_delivered".to_owned();
    }
    Err(failure)
}

/// The known state of a sent message.
struct Sent {
    message_id: String,
    state: String,
    peers: Option<u32>,
}

impl Sent {
    fn delivery_state(&self) -> DeliveryState {
        DeliveryState::parse(&self.state)
    }

    /// Refreshes the state from the node.
    async fn refresh(&mut self, session: &Session) -> Result<MessageLine, Failure> {
        let request = Request::Message { id: self.message_id.clone() };
        let message = match session.request(request).await {
            Ok(Response::Message { message }) => *message,
            Ok(_) => return Err(Failure::unexpected_response()),
            Err(SessionError::Client(_)) => return Err(has_ended()),
            Err(error) => return Err(error.into()),
        };
        self.state = message.state.clone().unwrap_or_default();
        self.peers = message.peers;
        Ok(message)
    }
}

/// The state of a message's recipient after sending.
struct Recipient {
    name: String,
    has_card: bool,
    /// Their previous identity, until the new one is verified.
    identity_before: Option<String>,
    /// True if a second identity has used their recovery code, until they are next verified.
    is_claimed: bool,
    delays: Vec<ChatDelay>,
    protection_notice: Option<String>,
}

impl Recipient {
    async fn of(session: &Session, message: &MessageLine) -> Self {
        let request = Request::Contact { who: message.identity.clone() };
        let (has_card, identity_before) = match session.request(request).await {
            Ok(Response::Contact { contact }) => (contact.has_card, contact.identity_before),
            // They were removed in the meantime, which the message's state shows.
            _ => (true, None),
        };
        let claimed = session.claimed_contacts().await.unwrap_or_default();
        let is_claimed = claimed.iter().any(|contact| contact.identity == message.identity);
        Self {
            name: message.name.clone(),
            has_card,
            identity_before,
            is_claimed,
            delays: notices::delays(session, &message.identity).await,
            protection_notice: notices::about_protection(session, message).await,
        }
    }

    /// Prints the warnings about their key.
    fn warn(&self, out: Output) -> Result<(), Failure> {
        if self.identity_before.is_some() && !out.is_json() {
            out.line(&out.paint(Style::Waiting, &strings::contacts::key_changed(&self.name)))?;
        }
        if self.is_claimed && !out.is_json() {
            out.line(&out.paint(Style::Bad, &strings::contacts::claimed(&self.name)))?;
        }
        if let Some(notice) = self.protection_notice.as_ref().filter(|_| !out.is_json()) {
            out.line(&out.paint(Style::Waiting, &text::one_line(notice)))?;
        }
        Ok(())
    }

    /// Describes the delivery state for humans, including the carriers' names.
    fn describe(&self, message: &MessageLine) -> String {
        let said = message_state_label(message);
        let waits = message.state.as_deref().map(DeliveryState::parse)
            == Some(DeliveryState::WaitingForKey);
        let why = if waits && !self.has_card { ", whose acceptance has not arrived" } else { "" };
        format!("{said}{why}")
    }
}

/// Waits until a message is delivered or reaches another final state.
async fn wait_for_final_state(
    session: &Session,
    events: &mut EventStream,
    sent: &mut Sent,
    until: Instant,
) -> Result<(), Failure> {
    while !sent.delivery_state().is_final() {
        let Ok(event) = timeout_at(until, events.next()).await else { return Ok(()) };
        match event.ok_or_else(has_ended)?.event {
            NodeEvent::State { message_id, state, peers, .. } if message_id == sent.message_id => {
                (sent.state, sent.peers) = (state, peers);
            }
            NodeEvent::Missed { .. }
            | NodeEvent::MessageDeleted { .. }
            | NodeEvent::ConversationCleared { .. } => {
                sent.refresh(session).await?;
            }
            _ => {}
        }
    }
    Ok(())
}

pub(super) fn has_ended() -> Failure {
    let line = "torTalk has stopped and the message is still queued: send it with `tortalk run`";
    Failure::new(Exit::NotDelivered, line)
}
