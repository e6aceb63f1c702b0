//! The interface to JavaScript. `app/src/worker/engine.d.ts` declares the same.

mod content;

use std::io::{self, Read};

use serde_json::json;
use tortalk_files::picture::{self, Preview};
use tortalk_model::{MonoMillis, Now, UnixMillis};
use tortalk_profile::backup::{Outbox, list_lost_files};
use tortalk_profile::strength::{self, Strength};
use tortalk_records::StorageName;
use wasm_bindgen::prelude::*;

use crate::{Failure, Output, Page, Records, SocketId, Write};

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = Date, js_name = now)]
    fn wall_clock() -> f64;
    #[wasm_bindgen(js_namespace = performance, js_name = now)]
    fn monotonic_clock() -> f64;
    #[wasm_bindgen(js_namespace = console, js_name = error)]
    fn log_error(text: &str);

    /// Collects the effects of a step.
    pub type Effects;
    #[wasm_bindgen(method)]
    fn record(this: &Effects, name: &str, sealed: Option<Vec<u8>>);
    #[wasm_bindgen(method)]
    fn piece(this: &Effects, name: &str, index: u32, sealed: Vec<u8>);
    #[wasm_bindgen(method)]
    fn erase(this: &Effects, name: &str);
    #[wasm_bindgen(method, js_name = eraseOthers)]
    fn erase_others(this: &Effects, names: &str);
    #[wasm_bindgen(method)]
    fn connect(this: &Effects, socket: u32, url: &str);
    #[wasm_bindgen(method)]
    fn send(this: &Effects, socket: u32, message: Vec<u8>);
    #[wasm_bindgen(method)]
    fn close(this: &Effects, socket: u32);
    #[wasm_bindgen(method)]
    fn line(this: &Effects, json: &str);
    #[wasm_bindgen(method)]
    fn load(this: &Effects, token: u32, name: &str, first: u32, end: u32);

    /// Synchronous access to a backup file and to attachments, by name.
    pub type Blobs;
    #[wasm_bindgen(method)]
    fn size(this: &Blobs, name: &str) -> Option<f64>;
    #[wasm_bindgen(method, catch)]
    fn read(this: &Blobs, name: &str, offset: f64, length: usize) -> Result<Vec<u8>, JsValue>;
    #[wasm_bindgen(method)]
    fn append(this: &Blobs, bytes: Vec<u8>);
}

/// A [`Page`] with arguments that JavaScript can pass. Errors are thrown as JSON text.
#[wasm_bindgen]
pub struct Engine {
    page: Page,
    records: Records,
}

#[wasm_bindgen]
impl Engine {
    #[wasm_bindgen(constructor)]
    pub fn new() -> Self {
        // The message could quote a user's text.
        std::panic::set_hook(Box::new(|panic| {
            log_error(&format!("panic at {:?}", panic.location()))
        }));
        let records = Records::default();
        assert!(crate::vfs::install(records.clone()), "a worker creates one engine");
        let clock = || Now {
            wall: UnixMillis(wall_clock() as u64),
            mono: MonoMillis(monotonic_clock() as u64),
        };
        Self { page: Page::new(records.clone(), clock), records }
    }

    pub fn load(&self, name: String, sealed: Vec<u8>) {
        self.records.load(name, sealed);
    }

    #[wasm_bindgen(js_name = profileState)]
    pub fn profile_state(&self) -> String {
        format!("{:?}", self.records.profile_state())
    }

    #[wasm_bindgen(js_name = setGateway)]
    pub fn set_gateway(&mut self, url: String, secret: &str) {
        self.page.set_gateway(url, secret);
    }

    pub fn preview(&mut self, text: &str, origin: &str) -> Result<String, String> {
        self.page.preview(text, origin).map_err(Failure::into_json)
    }

    #[wasm_bindgen(js_name = linkCodeOwner)]
    pub fn link_code_owner(&self, text: &str) -> Result<String, String> {
        Page::link_code_owner(text).map_err(Failure::into_json)
    }

    pub fn create(&mut self, name: String) -> Result<(), String> {
        self.page.create(name).map_err(Failure::into_json)
    }

    pub fn unlock(&mut self, passphrase: String) -> Result<(), String> {
        self.page.unlock(passphrase).map_err(Failure::into_json)
    }

    #[wasm_bindgen(js_name = setPassphrase)]
    pub fn set_passphrase(&mut self, passphrase: String) -> Result<(), String> {
        self.page.set_passphrase(passphrase).map_err(Failure::into_json)
    }

    #[wasm_bindgen(js_name = backUp)]
    pub fn back_up(&self, passphrase: String, blobs: &Blobs) -> Result<String, String> {
        let open = |name| open_attachment(blobs, name);
        let lost = self.page.back_up_checked(passphrase, &open, BlobWriter(blobs));
        lost.map(|lost| list_lost_files(&lost)).map_err(Failure::into_json)
    }

