//! The interface between the groups and the node around them.

use std::sync::Arc;

use tortalk_keys::IdentitySecret;
use tortalk_keys::invite::GroupLink;
use tortalk_model::entropy::Entropy;
use tortalk_model::envelope::Urgency;
use tortalk_model::{EnvelopeId, IdentityKey, MessageId, Now, UnixMillis};
use tortalk_records::{
    Annotations, Contact, ContactStatus, GroupWrite, PacketRoute, Retirement, Write,
};
use tortalk_seal::SealingPublic;

use crate::GroupId;
use crate::groups::Shared;

/// The store, the keys and the packet service.
///
/// No method fails. A host whose store has failed returns anything, rolls the transaction back
/// after the call, and loads the groups again.
pub trait Host {
    /// Returns the time.
    fn now(&self) -> Now;
    /// Returns the source of randomness.
    fn entropy(&mut self) -> &mut dyn Entropy;
    /// Returns the secret of the user's identity, or of an earlier one.
    fn secret(&mut self, identity: &IdentityKey) -> Option<Arc<IdentitySecret>>;
    /// Returns the record of a contact, or of a person who is blocked.
    fn contact(&self, person: &IdentityKey) -> Option<&Contact>;
    /// Returns the accepted contacts with whom a link is ready for packets.
    fn linked_contacts(&self) -> Vec<IdentityKey>;
    /// Returns the mailbox in the user's invite.
    fn intro_mailbox(&self) -> tortalk_model::MailboxKey;
    /// Returns true if this message of the user offers a file that no member or relay has yet.
    fn is_only_copy(&mut self, message: &MessageId) -> bool;
    /// Looks up a message.
    fn message(&mut self, id: &MessageId) -> Stored;
    /// Returns the message at the end of a group's conversation, lines aside.
    fn last_message(&mut self, group: &GroupId) -> Option<MessageId>;
    /// Applies a write at once.
    fn write(&mut self, write: Write);
    /// Returns the way that a packet would take.
    fn route(&self, to: &IdentityKey) -> PacketRoute;
    /// Seals and sends a packet, if it can. `attempt` counts the retries.
    fn send(
        &mut self,
        to: IdentityKey,
        packet: Vec<u8>,
        urgency: Urgency,
        attempt: u8,
    ) -> Option<EnvelopeId>;
    /// Stops the delivery of a packet.
    fn withdraw(&mut self, packet: EnvelopeId);
    /// Looks for a person's newer card.
    fn fetch_card(&mut self, of: &IdentityKey);

    /// Returns the onion service for a link, if the user is reachable only through Tor. That is
    /// `current` while it is open, and otherwise a new one.
    fn open_service(&mut self, _current: Option<[u8; 32]>) -> Option<[u8; 32]> {
        None
    }

    /// Ends such a service.
    fn close_service(&mut self, _service: [u8; 32]) {}

    /// Sends a contact request to the service of a link. Returns false if Tor is not allowed.
    fn request_contact(&mut self, _link: &GroupLink) -> bool {
        false
    }

    /// Returns the people whose contact requests wait for the user.
    fn contact_requests(&self) -> Vec<IdentityKey> {
        Vec::new()
    }

    /// Accepts one of those.
    fn accept_contact(&mut self, _person: IdentityKey) {}

    /// Blocks a person who is no contact.
    fn block(&mut self, _person: IdentityKey) {}

    /// Returns the messages of a group that a person has written or reacted to, newest first.
    fn messages_touched_by(&mut self, _group: &GroupId, _person: &IdentityKey) -> Vec<MessageId> {
        Vec::new()
    }

    /// Returns the user's newest daily key, with its `not_before`. A host without one takes no
    /// daily keys of others.
    fn daily_key(&self) -> Option<(UnixMillis, &SealingPublic)> {
        None
    }

    /// Returns true if the user has a relay, whether or not it works.
    fn has_relay(&self) -> bool {
        false
    }

    /// Leaves a held packet to links and carriers. It is outdated once a relay could take it.
    fn keep_from_relays(&mut self, _packet: EnvelopeId) {}

    /// Like [`Self::send`], but seals the packet to this public key instead of a card's.
    fn send_with_key(
        &mut self,
        _to: (IdentityKey, &[u8]),
        _packet: Vec<u8>,
        _urgency: Urgency,
        _attempt: u8,
    ) -> Option<EnvelopeId> {
        None
    }

    /// Returns false if a limit of storage keeps a group from accepting another member's content.
    fn has_room(&mut self, _group: &GroupId) -> bool {
        true
    }
}

/// The store's knowledge of a message.
pub enum Stored {
    /// It has not arrived.
    Unknown,
    /// It was deleted.
    Gone,
    /// It is in the conversation with this party.
    Found(IdentityKey, Annotations),
}

/// Everything that a group needs besides itself.
pub(crate) struct Context<'a> {
    pub(crate) host: &'a mut dyn Host,
    pub(crate) shared: &'a mut Shared,
}

impl Context<'_> {
    pub(crate) fn write(&mut self, write: GroupWrite) {
        self.host.write(Write::Group(Box::new(write)));
    }

    pub(crate) fn random<const N: usize>(&mut self) -> [u8; N] {
        tortalk_model::entropy::array(self.host.entropy())
    }

    pub(crate) fn is_contact(&self, person: &IdentityKey) -> bool {
        self.host.contact(person).is_some_and(|contact| contact.standing == ContactStatus::Accepted)
    }

    /// Returns true if a person is blocked, or their key has ended.
    pub(crate) fn is_unwelcome(&self, person: &IdentityKey) -> bool {
        self.retirement(person).is_some()
            || self.host.contact(person).is_some() && !self.is_contact(person)
    }

    /// Returns true if the user has blocked a person, as opposed to their key having ended.
    pub(crate) fn is_blocked(&self, person: &IdentityKey) -> bool {
        self.is_unwelcome(person) && self.retirement(person).is_none()
    }

    /// Returns how a key has ended, by a statement in a group or the node's own contacts.
    pub(crate) fn retirement(&self, person: &IdentityKey) -> Option<Retirement> {
        match self.shared.statements.get(person) {
            Some(statement) => Some(
                statement.heir.map_or(Retirement::Revoked, |heir| Retirement::Moved(heir.identity)),
            ),
            None => self.host.contact(person)?.recovery.ended,
        }
    }
}
