//! The link and the QR code that the operator gives to users.

use std::io::IsTerminal as _;

use qrcode::render::unicode::Dense1x2;
use qrcode::{EcLevel, QrCode};

use super::print_line;
use crate::rules::access::Registration;
use crate::service::Relay;

pub(super) struct Link {
    url: String,
    has_web_app: bool,
    registration: Registration,
}

impl Link {
    pub(super) fn new(url: String, relay: &Relay) -> Self {
        let (has_web_app, registration) = (relay.web_app().is_some(), relay.access().registration);
        Self { url, has_web_app, registration }
    }

    pub(super) fn print(&self) {
        if let Err(error) = print_line(&self.text(std::io::stdout().is_terminal())) {
            tracing::warn!(%error, "cannot print the link");
        }
    }

    fn text(&self, has_colours: bool) -> String {
        let url = &self.url;
        let advice = match (self.registration, self.has_web_app) {
            (Registration::Closed, _) => return format!("link {url}"),
            (Registration::Invite, _) => {
                return format!(
                    "link {url}\nUsers add it with a code from `tortalk-relay invite create`, as \
                     {url}#CODE"
                );
            }
            (Registration::Open, true) => "open it in a browser, or add it as a relay in torTalk",
            (Registration::Open, false) => "add it as a relay in torTalk",
        };
        format!("{}link {url}\nUsers {advice}.", qr_code(url, has_colours))
    }
}

/// Draws the QR code of a link, in lines that each end with a line feed.
pub(super) fn qr_code(url: &str, has_colours: bool) -> String {
    let Ok(code) = QrCode::with_error_correction_level(url, EcLevel::L) else {
        return String::new();
    };
    // The light modules are drawn, because a terminal without colours is assumed to be dark.
    let mut renderer = code.render::<Dense1x2>();
    let picture = renderer.dark_color(Dense1x2::Light).light_color(Dense1x2::Dark).build();
    let (start, end) = if has_colours { ("\x1b[38;5;231;48;5;16m", "\x1b[0m") } else { ("", "") };
    picture.lines().map(|line| format!("{start}{line}{end}\n")).collect()
}
