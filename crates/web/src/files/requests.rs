//! The requests that read or write a file's content.

use std::sync::{Arc, Mutex};

use data_encoding::BASE64;
use tortalk_api::protocol::{ErrorKind, FILE_PART_BYTES_MAX, Request, RequestError, Response};
use tortalk_engine::files::budget::{DailyBudget, INLINE_BYTES_PER_DAY};
use tortalk_engine::files::{FileInput, LocatedFile, Recipient, complete_manifest, draft_manifest};
use tortalk_engine::{ClientId, EngineInput, Responder as _, files};
use tortalk_files::location::Findings;
use tortalk_files::{FileKey, Layout, Manifest, Role};
use tortalk_model::limits::files::PIECE_BYTES;
use tortalk_profile::entropy::OsEntropy;
use tortalk_records::Attachment;

use super::pieces::{self, FILE_BYTES_MAX, Load, Loader};
use crate::driver::Inputs;
use crate::io::{Io, Reply};

pub(super) struct Requests {
    io: Io,
    /// The front end stages one file at a time. A new stage replaces the last.
    stage: Option<(u64, Vec<u8>)>,
    pending: Vec<(Pending, Reply)>,
    inline_budget: DailyBudget,
}

enum Pending {
    /// The recipient, and the timer that the page expects.
    Send(Lookup<Recipient>, Option<u32>, Box<Manifest>, Vec<u8>),
    Locate {
        file: Lookup<LocatedFile>,
        offset: u64,
        is_preview: bool,
    },
    /// The message that is forwarded, and its recipient.
    Forward(Lookup<(LocatedFile, Manifest)>, String, String),
    /// Its file, which is sent again under a new key.
    Copy(Load, Box<Manifest>, String),
    /// Answers with `len` bytes of the pieces, after the first `skip`.
    Read {
        load: Load,
        skip: usize,
        len: usize,
    },
}

/// The engine's answer to a question.
struct Lookup<T>(Arc<Mutex<Option<Result<T, RequestError>>>>);

impl<T: Send + 'static> Lookup<T> {
    fn start(
        inputs: &mut Inputs,
        question: impl FnOnce(files::Reply<T>) -> FileInput<Reply>,
    ) -> Self {
        let slot = Arc::new(Mutex::new(None));
        let own = Self(Arc::clone(&slot));
        let reply = move |answer| {
            if let Ok(mut slot) = slot.lock() {
                *slot = Some(answer);
            }
        };
        inputs.push_back(EngineInput::File(question(Box::new(reply))));
        own
    }

    fn take(&self) -> Option<Result<T, RequestError>> {
        self.0.lock().ok()?.take()
    }
}

impl Requests {
    pub(super) fn new(io: &Io) -> Self {
        let inline_budget = DailyBudget::new(INLINE_BYTES_PER_DAY);
        Self { io: io.clone(), stage: None, pending: Vec::new(), inline_budget }
    }

    pub(super) fn submit(
        &mut self,
        request: Request,
        reply: Reply,
        inputs: &mut Inputs,
    ) -> Option<(Request, Reply)> {
        match request {
            Request::StageFile { stage, data } => reply.respond(self.append(stage, &data)),
            Request::SendFile {
                to,
                path: None,
                stage: Some(stage),
                name,
                caption,
                reply_to,
                media,
            } => {
                let media = *media.unwrap_or_default();
                let timer_s = media.timer_s;
                let staged = self.take_stage(stage).and_then(|mut bytes| {
                    if media.remove_location {
                        files::location_edits(Some(Findings::of(&bytes)))?.remove(0, &mut bytes);
                    }
                    Ok((bytes, draft_manifest(&name.unwrap_or_default(), caption, media)?))
                });
                match staged {
                    Ok((bytes, draft)) => {
                        self.send((to, reply_to, timer_s), draft, bytes, inputs, reply)
                    }
                    Err(error) => reply.respond(Err(error)),
                }
            }
            Request::ReadFile { id, offset, preview } => {
                let file = Lookup::start(inputs, |reply| FileInput::Locate(id, reply));
                self.pending.push((Pending::Locate { file, offset, is_preview: preview }, reply));
            }
            Request::Forward { id, to } => {
                let file = Lookup::start(inputs, |reply| FileInput::LocateToForward {
                    id: id.clone(),
                    to: to.clone(),
                    reply,
                });
                self.pending.push((Pending::Forward(file, id, to), reply));
            }
            request => return Some((request, reply)),
        }
        None
    }

