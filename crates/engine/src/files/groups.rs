//! The records of a group's files (spec/group-files.md).

use core::time::Duration;
use std::collections::BTreeMap;
use std::sync::Arc;

use tortalk_api::protocol::ErrorKind;
use tortalk_files::{FileKind, Manifest, Report, ReportState, Role};
use tortalk_groups::{FileNews, Group, Post, Standing};
use tortalk_mesh::Outcome;
use tortalk_model::{IdentityKey, UnixMillis};
use tortalk_records::{Attachment, ContactStatus, FileStatus, PacketRoute};
use tortalk_store::{StoreError, StoredFile};

use super::budget::sealed_bytes;
use super::inputs::next_report;
use crate::batch::Batch;
use crate::conversations::refused;
use crate::files::{GroupFile, Route, Support, TransferUpdate};
use crate::requests::PlanError;
use crate::{Driver, Engine};

/// Readers have this long to fetch a blob before it is replaced, or gives way to a newer one.
const BLOB_KEPT_FOR: Duration = Duration::from_secs(24 * 3600);

impl<D: Driver> Engine<D> {
    pub(super) fn post_file(
        &mut self,
        batch: &mut Batch<D>,
        to: &IdentityKey,
        mut manifest: Manifest,
        mut record: Attachment,
    ) -> Result<Outcome, PlanError> {
        let room = self.core.groups.get(to).map_or(0, Group::inline_bytes_max);
        if manifest.kind == FileKind::CARRIED_PICTURE {
            (manifest.kind, manifest.preview) = (FileKind::PICTURE, Vec::new());
        }
        if manifest.preview.len() + manifest.contents.inline().map_or(0, <[u8]>::len) > room {
            manifest.preview.clear();
        }
        manifest.caption = self.encode_mentions(to, &manifest.caption);
        if manifest.to_bytes().is_err() {
            return Err(refused(
                ErrorKind::TextTooLong,
                "the caption is too long with its mentions: shorten it",
            ));
        }
        let post = Post::File(Arc::new(manifest));
        let message_id = self.with_groups(batch, |groups, host| groups.post(host, to, post))??;
        record.is_in_group = true;
        self.core.store.put_attachment(&message_id, &record)?;
        self.offer_to_devices(&record)?;
        self.transfers.serve(record.name);
        self.free_blobs(batch, 0)?;
        Ok(Outcome::Queued { message_id, state: tortalk_mesh::DeliveryState::Queued })
    }

    /// Stores a record, and tells the members what concerns them.
    pub(super) fn store_group_file(
        &mut self,
        batch: &mut Batch<D>,
        mut file: StoredFile,
        state: Option<ReportState>,
    ) -> Result<(), StoreError> {
        use ReportState::{AtRelay, Cancelled, Complete, Offered};
        let (id, party, record) = (file.message_id, file.party, &mut file.record);
        let is_linked =
            |author: &IdentityKey| self.core.mesh.packet_links().any(|(peer, _)| peer == *author);
        let author = file
            .group
            .map(|part| part.author)
            .filter(|author| state == Some(Complete) && is_linked(author));
        // The members may have the file, so the loss of the author's copy is no news.
        if let Some(state @ (AtRelay { .. } | Offered | Cancelled)) = state
            && record.status != FileStatus::Removed
        {
            let post = Post::Report(
                id,
                next_report(record, &file.manifest, state, self.driver.now().wall),
            );
            // An author who may no longer write has no way to announce the blob.
            if self.with_groups(batch, |groups, host| groups.post(host, &party, post))?.is_err() {
                record.ours = None;
            }
        }
        if (record.role, record.status) != (Role::Recipient, FileStatus::Active) {
            self.core.groups.settle_file(&party, &id);
        }
        if is_offered(record) && self.core.groups.offer_file(&party, id, author) {
            self.transfers.serve(record.name);
        }
        self.begin(batch)?;
        self.core.store.put_attachment(&id, record)
    }

