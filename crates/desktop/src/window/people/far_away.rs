//! The parts of the add dialog for people who are far away: the offers, and the question about Tor.

use eframe::egui::Ui;
use tortalk_client::doctor;
use tortalk_node::control::protocol::TorConsent;
use tortalk_node::find_bridges;

use super::parts::{buttons, paragraph};
use super::paste::ParsedInvite;
use crate::design::theme::Typography;
use crate::design::widgets::{ButtonKind, Field, button, dialog, dialog_title, is_stray_click};
use crate::state::{Action, Page, PersonId, RoutesAction};
use crate::tr;
use crate::window::{ViewContext, open_relay_settings, route_text};

/// Seconds between checks of an invite that is not online.
const POLL_S: f64 = 1.0;

#[derive(Default)]
pub(super) struct FarAwayState {
    /// The cause of the question, while it is shown.
    asking: Option<Purpose>,
    bridges: String,
    polled_at: f64,
    /// The time of the newest request from before the invite was shown.
    known_until: u64,
}

enum Purpose {
    OpenInvite,
    /// The request is made whatever the answer is, because it may find another route.
    Request(Box<Action>),
    Consent,
}

impl FarAwayState {
    /// Sends a contact request, after asking about Tor if the invite needs it.
    pub(super) fn submit(
        &mut self,
        request: Action,
        found: &ParsedInvite,
        scene: ViewContext<'_>,
        out: &mut Vec<Action>,
    ) {
        if needs_tor(found, scene) && scene.state.routes.line.tor == TorConsent::Unasked {
            self.asking = Some(Purpose::Request(Box::new(request)));
        } else {
            out.push(request);
        }
    }

    /// Opens the request for which the user is waiting with their invite on the screen.
    pub(super) fn follow_request(
        &mut self,
        scene: ViewContext<'_>,
        is_idle: bool,
        out: &mut Vec<Action>,
    ) {
        let requests = scene.state.requests.iter().filter(|request| request.from == "invite");
        let Some(newest) = requests.max_by_key(|request| request.stored_at) else { return };
        let is_new = newest.stored_at > std::mem::replace(&mut self.known_until, newest.stored_at);
        if is_new && is_idle && scene.state.routes.shown_invite().is_some() {
            out.extend([
                Action::CloseDialog,
                Action::Navigate(Page::Request(PersonId::new(&newest.identity))),
            ]);
        }
    }

    /// Renders the button for a Tor invite, or the state of the one that is shown.
    pub(super) fn own_invite(
        &mut self,
        ui: &mut Ui,
        scene: ViewContext<'_>,
        out: &mut Vec<Action>,
    ) {
        let Some(invite) = scene.state.routes.shown_invite() else {
            self.offer_invite(ui, scene, out);
            return;
        };
        ui.add_space(8.0);
        let state =
            route_text::tor_delay(scene).unwrap_or_else(|| route_text::invite_state(scene, invite));
        paragraph(ui, Typography::Small, true, &state, 0.0);
        if !invite.online {
            let now = ui.input(|input| input.time);
            if now >= self.polled_at + POLL_S {
                self.polled_at = now;
                out.push(Action::Routes(RoutesAction::Refresh));
            }
            ui.ctx().request_repaint_after_secs(POLL_S as f32);
        }
    }

    /// Offers a way on if the pasted invite has no route. Returns true if the user has chosen to
    /// send their own invite instead.
    pub(super) fn their_invite(
        &mut self,
        ui: &mut Ui,
        found: &ParsedInvite,
        scene: ViewContext<'_>,
        out: &mut Vec<Action>,
    ) -> bool {
        if needs_tor(found, scene)
            && scene.state.routes.line.tor == TorConsent::Off
            && wide_button(ui, &scene.words.tr("routes-use-tor"))
        {
            self.asking = Some(Purpose::Consent);
        }
        let is_stuck = !found.has_relay && !found.is_open(scene.now) && !is_near(found, scene);
        is_stuck && scene.state.routes.shown_invite().is_none() && self.offer_invite(ui, scene, out)
    }

    /// Renders the question in place of the dialog. Returns false if there is none.
    // req: TOR-54
    pub(super) fn ask(&mut self, ui: &Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) -> bool {
        let Some(purpose) = self.asking.take() else { return false };
        let tr = |id| scene.words.tr(id);
        let (title, invite, mut choice) =
            (tr("routes-tor"), matches!(purpose, Purpose::OpenInvite), None);
        let is_closed = dialog(ui, &title, 460.0, |ui| {
            dialog_title(ui, &title, 12.0);
            paragraph(ui, Typography::Body, false, &tr("routes-tor-means"), 12.0);
            paragraph(
                ui,
                Typography::Small,
                true,
                &tr!(scene.words, "settings-bridges-means", page = doctor::BRIDGES),
                8.0,
            );
            let error = self.bridges().is_none().then(|| tr("settings-bridge-wrong"));
            Field::new(&mut self.bridges, &tr("settings-bridges"))
                .hint("obfs4 192.0.2.7:443 …")
                .rows(1, 4)
                .error(error.as_deref())
                .show(ui);
            ui.add_space(12.0);
            choice = buttons(
                ui,
                &[
                    (ButtonKind::Primary, None, &tr("routes-use-tor")),
                    (ButtonKind::Secondary, None, &tr("routes-no-tor")),
                ],
            );
            if invite && wide_button(ui, &tr("routes-use-relay")) {
                open_relay_settings(ui, out);
            }
        });
        let answer = match choice {
            Some(0) => self.bridges().map(|bridges| RoutesAction::AllowTor { bridges, invite }),
            Some(_) => Some(RoutesAction::RefuseTor),
            None => None,
        };
        if let Some(answer) = answer {
            out.push(Action::Routes(answer));
            if let Purpose::Request(request) = purpose {
                out.push(*request);
            }
        } else if !is_closed || is_stray_click(ui, !self.bridges.is_empty()) {
            self.asking = Some(purpose);
        }
        true
    }

    /// Returns `None` if the user has entered something that is no bridge.
    fn bridges(&self) -> Option<Vec<String>> {
        Some(find_bridges(&self.bridges))
            .filter(|found| !found.is_empty() || self.bridges.trim().is_empty())
    }

    fn offer_invite(&mut self, ui: &mut Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) -> bool {
        let routes = &scene.state.routes;
        let is_chosen = routes.is_available() && wide_button(ui, &scene.words.tr("routes-invite"));
        if is_chosen && routes.line.tor.is_given() {
            out.push(Action::Routes(RoutesAction::OpenInvite));
        } else if is_chosen {
            self.asking = Some(Purpose::OpenInvite);
        }
        is_chosen
    }
}

fn needs_tor(found: &ParsedInvite, scene: ViewContext<'_>) -> bool {
    (found.needs_tor || !found.has_relay && found.is_open(scene.now)) && !is_near(found, scene)
}

fn is_near(found: &ParsedInvite, scene: ViewContext<'_>) -> bool {
    scene.state.nearby.contains_key(&found.who)
        || scene.state.person(&found.who).is_some_and(|person| person.linked)
}

fn wide_button(ui: &mut Ui, text: &str) -> bool {
    ui.add_space(8.0);
    button(ui, ButtonKind::Secondary, None, text, Some(ui.available_width())).clicked()
}
