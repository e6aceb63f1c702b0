//! The placeholder shown while no conversation is selected, and the confirmation before opening a
//! link.

use eframe::egui::{Align, Layout, Rect, Ui, UiBuilder, vec2};

use super::links;
use crate::design::icons::{self, Icon};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{ButtonKind, button, dialog, label, mix};
use crate::state::{Action, Dialog, Page, PlatformCommand};
use crate::tr;
use crate::window::{ViewContext, settings};

/// Renders the placeholder shown while no conversation is selected.
pub(super) fn show(ui: &mut Ui, rect: Rect, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let (t, tr) = (theme::of(ui), scene.words);
    let first = scene.state.people.values().all(|person| person.is_blocked());
    let (has_requests, has_nearby) =
        (!scene.state.requests.is_empty(), scene.state.nearby_without_request().next().is_some());
    let (title, hint) = match (first, has_requests, has_nearby) {
        (true, _, _) if scene.state.requests.len() > 1 => {
            ("talk-empty-requests", "talk-empty-requests-hint")
        }
        (true, true, _) => ("talk-empty-request", "talk-empty-request-hint"),
        (true, false, true) => ("talk-empty-nearby", "talk-empty-nearby-hint"),
        (true, false, false) if scene.state.people.is_empty() => {
            ("talk-empty", scene.state.reason_for_hiding().unwrap_or("talk-empty-hint"))
        }
        (false, _, true) => ("talk-choose", "talk-choose-hint"),
        (_, _, false) => ("talk-choose", "talk-choose-alone"),
    };
    let width = rect.width().min(440.0) - 32.0;
    // Prompt new users while there is still time to write the code down.
    let no_code = has_no_recovery_code(scene);
    let height = match (first, no_code) {
        (true, true) => 240.0,
        (true, false) => 200.0,
        (false, _) => 168.0,
    };
    let place = Rect::from_center_size(rect.center(), vec2(width, height));
    let inside = UiBuilder::new().max_rect(place).layout(Layout::top_down(Align::Center));
    ui.scope_builder(inside, |ui| {
        let (sign, _) = ui.allocate_exact_size(vec2(width, 80.0), eframe::egui::Sense::hover());
        let light = mix(t.page, t.accent_fill, 0.22);
        icons::logo(ui, sign.center(), 72.0, t.accent_fill, light);
        ui.add_space(8.0);
        label(ui, Typography::Heading, t.text, &tr.tr(title));
        ui.add_space(4.0);
        label(ui, Typography::Body, t.soft, &tr.tr(hint));
        if first {
            ui.add_space(16.0);
            let add = tr.tr("talk-add");
            if button(ui, ButtonKind::Primary, Some(Icon::UserRoundPlus), &add, Some(232.0))
                .clicked()
            {
                out.push(Action::OpenDialog(Dialog::Add));
            }

            if no_code {
                ui.add_space(8.0);
                let code = tr.tr("settings-recovery");
                if button(ui, ButtonKind::Secondary, None, &code, Some(232.0)).clicked() {
                    settings::open_at(ui.ctx(), settings::SettingId::Recovery);
                    out.push(Action::Navigate(Page::Settings));
                }
            }
        }
    });
}

/// True if this profile has no recovery code yet. Older nodes do not report this.
fn has_no_recovery_code(scene: ViewContext<'_>) -> bool {
    scene.state.status.as_ref().is_some_and(|status| status.recovery == Some(false))
}

/// Asks whether to open a link in the browser.
pub(super) fn confirm_link(ui: &Ui, url: &str, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let tr = scene.words;
    let host = links::host(url);
    let title = tr.tr("talk-link");
    let (before, mut cancelled) = (out.len(), false);
    let close = dialog(ui, &title, 464.0, |ui| {
        let t = theme::of(ui);
        label(ui, Typography::Title, t.text, &title);
        ui.add_space(12.0);
        label(ui, Typography::Strong, t.text, &tr!(tr, "talk-link-host", host = host));
        ui.add_space(4.0);
        label(ui, Typography::Body, t.soft, &links::abridged(url));
        ui.add_space(12.0);
        if links::may_be_homograph(host) {
            label(ui, Typography::Body, t.warn, &tr.tr("talk-link-doubt"));
            label(ui, Typography::Strong, t.warn, &links::abridged(&links::spelled_out(host)));
            ui.add_space(12.0);
        }
        label(ui, Typography::Small, t.soft, &tr.tr("talk-link-open-net"));
        ui.add_space(20.0);
        let open = tr.tr("talk-link-open");
        if button(
            ui,
            ButtonKind::Primary,
            Some(Icon::ExternalLink),
            &open,
            Some(ui.available_width()),
        )
        .clicked()
        {
            out.push(Action::Platform(PlatformCommand::Browse(url.to_owned())));
        }
        ui.add_space(8.0);
        let copy = tr.tr("talk-link-copy");
        if button(ui, ButtonKind::Secondary, Some(Icon::Copy), &copy, Some(ui.available_width()))
            .clicked()
        {
            out.push(Action::Platform(PlatformCommand::Copy(url.to_owned())));
        }
        ui.add_space(8.0);
        let cancel = tr.tr("cancel");
        cancelled =
            button(ui, ButtonKind::Secondary, None, &cancel, Some(ui.available_width())).clicked();
    });
    if close || cancelled || out.len() > before {
        out.push(Action::CloseDialog);
    }
}
