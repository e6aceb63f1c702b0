//! The placeholder shown while no conversation is selected, and the confirmation before opening a
//! link.

use eframe::egui::{Align, Layout, Rect, Ui, UiBuilder, vec2};

use super::links;
use crate::look::icons::{self, Icon};
use crate::look::theme::{self, Type};
use crate::look::widgets::{Kind, button, dialog, label, mix};
use crate::say;
use crate::state::{Action, Dialog, Machine, Page};
use crate::window::{Scene, settings};

/// Renders the placeholder shown while no conversation is selected.
pub(super) fn nobody(ui: &mut Ui, rect: Rect, scene: Scene<'_>, out: &mut Vec<Action>) {
    let (t, say) = (theme::of(ui), scene.words);
    let first = scene.state.people.values().all(|person| person.is_blocked());
    let (has_requests, has_nearby) =
        (!scene.state.requests.is_empty(), !scene.state.nearby.is_empty());
    let (title, hint) = match (first, has_requests, has_nearby) {
        (true, true, _) => ("talk-empty-request", "talk-empty-request-hint"),
        (true, false, true) => ("talk-empty-nearby", "talk-empty-nearby-hint"),
        (true, false, false) => ("talk-empty", "talk-empty-hint"),
        (false, _, true) => ("talk-choose", "talk-choose-hint"),
        (false, _, false) => ("talk-choose", "talk-choose-alone"),
    };
    let width = rect.width().min(440.0) - 32.0;
    // Prompt new users while there is still time to write the code down.
    let no_code = has_no_recovery_code(scene);
    let height = match (first, no_code) {
        (true, true) => 288.0,
        (true, false) => 240.0,
        (false, _) => 168.0,
    };
    let place = Rect::from_center_size(rect.center(), vec2(width, height));
    let inside = UiBuilder::new().max_rect(place).layout(Layout::top_down(Align::Center));
    ui.scope_builder(inside, |ui| {
        let (sign, _) = ui.allocate_exact_size(vec2(width, 80.0), eframe::egui::Sense::hover());
        let light = mix(t.page, t.accent_fill, 0.22);
        icons::sign(ui, sign.center(), 72.0, t.accent_fill, light);
        ui.add_space(8.0);
        label(ui, Type::Heading, t.text, &say.say(title));
        ui.add_space(4.0);
        label(ui, Type::Body, t.soft, &say.say(hint));
        if first {
            ui.add_space(16.0);
            let add = say.say("talk-add");
            if button(ui, Kind::Main, Some(Icon::UserRoundPlus), &add, Some(232.0)).clicked() {
                out.push(Action::Ask(Dialog::Add));
            }
            if !has_requests && !has_nearby {
                ui.add_space(8.0);
                let why = say.say("talk-why-nobody");
                if button(ui, Kind::Quiet, None, &why, Some(232.0)).clicked() {
                    out.push(Action::Go(Page::Network));
                }
            }
            if no_code {
                ui.add_space(8.0);
                let code = say.say("settings-recovery");
                if button(ui, Kind::Quiet, None, &code, Some(232.0)).clicked() {
                    settings::open_at(ui.ctx(), settings::Part::Recovery);
                    out.push(Action::Go(Page::Settings));
                }
            }
        }
    });
}

/// True if this profile has no recovery code yet. Older nodes do not report this.
fn has_no_recovery_code(scene: Scene<'_>) -> bool {
    scene.state.status.as_ref().is_some_and(|status| status.recovery == Some(false))
}

/// Asks whether to open a link in the browser.
pub(super) fn link(ui: &Ui, url: &str, scene: Scene<'_>, out: &mut Vec<Action>) {
    let say = scene.words;
    let host = links::host(url);
    let title = say.say("talk-link");
    let (before, mut cancelled) = (out.len(), false);
    let close = dialog(ui, &title, 464.0, |ui| {
        let t = theme::of(ui);
        label(ui, Type::Title, t.text, &title);
        ui.add_space(12.0);
        label(ui, Type::Strong, t.text, &say!(say, "talk-link-host", host = host));
        ui.add_space(4.0);
        label(ui, Type::Body, t.soft, &links::abridged(url));
        ui.add_space(12.0);
        if links::is_doubtful(host) {
            label(ui, Type::Body, t.warn, &say.say("talk-link-doubt"));
            label(ui, Type::Strong, t.warn, &links::abridged(&links::spelled_out(host)));
            ui.add_space(12.0);
        }
        label(ui, Type::Small, t.soft, &say.say("talk-link-open-net"));
        ui.add_space(20.0);
        let open = say.say("talk-link-open");
        if button(ui, Kind::Main, Some(Icon::ExternalLink), &open, Some(ui.available_width()))
            .clicked()
        {
            out.push(Action::Machine(Machine::Browse(url.to_owned())));
        }
        ui.add_space(8.0);
        let copy = say.say("talk-link-copy");
        if button(ui, Kind::Quiet, Some(Icon::Copy), &copy, Some(ui.available_width())).clicked() {
            out.push(Action::Machine(Machine::Copy(url.to_owned())));
        }
        ui.add_space(8.0);
        let cancel = say.say("cancel");
        cancelled = button(ui, Kind::Quiet, None, &cancel, Some(ui.available_width())).clicked();
    });
    if close || cancelled || out.len() > before {
        out.push(Action::Close);
    }
}
