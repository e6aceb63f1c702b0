//! The engine's part of an exchange with a drive: what is taken, and what is left there
//! (spec/wrappers.md, section 5). The transfer service reads and writes the folder.

use std::sync::Arc;

use tortalk_files::Role;
use tortalk_mesh::{DeliveryState, Input, Keyring, Mesh, Read as _};
use tortalk_model::limits::groups::SERVED_FOR;
use tortalk_model::wrapper::{Wrapper, WrapperId};
use tortalk_model::{EnvelopeId, IdentityKey};
use tortalk_records::{FileStatus, StorageName};
use tortalk_store::{StoreError, StoredFile, TimelineEntry};

pub use tortalk_seal::wrapping::{Contents, ReadKey, Unwrapped};

use super::inputs::to_request_error;
use super::jobs::support;
use super::{FileJob, Reply, Support};
use crate::{Batch, Driver, Engine};

/// The state machine seals a few hundred messages per tick.
const TICKS_MAX: usize = 64;

/// A question of the transfer service.
#[non_exhaustive]
pub enum BundleQuery {
    /// The keys that open wrappers for this node, and the secrets for its marks.
    Keys(Reply<(Vec<ReadKey>, Arc<Keyring>)>),
    /// The number of these envelopes that have been processed.
    Seen(Vec<EnvelopeId>, Reply<usize>),
    /// The states of the files that still have these names, unless their sender is blocked.
    Statuses(Vec<StorageName>, Reply<Vec<FileStatus>>),
    /// The cards, envelopes and files to leave.
    Waiting(Reply<Waiting>),
    /// The wrappers of those of these envelopes that can be left.
    Wrappers(Vec<EnvelopeId>, Reply<Vec<Wrapper>>),
    /// The current [`Waiting::envelopes`].
    Envelopes(Reply<Vec<EnvelopeId>>),
    /// The secrets for the marks of the user's earlier identities.
    Predecessors(Reply<Vec<tortalk_mesh::Predecessor>>),
    /// The state of the pool, if this node carries for everyone.
    Pool(Reply<Option<PoolListing>>),
    /// Those of these wrappers that the pool still holds.
    Pooled(Vec<WrapperId>, Reply<Vec<Wrapper>>),
}

/// The pool of a node that carries for everyone.
#[non_exhaustive]
pub struct PoolListing {
    /// The ids of its wrappers, in order.
    pub ids: Vec<WrapperId>,
    /// True if the node is about to add wrappers of its own, or answers to errands.
    pub is_busy: bool,
}

/// A node's contribution to a bundle.
#[non_exhaustive]
pub struct Waiting {
    /// The wrappers of its cards.
    pub cards: Vec<Wrapper>,
    /// Its envelopes, oldest first.
    pub envelopes: Vec<EnvelopeId>,
    /// Its files, smallest first.
    pub files: Vec<Offered>,
    /// The files that it has received or declined.
    pub taken: Vec<Taken>,
    /// The names of the contacts to whom something cannot be sealed yet.
    pub awaited: Vec<String>,
}

/// A file that recipients may lack.
#[non_exhaustive]
pub struct Offered {
    /// The file.
    pub job: FileJob,
    /// For each recipient, the id of their `taken` file.
    pub taken_ids: Vec<[u8; 16]>,
}

/// A received or declined file.
#[non_exhaustive]
pub struct Taken {
    /// The id of its pieces.
    pub pieces_id: [u8; 16],
    /// The id of this node's `taken` file.
    pub id: [u8; 16],
    /// True if no report tells its author, who would leave the pieces again.
    pub is_still_offered: bool,
}

impl<D: Driver> Engine<D> {
    pub(super) fn answer_bundle_query(&mut self, query: BundleQuery) {
        let (core, failed) = (&mut self.core, |error: StoreError| to_request_error(error.into()));
        match query {
            BundleQuery::Keys(reply) => {
                reply(Ok((core.mesh.bundle_keys(), Arc::clone(&core.keyring))))
            }
            BundleQuery::Predecessors(reply) => reply(Ok(self.driver.keys().predecessors().into())),
            BundleQuery::Seen(ids, reply) => {
                let seen = ids.iter().map(|id| core.store.seen(id).map(usize::from));
                reply(seen.sum::<Result<_, _>>().map_err(failed));
            }
            BundleQuery::Statuses(names, reply) => {
                let files = names.into_iter().filter_map(|name| core.store.file(name).transpose());
                let is_open = |file: &StoredFile| {
                    file.record.is_in_group
                        || support(&core.mesh, &file.party) != Support::NotAContact
                };
                let files = files.filter(|file| file.as_ref().map_or(true, is_open));
                reply(files.map(|file| Ok(file.map_err(failed)?.record.status)).collect());
            }
            BundleQuery::Waiting(reply) => reply(self.waiting_for_bundle().map_err(failed)),
            BundleQuery::Envelopes(reply) => {
                reply(Mesh::waiting_envelopes(&core.store).map_err(failed));
            }
            BundleQuery::Pool(reply) => reply(Ok(core.mesh.pool_terms().map(|_| {
                let is_busy = core.mesh.is_pool_busy(self.driver.now());
                PoolListing { ids: core.mesh.pooled_ids(), is_busy }
            }))),
            BundleQuery::Pooled(ids, reply) => {
                let all =
                    ids.iter().filter_map(|id| core.mesh.give_pooled(*id, &core.store).transpose());
                reply(all.collect::<Result<_, _>>().map_err(failed));
            }
            BundleQuery::Wrappers(ids, reply) => {
                let all = ids
                    .iter()
                    .filter_map(|id| core.mesh.bundle_envelope(id, &core.store).transpose());
                reply(all.collect::<Result<_, _>>().map_err(failed));
            }
        }
    }

