//! Performs [file actions](crate::files::FileAction). A file's name and caption are the name of its
//! message in the model.

mod checks;

use std::sync::mpsc;

use tortalk_api::protocol::{ActionSupport, ErrorKind, FileLine, Request, Response};
use tortalk_engine::EngineInput;
use tortalk_engine::files::{FileInput, Recipient};
use tortalk_files::{Contents, FileKey, Manifest, Role};
use tortalk_model::FileId;
use tortalk_model::limits::files::PIECE_BYTES;
use tortalk_model::limits::nat::LARGE_FILE_BYTES;
use tortalk_records::Attachment;

use super::actions::{Shown, TIMER_ON_S};
use super::pair;
use crate::device::{PendingCommand, Pieces, internal_error};
use crate::files::FileAction;
use crate::life::LifeStep;
use crate::violation::{Invariant, Violation};
use crate::world::World;
use crate::world::transfers::AUTO_PIECES_MAX;

/// The file of a message.
#[derive(Clone, Copy)]
pub(super) struct File {
    id: FileId,
    /// The number of pieces, or 0 for an inline file.
    pieces: u32,
}

impl World {
    /// Performs an action if the conversation has a file that it applies to.
    pub(in crate::world::life) fn act_on_file(
        &mut self,
        step: LifeStep,
        action: FileAction,
    ) -> Result<(), Violation> {
        let LifeStep { actor, contact, .. } = step;
        self.ensure_running(actor)?;
        // A file has one page besides its chunks, and is padded.
        let limit = u64::from(AUTO_PIECES_MAX);
        let chunks = self.devices[actor].dice.between(1..=limit - 4);
        match action {
            FileAction::SendInline => self.send_file(actor, contact, 0, None)?,
            FileAction::SendFile => self.send_file(actor, contact, chunks, None)?,
            FileAction::SendLarge => self.send_file(actor, contact, limit + chunks, None)?,
            FileAction::SendNote => self.send_file(actor, actor, chunks / 8, None)?,
            FileAction::SendTimed => {
                self.set_timer(actor, contact, TIMER_ON_S)?;
                self.send_file(actor, contact, chunks, None)?;
            }
            FileAction::SendReply => {
                let target = self.reply_target(step)?;
                self.send_file(actor, contact, chunks, target)?;
            }
            FileAction::DiskFull => self.devices[actor].is_out_of_space ^= true,
            _ => self.control_file(step, action)?,
        }
        self.check_views_under_way()
    }

    /// Sends a file that is large enough to start an attempt at a direct link.
    pub(in crate::world::life) fn send_huge_file(
        &mut self,
        user: usize,
        to: usize,
    ) -> Result<(), Violation> {
        self.send_file(user, to, LARGE_FILE_BYTES / PIECE_BYTES as u64 + 1, None)
    }

    fn reply_target(&mut self, step: LifeStep) -> Result<Option<Shown>, Violation> {
        let line = self.conversation(step.actor, step.contact)?;
        let Some(line) = line.filter(|line| line.actions == ActionSupport::Available) else {
            return Ok(None);
        };
        let mut candidates = self.texts_shown(step.actor)?;
        candidates.retain(|Shown { item, .. }| {
            item.message.identity == line.identity && item.message.text.is_some()
        });
        Ok(self.choose(step, &candidates))
    }

    /// Sends a file as the transfer service does. One without chunks is inline.
    fn send_file(
        &mut self,
        user: usize,
        to: usize,
        chunks: u64,
        target: Option<Shown>,
    ) -> Result<(), Violation> {
        let name = self.next_text();
        let Some(who) = self.record_text(user, to, &name)? else { return Ok(()) };
        let recipient = self.find_recipient(user, who, target.as_ref().map(Shown::id))?;
        let (contents, record) = self.on_device(user, |device| {
            let key = FileKey::generate(&mut device.dice);
            let contents = match chunks {
                0 => Contents::with_inline(key, vec![7; 100]),
                _ => Contents::with_pages(key, chunks * PIECE_BYTES as u64, vec![[7; 32]]),
            };
            let contents = contents.map_err(|e| internal_error(&e))?;
            let record = Attachment::generate(
                Role::Sender,
                contents.layout(),
                chunks == 0,
                &mut device.dice,
            );
            Ok((contents, record))
        })?;
        let pieces = if record.is_inline { 0 } else { record.layout.pieces() };
        let file = File { id: contents.file_id(), pieces };
        if !record.is_inline {
            self.devices[user].attachments.insert(record.name, Pieces::new(file.id, pieces));
        }
        let message = self.life.model.message_mut(&name);
        (message.file, message.reply_to) = (Some(file), target.map(|target| target.name));
        self.life.model.targets.push(name.clone());
        self.record_trace(format_args!("n{user} sends the file {name} with {pieces} pieces"));

        let mut manifest = Manifest::new(name.clone(), contents);
        (manifest.caption, manifest.reply_to) = (name, recipient.reply_to);
        let file = Box::new((manifest, record));
        let input =
            |responder| EngineInput::File(FileInput::SendTo(Box::new(recipient), file, responder));
        self.devices[user].submit_input(PendingCommand::Awaited, input);
        match self.await_response(user)? {
            Some(Ok(Response::Queued(_))) => Ok(()),
            other => Err(self.violation(user, Invariant::Liveness, format!("not sent: {other:?}"))),
        }
    }

