//! Converts state machine and store data to control protocol types.

use std::collections::{BTreeMap, BTreeSet};

use tortalk_api::event::NodeEvent;
use tortalk_api::protocol::{
    self, ContactLine, ContentKind, EvidenceLine, MessageLine, RelayState, RequestedLine,
};
use tortalk_keys::card::Card;
use tortalk_keys::invite::Invite;
use tortalk_keys::relay::RelayAddress;
use tortalk_mesh::{
    Contact, ContactRequest, ContactStatus, DeliveryState, Event, Evidence, NOTE_TO_SELF,
    RequestSource, Retirement,
};
use tortalk_model::limits::CHAIN_GAP_SHOWN_AFTER;
use tortalk_model::{IdentityKey, UnixMillis};
use tortalk_seal::{Body, ReceiptKind};
use tortalk_store::{Direction, HistoryEntry, StoreError};

use crate::relays::{format_relay_address, relay_state};
use crate::{Driver, Engine};

impl<D: Driver> Engine<D> {
    /// Converts a state machine event. Returns `None` if clients do not see it.
    pub(crate) fn render_event(&mut self, event: Event) -> Result<Option<NodeEvent>, StoreError> {
        Ok(Some(match event {
            Event::Received(message) => {
                // Read it back, because an action may already have changed or erased its text.
                match self.item(&message.message_id)? {
                    Some(item)
                        if !matches!(
                            item.kind,
                            ContentKind::Timer | ContentKind::Deleted | ContentKind::Call
                        ) =>
                    {
                        NodeEvent::Received { message: Box::new(item.message) }
                    }
                    _ => return Ok(None),
                }
            }
            // Clients see the state of a hidden message only through its target.
            Event::StateChanged { message_id, .. } if !self.core.store.is_shown(&message_id)? => {
                return self.render_action_state(&message_id);
            }
            Event::StateChanged { message_id, contact, state, at: _ } => NodeEvent::State {
                message_id: message_id.to_string(),
                identity: contact.to_string(),
                name: self.core.name_of(&contact)?,
                state: api_state(state).to_string(),
                peers: peers(state),
            },
            Event::PeerUp { identity, contact: _ } => NodeEvent::PeerUp {
                identity: identity.to_string(),
                contact: self.core.contact_name(&identity)?,
            },
            Event::PeerDown { identity } => NodeEvent::PeerDown {
                identity: identity.to_string(),
                contact: self.core.contact_name(&identity)?,
            },
            Event::PeerNamed { identity, name } => {
                NodeEvent::PeerNamed { identity: identity.to_string(), own_name: name }
            }
            Event::NameTaken { identity, name, wanted } => {
                NodeEvent::NameTaken { identity: identity.to_string(), name, wanted }
            }
            Event::WantsContact { identity, name } => {
                NodeEvent::WantsContact { identity: identity.to_string(), own_name: name }
            }
            Event::ContactRequest(request) => {
                NodeEvent::ContactRequest { request: requested_line(&request) }
            }
            Event::Gap { contact, missing } => NodeEvent::Gap {
                identity: contact.to_string(),
                name: self.core.name_of(&contact)?,
                missing,
            },
            Event::SentAgain { contact, count } => NodeEvent::SentAgain {
                identity: contact.to_string(),
                name: self.core.name_of(&contact)?,
                count,
            },
            Event::TooMuch { contact } => {
                let identity = contact.to_string();
                NodeEvent::TooMuch { identity, name: self.core.name_of(&contact)? }
            }
            Event::DeviceLinked { contact } | Event::DeviceUnlinked { contact } => {
                let (identity, name) = (contact.to_string(), self.core.name_of(&contact)?);
                let linked = matches!(event, Event::DeviceLinked { .. });
                NodeEvent::ContactDevices { identity, name, linked }
            }
            Event::ContactRemoved { identity } => {
                NodeEvent::ContactRemoved { identity: identity.to_string() }
            }
            Event::ContactChanged(contact) if is_tombstone(&contact) => {
                NodeEvent::ContactRemoved { identity: contact.identity.to_string() }
            }
            Event::ContactMoved { identity, name, before } => NodeEvent::ContactMoved {
                identity: identity.to_string(),
                name,
                before: before.to_string(),
            },
            Event::ContactRevoked { identity, name } => {
                NodeEvent::ContactRevoked { identity: identity.to_string(), name }
            }
            Event::PlaceClaimed { identity, by } => NodeEvent::PlaceClaimed {
                identity: identity.to_string(),
                name: self.core.name_of(&identity)?,
                by: by.to_string(),
            },
            Event::ContactChanged(contact) => {
                let around = self.contact_context(Some(&contact.identity))?;
                NodeEvent::Contact { contact: render_contact(&contact, &around) }
            }
            Event::ClockDiffers { contact, offset_ms } => NodeEvent::ClockDiffers {
                identity: contact.to_string(),
                name: self.core.name_of(&contact)?,
                offset_ms,
            },
            Event::ProfileElsewhere { how } => {
                NodeEvent::ProfileElsewhere { how: how.map(crate::restore::elsewhere_to_protocol) }
            }
            Event::DirectChanged { contact } => {
                NodeEvent::DirectLink { link: self.direct_link(&contact)? }
            }
            Event::RelayAdopted { relay } => {
                NodeEvent::RelayAdopted { relay: format_relay_address(&relay) }
            }
            Event::RelayUp { relay } => {
                return Ok(self.driver.record_relay_state(&self.core, &relay, RelayState::Up));
            }
            Event::RelayDown { relay, why } => {
                return Ok(self.driver.record_relay_state(&self.core, &relay, relay_state(why)));
            }
            Event::RelayFull { relay } => {
                return Ok(self.driver.record_relay_state(&self.core, &relay, RelayState::Full));
            }
            Event::RelayClockDiffers { relay, offset_ms } => {
                NodeEvent::RelayClockDiffers { url: self.driver.relay_url(&relay), offset_ms }
            }
            _ => return Ok(None),
        }))
    }

