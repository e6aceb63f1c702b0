//! Answers peers' requests for pieces, in the order of their arrival on each link.

use core::ops::Range;
use std::collections::{BTreeMap, VecDeque};
use tortalk_engine::files::FileJob;
use tortalk_engine::files::scheduler::{Failure, Feedback, Scheduler};
use tortalk_model::MonoMillis;

use tortalk_mesh::LinkId;
use tortalk_model::IdentityKey;
use tortalk_wire::{FileFrame, FileStopReason, FileWant};

use super::Report;
use super::pieces::{BATCH_PIECES, Load, Loader};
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
        scheduler: &mut Scheduler,
        now: MonoMillis,
        loader: &mut Loader,
        links: &mut Links,
    ) {
        self.0.retain(|link, (_, queue)| links.is_open(*link) && !queue.is_empty());
        for (&link, (peer, queue)) in &mut self.0 {
            while let Some(answer) = queue.front_mut() {
                let file_id = answer.want.file_id();
                let served = scheduler.offer(*peer, &answer.want).and_then(|(id, job)| {
                    let report = &mut |feedback| scheduler.handle(now, id, feedback);
                    answer.advance(&job, loader, (links, link), report)
                });
                match served {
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
        job: &FileJob,
        loader: &mut Loader,
        (links, link): (&mut Links, LinkId),
        report: Report<'_>,
    ) -> Result<bool, FileStopReason> {
        if let Some(load) = &self.load {
            let Some(pieces) = load.take() else { return Ok(false) };
            let Ok(pieces) = pieces else {
                report(Feedback::Served(Err(Failure::Changed)));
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
            report(Feedback::Served(Ok(self.want.held())));
        }
        let batch = self.unsent.start..self.unsent.end.min(self.unsent.start + BATCH_PIECES);
        self.load = (!batch.is_empty()).then(|| loader.load(&job.contents, &job.record, batch));
        Ok(self.load.is_none())
    }
}
