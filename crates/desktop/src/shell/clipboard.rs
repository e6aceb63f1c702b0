//! Keeps copied text available after the window has closed.
//!
//! On Wayland the window serves what was copied in it, and takes it along. The data-control
//! protocol serves it from this process instead, without a window.

use std::hash::{BuildHasher as _, RandomState};
use std::sync::mpsc;
use std::time::Duration;

use eframe::egui::{Context, OutputCommand};

use crate::system::spawn_named;

/// The time for the clipboard's owner to deliver its text. The window cannot close meanwhile.
const READ_TIMEOUT: Duration = Duration::from_secs(3);

/// Recognises the text that was last copied in a window. It keeps only a hash, because the text may
/// be a recovery code.
#[derive(Default)]
pub(super) struct CopiedText {
    hasher: RandomState,
    hash: Option<u64>,
}

impl CopiedText {
    /// Records what the current frame copies.
    pub(super) fn track(&mut self, ctx: &Context) {
        ctx.output(|output| {
            for command in &output.commands {
                if let OutputCommand::CopyText(text) = command {
                    self.hash = Some(self.hasher.hash_one(text));
                }
            }
        });
    }

    /// Takes over the clipboard if it still holds that text.
    pub(super) fn hand_over(&self) -> Result<(), arboard::Error> {
        let Some(hash) = self.hash else { return Ok(()) };
        // Reading has no timeout, and the clipboard may now belong to a frozen program.
        let (sender, answer) = mpsc::channel();
        spawn_named("clipboard", move || {
            let text = arboard::Clipboard::new().and_then(|mut clipboard| clipboard.get_text());
            let _timed_out = sender.send(text);
        });
        let answer = answer.recv_timeout(READ_TIMEOUT);
        let text = answer.unwrap_or(Err(arboard::Error::ContentNotAvailable))?;
        if self.hasher.hash_one(&text) != hash {
            return Ok(());
        }
        arboard::Clipboard::new()?.set_text(text)
    }
}