    pub(super) fn ask_members(
        &mut self,
        batch: &mut Batch<D>,
        file: &StoredFile,
    ) -> Result<(), StoreError> {
        let Some(part) = file.group.as_ref().filter(|_| file.record.status == FileStatus::Active)
        else {
            return Ok(());
        };
        self.wake(batch)?;
        self.tell_devices(file, &super::devices::want_all(&file.record));
        // Only the main device is known to the members.
        if super::devices::is_linked(&self.core.mesh) {
            return Ok(());
        }
        self.with_groups(batch, |groups, host| {
            groups.ask_for_file(host, &file.party, file.message_id, part.author)
        })
    }

    /// Gives up the blobs that have expired, and the oldest others until `bytes` are free.
    pub(super) fn free_blobs(
        &mut self,
        batch: &mut Batch<D>,
        mut bytes: u64,
    ) -> Result<(), StoreError> {
        let now = self.driver.now().wall;
        for ((uploaded, expires), name) in self.transfers.blobs() {
            if (expires <= now || bytes > 0 && uploaded.saturating_add(BLOB_KEPT_FOR) <= now)
                && let Some(mut file) = self.core.store.file(name)?
            {
                if now < expires {
                    bytes = bytes.saturating_sub(file.record.layout.size());
                }
                next_report(&mut file.record, &file.manifest, ReportState::Offered, now);
                self.store_file_record(batch, file, None)?;
            }
        }
        Ok(())
    }

    pub(crate) fn follow_file_news(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        for (id, news) in self.core.groups.take_file_news() {
            let record = self.core.store.timeline_entry(&id)?.and_then(|entry| entry.attachment);
            let file =
                record.filter(|one| !one.is_inline).map(|one| self.core.store.file(one.name));
            let Some(mut file) = file.transpose()?.flatten() else { continue };
            let has_changed = match (news, file.record.role) {
                (FileNews::Reported(report), Role::Recipient) => {
                    report.state != ReportState::Gone && file.record.apply_report(&report)
                }
                (FileNews::HeldBy(member), Role::Recipient) => {
                    self.transfers.hints.push(TransferUpdate::Holder(file.record.name, member));
                    false
                }
                (FileNews::HeldBy(_), Role::Sender) => {
                    !core::mem::replace(&mut file.record.is_passed_on, true)
                }
                (FileNews::WantedBy(member), _) => self.answer_want(&mut file, member),
                _ => false,
            };
            if has_changed {
                self.store_group_file(batch, file, None)?;
            }
        }
        Ok(())
    }

    pub(super) fn group_file(&self, file: &StoredFile) -> Option<GroupFile> {
        let part = file.group.as_deref()?;
        let origin = self.core.groups.get(&file.party).and_then(|group| group.origin_of(part));
        Some(GroupFile {
            author: part.author,
            origin: origin.unwrap_or_default(),
            is_timed: file.is_timed,
            // A failure to read is reported when the download is about to start.
            is_held_back: self.is_held_back(file).unwrap_or(false),
        })
    }

    /// Returns true if a file is from a member who is not a contact, and its group has no room for
    /// it. The limits are on the files that are stored, so neither time nor a new key adds to them.
    pub(super) fn is_held_back(&self, file: &StoredFile) -> Result<bool, StoreError> {
        let is_contact = |author| {
            self.core
                .mesh
                .contact(author)
                .is_some_and(|one| one.standing == ContactStatus::Accepted)
        };
        Ok(file.record.status == FileStatus::Undecided
            && file.group.as_ref().is_some_and(|part| !is_contact(&part.author))
            && self.exceeded_file_limit(&file.party, sealed_bytes(&file.record))?.is_some())
    }