    pub(super) fn poll(&mut self, loader: &mut Loader, inputs: &mut Inputs) {
        for (pending, reply) in core::mem::take(&mut self.pending) {
            match pending {
                Pending::Send(recipient, timer_s, draft, bytes)
                    if let Some(found) = recipient.take() =>
                {
                    match found.and_then(|found| found.expecting_timer(timer_s)) {
                        Ok(to) => {
                            let file = Box::new(self.import(&to, *draft, bytes));
                            let send = FileInput::SendTo(Box::new(to), file, reply);
                            inputs.push_back(EngineInput::File(send));
                        }
                        Err(error) => reply.respond(Err(error)),
                    }
                }
                Pending::Locate { ref file, offset, is_preview }
                    if let Some(file) = file.take() =>
                {
                    match file {
                        Ok(file) if is_preview => reply.respond(Ok(part(
                            &file.manifest.preview,
                            offset,
                            FILE_PART_BYTES_MAX,
                        ))),
                        Ok(file) => self.read(&file, offset, loader, reply),
                        Err(error) => reply.respond(Err(error)),
                    }
                }
                Pending::Read { ref load, skip, len } if let Some(pieces) = load.take() => {
                    let pieces = pieces.map_err(|_| missing());
                    let bytes = pieces.map(|all| {
                        all.into_iter().map(|(_, piece)| piece).collect::<Vec<_>>().concat()
                    });
                    reply.respond(bytes.map(|bytes| part(&bytes, skip as u64, len)));
                }
                Pending::Forward(file, id, to) => match file.take() {
                    Some(Ok(found)) => self.forward(found, to, loader, inputs, reply),
                    // The engine forwards a text, or says what is wrong.
                    Some(Err(_)) => inputs.push_back(EngineInput::Request(
                        ClientId::new(0),
                        Box::new(Request::Forward { id, to }),
                        reply,
                    )),
                    None => self.pending.push((Pending::Forward(file, id, to), reply)),
                },
                Pending::Copy(load, draft, to) => match load.take() {
                    Some(Ok(pieces)) => {
                        let size = draft.contents.layout().size() as usize;
                        let mut bytes = Vec::with_capacity(size + PIECE_BYTES);
                        pieces.into_iter().for_each(|(_, piece)| bytes.extend_from_slice(&piece));
                        bytes.truncate(size);
                        self.send((to, None, None), *draft, bytes, inputs, reply);
                    }
                    Some(Err(_)) => reply.respond(Err(missing())),
                    None => self.pending.push((Pending::Copy(load, draft, to), reply)),
                },
                pending => self.pending.push((pending, reply)),
            }
        }
    }

    fn send(
        &mut self,
        (who, reply_to, timer_s): (String, Option<String>, Option<u32>),
        draft: Manifest,
        bytes: Vec<u8>,
        inputs: &mut Inputs,
        reply: Reply,
    ) {
        let recipient =
            Lookup::start(inputs, |reply| FileInput::Recipient { who, reply_to, reply });
        self.pending.push((Pending::Send(recipient, timer_s, Box::new(draft), bytes), reply));
    }