    fn find_recipient(
        &mut self,
        user: usize,
        who: String,
        reply_to: Option<String>,
    ) -> Result<Recipient, Violation> {
        let (answer, answered) = mpsc::channel();
        let reply = Box::new(move |result| drop(answer.send(result)));
        let input = EngineInput::File(FileInput::Recipient { who, reply_to, reply });
        self.devices[user].submit_input(PendingCommand::Other, |_| input);
        self.await_response(user)?;
        let seen = match answered.try_recv() {
            Ok(Ok(recipient)) => return Ok(recipient),
            Ok(Err(error)) => format!("a file's recipient is refused: {error}"),
            Err(_) => "the lookup of a file's recipient is not answered".to_owned(),
        };
        Err(self.violation(user, Invariant::Liveness, seen))
    }

    fn control_file(&mut self, step: LifeStep, action: FileAction) -> Result<(), Violation> {
        let LifeStep { actor, contact, .. } = step;
        let is_for_sender = matches!(action, FileAction::CancelDelivery | FileAction::SourceLost);
        let mut candidates = self.files_shown(actor)?;
        candidates.retain(|Shown { name, .. }| {
            let message = &self.life.model.messages[name];
            [pair(actor, contact), pair(actor, actor)].contains(&message.pair())
                && (!is_for_sender || (message.from == actor && message.to != actor))
        });
        let Some(target) = self.choose(step, &candidates) else { return Ok(()) };
        let (name, id) = (&target.name, target.id());
        self.record_trace(format_args!("n{actor} chooses {name}"));
        let request = match action {
            FileAction::SourceLost => {
                let file_id = self.life.model.messages[name].file.map(|file| file.id);
                let stored = self.devices[actor].attachments.values_mut();
                stored
                    .filter(|p| Some(p.file_id) == file_id)
                    .for_each(|p| p.is_source_lost ^= true);
                return Ok(());
            }
            FileAction::CancelDelivery => {
                if target.item.message.delivery_state().is_some_and(is_under_way) {
                    self.command(actor, Request::Cancel { id })?;
                    self.life.texts.entry(name.clone()).and_modify(|text| text.is_owed = false);
                }
                return Ok(());
            }
            FileAction::PauseFile => Request::PauseFile { id },
            FileAction::CancelFile => Request::CancelFile { id },
            FileAction::RemoveFile => Request::RemoveFile { id },
            FileAction::StartToFolder => Request::StartFile { id, to: Some("/folder".to_owned()) },
            _ => Request::StartFile { id, to: None },
        };
        self.request_for_file(actor, request)
    }

    /// Runs a request that a file's state may rule out.
    fn request_for_file(&mut self, user: usize, request: Request) -> Result<(), Violation> {
        match self.run_as_offered(user, request)? {
            Some(Ok(Response::Item { item })) => {
                let state = item.file.as_deref().map(describe).unwrap_or_default();
                self.record_trace(format_args!("n{user} is answered {state}"));
            }
            Some(Err(error)) if error.kind == ErrorKind::NotAllowed => {
                self.record_trace(format_args!("n{user} may not: {error}"));
            }
            other => {
                let seen = format!("unexpected {other:?}");
                return Err(self.violation(user, Invariant::NoInternalError, seen));
            }
        }
        Ok(())
    }

    /// Returns the messages with a file in all of a user's conversations, newest first.
    fn files_shown(&mut self, user: usize) -> Result<Vec<Shown>, Violation> {
        let mut shown = self.texts_shown(user)?;
        shown.retain(|shown| shown.item.file.is_some());
        Ok(shown)
    }
}

const fn is_under_way(state: tortalk_api::protocol::DeliveryState) -> bool {
    use tortalk_api::protocol::DeliveryState::{AtRelay, Handed, Queued, WaitingForKey};
    matches!(state, Queued | WaitingForKey | Handed | AtRelay)
}

fn describe(line: &FileLine) -> String {
    let reason = line.waiting_for.map(|reason| format!(" for {reason:?}")).unwrap_or_default();
    format!("{:?}{reason}", line.state)
}
