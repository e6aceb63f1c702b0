//! The commands with which a driver runs linked devices (spec/devices.md), and the filter that
//! keeps devices out of the events about people.

use tortalk_keys::card::Card;
use tortalk_keys::device::DeviceAddress;
use tortalk_keys::relay::RelayAddress;
use tortalk_model::{IdentityKey, MailboxKey, MessageId, Now, PurgeKey, RecoveryHash, SignedHash};
use tortalk_records::{
    Contact, ContactRequest, ContactStatus, DeviceWrite, Progress, Replica, Retirement,
};
use tortalk_seal::{Avatar, Body, BodyType, DeviceBody, SignedMessage, TimerSetting};

use crate::contact_book::{CardSource, ContactState, DeviceRole};
use crate::step::Step;
use crate::{Command, Event, Mesh, Read, Ready, Write};

/// The hash with which a main device keeps a request that was addressed to a linked device. The
/// requester sends it another, which is the one that it stores as a message.
pub(crate) const FORWARDED_REQUEST: SignedHash = SignedHash::from_bytes([0; 32]);

/// A step of the rules for linked devices.
#[non_exhaustive]
pub enum DeviceCommand {
    /// Changes this node's role.
    SetRole(DeviceRole),
    /// Sends a contact request to a person's device. It asks to be linked if that is the main one.
    Ask {
        /// The device.
        device: IdentityKey,
        /// Its person.
        person: IdentityKey,
        /// The device's encoded invite.
        invite: Vec<u8>,
        /// The request's text.
        text: String,
    },
    /// Links the device with this card, and accepts this request of it.
    Admit(Box<Card>, MessageId),
    /// Removes one of the user's devices, after sealing these last items to it.
    Part(IdentityKey, Vec<u8>),
    /// Does so with all linked devices at once, so that none gets the card without the others.
    PartAll(Vec<u8>),
    /// Takes the contact card of a known person or of one of their devices.
    Learn(Box<Card>),
    /// Sends a device message, whose id is returned.
    Send(IdentityKey, DeviceBody),
    /// Erases a device message, and has relays and carriers purge it.
    Withdraw(MessageId),
    /// Erases a device message, but lets an envelope that has left arrive.
    Forget(MessageId),
    /// Sends a bell with this purge key to a device.
    Ring(IdentityKey, PurgeKey),
    /// Purges bells from the mailboxes of one of the user's devices.
    Silence(IdentityKey, Vec<(MailboxKey, PurgeKey)>),
    /// Stores the copy that a device of this contact has sent.
    ReceiveCopy(IdentityKey, Box<SignedMessage>),
    /// Merges a message from another device of the user. True if it belongs to the history.
    Merge(Box<Replica>, bool),
    /// Signs and sends a stored message that has come this far on a linked device.
    Sign(MessageId, Progress),
    /// Signs and sends a linked device's action.
    SignAction(Box<SignedMessage>),
    /// Records how far one of the user's messages has come elsewhere.
    Progress(MessageId, Progress),
    /// Sends a read receipt whatever this device's setting is.
    ConfirmReading(MessageId),
    /// Adopts a conversation's timer if it outranks the current one.
    MergeTimer(IdentityKey, TimerSetting),
    /// Adopts the user's picture if it is newer than the current one.
    MergeAvatar(Avatar),
    /// Stores a request that is pending on another device of the user.
    PutRequest(Box<ContactRequest>),
    /// Stores a person whom the user has blocked on another device, with their name and card.
    PutBlocked(IdentityKey, String, Option<Box<Card>>),
    /// Ends a person's key as the main device has.
    EndKey {
        /// The key.
        party: IdentityKey,
        /// The name of the chat that remains under it, or nothing.
        name: String,
        /// How it has ended.
        how: Retirement,
        /// The recovery hash of the successor, if the chat has moved to them.
        recovery: Option<RecoveryHash>,
        /// True if only the key itself has revoked it.
        is_disowned: bool,
    },
}

impl Mesh {
    /// Sets this node's role. Call it before the first input, and use [`DeviceCommand::SetRole`]
    /// afterwards.
    pub const fn set_device_role(&mut self, role: DeviceRole) {
        (self.contact_book.devices.role, self.contact_book.devices.needs_review) = (role, true);
    }

