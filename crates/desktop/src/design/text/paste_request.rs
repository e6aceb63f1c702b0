//! A paste that the UI asks for, as opposed to one that a key causes.

use eframe::egui::{Context, Id, ViewportCommand};

fn id() -> Id {
    Id::unique("paste request")
}

/// Asks for the clipboard's content as an event of a later frame.
pub(crate) fn send(ctx: &Context) {
    let is_taken_over = ctx.data_mut(|data| {
        let is_taken_over = data.get_temp::<bool>(id()).is_some();
        if is_taken_over {
            data.insert_temp(id(), true);
        }
        is_taken_over
    });
    if !is_taken_over {
        ctx.send_viewport_cmd(ViewportCommand::RequestPaste);
    }
}

/// Returns true if a paste was asked for. From the first call on, requests no longer go to egui.
#[cfg(target_os = "linux")]
pub(crate) fn take(ctx: &Context) -> bool {
    ctx.data_mut(|data| std::mem::take(data.get_temp_mut_or_default::<bool>(id())))
}
