//! The page with the user's requests to join groups.

use eframe::egui::{Rect, Ui};
use tortalk_node::control::protocol::{GroupAction, Request};

use super::{SettingsContext, SettingsViewState, page};
use crate::design::widgets::{group, row, row_button};
use crate::state::Action;
use crate::window::ViewContext;

/// Renders the user's requests to join.
pub fn join_requests_page(
    ui: &mut Ui,
    rect: Rect,
    scene: ViewContext<'_>,
    memory: &mut SettingsViewState,
    out: &mut Vec<Action>,
) {
    page::show(
        ui,
        rect,
        &scene.words.tr("view-group-join-requests"),
        &mut SettingsContext { scene, memory, out },
        |ui, desk| {
            for one in scene.state.join_requests() {
                ui.push_id(&one.identity, |ui| {
                    group(ui, "", |ui| {
                        row(ui, &one.name, &scene.words.text(&one.label), 0.0);
                        if let Some(notice) = &one.notice {
                            let advice = crate::window::chat_view::advice(scene.words, notice);
                            row(ui, &scene.words.text(&notice.text), &advice, 0.0);
                        }
                        action_row(ui, desk, &one.identity, GroupAction::Withdraw);
                    })
                });
            }
        },
    );
}

fn action_row(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>, group: &str, action: GroupAction) {
    if row_button(ui, &desk.scene.words.text(&action.label("")), "").clicked() {
        desk.out.push(Action::Group(Request::GroupChange {
            group: group.to_owned(),
            action,
            who: None,
        }));
    }
}