    pub(crate) fn contact_line(
        &mut self,
        identity: &IdentityKey,
    ) -> Result<Option<ContactLine>, StoreError> {
        let around = self.contact_context(Some(identity))?;
        Ok(self.core.contact(identity)?.map(|contact| render_contact(contact, &around)))
    }

    /// Renders a contact on a best-effort basis, even if related data cannot be read.
    pub(crate) fn best_effort_contact_line(
        &mut self,
        identity: &IdentityKey,
    ) -> Option<ContactLine> {
        let around = self.contact_context(Some(identity)).unwrap_or_else(|error| {
            self.on_read_error(error);
            self.contact_context_with(BTreeMap::new())
        });
        match self.core.contact(identity) {
            Ok(contact) => contact.map(|contact| render_contact(contact, &around)),
            Err(error) => {
                self.on_read_error(error);
                None
            }
        }
    }

    pub(crate) fn contact_lines(&mut self) -> Result<Vec<ContactLine>, StoreError> {
        let around = self.contact_context(None)?;
        let contacts = self.core.contacts()?.all().iter().filter(|contact| !is_tombstone(contact));
        Ok(contacts.map(|contact| render_contact(contact, &around)).collect())
    }

    /// Returns true if the list of contacts has this identity.
    pub(crate) fn has_listed_contact(
        &mut self,
        identity: &IdentityKey,
    ) -> Result<bool, StoreError> {
        Ok(self.core.contact(identity)?.is_some_and(|contact| !is_tombstone(contact)))
    }

    /// Loads the context for one contact, or for all.
    fn contact_context(&self, one: Option<&IdentityKey>) -> Result<ContactContext, StoreError> {
        let unread = match one {
            Some(one) => BTreeMap::from([(*one, self.core.store.unread_from(one)?)]),
            None => self.core.store.unread()?.into_iter().collect(),
        };
        Ok(self.contact_context_with(unread))
    }

    fn contact_context_with(&self, unread: BTreeMap<IdentityKey, u64>) -> ContactContext {
        let members = self.core.groups.cards().keys();
        let listed = members.filter(|one| self.core.mesh.contact(one).is_some());
        ContactContext {
            unread,
            names: listed.filter_map(|one| Some((*one, self.core.fellow_name(one)?))).collect(),
            linked: self.core.nearby().into_iter().map(|person| person.identity).collect(),
            now: self.driver.now().wall,
        }
    }