    /// The drive is about to leave, so nothing may wait for a later tick.
    pub(super) fn receive_bundle(
        &mut self,
        batch: &mut Batch<D>,
        all: Vec<Unwrapped>,
    ) -> Result<(), StoreError> {
        self.wake(batch)?;
        self.step(batch, Input::Unwrapped(all))?;
        self.settle_groups(batch)?;
        self.core.groups.stop_gathering();
        for _ in 0..TICKS_MAX {
            self.step(batch, Input::Tick)?;
            self.settle_groups(batch)?;
            if self.core.mesh.is_sealing_done()
                && self.core.groups.deadline() > self.driver.now().mono
            {
                break;
            }
        }
        Ok(())
    }

    fn waiting_for_bundle(&mut self) -> Result<Waiting, StoreError> {
        let (mut files, mut taken) = (Vec::new(), Vec::new());
        let me = self.core.keyring.identity.public();
        for name in self.core.store.file_names()? {
            let Some(file) = self.core.store.file(name)? else { continue };
            let (key, record) = (file.manifest.contents.key(), &file.record);
            match (record.role, record.status) {
                (Role::Sender, FileStatus::Active) if !file.is_cancelled => {
                    let recipients = self.lacking_recipients(&file)?;
                    let taken_ids = Vec::from_iter(
                        recipients.iter().map(|one| key.bundle_taken(one.as_bytes())),
                    );
                    if !taken_ids.is_empty() {
                        files.push(Offered { job: self.job_of(&file), taken_ids });
                    }
                }
                (
                    Role::Recipient,
                    FileStatus::Complete | FileStatus::Cancelled | FileStatus::Removed,
                ) => taken.push(Taken {
                    pieces_id: key.bundle_name(),
                    id: key.bundle_taken(me.as_bytes()),
                    is_still_offered: self.served_entry(&file)?.is_some(),
                }),
                _ => {}
            }
        }
        files.sort_by_key(|file| file.job.record.layout.size());
        let mut awaited = Vec::new();
        for contact in self.core.store.contacts()? {
            let mut is_awaited = contact.card.is_none() && contact.requested.is_none();
            for id in self.core.store.oldest_unfinished(&contact.identity, 1)? {
                let state = self.core.store.outgoing(&id)?.as_ref().map(DeliveryState::of);
                is_awaited = state == Some(DeliveryState::WaitingForKey);
            }
            let is_accepted = support(&self.core.mesh, &contact.identity) != Support::NotAContact;
            awaited.extend((is_awaited && is_accepted).then_some(contact.name));
        }
        let envelopes = Mesh::waiting_envelopes(&self.core.store)?;
        Ok(Waiting { cards: self.core.mesh.bundle_cards(), envelopes, files, taken, awaited })
    }

    /// Returns the recipients of an own file who have not reported that they have it.
    // req: WRP-25
    fn lacking_recipients(&self, file: &StoredFile) -> Result<Vec<IdentityKey>, StoreError> {
        if let Some(entry) = self.served_entry(file)? {
            return Ok(self.readers_of(&entry));
        }
        let is_lacking = !file.record.is_in_group
            && file.record.is_pending()
            && support(&self.core.mesh, &file.party) != Support::NotAContact;
        Ok(Vec::from_iter(is_lacking.then_some(file.party)))
    }

    /// Returns the message of a group's file, as long as members pass it on.
    fn served_entry(&self, file: &StoredFile) -> Result<Option<TimelineEntry>, StoreError> {
        if !file.record.is_in_group {
            return Ok(None);
        }
        let since = self.driver.now().wall.saturating_sub(SERVED_FOR);
        let entry = self.core.store.timeline_entry(&file.message_id)?;
        Ok(entry.filter(|entry| entry.message.at >= since))
    }
}
