//! The gateway for phones.

use tortalk_node::control::protocol::{PhonesLine, PhonesState, Request};

use super::{Effect, NoticeScope, RequestTag, State};

/// The gateway's state, and the user's choice.
#[derive(Debug, Default)]
pub struct PhonesStatus {
    /// The state, as of the last time that a page needed it.
    pub line: PhonesLine,
    /// The request that switches it on as the user has chosen, while it is on.
    request: Option<Request>,
}

/// A change of the gateway.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PhonesAction {
    /// Switches it on or off.
    Switch(bool),
    /// Replaces its code.
    Renew,
    /// Moves it to this network interface.
    UseInterface(String),
}

pub(super) fn request() -> Effect {
    Effect::Request(Request::Phones, RequestTag::Phones)
}

impl State {
    /// Forgets the previous node's gateway. Returns the request that switches it on again if that
    /// node was closed only to change the passphrase or the recovery code.
    pub(super) fn reset_phones(&mut self) -> Option<Effect> {
        // Repeating the request would share with whatever network is there now.
        let was_on = std::mem::take(&mut self.phones.line).state == PhonesState::On;
        if !(was_on && self.is_changing_profile()) {
            self.phones.request = None;
        }
        self.phones.request.clone().map(|again| Effect::Request(again, RequestTag::PhonesChanged))
    }

    pub(super) fn change_phones(&mut self, action: PhonesAction) -> Vec<Effect> {
        self.drop_notice(&NoticeScope::Page);
        let current = self.phones.line.interface.clone();
        let (on, interface, renew) = match action {
            PhonesAction::Switch(on) => (on, None, false),
            PhonesAction::Renew => (true, current, true),
            PhonesAction::UseInterface(name) => (true, Some(name), false),
        };
        self.phones.request =
            on.then(|| Request::SetPhones { on, interface: interface.clone(), renew: false });
        vec![Effect::Request(
            Request::SetPhones { on, interface, renew },
            RequestTag::PhonesChanged,
        )]
    }
}
