//! The status indicators: the tray icon and the window's title.

use crate::i18n::Translator;
use crate::state::{ProfileStage, State};
use crate::system::APP_NAME;
use crate::system::icon::Badge;
use crate::system::tray::TrayAppearance;
use crate::tr;

/// The part of the state that is visible without looking into the window.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Indicators {
    pub(super) unread: u64,
    has_request: bool,
    is_waiting_for_user: bool,
    is_paused: bool,
    profile: Option<String>,
}

impl Indicators {
    pub(super) fn of(state: &State) -> Self {
        Self {
            unread: state.unread(),
            has_request: state.stage == ProfileStage::Open && !state.requests.is_empty(),
            is_waiting_for_user: state.is_not_receiving(),
            is_paused: state.host.notifications_paused,
            profile: state.profile_name(),
        }
    }

    pub(super) fn title(&self, words: &Translator) -> String {
        match self.unread {
            0 => self.with_profile(APP_NAME),
            count => self.with_profile(&tr!(words, "title-unread", count = count)),
        }
    }

    /// Appends the profile's name, so that a user with two does not write as the wrong one.
    fn with_profile(&self, title: &str) -> String {
        self.profile.as_ref().map_or_else(|| title.to_owned(), |name| format!("{title} – {name}"))
    }

    pub(super) fn tray(&self, words: &Translator) -> TrayAppearance {
        let tr = |id| words.tr(id).into_owned();
        let status = if self.is_waiting_for_user {
            tr("system-not-receiving")
        } else if self.unread > 0 {
            tr!(words, "side-unread", count = self.unread)
        } else if self.has_request {
            tr("notify-hello")
        } else {
            String::new()
        };
        TrayAppearance {
            badge: if self.unread > 0 || self.has_request { Badge::Unread } else { Badge::Plain },
            name: self.with_profile(APP_NAME),
            status,
            paused: self.is_paused,
            open: tr("tray-open"),
            pause: tr("tray-pause"),
            quit: tr("tray-quit"),
        }
    }
}
