//! Tor invites, the consent to Tor, relays that move, and entered addresses.

use tortalk_node::control::event::NodeEvent;
use tortalk_node::control::protocol::{Request, Response, Routes, TorConsent};

use super::{Effect, NoticeScope, PersonId, RequestTag, State};

/// The node's routes, and the change in progress.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct RoutesState {
    /// The node's last report.
    pub line: Routes,
    /// The requests that follow if the current one succeeds, last first.
    steps: Vec<Request>,
    /// True if the user's invite gets a route through Tor after the last of them.
    adds_tor: bool,
}

/// A change of the routes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RoutesAction {
    /// Gives the consent to Tor.
    AllowTor {
        /// The bridges to add before Tor starts.
        bridges: Vec<String>,
        /// True to add Tor to the user's invite afterwards.
        invite: bool,
    },
    /// Declines or withdraws it.
    RefuseTor,
    /// Closes the Tor invite with this id.
    CloseInvite(String),
    /// Replaces a relay with its new address.
    MoveRelay {
        /// The URL that is given up.
        old: String,
        /// The new URL.
        new: String,
    },
    /// Makes the relay of a group, which has this address, the user's own.
    KeepRelay(String),
    /// Connects to an address from now on.
    AddPeer(String),
    /// Stops that.
    RemovePeer(String),
}

impl RoutesState {
    /// False until the node has answered, and for a released node.
    pub fn is_available(&self) -> bool {
        self.line.tor != TorConsent::Unavailable
    }

    pub(super) fn refresh(&self) -> Option<Effect> {
        self.is_available().then(request)
    }
}

pub(super) fn request() -> Effect {
    Effect::Request(Request::Routes, RequestTag::SettingsPoll)
}

impl State {
    pub(super) fn change_routes(&mut self, action: RoutesAction) -> Vec<Effect> {
        let set = |key: &str, value| Request::Set { key: key.to_owned(), value };
        let consent = |on: bool| set("tor.far_contacts", on.into());
        let setting = |request| vec![Effect::Request(request, RequestTag::Settings)];
        self.routes.adds_tor = matches!(action, RoutesAction::AllowTor { invite: true, .. });
        self.routes.steps = match action {
            RoutesAction::AddPeer(address) => return setting(Request::AddPeer { address }),
            RoutesAction::RemovePeer(address) => return setting(Request::RemovePeer { address }),
            // Tor must not start if its bridges are refused.
            RoutesAction::AllowTor { mut bridges, invite } => {
                let known = self.settings.as_ref().map_or(&[][..], |settings| &settings.bridges);
                bridges.retain(|bridge| !known.contains(bridge));
                let first = (!bridges.is_empty())
                    .then(|| set("tor.bridges", [known, &bridges].concat().into()));
                // A consent that comes from Safety ends with it.
                let has_consent = invite && self.routes.line.tor == TorConsent::On;
                [(!has_consent).then(|| consent(true)), first].into_iter().flatten().collect()
            }
            // In this order the mailboxes stay. An adopted relay ends by itself.
            RoutesAction::MoveRelay { old, new } => {
                let is_adopted = self.relays().iter().any(|one| one.adopted && one.url == old);
                let remove = (!is_adopted).then_some(Request::RemoveRelay { url: old });
                remove
                    .into_iter()
                    .chain([Request::AddRelay { url: new, insecure: false }])
                    .collect()
            }
            RoutesAction::KeepRelay(url) => vec![Request::KeepRelay { url }],
            RoutesAction::RefuseTor => vec![consent(false)],
            RoutesAction::CloseInvite(invite) => vec![Request::CloseInvite { invite }],
        };
        self.drop_notice(&NoticeScope::Dialog);
        self.next_route_step()
    }

    pub(super) fn on_route_step(&mut self, response: &Response) -> Vec<Effect> {
        let mut effects = self.next_route_step();
        if matches!(response, Response::Settings(_)) {
            effects.extend(self.request_status_and_settings());
        }
        effects
    }

    fn next_route_step(&mut self) -> Vec<Effect> {
        if let Some(step) = self.routes.steps.pop() {
            return vec![Effect::Request(step, RequestTag::RouteStep)];
        }
        let invite = std::mem::take(&mut self.routes.adds_tor).then(|| self.add_tor_to_invite());
        invite.flatten().into_iter().chain([request()]).collect()
    }

    /// Returns true if the event may change what the window says about routes.
    pub(super) fn may_change_routes(&self, event: &NodeEvent) -> bool {
        match event {
            NodeEvent::Safety(_)
            | NodeEvent::ContactRelay {}
            | NodeEvent::RelayUp { .. }
            | NodeEvent::RelayDown { .. } => true,
            // The relay of a link comes and goes with its group.
            NodeEvent::Group { .. } => {
                self.page == super::Page::Settings && !self.routes.line.group_relays.is_empty()
            }
            NodeEvent::ViewsChanged { .. } => self.page == super::Page::OffGrid,
            NodeEvent::PeerUp { identity, .. } | NodeEvent::PeerDown { identity, .. } => {
                !self.people.contains_key(&PersonId::new(identity))
                    && !self.routes.line.nearby_incomplete
            }
            _ => false,
        }
    }
}
