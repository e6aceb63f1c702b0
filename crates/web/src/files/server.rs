//! Answers peers' requests for pieces, in the order of their arrival on each link.

use core::ops::Range;
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use tortalk_engine::files::{Route, Support, TransferEvent};
use tortalk_mesh::LinkId;
use tortalk_model::IdentityKey;
use tortalk_records::{FileStatus, StorageName};
use tortalk_wire::{FileFrame, FileStopReason, FileWant};

use super::pieces::{BATCH_PIECES, Load, Loader};
use super::upload::Upload;
use crate::driver::Inputs;
use crate::links::Links;

/// A link limits the pieces that its peer may ask for at once, and so the length of its queue.
#[derive(Default)]
pub(super) struct Server(BTreeMap<LinkId, (IdentityKey, VecDeque<Answer>)>);

struct Answer {
    want: FileWant,
    unsent: Range<u32>,
    load: Option<Load>,
}

impl Server {
    pub(super) fn enqueue(&mut self, link: LinkId, peer: IdentityKey, want: FileWant) {
        let answer = Answer { unsent: want.pieces(), want, load: None };
        self.0.entry(link).or_insert_with(|| (peer, VecDeque::new())).1.push_back(answer);
    }

    pub(super) fn poll(
        &mut self,
        uploads: &mut BTreeMap<StorageName, Upload>,
        routes: &BTreeMap<IdentityKey, Arc<Route>>,
        loader: &mut Loader,
        links: &mut Links,
        inputs: &mut Inputs,
    ) {
        self.0.retain(|link, (_, queue)| links.is_open(*link) && !queue.is_empty());
        for (&link, (peer, queue)) in &mut self.0 {
            let is_contact =
                routes.get(peer).is_some_and(|route| route.support != Support::NotAContact);
            while let Some(answer) = queue.front_mut() {
                let file_id = answer.want.file_id();
                // req: ATT-18
                let upload = uploads.values_mut().find(|own| {
                    is_contact
                        && own.transfer.job.party == *peer
                        && own.transfer.job.contents.file_id() == file_id
                });
                match answer.advance(upload, loader, (links, link), inputs) {
                    Ok(false) => break,
                    Ok(true) => {}
                    Err(reason) => links.send_file_frame(link, FileFrame::Stop { file_id, reason }),
                }
                queue.pop_front();
            }
        }
    }
}

impl Answer {
    /// Returns true once all pieces are sent.
    fn advance(
        &mut self,
        upload: Option<&mut Upload>,
        loader: &mut Loader,
        (links, link): (&mut Links, LinkId),
        inputs: &mut Inputs,
    ) -> Result<bool, FileStopReason> {
        let upload =
            upload.filter(|own| self.unsent.end <= own.transfer.job.record.layout.pieces());
        let upload = upload.ok_or(FileStopReason::Unavailable)?;
        let job = Arc::clone(&upload.transfer.job);
        match job.record.status {
            FileStatus::Active => {}
            FileStatus::Paused => return Err(FileStopReason::Paused),
            _ => return Err(FileStopReason::Unavailable),
        }
        if let Some(load) = &self.load {
            let Some(pieces) = load.take() else { return Ok(false) };
            let Ok(pieces) = pieces else {
                upload.transfer.conclude(TransferEvent::Unavailable, inputs);
                return Err(FileStopReason::Unavailable);
            };
            self.unsent.start = load.pieces.end;
            for (index, piece) in pieces {
                let data = piece.try_into().map_err(|_| FileStopReason::Unavailable)?;
                links.send_file_frame(
                    link,
                    FileFrame::Piece { file_id: self.want.file_id(), index, data },
                );
            }
            upload.record_served(self.want.held(), inputs);
        }
        let batch = self.unsent.start..self.unsent.end.min(self.unsent.start + BATCH_PIECES);
        self.load = (!batch.is_empty()).then(|| loader.load(&job.contents, &job.record, batch));
        Ok(self.load.is_none())
    }
}
