//! Reads the clipboard for a paste where egui's way fails.
//!
//! egui waits for a frozen clipboard owner without limit on Wayland, and for half a minute on X11.
//! It also requests text first, and then only a PNG. `xclip` answers every request with its image,
//! and above 1 MiB it then waits forever for the unwanted transfer to be completed.

use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::io::ErrorKind;
use std::sync::Arc;

use eframe::egui::{ColorImage, Context, Event, Key, ViewportCommand};
use tortalk_media::{INPUT_BYTES_MAX, Worker};
use wl_clipboard_rs::paste::{ClipboardType, Error as PasteError, MimeType, Seat, get_contents};

use crate::system::selection::{ANSWER_TIMEOUT, NoAnswer, Selection};
use crate::system::wayland_clipboard;

/// A larger image is scaled down, which sending it would do anyway.
const IMAGE_SIDE_MAX: u32 = 8192;
/// The only text format that is left to egui. It gives up if an owner answers with another one.
const USUAL_TEXT_FORMAT: &str = "UTF8_STRING";
/// In order of preference. Programs use UTF-8 or Latin-1 for the last three.
const OTHER_TEXT_FORMATS: [&str; 5] =
    ["text/plain;charset=utf-8", "text/plain;charset=UTF-8", "text/plain", "STRING", "TEXT"];
/// Far more than any field accepts, so that a longer text is still refused.
const TEXT_BYTES_MAX: usize = 16 << 20;

/// The result of reading the clipboard without egui.
pub(super) enum Paste {
    Content(Event),
    /// The clipboard's owner is frozen.
    Unanswered,
}

impl Paste {
    /// An empty text, which makes a chat look for copied files and otherwise say that there is
    /// nothing to paste. Unlike egui's silence, it keeps its place behind a queued copy.
    const EMPTY: Self = Self::Content(Event::Paste(String::new()));

    /// Decodes UTF-8, or else Latin-1.
    fn text(bytes: Vec<u8>) -> Self {
        let text = String::from_utf8(bytes)
            .unwrap_or_else(|error| error.into_bytes().into_iter().map(char::from).collect());
        Self::Content(Event::Paste(text.replace("\r\n", "\n")))
    }
}

/// The pastes for the next frame.
#[derive(Default)]
pub(super) struct PasteQueue {
    /// Each has a press of F35 as its placeholder among the frame's events, which keeps it in order
    /// with the keys around it.
    by_key: RefCell<VecDeque<Paste>>,
    /// One that the previous frame has requested.
    requested: Cell<Option<Paste>>,
}

impl PasteQueue {
    pub(super) fn push(&self, paste: Paste) {
        self.by_key.borrow_mut().push_back(paste);
    }

    /// Reads the clipboard for a menu's "Paste", at the end of a frame.
    pub(super) fn serve_request(&self, ctx: &Context, is_x11: bool) {
        match read(is_x11) {
            Some(paste) => self.requested.set(Some(paste)),
            None => ctx.send_viewport_cmd(ViewportCommand::RequestPaste),
        }
        ctx.request_repaint();
    }

    /// Replaces the placeholders. If there was a paste, returns whether the clipboard's owner has
    /// answered.
    pub(super) fn fill_in(&self, events: &mut Vec<Event>) -> Option<bool> {
        let mut is_unanswered = false;
        match self.requested.take() {
            Some(Paste::Content(content)) => events.insert(0, content),
            Some(Paste::Unanswered) => is_unanswered = true,
            None => {}
        }
        for event in events.iter_mut() {
            let Event::Key { key: key @ Key::F35, pressed: true, .. } = event else { continue };
            match self.by_key.borrow_mut().pop_front() {
                Some(Paste::Content(content)) => *event = content,
                // The release of V without a press would make the chat ask the clipboard again.
                Some(Paste::Unanswered) => (*key, is_unanswered) = (Key::V, true),
                None => {}
            }
        }
        let is_paste = |event: &Event| matches!(event, Event::Paste(_) | Event::PasteImage(_));
        if events.iter().any(is_paste) { Some(true) } else { is_unanswered.then_some(false) }
    }
}

/// Returns `None` if the clipboard is left to egui.
pub(super) fn read(is_x11: bool) -> Option<Paste> {
    if is_x11 { read_x11() } else { read_wayland() }
}

/// Leaves text in the usual format to egui, once the owner has answered.
fn read_x11() -> Option<Paste> {
    let clipboard = Selection::clipboard().ok()?;
    if clipboard.is_empty().ok()? {
        return Some(Paste::EMPTY);
    }
    let offered = match clipboard.formats() {
        Ok(offered) => offered,
        Err(error) => return error.is::<NoAnswer>().then_some(Paste::Unanswered),
    };
    let is_offered = |format: &&str| clipboard.atom(format).is_ok_and(|id| offered.contains(&id));
    if offered.is_empty() || is_offered(&USUAL_TEXT_FORMAT) {
        return None;
    }
    if let Some(format) = OTHER_TEXT_FORMATS.into_iter().find(is_offered) {
        return Some(match clipboard.read(format, TEXT_BYTES_MAX) {
            Ok(bytes) => Paste::text(bytes),
            Err(error) if error.is::<NoAnswer>() => Paste::Unanswered,
            Err(_) => Paste::EMPTY,
        });
    }
    let Some(format) = clipboard.image_format(&offered) else {
        return Some(Paste::EMPTY);
    };
    Some(decode_image(&clipboard.read(format, INPUT_BYTES_MAX).unwrap_or_default()))
}

/// egui would decode it in this process.
fn decode_image(bytes: &[u8]) -> Paste {
    let decoded = Worker::new().decode_picture(bytes, IMAGE_SIDE_MAX, IMAGE_SIDE_MAX);
    let warn = |error: &_| tracing::warn!("cannot paste an image: {error}");
    decoded.inspect_err(warn).map_or(Paste::EMPTY, |image| {
        let size = [image.width as usize, image.height as usize];
        let image = ColorImage::from_rgba_unmultiplied(size, &image.pixels);
        Paste::Content(Event::PasteImage(Arc::new(image)))
    })
}

/// Returns `None` if the clipboard has neither UTF-8 text nor an image, or the compositor has no
/// data-control protocol.
fn read_wayland() -> Option<Paste> {
    let format = MimeType::Specific("text/plain;charset=utf-8");
    let pipe = match get_contents(ClipboardType::Regular, Seat::Unspecified, format) {
        Ok((pipe, _)) => pipe,
        Err(PasteError::ClipboardEmpty) => return Some(Paste::EMPTY),
        Err(_) => return wayland_clipboard::image().map(|bytes| decode_image(&bytes)),
    };
    Some(match wayland_clipboard::receive(pipe, TEXT_BYTES_MAX, ANSWER_TIMEOUT) {
        Ok(text) => Paste::text(text),
        Err(error) if error.kind() == ErrorKind::TimedOut => Paste::Unanswered,
        Err(_) => Paste::EMPTY,
    })
}
