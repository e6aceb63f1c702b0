//! The context menu of a conversation row.

use eframe::egui::{Rect, Ui};

use super::ViewContext;
use crate::design::icons::Icon;
use crate::design::widgets::{self, MenuIcon, menu_row, menu_separator};
use crate::state::{Action, Dialog, Page, PersonId};
use crate::tr;
use crate::window::conversation::{delete_rows, mark_read_row, organize_rows};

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
    if who.is_note_to_self() {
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
        let organize = organize_rows(ui, person, scene.words);
        menu_separator(ui);
        let open = open.clicked().then(|| Action::Navigate(Page::Chat(who.clone())));
        return delete_rows(ui, person, scene.words).or(organize).or(open);
    }
    let muted = scene.state.notes.is_muted(who);
    let really = tr!(scene.words, "side-really", name = scene.state.name_of(who));
    let (mute, sound) =
        if muted { ("side-unmute", Icon::Bell) } else { ("side-mute", Icon::BellOff) };
    let tr = |id| scene.words.tr(id);
    let mut done = None;
    let mut row = |ui: &mut Ui, lead, words: &str, action| {
        let response = menu_row(ui, lead, words, "", false);
        if response.clicked() {
            done = Some(action);
        }
        response
    };
    let ask = |dialog: fn(PersonId) -> Dialog| Action::OpenDialog(dialog(who.clone()));
    let first = row(ui, MenuIcon::Icon(Icon::BadgeCheck), &really, ask(Dialog::Verify));
    if take_keys {
        first.request_focus();
    }
    let details = Action::Navigate(Page::Contact(who.clone()));
    row(ui, MenuIcon::Icon(Icon::UserRound), &tr("contact-title"), details);
    row(ui, MenuIcon::Icon(Icon::Pencil), &tr("side-rename"), ask(Dialog::Rename));
    row(ui, MenuIcon::Icon(sound), &tr(mute), Action::Mute(who.clone(), !muted));
    let read = mark_read_row(ui, person, scene.words);
    menu_separator(ui);
    let organize = organize_rows(ui, person, scene.words);
    menu_separator(ui);
    let delete = delete_rows(ui, person, scene.words);
    if scene.state.is_blocked_by_user(person) {
        row(ui, MenuIcon::Icon(Icon::Ban), &tr("talk-unblock"), Action::Unblock(who.clone()));
    } else if !person.is_blocked() {
        row(ui, MenuIcon::Danger(Icon::Ban), &tr("side-block"), ask(Dialog::Block));
    }
    row(ui, MenuIcon::Danger(Icon::UserRoundMinus), &tr("side-remove"), ask(Dialog::Remove));
    done.or(read).or(organize).or(delete)
}
