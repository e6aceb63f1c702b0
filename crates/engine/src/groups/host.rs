//! The engine as the host of the groups.

use std::sync::Arc;

use tortalk_api::protocol::TorConsent;
use tortalk_files::{ReportState, Role};
use tortalk_groups::{Groups, Host, Stored};
use tortalk_keys::IdentitySecret;
use tortalk_keys::invite::GroupLink;
use tortalk_mesh::{Command, Input, Outcome, Read as _, Ready};
use tortalk_model::MailboxKey;
use tortalk_model::entropy::Entropy;
use tortalk_model::envelope::Urgency;
use tortalk_model::{EnvelopeId, IdentityKey, MessageId, Now, UnixMillis};
use tortalk_records::FileStatus;
use tortalk_records::{Contact, PacketRoute, Write};
use tortalk_seal::SealingPublic;
use tortalk_store::{Rows, StoreError, TimelineEntry};

use crate::{Batch, Driver, Engine};

/// The rows that are searched for the last message, among lines about the members.
const LAST_ROWS: usize = 4;
/// The rows that are in memory at once while a whole conversation is read.
const SCANNED_ROWS: usize = 256;

struct GroupHost<'a, D: Driver> {
    engine: &'a mut Engine<D>,
    batch: &'a mut Batch<D>,
    /// The first failure. Nothing touches the store after it.
    error: Option<StoreError>,
}

impl<D: Driver> Engine<D> {
    /// Calls the groups. An error fails the batch, which loads them again.
    pub(crate) fn with_groups<T>(
        &mut self,
        batch: &mut Batch<D>,
        call: impl FnOnce(&mut Groups, &mut dyn Host) -> T,
    ) -> Result<T, StoreError> {
        let mut groups =
            core::mem::replace(&mut self.core.groups, Groups::new(self.core.mesh.person()));
        let mut host = GroupHost { engine: self, batch, error: None };
        let (result, error) = (call(&mut groups, &mut host), host.error);
        self.core.groups = groups;
        error.map_or(Ok(result), Err)
    }
}

impl<D: Driver> GroupHost<'_, D> {
    fn attempt<T>(
        &mut self,
        work: impl FnOnce(&mut Engine<D>, &mut Batch<D>) -> Result<T, StoreError>,
    ) -> Option<T> {
        if self.error.is_some() {
            return None;
        }
        work(self.engine, self.batch).map_err(|error| self.error = Some(error)).ok()
    }

    fn seal(
        &mut self,
        to: (IdentityKey, Option<&[u8]>),
        packet: Vec<u8>,
        urgency: Urgency,
        attempt: u8,
    ) -> Option<EnvelopeId> {
        let (now, core) = (self.now(), &mut self.engine.core);
        let (id, ready) =
            core.mesh.send_packet_with_key(to, packet, urgency, attempt, now, &core.store)?;
        self.attempt(|engine, batch| engine.absorb(batch, ready).map(|()| id))
    }

    /// Runs a command for which no client waits.
    fn run(&mut self, command: Command) -> Option<Outcome> {
        self.attempt(|engine, batch| {
            let id = engine.next_request_id();
            engine.step(batch, Input::Command(id, command))?;
            Ok(batch.outcome_of(id))
        })??
        .ok()
    }
}

