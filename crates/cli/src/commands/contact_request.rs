//! Sends a contact request to a user who may not have been discovered yet.

use std::time::Duration;

use tokio::time::{Instant, timeout_at};
use tortalk_client::session::{EventStream, Reach, Session, SessionError};
use tortalk_node::control::client::ClientError;
use tortalk_node::control::event::NodeEvent;
use tortalk_node::control::protocol::{
    ChatDelay, ContactLine, DeliveryState, ErrorKind, NoRouteReason, Request, Response,
};

use crate::args::Add;
use crate::context::{Attempt, Context};
use crate::exit::Failure;
use crate::near::{DISCOVERY_TIMEOUT, is_number, retry_until_discovered};

/// Time to wait for the request's delivery before a node started for it exits.
const DELIVERY_TIMEOUT: Duration = Duration::from_secs(3);

/// The delivery status of a contact request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum RequestStatus {
    /// None is needed, because the recipient accepts us.
    Unnecessary,
    /// The recipient has it, or has accepted us since.
    Done,
    /// It is stored at a relay.
    AtRelay,
    /// A running node will deliver it.
    Soon,
    /// It waits until a node runs.
    Later,
    /// It is for a member of a group, and cannot go through the group.
    Obstructed,
}

/// The result of adding a contact.
pub(super) struct Added {
    pub(super) contact: ContactLine,
    pub(super) request: RequestStatus,
    /// The URLs of the invite's relays that the node has adopted.
    pub(super) adopted: Vec<String>,
    /// Why the request has no route, if the user can do something about it.
    pub(super) no_route: Option<ChatDelay>,
}

/// Adds a contact. One given by digits must be nearby, and is searched for.
pub(super) async fn add(context: &Context, add: &Add) -> Result<Added, Failure> {
    crate::linking_code::refuse(&add.address)?;
    let added = context.with_network_if_needed(async |session, reach| {
        // Subscribe first, so that no event is missed.
        let mut events = session.events().await?;
        let earlier = adopted_relays(session).await?;
        let within = if reach == Reach::Network { DISCOVERY_TIMEOUT } else { Duration::ZERO };
        let asking =
            retry_until_discovered(&add.address, within, is_unknown, || send_add(session, add));
        let contact = match asking.await {
            Err(error) if is_number(&add.address) && is_unknown(&error) => {
                return Ok(Attempt::Partial(Err(error.into())));
            }
            contact => contact?,
        };
        if session
            .no_route(&contact.identity)
            .await
            .is_some_and(|why| why.reason == NoRouteReason::NeedsTor)
        {
            super::tor::ask_once(session, context.out).await?;
        }
        let mut added = follow(session, reach, &mut events, contact).await?;
        added.adopted = adopted_relays(session).await?;
        added.adopted.retain(|url| !earlier.contains(url));
        Ok(Attempt::Complete(Ok(added)))
    });
    added.await?
}

/// Finds out what has become of the request to a contact who was just added.
pub(super) async fn follow(
    session: &Session,
    reach: Reach,
    events: &mut EventStream,
    contact: ContactLine,
) -> Result<Added, Failure> {
    let mut request = if contact.has_card && !has_pending_request(session, &contact).await? {
        RequestStatus::Unnecessary
    } else if session.is_running() {
        RequestStatus::Soon
    } else if reach == Reach::Network {
        wait_for_delivery(events, &contact).await
    } else {
        RequestStatus::Later
    };
    let concerns_member = |why: &ChatDelay| why.notice.text.id.starts_with("view-member-request-");
    let delays = crate::notices::delays(session, &contact.identity).await;
    let no_route = delays.into_iter().find(|why| {
        use NoRouteReason::{Invisible, InviteExpired, LocalInvite, NeedsTor};
        concerns_member(why)
            || matches!(why.reason, Some(LocalInvite | InviteExpired | NeedsTor | Invisible))
    });
    if no_route.as_ref().is_some_and(concerns_member) {
        request = RequestStatus::Obstructed;
    }
    Ok(Added { contact, request, adopted: Vec::new(), no_route })
}

async fn adopted_relays(session: &Session) -> Result<Vec<String>, Failure> {
    let Response::Status(status) = session.request(Request::Status).await? else {
        return Err(Failure::unexpected_response());
    };
    Ok(status.relays.into_iter().filter(|relay| relay.adopted).map(|relay| relay.url).collect())
}

/// Returns true if the recent messages to a contact include an unanswered request. The node sends
/// one to an existing contact too, unless a link shows that they still accept us.
async fn has_pending_request(session: &Session, contact: &ContactLine) -> Result<bool, Failure> {
    let with = Some(contact.identity.clone());
    let request = Request::History {
        with,
        before: None,
        below: None,
        after: None,
        limit: None,
        search: None,
    };
    let Response::History { messages } = session.request(request).await? else {
        return Err(Failure::unexpected_response());
    };
    let mut states = messages.iter().filter(|message| message.request).flat_map(|one| &one.state);
    Ok(states.any(|state| !DeliveryState::parse(state).is_final()))
}

fn is_unknown(error: &SessionError) -> bool {
    error.kind() == Some(ErrorKind::UnknownWho)
}

async fn send_add(session: &Session, add: &Add) -> Result<ContactLine, SessionError> {
    let Add { address, name, text } = add.clone();
    match session.request(Request::Add { address, name, text }).await? {
        Response::Contact { contact } => Ok(contact),
        _ => Err(ClientError::Answer.into()),
    }
}

/// Waits briefly for the contact request to be delivered.
async fn wait_for_delivery(events: &mut EventStream, contact: &ContactLine) -> RequestStatus {
    let until = Instant::now() + DELIVERY_TIMEOUT;
    let mut asked = RequestStatus::Later;
    while asked != RequestStatus::Done {
        let Ok(Some(line)) = timeout_at(until, events.next()).await else { break };
        asked = status_from_event(&line.event, &contact.identity).unwrap_or(asked);
    }
    asked
}

/// Returns the request status that an event implies, if any.
fn status_from_event(event: &NodeEvent, to: &str) -> Option<RequestStatus> {
    match event {
        NodeEvent::State { identity, state, .. } if identity == to => {
            match DeliveryState::parse(state) {
                DeliveryState::Queued | DeliveryState::WaitingForKey => None,
                // That is an earlier request, which this one replaces.
                DeliveryState::Cancelled => None,
                DeliveryState::AtRelay => Some(RequestStatus::AtRelay),
                _ => Some(RequestStatus::Done),
            }
        }
        NodeEvent::Contact { contact } if contact.identity == to && contact.has_card => {
            Some(RequestStatus::Done)
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_request_at_a_relay_is_not_yet_delivered() {
        for (state, expected) in [
            ("queued", None),
            ("cancelled", None),
            ("at relay", Some(RequestStatus::AtRelay)),
            ("handed", Some(RequestStatus::Done)),
            ("delivered", Some(RequestStatus::Done)),
        ] {
            let [message_id, identity, name] = ["1", "b0b", "Bob"].map(str::to_owned);
            let event =
                NodeEvent::State { message_id, identity, name, state: state.into(), peers: None };
            assert_eq!(status_from_event(&event, "b0b"), expected, "{state}");
            assert_eq!(status_from_event(&event, "ca401"), None);
        }
    }
}