    #[wasm_bindgen(js_name = lostFiles)]
    pub fn lost_files(&self, blobs: &Blobs) -> Result<String, String> {
        let lost = self.page.lost_files(&|name| open_attachment(blobs, name));
        lost.map(|lost| list_lost_files(&lost)).map_err(Failure::into_json)
    }

    #[wasm_bindgen(js_name = fileBytesMax)]
    pub fn file_bytes_max(&self) -> f64 {
        crate::files::FILE_BYTES_MAX as f64
    }

    #[wasm_bindgen(js_name = pictureSide)]
    pub fn picture_side(&self, width: u32, height: u32) -> u32 {
        picture::sent_side((width, height))
    }

    #[wasm_bindgen(js_name = isPhoto)]
    pub fn is_photo(&self, png_bytes: usize, jpeg_bytes: usize) -> bool {
        picture::is_photo(png_bytes, jpeg_bytes)
    }

    /// Returns, as JSON, the archive of the files at `paths`, which begin with the folder's name.
    #[wasm_bindgen(js_name = packFolder)]
    pub fn pack_folder(
        &self,
        paths: Vec<String>,
        with_hidden: bool,
        blobs: &Blobs,
    ) -> Option<String> {
        let is_hidden = |path: &&String| path.split('/').skip(1).any(tortalk_archive::is_hidden);
        let hidden = paths.iter().find(is_hidden);
        let sent = Vec::from_iter(paths.iter().filter(|path| with_hidden || !is_hidden(path)));
        let size = |path: &str| blobs.size(path).unwrap_or(0.0) as u64;
        if sent.iter().map(|path| size(path)).sum::<u64>() > crate::files::FILE_BYTES_MAX {
            return Some(json!({ "hidden": hidden }).to_string());
        }
        let mut packer = tortalk_archive::Packer::default();
        for &path in &sent {
            let content = BlobReader { blobs, name: path.clone(), offset: 0 };
            packer.add_file(path, size(path), false, content).ok()?;
        }
        let parts = packer.finish().ok()?.into_values().map(|part| match part {
            tortalk_archive::Part::Bytes(bytes) => json!(bytes),
            tortalk_archive::Part::File(index) => json!(sent[index]),
        });
        Some(json!({ "hidden": hidden, "parts": Vec::from_iter(parts) }).to_string())
    }

    /// Returns, as JSON, how a scaled picture is encoded.
    #[wasm_bindgen(js_name = planPicture)]
    pub fn plan_picture(&self, media_type: &str, is_opaque: bool) -> String {
        let quality = picture::quality(media_type, is_opaque);
        let name = picture::name(if quality.is_some() { "jpg" } else { "png" });
        let [small, large] = [Preview::SMALL, Preview::LARGE].map(|preview| {
            let attempts = Vec::from_iter(preview.attempts(is_opaque));
            json!({ "bytes_max": preview.bytes_max, "attempts": attempts })
        });
        json!({ "name": name, "quality": quality, "small": small, "large": large }).to_string()
    }

    /// Returns a generated passphrase if this one is easy to guess.
    #[wasm_bindgen(js_name = betterPassphrase)]
    pub fn better_passphrase(&self, typed: &str) -> Option<String> {
        (strength::estimate(typed) == Strength::Weak)
            .then(|| String::clone(&strength::generate(&mut tortalk_profile::entropy::OsEntropy)))
    }

    /// Restores the blob `backup`. `send` has the ids that the user has chosen after a review.
    pub fn restore(
        &mut self,
        passphrase: String,
        without_tor: bool,
        send: Option<Vec<String>>,
        blobs: &Blobs,
    ) -> Result<(), String> {
        let source = BlobReader { blobs, name: "backup".to_owned(), offset: 0 };
        let outbox = send.map_or(Outbox::Review, |ids| {
            Outbox::SendOnly(ids.iter().filter_map(|id| parse_id(id)).collect())
        });
        self.page
            .restore_reviewed(source, passphrase, without_tor, &outbox)
            .map_err(Failure::into_json)
    }

    /// Returns the name under which the pieces of a message's file are stored.
    #[wasm_bindgen(js_name = storageName)]
    pub fn storage_name(&mut self, message_id: &str) -> Option<String> {
        let entry = self.page.running().ok()?.core().store().timeline_entry(&parse_id(message_id)?);
        Some(entry.ok()??.attachment?.name.to_string())
    }

    #[wasm_bindgen(js_name = hasRecovery)]
    pub fn has_recovery(&mut self) -> bool {
        self.page.has_recovery()
    }

    #[wasm_bindgen(js_name = draftRecovery)]
    pub fn draft_recovery(&mut self) -> Result<String, String> {
        self.page.draft_recovery().map_err(Failure::into_json)
    }

    #[wasm_bindgen(js_name = setRecovery)]
    pub fn set_recovery(&mut self, code: String) -> Result<(), String> {
        self.page.set_recovery(code).map_err(Failure::into_json)
    }

    #[wasm_bindgen(js_name = claimIdentity)]
    pub fn claim_identity(&mut self, address: &str, code: String) -> Result<(), String> {
        self.page.claim_identity(address, code).map_err(Failure::into_json)
    }

