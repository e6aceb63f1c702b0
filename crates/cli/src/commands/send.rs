//! `tortalk send`

use std::path::Path;
use std::time::Duration;

use serde_json::json;
use tokio::time::{Instant, timeout_at};
use tortalk_client::session::{EventStream, Reach, Session, SessionError};
use tortalk_client::strings;
use tortalk_node::control::event::NodeEvent;
use tortalk_node::control::protocol::{DeliveryState, MessageLine, Queued, Request, Response};

use super::read_text;
use crate::args::Send;
use crate::context::Context;
use crate::exit::{Exit, Failure};
use crate::lines::{retry_hint, style_of};

pub(crate) async fn send(context: &Context, args: Send) -> Result<(), Failure> {
    let text = match &args.text[..] {
        [one] if one == "-" => {
            let mut text = read_text(Path::new("-"))?;
            // The final newline belongs to the file, not to the message.
            if let Some(rest) = text.strip_suffix('\n') {
                text.truncate(rest.strip_suffix('\r').unwrap_or(rest).len());
            }
            text
        }
        words => words.join(" "),
    };
    let reach = if args.wait == 0 { Reach::Profile } else { Reach::Network };
    let out = context.out;
    let (sent, said, kept, running) = context
        .with_node(reach, async |session| {
            // Subscribe first, so that no state change is missed.
            let mut events = session.events().await?;
            let request = Request::Send { to: args.who.clone(), text };
            let Response::Queued(Queued { message_id, state }) = session.request(request).await?
            else {
                return Err(Failure::unexpected_response());
            };
            let mut sent = Sent { message_id, state, peers: None };
            if args.wait > 0 {
                let until = Instant::now() + Duration::from_secs(args.wait);
                wait_for_final_state(session, &mut events, &mut sent, until).await?;
            }
            // JSON output uses the node's state name.
            let said =
                if out.is_json() { sent.state.clone() } else { sent.describe(session).await? };
            let kept = if args.wait > 0 && !sent.delivery_state().is_delivered() {
                session.safety().await?.and_then(|safety| strings::safety::warning(&safety))
            } else {
                None
            };
            Ok((sent, said, kept, session.is_running()))
        })
        .await?;

    let delivered = sent.delivery_state().is_delivered();
    if out.is_json() {
        let mut line = json!({ "message_id": sent.message_id, "state": sent.state });
        if let Some(peers) = sent.peers {
            line["peers"] = peers.into();
        }
        out.object(&line)?;
    } else if delivered || args.wait == 0 {
        out.line(&out.paint(style_of(sent.delivery_state()), &said))?;
    }
    if delivered || args.wait == 0 {
        return Ok(());
    }
    let line = if sent.delivery_state().is_final() {
        format!("{said}: send it again if needed")
    } else {
        // req: TOR-53
        let kept = kept.map(|kept| format!("; {kept}")).unwrap_or_default();
        format!("not delivered within {} s ({said}): {}{kept}", args.wait, retry_hint(running))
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

    /// Describes the delivery state for humans, including the carriers' names.
    async fn describe(&mut self, session: &Session) -> Result<String, Failure> {
        let message = self.refresh(session).await?;
        let name = &message.name;
        let said = strings::state_of(&message, name).to_string();
        if self.delivery_state() != DeliveryState::WaitingForKey {
            return Ok(said);
        }
        let request = Request::Contact { who: message.identity.clone() };
        let Response::Contact { contact } = session.request(request).await? else {
            return Err(Failure::unexpected_response());
        };
        let why = if contact.has_card { "" } else { ", who has not accepted you yet" };
        Ok(format!("{said}{why}"))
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
            NodeEvent::Missed { .. } => {
                sent.refresh(session).await?;
            }
            _ => {}
        }
    }
    Ok(())
}

fn has_ended() -> Failure {
    let line = "torTalk has stopped and the message is still queued: send it with `tortalk run`";
    Failure::new(Exit::NotDelivered, line)
}
