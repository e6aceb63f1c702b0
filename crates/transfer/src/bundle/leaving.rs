//! Leaves what waits in a bundle, and deletes what this profile has left there and no longer needs.

use std::collections::BTreeSet;
use std::io::{self, Write as _};
use std::sync::Arc;

use tortalk_api::protocol::{BundleLine, RequestError};
use tortalk_engine::files::bundle::{BundleQuery, Waiting};
use tortalk_engine::files::{FileInput, FileJob};
use tortalk_mesh::Keyring;
use tortalk_model::wrapper::{Wrapper, pack_head};
use tortalk_model::{EnvelopeId, entropy};
use tortalk_profile::entropy::OsEntropy;

use super::envelopes::EnvelopeQueue;
use super::folder::{BundleFolder, Kind, Name, NewFile, describe};
use super::pieces;
use crate::Transfers;
use crate::disk::{DiskError, PieceStore};
use crate::requests::CancelOnDrop;

enum PackError {
    Node(RequestError),
    Drive(io::Error),
}

impl From<io::Error> for PackError {
    fn from(error: io::Error) -> Self {
        Self::Drive(error)
    }
}

/// A file of messages that is being written.
struct NewPack {
    file: NewFile,
    /// The size that it must not exceed.
    room: u64,
    is_complete: bool,
}

impl Transfers {
    /// Frees space first, and writes the messages before any file. Only own files are deleted.
    // req: WRP-24
    pub(super) async fn leave(
        &self,
        folder: &Arc<BundleFolder>,
        keyring: Arc<Keyring>,
        line: &mut BundleLine,
    ) -> Result<(), RequestError> {
        let Waiting { cards, mut envelopes, mut files, mut taken, awaited, .. } =
            self.ask(BundleQuery::Waiting).await?;
        line.awaited = awaited;
        files.retain(|file| !file.taken_ids.iter().all(|id| folder.has(Kind::Taken, *id)));
        taken.retain(|file| {
            folder.has(Kind::Pieces, file.pieces_id)
                || file.is_still_offered && folder.has(Kind::Taken, file.id)
        });
        let parts =
            Vec::from_iter(files.iter().map(|one| pieces::wanted_parts(&one.job, &keyring)));
        let mut signs = BTreeSet::from_iter(
            taken.iter().map(|one| Name::new(Kind::Taken, one.id, 0, &keyring)),
        );
        let wanted = BTreeSet::from_iter(parts.iter().flatten());
        let earlier = self.ask(BundleQuery::Predecessors).await?;
        // req: WRP-31
        let own = folder.names().filter(|name| name.is_of(&keyring) || name.was_of(&earlier));
        let (packs, mut ended): (Vec<_>, Vec<_>) =
            own.partition(|name| name.kind == Kind::Messages);
        // The earlier pool goes too, since its room is needed first for messages and files.
        ended.retain(|name| !wanted.contains(name) && !signs.remove(name));

        let writer = Arc::clone(folder);
        let tidy = move || {
            writer.remove(&ended)?;
            signs.into_iter().try_for_each(|sign| writer.create(sign)?.finish())
        };
        let tidied = self.context.blocking(tidy).await;
        let name = Name::new(Kind::Messages, entropy::array(&mut OsEntropy), 0, &keyring);
        let mut written =
            self.write_pack(folder, name, (&cards, &mut envelopes), &packs, None).await;
        let is_full =
            matches!(&written, Err(PackError::Drive(e)) if e.kind() == io::ErrorKind::StorageFull);
        if is_full {
            // The earlier file can have a message that the user has deleted since.
            let (writer, packs) = (Arc::clone(folder), packs.clone());
            let free = move || writer.remove(&packs).map(|()| writer.free_bytes());
            written = match self.context.blocking(free).await {
                Ok(room) => {
                    self.write_pack(folder, name, (&cards, &mut envelopes), &[], Some(room)).await
                }
                Err(error) => Err(error.into()),
            };
        }
        let is_whole = matches!(written, Ok((_, true)));
        if is_whole || is_full {
            // Of a part, no message is claimed to be there.
            let left = if is_whole { envelopes } else { Vec::new() };
            // The drive is written, so a full disk here must not fail the exchange.
            let _only_labels_lag =
                self.context.request(|answer| FileInput::LeftOnDrive(left, answer)).await;
        }
        line.failure = match written {
            Ok((count, is_complete)) => {
                line.messages_left = count;
                let cut = (!is_complete).then(|| io::ErrorKind::StorageFull.into());
                cut.or_else(|| tidied.err()).map(|error| describe(&error))
            }
            Err(PackError::Node(error)) => return Err(error),
            Err(PackError::Drive(error)) if error.kind() == io::ErrorKind::StorageFull => {
                Some(describe(&error))
            }
            Err(PackError::Drive(error)) if packs.is_empty() => Some(describe(&error)),
            Err(PackError::Drive(error)) => {
                Some(format!("{}; what you left before may still be there", describe(&error)))
            }
        };

        for (file, parts) in files.into_iter().zip(parts) {
            match self.write_parts(folder, file.job, parts).await {
                Ok(()) => line.files_left += 1,
                Err(reason) => {
                    line.files_not_left += 1;
                    line.failure.get_or_insert(reason);
                }
            }
        }
        self.leave_pool(folder, &keyring, line).await
    }