    #[wasm_bindgen(js_name = setPush)]
    pub fn set_push(&mut self, setting: Option<String>) -> Result<(), String> {
        self.page.set_push(setting.as_deref()).map_err(Failure::into_json)
    }

    #[wasm_bindgen(js_name = pushState)]
    pub fn push_state(&mut self) -> Result<String, String> {
        self.page.push_state().map_err(Failure::into_json)
    }

    #[wasm_bindgen(js_name = testPush)]
    pub fn test_push(&mut self) -> Result<(), String> {
        self.page.test_push().map_err(Failure::into_json)
    }

    pub fn request(&mut self, line: &str) {
        self.page.request(line.as_bytes());
    }

    #[wasm_bindgen(js_name = onMessage)]
    pub fn on_message(&mut self, socket: SocketId, message: Option<Vec<u8>>) {
        self.page.on_message(socket, message.as_deref());
    }

    #[wasm_bindgen(js_name = enableCalls)]
    pub fn enable_calls(&mut self) {
        self.page.enable_calls();
    }

    #[wasm_bindgen(js_name = callRequest)]
    pub fn call_request(&mut self, line: &str) {
        self.page.call_request(line.as_bytes());
    }

    #[wasm_bindgen(js_name = onCallMessage)]
    pub fn on_call_message(&mut self, socket: SocketId, message: Option<Vec<u8>>) {
        self.page.on_call_message(socket, message.as_deref());
    }

    /// Returns the milliseconds until it is due again, unless there is no call.
    #[wasm_bindgen(js_name = stepCalls)]
    pub fn step_calls(&mut self, effects: &Effects) -> Option<f64> {
        let (outputs, delay) = self.page.step_calls();
        perform(outputs, effects);
        delay.map(|delay| delay.as_millis() as f64)
    }

    #[wasm_bindgen(js_name = hasCallInputs)]
    pub fn has_call_inputs(&self) -> bool {
        self.page.has_call_inputs()
    }

    #[wasm_bindgen(js_name = onPieces)]
    pub fn on_pieces(&mut self, token: u32, sealed: Vec<u8>) {
        self.page.on_pieces(token, sealed);
    }

    pub fn wake(&mut self) {
        self.page.wake();
    }

    /// Returns the milliseconds until the next step is due.
    pub fn step(&mut self, effects: &Effects) -> Result<f64, String> {
        let (writes, outputs, delay) = self.page.step().map_err(Failure::into_json)?;
        for write in writes {
            match write {
                Write::Record(name, sealed) => effects.record(&name, sealed),
                Write::Piece(name, index, sealed) => {
                    effects.piece(&name.to_string(), index, sealed)
                }
                Write::Erase(name) => effects.erase(&name.to_string()),
                Write::EraseOthers(names) => {
                    let names: Vec<_> = names.iter().map(ToString::to_string).collect();
                    effects.erase_others(&names.join(" "));
                }
            }
        }
        perform(outputs, effects);
        Ok(delay.as_millis() as f64)
    }

    #[wasm_bindgen(js_name = markStored)]
    pub fn mark_stored(&self) {
        self.page.mark_stored();
    }

    pub fn recover(&mut self, is_failing: bool, lacks_room_for_files: bool) -> Result<(), String> {
        self.page.recover(is_failing, lacks_room_for_files).map_err(Failure::into_json)
    }
}

fn perform(outputs: Vec<Output>, effects: &Effects) {
    for output in outputs {
        match output {
            Output::Connect(socket, url) => effects.connect(socket, &url),
            Output::Send(socket, message) => effects.send(socket, message),
            Output::Close(socket) => effects.close(socket),
            Output::Line(json) => effects.line(&String::from_utf8_lossy(&json)),
            Output::Load(token, name, pieces) => {
                effects.load(token, &name.to_string(), pieces.start, pieces.end);
            }
        }
    }
}

fn parse_id(id: &str) -> Option<tortalk_model::MessageId> {
    let bytes = data_encoding::HEXLOWER.decode(id.as_bytes()).ok()?;
    Some(tortalk_model::MessageId::from_bytes(bytes.try_into().ok()?))
}

fn open_attachment(blobs: &Blobs, name: StorageName) -> Option<(u64, Box<dyn Read + '_>)> {
    let reader = BlobReader { blobs, name: name.to_string(), offset: 0 };
    Some((blobs.size(&reader.name)? as u64, Box::new(reader)))
}

struct BlobReader<'a> {
    blobs: &'a Blobs,
    name: String,
    offset: u64,
}

impl Read for BlobReader<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let bytes = self.blobs.read(&self.name, self.offset as f64, buffer.len());
        let len = bytes.map_err(|_| io::ErrorKind::Other)?.as_slice().read(buffer)?;
        self.offset += len as u64;
        Ok(len)
    }
}

struct BlobWriter<'a>(&'a Blobs);

impl io::Write for BlobWriter<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.append(bytes.to_vec());
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