    /// Runs a command like an input of [`Self::handle`].
    ///
    /// # Errors
    /// See [`Self::handle`].
    pub fn run_for_devices<R: Read>(
        &mut self,
        command: DeviceCommand,
        now: Now,
        store: &R,
    ) -> Result<(Option<MessageId>, Ready), R::Error> {
        let (step, mut sent) = (&mut Step::new(now, store), None);
        match command {
            DeviceCommand::SetRole(role) => {
                self.set_device_role(role);
                self.review_devices(step)?;
                self.refresh_own_cards(step);
            }
            DeviceCommand::Ask { device, person, invite, text } => {
                self.ask_device(step, (device, person), invite, text)?;
            }
            DeviceCommand::Admit(card, request) => self.admit_device(step, *card, request),
            DeviceCommand::Part(device, items) => self.part_with_device(step, device, items)?,
            DeviceCommand::PartAll(items) => {
                self.contact_book.devices.is_restored = true;
                for device in self.listed_devices() {
                    self.part_with_device(step, device, items.clone())?;
                }
            }
            DeviceCommand::Learn(card) => {
                self.learn_endpoint_card(step, *card, CardSource::ThirdParty)?;
            }
            DeviceCommand::Send(to, body) => {
                sent = self.compose(step, &to, Body::Device(body)).map(|(id, _)| id);
            }
            DeviceCommand::Withdraw(id) => self.withdraw_hidden(step, id, true)?,
            DeviceCommand::Forget(id) => self.withdraw_hidden(step, id, false)?,
            DeviceCommand::Ring(to, key) => self.ring(step, to, key),
            DeviceCommand::Silence(device, keys) => {
                for relay in self.relay_keys_of(&device) {
                    self.relays.queue_purges(&relay, &keys);
                }
            }
            DeviceCommand::ReceiveCopy(person, copy) => self.receive_copy(step, person, &copy)?,
            DeviceCommand::Merge(replica, is_history) => {
                self.merge_replica(step, *replica, is_history)?;
            }
            DeviceCommand::Sign(id, progress) => self.sign_stored(step, id, progress)?,
            DeviceCommand::SignAction(copy) => self.sign_action(step, &copy)?,
            DeviceCommand::Progress(id, progress) => self.record_progress(step, id, progress)?,
            DeviceCommand::ConfirmReading(id) => self.confirm_reading(step, id)?,
            DeviceCommand::MergeTimer(party, timer) => {
                self.messages.timers.merge(step, party, timer.capped(now.wall));
            }
            DeviceCommand::MergeAvatar(avatar) => self.merge_avatar(step, avatar),
            DeviceCommand::PutRequest(mut request) => {
                if !self.contact_book.is_linked_device() {
                    request.signed_hash = FORWARDED_REQUEST;
                }
                step.write(Write::PutRequest(request.clone()));
                step.ready.events.push(Event::ContactRequest(request.clone()));
                self.contact_book.put_request(*request);
            }
            DeviceCommand::PutBlocked(identity, name, card) => {
                let name = self.contact_book.unique_name(&identity, &name).name;
                let record = self.new_contact(step, identity, name, ContactStatus::Blocked);
                let card = card.map(|card| card.into_bytes());
                self.contact_book.insert(identity, ContactState::new(Contact { card, ..record }));
                self.discard_request(step, &identity);
                self.contact_changed(step, &identity);
            }
            DeviceCommand::EndKey { party, name, how, recovery, is_disowned } => {
                self.adopt_retirement(step, (party, &name), (how, recovery), is_disowned)?;
            }
        }
        self.finish_step(step, false)?;
        Ok((sent, core::mem::take(&mut step.ready)))
    }

    /// Looks for the member card of a device at its person's relays.
    pub fn fetch_device_card(&mut self, address: DeviceAddress, relays: &[RelayAddress], now: Now) {
        self.contact_book.members.wanted.insert(address.device, address);
        self.relays.fetch_member_drop((address.device, address.mailbox), relays, now.mono);
    }

    /// Supplies the addresses that our next member card lists.
    pub fn set_device_addresses(&mut self, addresses: Vec<DeviceAddress>) {
        self.contact_book.members.own_devices = addresses;
    }

    /// Returns true if a contact's key has only revoked itself, and can still get a successor.
    pub fn is_disowned(&self, identity: &IdentityKey) -> bool {
        self.contact_book.get(identity).is_some_and(|known| known.repair.disowned)
    }

    /// Returns true if a command for a person names a device.
    pub(crate) fn names_device(&self, command: &Command) -> bool {
        match command {
            Command::SendText { to: one, .. }
            | Command::Greet { to: one, .. }
            | Command::AddContact { identity: one, .. }
            | Command::Rename { identity: one, .. }
            | Command::SetBlocked { identity: one, .. }
            | Command::RemoveContact { identity: one }
            | Command::SetVerified { identity: one, .. }
            | Command::SetConsent { contact: one, .. }
            | Command::Connect { contact: one } => self.contact_book.is_device(one),
            Command::ImportCard { card, .. } => Card::parse_trusted(card)
                .is_ok_and(|card| card.is_of_device() || self.is_device(&card.identity())),
            _ => false,
        }
    }

    /// Removes the events about devices, and keeps the requests between devices out of the chats.
    // req: DEV-09
    pub(crate) fn conceal_devices(&mut self, ready: &mut Ready) {
        let removed = core::mem::take(&mut self.contact_book.devices.removed);
        let book = &self.contact_book;
        if book.devices.peers.is_empty() && removed.is_empty() {
            return;
        }
        let is_device = |one: &IdentityKey| book.is_device(one) || removed.contains(one);
        ready.events.retain(|event| !subject_of(event).is_some_and(|one| is_device(&one)));
        for write in &mut ready.writes {
            if let Write::PutOutgoing(message) = write
                && message.body_type == BodyType::CONTACT_REQUEST
                && book.is_between_devices(&message.contact)
            {
                *write = DeviceWrite::Hidden((**message).clone()).into();
            }
        }
    }
}

const fn subject_of(event: &Event) -> Option<IdentityKey> {
    match event {
        Event::ContactChanged(contact) => Some(contact.identity),
        Event::PeerUp { identity: one, .. }
        | Event::PeerDown { identity: one }
        | Event::PeerNamed { identity: one, .. }
        | Event::WantsContact { identity: one, .. }
        | Event::ContactMoved { before: one, .. }
        | Event::ContactRevoked { identity: one, .. }
        | Event::PlaceClaimed { identity: one, .. }
        | Event::NameTaken { identity: one, .. }
        | Event::Gap { contact: one, .. }
        | Event::SentAgain { contact: one, .. }
        | Event::TooMuch { contact: one }
        | Event::ContactRemoved { identity: one }
        | Event::ClockDiffers { contact: one, .. }
        | Event::DirectChanged { contact: one } => Some(*one),
        _ => None,
    }
}
