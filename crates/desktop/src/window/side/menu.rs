//! The context menu of a conversation row.

use eframe::egui::Sense;
use eframe::egui::{Rect, Stroke, Ui, vec2};

use super::Scene;
use crate::look::icons::Icon;
use crate::look::theme;
use crate::look::widgets::{self, Lead, menu_row};
use crate::say;
use crate::state::{Action, Dialog, Page, PersonId};

/// An open menu.
pub(super) struct Menu {
    /// The contact that it applies to.
    pub(super) who: PersonId,
    /// The anchor rectangle.
    pub(super) from: Rect,
    /// True if it was opened in this frame.
    pub(super) fresh: bool,
    /// True if opened with the keyboard, so its first row takes the focus.
    pub(super) by_key: bool,
}

pub(super) fn show(ui: &Ui, scene: Scene<'_>, menu: &mut Option<Menu>, out: &mut Vec<Action>) {
    let Some(open) = menu else { return };
    let fresh = std::mem::take(&mut open.fresh);
    let name = say!(scene.words, "side-menu", name = scene.state.name_of(&open.who));
    let mut done = None;
    let close = widgets::menu(ui, &name, open.from, |ui| {
        done = rows(ui, &open.who, scene, fresh && open.by_key);
    });
    let gone = !scene.state.people.contains_key(&open.who);
    if close && !fresh || gone || done.is_some() {
        *menu = None;
    }
    out.extend(done);
}

/// Renders the rows. Irreversible actions come last, after a separator.
fn rows(ui: &mut Ui, who: &PersonId, scene: Scene<'_>, take_keys: bool) -> Option<Action> {
    let muted = scene.state.notes.is_muted(who);
    let really = say!(scene.words, "side-really", name = scene.state.name_of(who));
    let (mute, sound) =
        if muted { ("side-unmute", Icon::Bell) } else { ("side-mute", Icon::BellOff) };
    let say = |id| scene.words.say(id);
    let mut done = None;
    let mut row = |ui: &mut Ui, lead, words: &str, action| {
        let response = menu_row(ui, lead, words, "", false);
        if response.clicked() {
            done = Some(action);
        }
        response
    };
    let ask = |dialog: fn(PersonId) -> Dialog| Action::Ask(dialog(who.clone()));
    let first = row(ui, Lead::Icon(Icon::BadgeCheck), &really, ask(Dialog::Verify));
    if take_keys {
        first.request_focus();
    }
    let details = Action::Go(Page::Contact(who.clone()));
    row(ui, Lead::Icon(Icon::UserRound), &say("contact-title"), details);
    row(ui, Lead::Icon(Icon::Pencil), &say("side-rename"), ask(Dialog::Rename));
    row(ui, Lead::Icon(sound), &say(mute), Action::Mute(who.clone(), !muted));
    let (line, _) = ui.allocate_exact_size(vec2(ui.available_width(), 9.0), Sense::hover());
    ui.painter().hline(line.x_range(), line.center().y, Stroke::new(1.0, theme::of(ui).line));
    row(ui, Lead::Grave(Icon::Ban), &say("side-block"), ask(Dialog::Block));
    row(ui, Lead::Grave(Icon::UserRoundMinus), &say("side-remove"), ask(Dialog::Remove));
    done
}
