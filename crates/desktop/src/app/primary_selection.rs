//! Clears the primary selection once the text that the user has highlighted should be unreadable.

use std::hash::{BuildHasher as _, RandomState};

use arboard::{ClearExtLinux as _, Clipboard, GetExtLinux as _, LinuxClipboardKind};
use eframe::egui::{Context, OutputCommand};

use crate::state::{PersonId, ProfileStage, State};
use crate::system::spawn_named;

#[derive(Default)]
pub(super) struct PrimarySelection {
    hasher: RandomState,
    highlighted: Option<Highlighted>,
}

/// The text that was last highlighted in an open profile.
struct Highlighted {
    hash: u64,
    /// The chat that was open, and its count of deletions then.
    chat: Option<(PersonId, u64)>,
}

impl PrimarySelection {
    /// Records what the current frame highlights.
    pub(super) fn track(&mut self, ctx: &Context, state: &State) {
        let hash = ctx.output(|output| {
            output.commands.iter().rev().find_map(|command| match command {
                OutputCommand::TextSelectionSettled(text) => Some(self.hasher.hash_one(text)),
                _ => None,
            })
        });
        if let Some(hash) = hash.filter(|_| state.stage == ProfileStage::Open) {
            let chat = state.open_chat().map(|who| (who.clone(), state.deletions_in(who)));
            self.highlighted = Some(Highlighted { hash, chat });
        }
    }

    /// Clears the selection if the profile was closed or that chat has lost a message, unless
    /// another program has replaced the text.
    pub(super) fn clear_if_outdated(&mut self, state: &State) {
        let is_outdated = |Highlighted { chat, .. }: &mut Highlighted| {
            state.stage != ProfileStage::Open
                || chat.as_ref().is_some_and(|(who, count)| state.deletions_in(who) != *count)
        };
        let Some(Highlighted { hash, .. }) = self.highlighted.take_if(is_outdated) else { return };
        let hasher = self.hasher.clone();
        spawn_named("primary selection", move || {
            let cleared = Clipboard::new().and_then(|mut clipboard| {
                let text = clipboard.get().clipboard(LinuxClipboardKind::Primary).text()?;
                if hasher.hash_one(&text) != hash {
                    return Ok(());
                }
                clipboard.clear_with().clipboard(LinuxClipboardKind::Primary)
            });
            if let Err(error) = cleared {
                tracing::debug!(%error, "could not clear the primary selection");
            }
        });
    }
}