    /// Replaces the `earlier` files of messages. Returns the number of envelopes that were written,
    /// and whether `room` was enough for all.
    async fn write_pack(
        &self,
        folder: &Arc<BundleFolder>,
        name: Name,
        (cards, envelopes): (&[Wrapper], &mut Vec<EnvelopeId>),
        earlier: &[Name],
        room: Option<u64>,
    ) -> Result<(u64, bool), PackError> {
        let (writer, cards) = (Arc::clone(folder), cards.to_vec());
        let begin = move || {
            let mut file = writer.create(name)?;
            file.write_all(&pack_head(0))?;
            NewPack { file, room: room.unwrap_or(u64::MAX), is_complete: true }.append(&cards)
        };
        let (mut pack, mut count) = (self.context.blocking(begin).await?.0, 0);
        let mut queue = EnvelopeQueue::new(envelopes);
        while let Some(wrappers) = queue.next_batch(self).await.map_err(PackError::Node)? {
            let (longer, added) = self.context.blocking(move || pack.append(&wrappers)).await?;
            (pack, count) = (longer, count + added);
        }
        let (writer, earlier) = (Arc::clone(folder), earlier.to_vec());
        let NewPack { mut file, is_complete, .. } = pack;
        let finish = move || {
            file.overwrite_start(&pack_head(file.written()))?;
            file.finish()?;
            writer.remove(&earlier)
        };
        self.context.blocking(finish).await?;
        Ok((count, is_complete))
    }

    /// The error is a reason for the user.
    async fn write_parts(
        &self,
        folder: &Arc<BundleFolder>,
        job: FileJob,
        parts: Vec<Name>,
    ) -> Result<(), String> {
        let (folder, profile) = (Arc::clone(folder), self.context.folder.clone());
        let (cancel, file_name) = (CancelOnDrop::default(), job.file_name.clone());
        let is_cancelled = Arc::clone(&cancel.0);
        let write = move || {
            let store = PieceStore::open(&profile, &job.contents, &job.record)?;
            let leave = |part| folder.leave_part(part, (&job.contents, &store), &is_cancelled);
            parts.into_iter().try_for_each(leave)
        };
        self.context.blocking(write).await.map_err(|error| match error {
            DiskError::Full => describe(&io::ErrorKind::StorageFull.into()),
            DiskError::Io(error) => describe(&error),
            _ => format!("{file_name} has changed or is gone since you sent it"),
        })
    }
}

impl NewPack {
    /// Writes the wrappers that fit, and returns their number.
    fn append(mut self, wrappers: &[Wrapper]) -> io::Result<(Self, u64)> {
        let mut count = 0;
        for bytes in wrappers.iter().map(Wrapper::as_bytes) {
            if self.file.written() + bytes.len() as u64 <= self.room {
                self.file.write_all(bytes)?;
                count += 1;
            } else {
                self.is_complete = false;
            }
        }
        Ok((self, count))
    }
}
