//! Sends a contact request to a user who may not have been discovered yet.

use std::time::Duration;

use tokio::time::{Instant, timeout_at};
use tortalk_client::session::{EventStream, Reach, Session, SessionError};
use tortalk_node::control::client::ClientError;
use tortalk_node::control::event::NodeEvent;
use tortalk_node::control::protocol::{ContactLine, DeliveryState, ErrorKind, Request, Response};

use crate::args::Add;
use crate::context::{Context, Found};
use crate::exit::Failure;
use crate::near::{SEEN_WITHIN, is_number, once_near};

/// Time to wait for the request's delivery before a node started for it exits.
const ASKED_WITHIN: Duration = Duration::from_secs(3);

/// The delivery status of a contact request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Asked {
    /// The recipient has it, or has already accepted us.
    Done,
    /// It is stored at a relay.
    AtRelay,
    /// A running node will deliver it.
    Soon,
    /// It waits until a node runs.
    Later,
}

/// Adds a contact. One given by digits must be nearby, and is searched for.
pub(super) async fn add(context: &Context, add: &Add) -> Result<(ContactLine, Asked), Failure> {
    let added = context.with_network_if_needed(async |session, reach| {
        // Subscribe first, so that no event is missed.
        let mut events = session.events().await?;
        let within = if reach == Reach::Network { SEEN_WITHIN } else { Duration::ZERO };
        let asking = once_near(&add.address, within, is_unknown, || ask(session, add));
        let contact = match asking.await {
            Err(error) if is_number(&add.address) && is_unknown(&error) => {
                return Ok(Found::Little(Err(error.into())));
            }
            contact => contact?,
        };
        let asked = if contact.has_card {
            Asked::Done
        } else if session.is_running() {
            Asked::Soon
        } else if reach == Reach::Network {
            answer(&mut events, &contact).await
        } else {
            Asked::Later
        };
        Ok(Found::Enough(Ok((contact, asked))))
    });
    added.await?
}

fn is_unknown(error: &SessionError) -> bool {
    error.kind() == Some(ErrorKind::UnknownWho)
}

async fn ask(session: &Session, add: &Add) -> Result<ContactLine, SessionError> {
    let Add { address, name, text } = add.clone();
    match session.request(Request::Add { address, name, text }).await? {
        Response::Contact { contact } => Ok(contact),
        _ => Err(ClientError::Answer.into()),
    }
}

/// Waits briefly for the contact request to be delivered.
async fn answer(events: &mut EventStream, contact: &ContactLine) -> Asked {
    let until = Instant::now() + ASKED_WITHIN;
    let mut asked = Asked::Later;
    while asked != Asked::Done {
        let Ok(Some(line)) = timeout_at(until, events.next()).await else { break };
        asked = told(&line.event, &contact.identity).unwrap_or(asked);
    }
    asked
}

/// Returns the request status that an event implies, if any.
fn told(event: &NodeEvent, to: &str) -> Option<Asked> {
    match event {
        NodeEvent::State { identity, state, .. } if identity == to => {
            match DeliveryState::parse(state) {
                DeliveryState::Queued | DeliveryState::WaitingForKey => None,
                DeliveryState::AtRelay => Some(Asked::AtRelay),
                _ => Some(Asked::Done),
            }
        }
        NodeEvent::Contact { contact } if contact.identity == to && contact.has_card => {
            Some(Asked::Done)
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn who_has_not_fetched_the_question_has_not_been_asked() {
        for (state, expected) in [
            ("queued", None),
            ("at relay", Some(Asked::AtRelay)),
            ("handed", Some(Asked::Done)),
            ("delivered", Some(Asked::Done)),
        ] {
            let [message_id, identity, name] = ["1", "b0b", "Bob"].map(str::to_owned);
            let event =
                NodeEvent::State { message_id, identity, name, state: state.into(), peers: None };
            assert_eq!(told(&event, "b0b"), expected, "{state}");
            assert_eq!(told(&event, "ca401"), None);
        }
    }
}
