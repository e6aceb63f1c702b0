//! The question before Tor is used for people who are far away.

use eframe::egui::Ui;
use tortalk_client::doctor;
use tortalk_node::find_bridges;

use super::parts::{buttons, icon_list, links, paragraph, takes_focus};
use crate::design::icons::Icon;
use crate::design::theme::Typography;
use crate::design::widgets::{ButtonKind, Field, dialog, is_stray_click};
use crate::state::{Action, RoutesAction};
use crate::tr;
use crate::window::{ViewContext, open_relay_settings};

#[derive(Default)]
pub(super) struct TorQuestion {
    /// The cause of the question, while it is shown.
    purpose: Option<Purpose>,
    /// The text of the field for bridges, once the user has asked for it.
    bridges: Option<String>,
    has_focused: bool,
}

pub(super) enum Purpose {
    /// The user's invite gets a route through Tor.
    Invite,
    /// This request is sent whatever the answer is, because it may find another route.
    Request(Box<Action>),
    /// Nothing follows.
    Consent,
}

impl TorQuestion {
    pub(super) const fn is_open(&self) -> bool {
        self.purpose.is_some()
    }

    pub(super) fn ask(&mut self, purpose: Purpose) {
        *self = Self { purpose: Some(purpose), ..Self::default() };
    }

    pub(super) fn ask_for_bridges(&mut self) {
        self.ask(Purpose::Invite);
        self.bridges = Some(String::new());
    }

    /// Renders the question in place of the dialog. Returns true if it has sent a request.
    // req: TOR-54
    pub(super) fn show(&mut self, ui: &Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) -> bool {
        let Some(purpose) = self.purpose.take() else { return false };
        let tr = |id| scene.words.tr(id);
        let (title, invite, mut choice) =
            (tr("routes-tor-title"), matches!(purpose, Purpose::Invite), None);
        let is_closed = dialog(ui, &title, 464.0, |ui| {
            paragraph(ui, Typography::Title, false, &title, 8.0);
            let facts = [
                Some((Icon::Globe, "routes-tor-online")),
                Some((Icon::Eye, "routes-tor-seen")),
                (!scene.state.safety.on).then_some((Icon::Shield, "routes-tor-address")),
            ];
            let facts = facts.into_iter().flatten().map(|(glyph, id)| (glyph, tr(id).into_owned()));
            icon_list(ui, &Vec::from_iter(facts));
            self.alternatives(ui, invite, scene, out);
            self.bridge_field(ui, scene);
            ui.add_space(12.0);
            let (no, yes) = (tr("routes-no-tor"), tr("routes-use-tor"));
            let answers = [(ButtonKind::Secondary, None, &*no), (ButtonKind::Primary, None, &*yes)];
            choice = buttons(ui, &answers);
        });
        let has_text = self.bridges.as_ref().is_some_and(|text| !text.is_empty());
        let answer = match (choice, &purpose, self.found_bridges()) {
            (Some(1), _, Some(bridges)) => RoutesAction::AllowTor { bridges, invite },
            // The answer is kept, so that the next invite does not bring the question again.
            (Some(0), Purpose::Request(_), _) => RoutesAction::RefuseTor,
            (Some(0), ..) => return false,
            _ => {
                self.purpose = (!is_closed || is_stray_click(ui, has_text)).then_some(purpose);
                return false;
            }
        };
        out.push(Action::Routes(answer));
        let Purpose::Request(request) = purpose else { return false };
        out.push(*request);
        true
    }

    fn alternatives(
        &mut self,
        ui: &mut Ui,
        is_for_invite: bool,
        scene: ViewContext<'_>,
        out: &mut Vec<Action>,
    ) {
        let offers_relay = is_for_invite
            && scene.state.own_invite().is_some_and(|invite| invite.can_reach_further);
        let (relay, blocked) =
            (scene.words.tr("routes-use-relay"), scene.words.tr("routes-blocked"));
        let all = [offers_relay.then_some(&*relay), self.bridges.is_none().then_some(&*blocked)];
        match links(ui, Typography::Body, &Vec::from_iter(all.into_iter().flatten())) {
            Some(0) if offers_relay => open_relay_settings(ui, out),
            Some(_) => self.bridges = Some(String::new()),
            None => {}
        }
    }

    fn bridge_field(&mut self, ui: &mut Ui, scene: ViewContext<'_>) {
        let tr = |id| scene.words.tr(id);
        let error = self.found_bridges().is_none().then(|| tr("settings-bridge-wrong"));
        let Some(text) = &mut self.bridges else { return };
        ui.add_space(8.0);
        let means = tr!(scene.words, "settings-bridges-means", page = doctor::BRIDGES);
        paragraph(ui, Typography::Small, true, &means, 8.0);
        let field =
            Field::new(text, &tr("settings-bridges")).rows(2, 4).error(error.as_deref()).show(ui);
        if takes_focus(ui, &mut self.has_focused) {
            field.request_focus();
        }
    }

    /// Returns `None` if the user has entered something that is no bridge.
    fn found_bridges(&self) -> Option<Vec<String>> {
        let text = self.bridges.as_deref().unwrap_or_default();
        Some(find_bridges(text)).filter(|found| !found.is_empty() || text.trim().is_empty())
    }
}