    fn forward(
        &mut self,
        (file, draft): (LocatedFile, Manifest),
        to: String,
        loader: &mut Loader,
        inputs: &mut Inputs,
        reply: Reply,
    ) {
        let contents = &file.manifest.contents;
        let layout = contents.layout();
        match (contents.inline(), file.record.as_ref().filter(|record| record.is_readable())) {
            (Some(bytes), _) => self.send((to, None, None), draft, bytes.to_vec(), inputs, reply),
            _ if layout.size() == 0 => {
                self.send((to, None, None), draft, Vec::new(), inputs, reply)
            }
            _ if layout.size() > FILE_BYTES_MAX => reply.respond(Err(too_large())),
            (None, Some(record)) => {
                let end = layout.pages() + layout.size().div_ceil(PIECE_BYTES as u64) as u32;
                let load = loader.load(contents, record, layout.pages()..end);
                self.pending.push((Pending::Copy(load, Box::new(draft), to), reply));
            }
            (None, None) => reply.respond(Err(missing())),
        }
    }

    fn append(&mut self, id: Option<u64>, data: &str) -> Result<Response, RequestError> {
        let mut bytes = id.map(|id| self.take_stage(id)).transpose()?.unwrap_or_default();
        let part = BASE64.decode(data.as_bytes());
        bytes.extend(
            part.map_err(|_| RequestError::new(ErrorKind::BadRequest, "`data` is not base64"))?,
        );
        if bytes.len() as u64 > FILE_BYTES_MAX {
            return Err(too_large());
        }
        let stage = id.unwrap_or_else(|| self.io.next_id().into());
        self.stage = Some((stage, bytes));
        Ok(Response::Staged { stage })
    }

    fn take_stage(&mut self, id: u64) -> Result<Vec<u8>, RequestError> {
        let stage = self.stage.take_if(|(own, _)| *own == id);
        stage
            .map(|(_, bytes)| bytes)
            .ok_or_else(|| RequestError::new(ErrorKind::NoFile, "no such stage"))
    }

    fn import(
        &mut self,
        recipient: &Recipient,
        mut manifest: Manifest,
        bytes: Vec<u8>,
    ) -> (Manifest, Attachment) {
        let size = bytes.len() as u64;
        let layout = Layout::new(size).expect("a stage is within the limit");
        let is_inline = recipient.takes_inline(size, &mut self.inline_budget, self.io.now().mono);
        let record = Attachment::generate(Role::Sender, layout, is_inline, &mut OsEntropy);
        let contents = pieces::import(&self.io, FileKey::generate(&mut OsEntropy), &record, bytes);
        complete_manifest(&mut manifest, contents);
        manifest.reply_to = recipient.reply_to;
        (manifest, record)
    }

    fn read(&mut self, file: &LocatedFile, offset: u64, loader: &mut Loader, reply: Reply) {
        let (contents, piece) = (&file.manifest.contents, PIECE_BYTES as u64);
        let layout = contents.layout();
        if contents.inline().is_some() || offset >= layout.size() {
            return reply.respond(Ok(part(
                contents.inline().unwrap_or_default(),
                offset,
                FILE_PART_BYTES_MAX,
            )));
        }
        let Some(record) = file.record.as_ref().filter(|record| record.is_readable()) else {
            return reply.respond(Err(missing()));
        };
        let end = layout.size().min(offset + FILE_PART_BYTES_MAX as u64);
        let [first, last] =
            [offset / piece, end.div_ceil(piece)].map(|chunk| layout.pages() + chunk as u32);
        let load = loader.load(contents, record, first..last);
        let (skip, len) = ((offset % piece) as usize, (end - offset) as usize);
        self.pending.push((Pending::Read { load, skip, len }, reply));
    }
}

fn part(bytes: &[u8], offset: u64, len: usize) -> Response {
    let rest =
        usize::try_from(offset).ok().and_then(|offset| bytes.get(offset..)).unwrap_or_default();
    Response::FileData { data: BASE64.encode(&rest[..rest.len().min(len)]) }
}

fn too_large() -> RequestError {
    RequestError::new(ErrorKind::FileTooLarge, "a web page sends files of up to 128 MiB")
}

fn missing() -> RequestError {
    RequestError::new(ErrorKind::NoFile, "the file is not on this device")
}