    /// Renders a message's delivery evidence, with the names of its sources.
    pub(crate) fn evidence_lines(
        &mut self,
        entry: &HistoryEntry,
    ) -> Result<Vec<EvidenceLine>, StoreError> {
        let mut lines = Vec::new();
        for evidence in &entry.evidence {
            let mut line = evidence_line(evidence, &entry.contact);
            match evidence {
                Evidence::Handed { peer, .. } => {
                    let peer = self.successor_towards(*peer, &entry.contact)?;
                    (line.peer, line.name) =
                        (Some(peer.to_string()), self.core.contact_name(&peer)?);
                }
                Evidence::AtRelay { relay, .. } => line.name = self.own_relay_address(relay)?,
                _ => {}
            }
            lines.push(line);
        }
        Ok(lines)
    }

    /// Follows a peer's key changes, up to `recipient`. Otherwise the recipient's earlier identity
    /// would be shown as a carrier, and a carrier's without its name.
    fn successor_towards(
        &mut self,
        mut peer: IdentityKey,
        recipient: &IdentityKey,
    ) -> Result<IdentityKey, StoreError> {
        let mut passed = BTreeSet::from([*recipient]);
        while passed.insert(peer)
            && let Some(contact) = self.core.contact(&peer)?
            && let Some(Retirement::Moved(heir)) = contact.recovery.ended
        {
            peer = heir;
        }
        Ok(peer)
    }
}

/// Renders one piece of evidence, without the name of its source.
fn evidence_line(evidence: &Evidence, recipient: &IdentityKey) -> EvidenceLine {
    let line = |kind: &str, at: &UnixMillis, peer: Option<String>| EvidenceLine {
        kind: kind.to_owned(),
        at: at.0,
        peer,
        name: None,
    };
    let recipient = || Some(recipient.to_string());
    match evidence {
        Evidence::Handed { peer, at } => line("handed", at, Some(peer.to_string())),
        Evidence::Receipt { kind: ReceiptKind::Delivered, at, proof: _ } => {
            line("delivered", at, recipient())
        }
        Evidence::Receipt { kind: ReceiptKind::Read, at, proof: _ } => {
            line("read", at, recipient())
        }
        Evidence::Cancelled { at } => line("cancelled", at, None),
        Evidence::GaveUp { at } => line("gave_up", at, None),
        Evidence::AtRelay { relay, at, .. } => line("at_relay", at, Some(relay.to_string())),
    }
}

/// Data that is shown with contacts but not stored in them.
struct ContactContext {
    unread: BTreeMap<IdentityKey, u64>,
    /// The names of members who were added or blocked without one.
    names: BTreeMap<IdentityKey, String>,
    linked: BTreeSet<IdentityKey>,
    now: UnixMillis,
}

/// Returns the display name of a party that is not a contact: a prefix of the identity.
pub fn stranger_name(identity: &IdentityKey) -> String {
    if *identity == NOTE_TO_SELF {
        return "Note to self".to_owned();
    }
    identity.to_string()[..16].to_owned()
}

fn relays_in_card(card: Option<&[u8]>) -> Vec<RelayAddress> {
    let card = card.and_then(|bytes| Card::parse_trusted(bytes).ok());
    card.as_ref().and_then(Card::contact).map(|part| part.relays.clone()).unwrap_or_default()
}

/// Returns the relays in a contact's card or, until they have accepted us, in their invite.
pub(crate) fn relays_of(contact: &Contact) -> Vec<RelayAddress> {
    let invite = contact.invite.as_deref().filter(|_| contact.card.is_none());
    match invite.map(Invite::parse) {
        Some(Ok(Invite::Full { relays, .. } | Invite::Tor { relays, .. })) => relays,
        // After our key change, their last card waits here until they confirm the new key.
        _ => relays_in_card(contact.card.as_deref().or(contact.recovery.ask_by.as_deref())),
    }
}

/// Returns true if this identity is hidden because it has ended, and the contact has moved to a
/// successor or was removed. Only its tombstone is left.
pub(crate) fn is_tombstone(contact: &Contact) -> bool {
    contact.recovery.ended.is_some() && contact.standing == ContactStatus::Unwanted
}

