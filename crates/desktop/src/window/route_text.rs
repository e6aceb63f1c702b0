//! Localised text about Tor and its invites.

use tortalk_client::doctor;
use tortalk_node::control::protocol::{TorConsent, TorInvite, TorState};

use super::{ViewContext, finding_text};
use crate::i18n::time_format;
use crate::tr;

/// Says why Tor is not connected although the user has allowed it.
pub(super) fn tor_delay(scene: ViewContext<'_>) -> Option<String> {
    let tor = &scene.state.safety.tor;
    if scene.state.routes.line.tor != TorConsent::On {
        return None;
    }
    let percent = u64::from(tor.percent.unwrap_or(0));
    let progress =
        || format!("Tor: {}", tr!(scene.words, "settings-tor-starting", percent = percent));
    tor_trouble(scene).or_else(|| (tor.state != TorState::Working).then(progress))
}

/// Says why Tor fails, if it does.
pub(super) fn tor_trouble(scene: ViewContext<'_>) -> Option<String> {
    let tor = &scene.state.safety.tor;
    if let Some(trouble) = doctor::tor_trouble(tor) {
        let (cause, remedy) = finding_text::answer(scene.words, &trouble.into());
        return Some(format!("{cause}. {remedy}"));
    }
    (tor.control == Some(false)).then(|| scene.words.tr("settings-service-relays").into_owned())
}

/// Says whether an invite works, and until when.
pub(super) fn invite_state(scene: ViewContext<'_>, invite: &TorInvite) -> String {
    // Relative to 1970, so that the date is written out.
    let time = time_format::full(scene.words, invite.expires_at, 0);
    match invite.online {
        true => tr!(scene.words, "routes-invite-online", time = &time),
        false => tr!(scene.words, "routes-invite-offline", time = &time),
    }
}
