//! The confirmation before asking to join a group, drawn from its link alone.

use eframe::egui::Ui;
use tortalk_node::control::protocol::Request;
use tortalk_node::invite::GroupLink;

use super::{DialogInput, parts};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, ButtonKind, dialog};
use crate::state::{Action, PersonId};
use crate::tr;
use crate::window::ViewContext;
use crate::window::people::paragraph;

pub(super) fn show(
    ui: &Ui,
    text: &str,
    scene: ViewContext<'_>,
    input: &mut DialogInput,
    out: &mut Vec<Action>,
) {
    let Ok(link) = GroupLink::find(text) else { return out.push(Action::CloseDialog) };
    let (words, id) = (scene.words, PersonId::new(&link.group.to_string()));
    let name =
        if link.name.is_empty() { crate::window::people::digits(&id) } else { link.name.clone() };
    let title = tr!(words, "view-group-join-title", title = &name);
    let mut pressed = None;
    let close = dialog(ui, &title, 464.0, |ui| {
        ui.vertical_centered(|ui| {
            let place = parts::allocate_row(ui, 64.0);
            widgets::avatar(ui, place.center(), 64.0, &scene.face(&id, &name));
            ui.add_space(8.0);
            paragraph(ui, Typography::Title, false, &title, 8.0);
            paragraph(ui, Typography::Body, false, &words.tr("group-join-seen"), 0.0);
            if !scene.state.safety.on {
                paragraph(ui, Typography::Body, false, &words.tr("group-join-address"), 0.0);
            }
            // Asking with this link starts Tor, so the user must read about it first.
            if link.service.is_some() || input.is_expanded {
                let id = if link.service.is_some() {
                    "view-group-join-means-tor"
                } else {
                    "view-group-join-means"
                };
                ui.add_space(8.0);
                paragraph(ui, Typography::Small, true, &words.tr(id), 6.0);
            } else {
                input.is_expanded =
                    parts::text_button(ui, &words.tr("side-safety-details"), theme::of(ui).accent);
            }
        });
        ui.add_space(10.0);
        let ask = (ButtonKind::Primary, &*words.tr("view-group-join"));
        pressed = parts::dialog_buttons(ui, scene, &[ask], &mut input.has_focused);
    });
    if close || pressed == Some(0) {
        out.push(Action::CloseDialog);
    } else if pressed.is_some() {
        out.push(Action::Group(Request::GroupJoin { link: text.to_owned() }));
    }
}