    /// Returns true if the record now asks for an upload.
    fn answer_want(&mut self, file: &mut StoredFile, member: IdentityKey) -> bool {
        let (now, record) = (self.driver.now(), &mut file.record);
        if self.core.mesh.packet_route(&member, now) == PacketRoute::Link {
            if is_offered(record) {
                self.core.groups.offer_file(&file.party, file.message_id, None);
                self.transfers.serve(record.name);
            } else {
                self.transfers.hints.push(TransferUpdate::Wanted(record.name));
            }
            return false;
        }
        let is_fresh = blob_of(record).is_some_and(|(uploaded, expires)| {
            (uploaded..expires.min(uploaded.saturating_add(BLOB_KEPT_FOR))).contains(&now.wall)
        });
        let Some((answered, _)) =
            record.upload.filter(|_| record.role == Role::Sender && !is_fresh)
        else {
            return false;
        };
        let all = 0..record.layout.pieces();
        record.apply_report(&Report::new(
            file.manifest.contents.file_id(),
            answered + 1,
            ReportState::Want(vec![all]),
        ))
    }
}

/// Returns true if this node has the whole of a group's file, and its author has not withdrawn it.
pub(super) fn is_offered(record: &Attachment) -> bool {
    record.is_in_group
        && !record.is_inline
        && match record.role {
            Role::Sender => record.status == FileStatus::Active,
            Role::Recipient => {
                record.is_readable() && record.their_state() != Some(&ReportState::Cancelled)
            }
        }
}

/// Returns the time of the upload and the expiry, if the user's file in a group has a blob.
pub(super) fn blob_of(record: &Attachment) -> Option<(UnixMillis, UnixMillis)> {
    let report = record
        .ours
        .as_ref()
        .filter(|one| record.is_in_group && matches!(one.state, ReportState::AtRelay { .. }))?;
    Some((UnixMillis(report.revision), record.upload?.1))
}

pub(super) fn route(core: &crate::Core, group: &Group) -> Route {
    let (mesh, cards) = (&core.mesh, core.groups.cards());
    let own = cards.get(&mesh.person());
    let mut route = Route {
        mailbox: own.map(|card| (card.mailbox, card.details.deposit_key())),
        their_relays: own.map(|card| card.details.relays_for([group.id()])).unwrap_or_default(),
        ..Route::default()
    };
    route.awaits_relay = route.their_relays.is_empty()
        && (core.config.awaits_relays
            || mesh.has_own_relay()
            || core.loans.is_supplied_for(&group.id()));
    let is_linked = super::devices::is_linked(mesh);
    // Readers look for the blob at the person's relays, where this device has mailboxes of its own.
    if is_linked {
        let card = mesh.own_contact_card();
        let details = card.and_then(|card| Some((card.contact_mailbox()?, card.contact()?)));
        route.mailbox = details.map(|(mailbox, details)| (mailbox, details.deposit_key));
        let ours = details.map_or(&[][..], |(_, details)| &details.relays);
        route.their_relays.retain(|relay| ours.iter().any(|one| one.key() == relay.key()));
    }
    if group.standing() == Standing::Member {
        let is_welcome = |person: &IdentityKey| {
            !core.groups.is_retired(person)
                && mesh.contact(person).is_none_or(|one| {
                    one.standing == ContactStatus::Accepted && one.recovery.ended.is_none()
                })
        };
        // Members exchange pieces only with main devices.
        let links = BTreeMap::from_iter(mesh.packet_links().filter(|_| !is_linked));
        let members = group.state().members.iter();
        route.support = Support::Available;
        route.admitted = group.state().admitted.iter().copied().collect();
        route.readers = Arc::clone(group.readers());
        route.members = members
            .filter(|one| **one != mesh.person() && is_welcome(one))
            .map(|one| (*one, links.get(one).copied()))
            .collect();
        route.cards = cards
            .iter()
            .filter(|(one, _)| group.names(one) && is_welcome(one))
            .map(|(one, card)| (*one, Arc::clone(card)))
            .collect();
    }
    route
}
