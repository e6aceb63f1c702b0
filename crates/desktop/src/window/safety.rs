//! Text and icons for the Safety status, shared by all views that show it.

use eframe::egui::Color32;
use tortalk_client::doctor;
use tortalk_client::strings::safety::{Reach, SafetySummary};
use tortalk_node::control::protocol::NetworkLine;

use super::ViewContext;
use super::finding_text::answer;
use crate::design::icons::Icon;
use crate::design::theme::Tokens;
use crate::state::{Action, Page, UplinkDial};

/// The Safety status as presented to the user.
pub(super) struct SafetyIndicator {
    pub(super) glyph: Icon,
    pub(super) ink: Color32,
    id: &'static str,
}

impl SafetyIndicator {
    pub(super) fn of(t: &Tokens, scene: ViewContext<'_>) -> Self {
        let (id, glyph, ink) = match scene.state.safety_status() {
            // The other process must be restarted before this applies.
            SafetySummary::TurningOn if scene.state.awaits_restart_for_safety() => {
                ("later", Icon::ShieldAlert, t.warn)
            }
            SafetySummary::Off if scene.state.may_reveal_address() => {
                // The app does not know which of the contacts' relays are onion services.
                let id = if scene.state.has_only_onion_relays() { "others" } else { "off" };
                (id, Icon::Shield, t.soft)
            }
            SafetySummary::Off
                if scene.state.has_onion_relay()
                    || scene.state.routes.line.tor.is_given()
                    || scene.state.routes.line.uplink.is_some()
                        && scene.state.uplink_dial() == UplinkDial::Tor =>
            {
                ("onion", Icon::Shield, t.soft)
            }
            SafetySummary::Off => ("idle", Icon::Shield, t.soft),
            SafetySummary::TurningOn => ("turning-on", Icon::Shield, t.accent),
            SafetySummary::TurningOff => ("turning-off", Icon::Shield, t.accent),
            // req: TOR-53
            SafetySummary::GettingReady { reach: Reach::Network, .. } => {
                ("starting-local", Icon::Shield, t.accent)
            }
            SafetySummary::GettingReady { .. } => ("starting", Icon::Shield, t.accent),
            SafetySummary::On => ("on", Icon::ShieldCheck, t.good),
            SafetySummary::CutOff(Reach::Network) => ("local", Icon::ShieldAlert, t.warn),
            SafetySummary::CutOff(Reach::Nobody) => ("failed", Icon::ShieldAlert, t.warn),
        };
        Self { glyph, ink, id }
    }

    /// Returns the short form for the sidebar footer.
    pub(super) fn line(&self, scene: ViewContext<'_>) -> String {
        match scene.state.safety_status() {
            SafetySummary::GettingReady { percent, .. } => {
                let id = format!("side-safety-{}", self.id);
                scene.words.format(&id, &[("percent", u64::from(percent).into())])
            }
            _ => scene.words.tr(&format!("side-safety-{}", self.id)).into_owned(),
        }
    }

    /// Returns the status as a full sentence.
    pub(super) fn sentence(&self, scene: ViewContext<'_>) -> String {
        let id = match self.id {
            "later" => "turning-on",
            "onion" => "idle",
            id => id,
        };
        scene.words.tr(&format!("talk-safety-{id}")).into_owned()
    }

    /// Returns an explanation of the status, with cause and remedy if Tor is not working.
    pub(super) fn explanation(&self, scene: ViewContext<'_>) -> String {
        if matches!(scene.state.safety_status(), SafetySummary::CutOff(_)) {
            return match doctor::tor_trouble(&scene.state.safety.tor) {
                Some(trouble) => {
                    let (is, to_do) = answer(scene.words, &trouble.into());
                    format!("{is}. {to_do}")
                }
                None => scene.words.tr("side-safety-failed-means").into_owned(),
            };
        }
        let id = match self.id {
            "idle" | "onion" | "others" => "off",
            "starting-local" => "starting",
            id => id,
        };
        scene.words.tr(&format!("side-safety-{id}-means")).into_owned()
    }
}

/// Returns the action that enables discovery on the current network. With several networks, it
/// opens the page for choosing.
pub(super) fn trust_action(untrusted: &[&NetworkLine]) -> Option<Action> {
    match untrusted {
        [] => None,
        [network] => Some(Action::Trust(network.interface.clone(), true)),
        _ => Some(Action::Navigate(Page::Safety)),
    }
}
