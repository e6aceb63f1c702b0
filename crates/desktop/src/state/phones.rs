//! The gateway for phones.

use tortalk_node::control::protocol::Request;

use super::{Effect, NoticeScope, RequestTag, State};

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
    pub(super) fn change_phones(&mut self, action: PhonesAction) -> Vec<Effect> {
        self.drop_notice(&NoticeScope::Page);
        let current = self.phones.interface.clone();
        let (on, interface, renew) = match action {
            PhonesAction::Switch(on) => (on, None, false),
            PhonesAction::Renew => (true, current, true),
            PhonesAction::UseInterface(name) => (true, Some(name), false),
        };
        vec![Effect::Request(
            Request::SetPhones { on, interface, renew },
            RequestTag::PhonesChanged,
        )]
    }
}
