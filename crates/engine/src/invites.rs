//! The one invite that the user shares, and the line that says where it works.

use core::time::Duration;

use tortalk_api::protocol::{
    InviteReach, InviteView, RelayState, Response, Text, TorConsent, TorInvite,
};
use tortalk_keys::invite::Invite;
use tortalk_keys::relay::{RelayAddress, RelayHost};
use tortalk_mesh::{Command, Read as _, Visibility};
use tortalk_model::limits::reach::OPEN_INVITES_MAX;
use tortalk_store::StoreError;

use crate::views::{is_on_this_host, is_private};
use crate::{Driver, Engine, format_relay_address};

/// A Tor invite is not shared again in its last day, which would leave too little time to use it.
const REMAINING_MIN: Duration = Duration::from_secs(24 * 3600);

/// The people whom a relay serves, from the fewest to the most.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Audience {
    ThisHost,
    OwnNetwork,
    /// It lacks TLS, so other nodes use it only if their users add it.
    ItsUsers,
    TorUsers,
    Everybody,
}

impl<D: Driver> Engine<D> {
    /// Returns the command that opens a Tor invite, if the best invite needs a new one.
    // req: TOR-54
    pub(crate) fn plan_invite(&mut self, with_tor: bool) -> Result<Option<Command>, StoreError> {
        let is_needed = self.shares_tor_invite(with_tor)?
            && self.reusable_tor_invite()?.is_none()
            && self.core.store.open_invites()?.len() < OPEN_INVITES_MAX;
        Ok(is_needed.then_some(Command::OpenInvite))
    }

    pub(crate) fn invite_view(&mut self, with_tor: bool) -> Result<Response, StoreError> {
        let ((invite, suffix), mut view) = (self.shared_invite()?, InviteView::default());
        let tor = match self.shares_tor_invite(with_tor)? {
            true => self.reusable_tor_invite()?,
            false => None,
        };
        view.address =
            tor.as_ref().map_or_else(|| invite.to_text() + &suffix, |tor| tor.address.clone());
        view.link = self.invite_page(invite.relays()).unwrap_or_default() + &view.address;
        (view.reach, view.line) = self.invite_line(&invite, tor.as_ref())?;
        view.can_reach_further = matches!(view.reach, InviteReach::Nearby | InviteReach::Nowhere);
        view.tor_invite = tor.map(|tor| tor.id);
        Ok(Response::Invite(Box::new(view)))
    }

    /// A Tor invite reveals when the user is online, so a relay takes its place unless they ask.
    fn shares_tor_invite(&self, is_asked: bool) -> Result<bool, StoreError> {
        let own = self.driver.network_state(&self.core)?.own_relays;
        let has_far_relay = own.iter().any(|relay| !is_local(host_and_port(&relay.url)));
        Ok(self.driver.tor_consent() == TorConsent::On
            && !self.is_linked_device()
            && self.core.config.visibility != Visibility::Nobody
            && (is_asked || !has_far_relay))
    }

    fn reusable_tor_invite(&self) -> Result<Option<TorInvite>, StoreError> {
        let needed_until = self.driver.now().wall.saturating_add(REMAINING_MIN);
        let open = self.core.store.open_invites()?;
        let newest = open.iter().rev().find(|invite| invite.expires_at > needed_until);
        let line = newest.map(|invite| self.tor_invite(invite)).transpose()?;
        Ok(line.filter(|line| !line.address.is_empty()))
    }

    fn invite_line(
        &self,
        invite: &Invite,
        tor: Option<&TorInvite>,
    ) -> Result<(InviteReach, Text), StoreError> {
        use InviteReach::{Far, Nearby, Nowhere, RelayDown, TorStarting};
        let network = self.driver.network_state(&self.core)?;
        let is_near = self.core.config.visibility == Visibility::Everyone
            && !(network.needs_relays || network.is_undiscoverable)
            && (!network.has_safety || network.has_trusted_network);
        let is_up = |relay: &&RelayAddress| {
            let url = self.driver.relay_url(&relay.key());
            let url = url.unwrap_or_else(|| format_relay_address(relay));
            network.own_relays.iter().any(|own| own.url == url && own.state == RelayState::Up)
        };
        let audience = invite.relays().iter().filter(is_up).map(|one| self.audience(one)).max();
        let (reach, near, far) = match (audience, tor) {
            (Some(Audience::Everybody), _) => (Far, "view-invite-anywhere", "view-invite-far"),
            (_, Some(tor)) if tor.online => (Far, "view-invite-near-tor", "view-invite-tor"),
            (Some(Audience::TorUsers), _) => (Far, "view-invite-near-onion", "view-invite-onion"),
            (_, Some(_)) => (TorStarting, "view-invite-near-starting", "view-invite-starting"),
            (Some(Audience::ItsUsers), _) => {
                (Nearby, "view-invite-near-plain", "view-invite-plain")
            }
            (Some(Audience::OwnNetwork), _) => (Nearby, "view-invite-near", "view-invite-local"),
            (None, _) if !network.own_relays.is_empty() => {
                (RelayDown, "view-invite-near-no-relay", "view-invite-no-relay")
            }
            _ => {
                (if is_near { Nearby } else { Nowhere }, "view-invite-near", "view-invite-nowhere")
            }
        };
        let line = Text::new(if is_near { near } else { far });
        Ok((reach, tor.into_iter().fold(line, |line, tor| line.with("date", tor.expires_at))))
    }

    fn audience(&self, relay: &RelayAddress) -> Audience {
        let address = format_relay_address(relay);
        let url = self.driver.relay_url(&relay.key());
        match relay.authority().host() {
            RelayHost::Onion(_) => Audience::TorUsers,
            _ if is_on_this_host(&address) => Audience::ThisHost,
            _ if url.is_some_and(|url| url.starts_with("http://")) => Audience::ItsUsers,
            _ if is_private(&address) => Audience::OwnNetwork,
            _ => Audience::Everybody,
        }
    }
}

pub(crate) fn host_and_port(url: &str) -> String {
    let rest = url.split_once("://").map_or(url, |(_, rest)| rest);
    let authority = rest.split(['/', '#']).next().unwrap_or(rest);
    let has_port = authority.rsplit_once(':').is_some_and(|(_, port)| port.parse::<u16>().is_ok());
    if has_port { authority.to_owned() } else { format!("{authority}:443") }
}

fn is_local(address: String) -> bool {
    is_on_this_host(&address) || is_private(&address)
}