impl<D: Driver> Host for GroupHost<'_, D> {
    fn now(&self) -> Now {
        self.engine.driver.now()
    }

    fn entropy(&mut self) -> &mut dyn Entropy {
        &mut *self.engine.entropy
    }

    fn secret(&mut self, identity: &IdentityKey) -> Option<Arc<IdentitySecret>> {
        let earlier = self.engine.driver.keys().predecessors().iter().map(|one| &one.identity);
        earlier
            .chain([&self.engine.core.keyring.identity])
            .find(|secret| secret.public() == *identity)
            .cloned()
    }

    fn contact(&self, person: &IdentityKey) -> Option<&Contact> {
        self.engine.core.mesh.contact(person)
    }

    fn linked_contacts(&self) -> Vec<IdentityKey> {
        let mesh = &self.engine.core.mesh;
        mesh.packet_links()
            .map(|(peer, _)| peer)
            .filter(|peer| mesh.file_peer(peer).is_some_and(|one| one.card.is_some()))
            .collect()
    }

    fn intro_mailbox(&self) -> MailboxKey {
        self.engine.core.keyring.intro_mailbox.public()
    }

    fn is_only_copy(&mut self, message: &MessageId) -> bool {
        let entry = self.attempt(|engine, _| engine.core.store.timeline_entry(message)).flatten();
        entry.and_then(|entry| entry.attachment).is_some_and(|file| {
            let is_uploaded = matches!(file.our_state(), Some(ReportState::AtRelay { .. }));
            (file.role, file.status) == (Role::Sender, FileStatus::Active)
                && !is_uploaded
                && !file.is_passed_on
        })
    }

    fn message(&mut self, id: &MessageId) -> Stored {
        let found = self.attempt(|engine, _| {
            Ok(match engine.core.store.timeline_entry(id)? {
                Some(entry) => Stored::Found(entry.message.contact, entry.annotations),
                None if tortalk_mesh::Read::is_deleted(&engine.core.store, id)? => Stored::Gone,
                None => Stored::Unknown,
            })
        });
        found.unwrap_or(Stored::Gone)
    }

    fn last_message(&mut self, group: &IdentityKey) -> Option<MessageId> {
        let rows = self
            .attempt(|engine, _| engine.core.store.timeline(Some(group), Rows::ALL, LAST_ROWS))?;
        let is_shared = |entry: &&TimelineEntry| {
            entry.annotations.deleted
                || entry.annotations.group.as_ref().is_some_and(|part| !part.event.is_empty())
        };
        rows.iter().find(is_shared).map(|entry| entry.message.message_id)
    }

    fn messages_touched_by(&mut self, group: &IdentityKey, person: &IdentityKey) -> Vec<MessageId> {
        let is_touched = |entry: &&TimelineEntry| {
            entry.annotations.group.as_ref().is_some_and(|part| {
                let is_message = entry.annotations.deleted || !part.event.is_empty();
                is_message && part.author == *person
                    || part.actions.iter().any(|action| action.author == *person)
            })
        };
        let (mut found, mut rows) = (Vec::new(), Rows::ALL);
        while let Some(page) =
            self.attempt(|engine, _| engine.core.store.timeline(Some(group), rows, SCANNED_ROWS))
            && let Some(oldest) = page.last()
        {
            rows = Rows::before(oldest.message.row);
            found.extend(page.iter().filter(is_touched).map(|entry| entry.message.message_id));
        }
        found
    }

    fn write(&mut self, write: Write) {
        self.attempt(|engine, batch| {
            // A member has confirmed one of the user's messages.
            if let Write::ReceiptMade { message_id, .. } = write
                && engine.core.mesh.has_device_peers()
            {
                engine.touch([crate::devices::Touch::Message(message_id)]);
            }
            engine.absorb(batch, Ready { writes: vec![write], ..Ready::default() })
        });
    }

    fn route(&self, to: &IdentityKey) -> PacketRoute {
        self.engine.core.mesh.packet_route(to, self.now())
    }

    fn send(
        &mut self,
        to: IdentityKey,
        packet: Vec<u8>,
        urgency: Urgency,
        attempt: u8,
    ) -> Option<EnvelopeId> {
        self.seal((to, None), packet, urgency, attempt)
    }

    fn send_with_key(
        &mut self,
        (to, key): (IdentityKey, &[u8]),
        packet: Vec<u8>,
        urgency: Urgency,
        attempt: u8,
    ) -> Option<EnvelopeId> {
        self.seal((to, Some(key)), packet, urgency, attempt)
    }

    fn daily_key(&self) -> Option<(UnixMillis, &SealingPublic)> {
        self.engine.core.keyring.daily_key().map(|key| (key.not_before, key.secret.public()))
    }

    fn has_relay(&self) -> bool {
        self.engine.core.mesh.has_own_relay()
    }

    fn keep_from_relays(&mut self, packet: EnvelopeId) {
        self.engine.core.mesh.keep_from_relays(packet);
    }

    fn withdraw(&mut self, packet: EnvelopeId) {
        self.attempt(|engine, batch| {
            let ready = engine.core.mesh.withdraw_packet(
                packet,
                engine.driver.now(),
                &engine.core.store,
            )?;
            engine.absorb(batch, ready)
        });
    }

    fn fetch_card(&mut self, of: &IdentityKey) {
        self.engine.core.mesh.fetch_member_card(of, self.engine.driver.now());
    }

    // req: TOR-54
    fn open_service(&mut self, current: Option<[u8; 32]>) -> Option<[u8; 32]> {
        let (open, has_relay) =
            self.attempt(|engine, _| Ok((engine.core.store.open_invites()?, engine.has_relay()?)))?;
        if open.iter().any(|invite| Some(invite.public) == current) {
            return current;
        }
        if has_relay || self.engine.driver.tor_consent() != TorConsent::On {
            return None;
        }
        match self.run(Command::OpenInvite)? {
            Outcome::Invite(invite) => Some(invite.public),
            _ => None,
        }
    }

    fn close_service(&mut self, service: [u8; 32]) {
        self.run(Command::CloseInvite(service));
    }

    // req: TOR-54
    fn request_contact(&mut self, link: &GroupLink) -> bool {
        let is_allowed = self.engine.driver.tor_consent() == TorConsent::On;
        if is_allowed && self.contact(&link.admin).is_none_or(|known| known.card.is_none()) {
            let (identity, invite) = (link.admin, Some(link.admin_invite().to_bytes()));
            self.run(Command::AddContact {
                identity,
                name: String::new(),
                invite,
                text: String::new(),
            });
        }
        is_allowed
    }

    fn contact_requests(&self) -> Vec<IdentityKey> {
        self.engine.core.mesh.applicant_cards().map(|card| card.identity()).collect()
    }

    fn accept_contact(&mut self, identity: IdentityKey) {
        self.run(Command::AcceptRequest { identity, name: String::new() });
    }

    fn block(&mut self, identity: IdentityKey) {
        self.run(Command::SetBlocked { identity, blocked: true });
    }

    fn has_room(&mut self, group: &IdentityKey) -> bool {
        self.attempt(|engine, batch| engine.admit_content(batch, group)).unwrap_or(false)
    }
}
