//! Reads the Wayland clipboard with a timeout, if the compositor has a data-control protocol.

use std::io::{self, Read};
use std::sync::mpsc;
use std::time::Duration;

use tortalk_media::INPUT_BYTES_MAX;
use wl_clipboard_rs::paste::{ClipboardType, MimeType, Seat, get_contents, get_mime_types};

use super::selection::{CONTENT_TIMEOUT, IMAGE_FORMATS};
use super::spawn_named;

/// Reads at most `limit` bytes of what the clipboard's owner sends.
pub(crate) fn receive(
    pipe: impl Read + Send + 'static,
    limit: usize,
    timeout: Duration,
) -> io::Result<Vec<u8>> {
    let (sender, received) = mpsc::channel();
    spawn_named("paste", move || {
        let mut bytes = Vec::new();
        let _timed_out =
            sender.send(pipe.take(limit as u64).read_to_end(&mut bytes).map(|_| bytes));
    });
    received.recv_timeout(timeout).unwrap_or_else(|_| Err(io::ErrorKind::TimedOut.into()))
}

/// Returns the bytes of a copied picture, which are empty if its owner does not deliver them.
pub(crate) fn image() -> Option<Vec<u8>> {
    let offered = get_mime_types(ClipboardType::Regular, Seat::Unspecified).ok()?;
    let format = MimeType::Specific(IMAGE_FORMATS.into_iter().find(|it| offered.contains(*it))?);
    let (pipe, _) = get_contents(ClipboardType::Regular, Seat::Unspecified, format).ok()?;
    Some(receive(pipe, INPUT_BYTES_MAX, CONTENT_TIMEOUT).unwrap_or_default())
}
