//! State shared by all text fields: which are on screen, and the popup that one of them wants.
//!
//! Fields have no access to translations, so they only request a popup here, and
//! `window::edit_menu` paints it.

use eframe::egui::text::CCursorRange;
use eframe::egui::text_edit::TextEditState;
use eframe::egui::{Context, Id, Pos2, Rect};

/// A popup that belongs to a field.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Popup {
    /// The context menu.
    Menu {
        /// The position of the click.
        at: Pos2,
        /// The selection at the time of the click, restored while the menu is open.
        selection: Option<CCursorRange>,
        /// Text is selected and is not masked.
        can_copy: bool,
        /// The entry that Enter executes. The field keeps the focus.
        highlighted: Option<EditCommand>,
    },
    /// An insertion was refused.
    TooLong {
        /// The field's rectangle.
        field: Rect,
        /// The field's limit in bytes.
        limit: usize,
    },
}

/// An entry of the context menu.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EditCommand {
    /// Move the selection to the clipboard.
    Cut,
    /// Copy the selection to the clipboard.
    Copy,
    /// Insert the clipboard's text.
    Paste,
    /// Select the whole text.
    SelectAll,
    /// Only return the focus to the field.
    Dismiss,
}

#[derive(Clone, Default)]
struct Registry {
    shown: Vec<Id>,
    shown_before: Vec<Id>,
    popup: Option<(Id, Popup)>,
    /// The menu entry that the popup's field executes next.
    command: Option<EditCommand>,
}

fn with<R>(ctx: &Context, access: impl FnOnce(&mut Registry) -> R) -> R {
    ctx.data_mut(|data| access(data.get_temp_mut_or_default(Id::unique("tortalk fields"))))
}

/// Drops the state of fields that were not shown in the last frame. egui would keep their undo
/// history, and Ctrl+Z would bring the text back in the next field with the same id.
pub fn forget_closed_fields(ctx: &Context) {
    let closed = with(ctx, |registry| {
        let mut closed = std::mem::take(&mut registry.shown_before);
        closed.retain(|id| !registry.shown.contains(id));
        registry.shown_before = std::mem::take(&mut registry.shown);
        registry.popup.take_if(|(field, _)| closed.contains(field));
        closed
    });
    for id in closed {
        ctx.data_mut(|data| data.remove::<TextEditState>(id));
    }
}

/// Returns the popup to paint.
pub fn popup(ctx: &Context) -> Option<Popup> {
    with(ctx, |registry| Some(registry.popup.filter(|_| registry.command.is_none())?.1))
}

/// Closes the popup. With a command, its field gets the focus back and executes the command.
pub fn close_popup(ctx: &Context, command: Option<EditCommand>) {
    with(ctx, |registry| match command {
        Some(command) => registry.command = Some(command),
        None => registry.popup = None,
    });
    ctx.request_repaint();
}

/// Highlights an entry of the open context menu.
pub(crate) fn highlight(ctx: &Context, entry: Option<EditCommand>) {
    with(ctx, |registry| {
        if let Some((_, Popup::Menu { highlighted, .. })) = &mut registry.popup {
            *highlighted = entry;
        }
    });
}

pub(super) fn open_popup(ctx: &Context, field: Id, popup: Popup) {
    with(ctx, |registry| (registry.popup, registry.command) = (Some((field, popup)), None));
}

/// Records that `field` is on screen. Returns its popup, and the command if one was chosen.
pub(super) fn register(ctx: &Context, field: Id) -> Option<(Popup, Option<EditCommand>)> {
    with(ctx, |registry| {
        registry.shown.push(field);
        let (_, popup) = registry.popup.filter(|(owner, _)| *owner == field)?;
        let command = registry.command.take();
        if command.is_some() {
            registry.popup = None;
        }
        Some((popup, command))
    })
}
