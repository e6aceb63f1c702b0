//! The context menu of a conversation row.

use eframe::egui::{Rect, Ui};

use super::ViewContext;
use crate::design::icons::Icon;
use crate::design::widgets::{self, MenuIcon, menu_row};
use crate::state::{Action, Page, PersonId};
use crate::tr;
use crate::window::conversation::menu_rows;

/// An open menu.
pub(super) struct RowMenu {
    /// The contact that it applies to.
    pub(super) who: PersonId,
    /// The anchor rectangle.
    pub(super) from: Rect,
    /// True if it was opened in this frame.
    pub(super) fresh: bool,
    /// True if opened with the keyboard, so its first row takes the focus.
    pub(super) by_key: bool,
}

pub(super) fn show(
    ui: &Ui,
    scene: ViewContext<'_>,
    menu: &mut Option<RowMenu>,
    out: &mut Vec<Action>,
) {
    let Some(open) = menu else { return };
    let fresh = std::mem::take(&mut open.fresh);
    // The user's role may have changed while the group was not on screen.
    if fresh && scene.state.group(&open.who).is_some() {
        out.push(Action::RefreshGroup(open.who.clone()));
    }
    let name = tr!(scene.words, "side-menu", name = &*scene.title_of(&open.who));
    let mut done = None;
    let close = widgets::menu(ui, &name, open.from, |ui| {
        done = rows(ui, &open.who, scene, fresh && open.by_key);
    });
    let gone = scene.state.person(&open.who).is_none();
    if close && !fresh || gone || done.is_some() {
        *menu = None;
    }
    out.extend(done);
}

/// Renders the rows. Irreversible actions come last, after a separator.
fn rows(ui: &mut Ui, who: &PersonId, scene: ViewContext<'_>, take_keys: bool) -> Option<Action> {
    let person = scene.state.person(who)?;
    let open = menu_row(
        ui,
        MenuIcon::Icon(Icon::MessageSquare),
        &scene.words.tr("contact-open-chat"),
        "",
        false,
    );
    if take_keys {
        open.request_focus();
    }
    menu_rows(ui, person, scene)
        .or_else(|| open.clicked().then(|| Action::Navigate(Page::Chat(who.clone()))))
}
