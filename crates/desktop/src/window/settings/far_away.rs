//! The switch for Tor with Safety off, and the open Tor invites.

use eframe::egui::Ui;
use tortalk_node::control::protocol::TorConsent;

use super::SettingsContext;
use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::widgets::{icon_button, row, switch_row};
use crate::state::{Action, RoutesAction};
use crate::window::route_text;

pub(super) fn show(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let (scene, routes) = (desk.scene, &desk.scene.state.routes);
    let tr = |id| scene.words.tr(id);
    // Safety uses Tor whatever this switch says.
    if routes.is_available() && !scene.state.safety.on {
        let mut is_on = routes.line.tor == TorConsent::On;
        let mut means = tr("routes-tor-means").into_owned();
        means.extend(route_text::tor_delay(scene).map(|delay| format!("\n{delay}")));
        if switch_row(ui, &tr("routes-tor"), &means, &mut is_on) {
            desk.act(Action::Routes(match is_on {
                true => RoutesAction::AllowTor { bridges: Vec::new(), invite: false },
                false => RoutesAction::RefuseTor,
            }));
        }
    }
    for invite in &routes.line.invites {
        ui.push_id(&invite.id, |ui| {
            let state = route_text::invite_state(scene, invite);
            let place = row(ui, &tr("routes-open-invite"), &state, 48.0);
            let side = LayoutDirection::of(ui);
            if icon_button(ui, side.end(place, 28.0), Icon::Trash, &tr("routes-close-invite"))
                .clicked()
            {
                desk.act(Action::Routes(RoutesAction::CloseInvite(invite.id.clone())));
            }
        });
    }
}
