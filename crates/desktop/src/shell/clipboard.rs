//! Keeps copied text available after the window has closed.
//!
//! On Wayland the window serves what was copied in it, and takes it along. The data-control
//! protocol serves it from this process instead, without a window.

use std::hash::{BuildHasher as _, RandomState};

use eframe::egui::{Context, OutputCommand};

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
        let mut clipboard = arboard::Clipboard::new()?;
        let text = clipboard.get_text()?;
        if self.hasher.hash_one(&text) == hash { clipboard.set_text(text) } else { Ok(()) }
    }
}