fn render_contact(contact: &Contact, around: &ContactContext) -> ContactLine {
    ContactLine {
        identity: contact.identity.to_string(),
        name: around.names.get(&contact.identity).unwrap_or(&contact.name).clone(),
        standing: match contact.standing {
            ContactStatus::Accepted => "accepted",
            ContactStatus::Blocked | ContactStatus::Unwanted => "blocked",
        }
        .to_owned(),
        verified: contact.verified,
        has_card: contact.card.is_some(),
        relays: relays_in_card(contact.card.as_deref()).len(),
        linked: around.linked.contains(&contact.identity),
        unread: around.unread.get(&contact.identity).copied().unwrap_or(0),
        missing: contact
            .their_chain
            .as_ref()
            .map_or(0, |chain| chain.missing_for(CHAIN_GAP_SHOWN_AFTER, around.now)),
        identity_before: contact
            .recovery
            .before
            .filter(|_| !contact.verified)
            .map(|before| before.to_string()),
        added_at: contact.added_at.0,
        wanted_name: None,
    }
}

/// Converts a message. `greeting` is the text with which we announce our own key change.
pub(crate) fn history_line(entry: &HistoryEntry, name: String, greeting: &str) -> MessageLine {
    let incoming = entry.direction == Direction::Incoming;
    MessageLine {
        row: entry.row,
        under: None,
        message_id: entry.message_id.to_string(),
        direction: direction_name(entry.direction).to_owned(),
        identity: entry.contact.to_string(),
        name,
        request: is_request(&entry.body, (!incoming).then_some(greeting)),
        text: body_text(&entry.body),
        sent_at: entry.sent_at.0,
        stored_at: entry.at.0,
        late: entry.late,
        state: entry.state.map(|state| api_state(state).to_string()),
        peers: entry.state.and_then(peers),
        read: incoming.then_some(entry.read),
        evidence: Vec::new(),
    }
}

pub(crate) const fn direction_name(direction: Direction) -> &'static str {
    match direction {
        Direction::Incoming => "in",
        Direction::Outgoing => "out",
    }
}

pub(crate) fn requested_line(request: &ContactRequest) -> RequestedLine {
    RequestedLine {
        identity: request.identity.to_string(),
        own_name: request.name.clone(),
        text: request.text.clone(),
        sent_at: request.sent_at.0,
        stored_at: request.received_at.0,
        from: match request.source {
            RequestSource::Address(address) => address.to_string(),
            RequestSource::Relay(_) => "relay".to_owned(),
            RequestSource::Invite => "invite".to_owned(),
            RequestSource::Carrier(_) => "carrier".to_owned(),
            RequestSource::Wrapper => "wrapper".to_owned(),
        },
    }
}

/// Returns true for a contact request. One that announces a key change is shown as a plain text,
/// because a contact who follows the change has nothing to accept.
fn is_request(body: &Body, own_greeting: Option<&str>) -> bool {
    let Body::ContactRequest { card, text } = body else { return false };
    let announces_change = match own_greeting {
        Some(greeting) => text == greeting,
        None => Card::parse_trusted(card).is_ok_and(|card| !card.predecessors().is_empty()),
    };
    text.is_empty() || !announces_change
}

/// Returns the body's text, if this version can display it.
fn body_text(body: &Body) -> Option<String> {
    match body {
        Body::Text(text) | Body::ContactRequest { text, .. } => Some(text.clone()),
        _ => None,
    }
}

/// The state machine's delivery state in the terms of the JSON interface.
pub(crate) const fn api_state(state: DeliveryState) -> protocol::DeliveryState {
    match state {
        DeliveryState::Queued => protocol::DeliveryState::Queued,
        DeliveryState::WaitingForKey => protocol::DeliveryState::WaitingForKey,
        DeliveryState::Handed { .. } => protocol::DeliveryState::Handed,
        DeliveryState::AtRelay => protocol::DeliveryState::AtRelay,
        DeliveryState::Delivered => protocol::DeliveryState::Delivered,
        DeliveryState::Read => protocol::DeliveryState::Read,
        DeliveryState::NotConfirmed => protocol::DeliveryState::NotConfirmed,
        DeliveryState::Cancelled => protocol::DeliveryState::Cancelled,
        DeliveryState::Saved => protocol::DeliveryState::Saved,
    }
}

const fn peers(state: DeliveryState) -> Option<u32> {
    match state {
        DeliveryState::Handed { peers } => Some(peers),
        _ => None,
    }
}
