//! Manages our onion service, and gives the state machine the Tor state it needs to dial those of
//! contacts (spec/tor.md, section 7).
//!
//! ```text
//! state machine ── Access ──► here ── Service ──► Tor
//! state machine ◄─── Tor ─── here ◄─── state ───────┘
//! ```
//!
//! The node supplies the profile's keys at startup. If it could not, they are requested again once
//! a Tor usable for links is available.

use std::net::{Ipv4Addr, SocketAddr};
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use tokio::sync::watch;
use tokio::time::Instant;
use tortalk_api::protocol::NetworkLine;
use tortalk_keys::IdentitySecret;
use tortalk_keys::relay::OnionAddress;
use tortalk_link::x25519_public;
use tortalk_mesh::{Access, Input, OpenInvite, Transport};
use tortalk_profile::OnionKeys;
use tortalk_tor::Tor;
use tortalk_tor::service::{PublicService, Service, ServiceState};
use tortalk_tor::state::{State, TorInstance};

use crate::clock::ClockOffset;
use crate::event::{EventSender, NetEvent};
use crate::links::Links;
use crate::links::listener::DEFAULT_PORT;
use crate::links::onion::{Onion, OnionListener};

/// The interval between reachability checks of our service.
const SELF_CHECK_INTERVAL: Duration = Duration::from_secs(15 * 60);
/// The interval while the service is unreachable.
const SELF_CHECK_RETRY: Duration = Duration::from_secs(60);
/// The service is republished after this many failed checks.
const SELF_CHECK_FAILURES_MAX: u32 = 3;
/// The retry delay if the keys or the listener are missing.
const SETUP_RETRY: Duration = Duration::from_secs(60);

/// Onion service configuration published by the engine.
pub struct Onions {
    keys: watch::Sender<Option<OnionKeys>>,
    access: watch::Sender<Access>,
    invites: watch::Sender<Vec<OpenInvite>>,
}

impl Default for Onions {
    fn default() -> Self {
        Self {
            keys: watch::channel(None).0,
            access: watch::channel(Access::Nobody).0,
            invites: watch::Sender::default(),
        }
    }
}

impl Onions {
    /// Sets the clients that are authorised for our service.
    pub fn set_access(&self, access: Access) {
        self.access.send_replace(access);
    }

    /// Sets the Tor invites whose services run.
    pub fn set_invites(&self, invites: Vec<OpenInvite>) {
        self.invites.send_replace(invites);
    }

    /// Supplies the profile's keys.
    pub fn set_keys(&self, keys: OnionKeys) {
        self.keys.send_replace(Some(keys));
    }

    /// Returns the keys, if they have been supplied.
    pub fn keys(&self) -> Option<OnionKeys> {
        self.keys.borrow().clone()
    }
}

/// Returns the address at which the service with these keys will run. It is computed without Tor.
pub fn address_of(keys: &OnionKeys) -> OnionAddress {
    // The address is the plain Ed25519 public key of the seed, as an identity is.
    let public = *IdentitySecret::from_seed(*keys.service).public().as_bytes();
    OnionAddress { public, port: DEFAULT_PORT, client_auth: x25519_public(&keys.client) }
}

/// The task that keeps the onion service in sync with Tor.
pub struct OnionServiceTask {
    /// The keys and access list from the engine.
    pub onions: Arc<Onions>,
    /// The links, which take the connections to the service.
    pub links: Arc<Links>,
    /// The channel for events.
    pub to_engine: EventSender,
    /// The private Tor's directory.
    pub folder: PathBuf,
    /// The configured address to which an external Tor forwards connections.
    pub listen: Option<SocketAddr>,
}

impl OnionServiceTask {
    /// Runs until shutdown begins.
    pub async fn run(self) {
        let mut tor = self.links.egress().tor();
        loop {
            let in_use = tor.borrow_and_update().clone();
            let following = async {
                match &in_use {
                    Some(tor) => tokio::join!(self.serve(tor), self.check_reachability(tor)).0,
                    None => std::future::pending().await,
                }
            };
            tokio::select! {
                () = self.links.stopping() => return,
                changed = tor.changed() => if changed.is_err() { return },
                () = following => {}
            }
            self.send_input(Input::Tor { works: false }).await;
        }
    }

    /// Publishes our service as required and reports its state to the engine.
    async fn serve(&self, tor: &Tor) {
        let mut states = tor.state();
        let (mut given, mut accesses) =
            (self.onions.keys.subscribe(), self.onions.access.subscribe());
        let mut strict = self.links.egress().strict();
        let mut upheavals = Disruptions::since_now(&self.links);
        let mut save_data = self.links.save_data();
        let mut far_contacts = self.links.egress().far_contacts();
        let (mut invites, mut invite_door) = (self.onions.invites.subscribe(), None);
        let (mut worked, mut was_saving) = (false, None);
        let mut door: Option<(TorInstance, OnionListener)> = None;
        loop {
            let which = client_auth_capable(&states.borrow_and_update());
            let can_link = which.is_some();
            let keys = given.borrow_and_update().clone();
            if can_link && keys.is_none() {
                let _ended = self.to_engine.send(NetEvent::WantOnionKeys).await;
            }
            let is_saving = *save_data.borrow_and_update();
            if was_saving.replace(is_saving) != Some(is_saving) {
                self.send_input(Input::OnionDialPolicy { on_demand: is_saving }).await;
                // Repeating that Tor works makes the state machine schedule its dials again.
                if worked && !is_saving {
                    self.send_input(Input::Tor { works: true }).await;
                }
            }
            // Tor may be running only for the user's relays.
            let is_allowed = *strict.borrow_and_update() | *far_contacts.borrow_and_update();
            let works = can_link && keys.is_some() && is_allowed;
            if core::mem::replace(&mut worked, works) != works {
                self.send_input(Input::Tor { works }).await;
            }
            if let Some(which) = which
                && door.as_ref().is_none_or(|(of, _)| *of != which)
            {
                // Close the old listener first, since both may use the same address.
                drop((door.take(), invite_door.take()));
                door = self.open_listener(&which, Transport::Onion).await.map(|door| (which, door));
            }
            // req: TOR-70
            let is_wanted = is_allowed && !is_saving;
            let access = accesses.borrow_and_update().clone();
            if let (Some(keys), Some((_, door))) = (&keys, &door) {
                tor.offer(service_for(keys, door, access).filter(|_| is_wanted));
            }
            let mut open = invites.borrow_and_update().clone();
            open.retain(|_| is_allowed);
            if let Some((which, _)) = &door
                && invite_door.is_none()
                && !open.is_empty()
            {
                invite_door = self.open_listener(which, Transport::Invite).await;
            }
            let lacks_door = door.is_none() || (invite_door.is_none() && !open.is_empty());
            tor.offer_public(invite_services(open, invite_door.as_ref()));
            let lacks = can_link && (keys.is_none() || lacks_door);
            tokio::select! {
                Ok(()) = states.changed() => {}
                Ok(()) = given.changed() => {}
                Ok(()) = accesses.changed() => {}
                Ok(()) = strict.changed() => {}
                Ok(()) = far_contacts.changed() => {}
                Ok(()) = invites.changed() => {}
                Ok(()) = save_data.changed() => {}
                () = upheavals.next() => {
                    tor.retry_now();
                    worked = false;
                }
                () = tokio::time::sleep(SETUP_RETRY), if lacks => {}
                else => return,
            }
        }
    }

    async fn open_listener(&self, which: &TorInstance, way: Transport) -> Option<OnionListener> {
        let opened = match (which, self.listen) {
            (TorInstance::Private, _) => {
                OnionListener::in_folder(&self.links, &self.folder, way).await
            }
            (TorInstance::Running { .. }, Some(mut address)) => {
                // A fixed port can be allowed in a firewall.
                if way == Transport::Invite {
                    address.set_port(address.port().wrapping_add(1));
                }
                OnionListener::bind_tcp(&self.links, address, way).await
            }
            (TorInstance::Running { .. }, None) => {
                OnionListener::bind_tcp(
                    &self.links,
                    SocketAddr::new(Ipv4Addr::LOCALHOST.into(), 0),
                    way,
                )
                .await
            }
        };
        opened
            .inspect_err(
                |error| tracing::warn!(%error, "cannot accept incoming connections over Tor"),
            )
            .ok()
    }

    /// Periodically connects to our own service, because Tor's reported status does not prove
    /// reachability. Also checks immediately after each disruption.
    // req: TOR-52
    async fn check_reachability(&self, tor: &Tor) {
        let mut service = tor.service();
        let mut upheavals = Disruptions::since_now(&self.links);
        let mut in_vain = 0;
        loop {
            let up = service.wait_for(|state| matches!(state, ServiceState::Up { .. })).await;
            let Ok(ServiceState::Up { public }) = up.map(|state| *state) else { return };
            let Some(keys) = self.onions.keys() else { return };
            let own = Onion { public, port: DEFAULT_PORT };
            let check = async {
                tor.is_service_found().await && self.links.probe_onion(own, &keys.client).await
            };
            let found = tokio::select! {
                found = check => found,
                // The check may be waiting on a broken circuit.
                () = upheavals.next() => continue,
            };
            in_vain = if found { 0 } else { in_vain + 1 };
            if in_vain == SELF_CHECK_FAILURES_MAX {
                tracing::info!("our onion service's descriptor was not found: publishing it again");
                tor.offer_again();
                in_vain = 0;
            }
            let next = Instant::now() + if found { SELF_CHECK_INTERVAL } else { SELF_CHECK_RETRY };
            tokio::select! {
                () = tokio::time::sleep_until(next) => {}
                () = upheavals.next() => {}
            }
        }
    }

    async fn send_input(&self, input: Input) {
        // The engine may have stopped.
        let _ended = self.to_engine.send(NetEvent::Mesh(input)).await;
    }
}

/// Events that may silently break all Tor circuits: suspend and network changes.
struct Disruptions {
    moves: watch::Receiver<ClockOffset>,
    networks: watch::Receiver<Vec<NetworkLine>>,
    uplinks: watch::Receiver<()>,
}

impl Disruptions {
    fn since_now(links: &Links) -> Self {
        let (networks, uplinks) = (links.egress().networks(), links.egress().network_changes());
        Self { moves: links.clock().subscribe_jumps(), networks, uplinks }
    }

    /// Waits for the next disruption.
    async fn next(&mut self) {
        tokio::select! {
            Ok(()) = self.moves.changed() => {}
            Ok(()) = self.networks.changed() => {}
            Ok(()) = self.uplinks.changed() => {}
            else => std::future::pending().await,
        }
    }
}

/// Returns the Tor in use if it accepts client authorisation keys, without which no service can be
/// reached.
fn client_auth_capable(state: &State) -> Option<TorInstance> {
    match state {
        State::Working { which: TorInstance::Running { control: false, .. } } => None,
        State::Working { which } => Some(which.clone()),
        _ => None,
    }
}

fn invite_services(open: Vec<OpenInvite>, door: Option<&OnionListener>) -> Vec<PublicService> {
    let service = |invite: OpenInvite| {
        Some(PublicService::new(invite.seed, DEFAULT_PORT, door?.address.clone()))
    };
    open.into_iter().filter_map(service).collect()
}

/// Builds our service, authorised for the allowed contacts and for ourselves.
fn service_for(keys: &OnionKeys, door: &OnionListener, access: Access) -> Option<Service> {
    let Access::Contacts(contacts) = access else { return None };
    let own = x25519_public(&keys.client);
    let others = contacts.into_iter().filter(|key| *key != own);
    Some(Service {
        seed: keys.service.clone(),
        port: DEFAULT_PORT,
        target: door.address.clone(),
        clients: std::iter::once(own).chain(others).collect(),
    })
}

#[cfg(test)]
mod tests {
    use tortalk_discovery::networks::Network;

    use super::*;
    use crate::links::tests::Side;

    // req: TOR-52
    #[tokio::test(start_paused = true)]
    async fn only_a_changed_network_is_a_disruption() {
        let links = Side::new(1).links;
        let at = |interface: &str| {
            let interface = interface.to_owned();
            links.egress().record_networks(&[Network {
                interface,
                identity: None,
                trusted: false,
            }]);
        };
        at("wlan0");
        let mut upheavals = Disruptions::since_now(&links);
        for (interface, is_other) in [("wlan0", false), ("eth0", true), ("eth0", false)] {
            at(interface);
            let next = tokio::time::timeout(Duration::from_secs(60), upheavals.next()).await;
            assert_eq!(next.is_ok(), is_other, "{interface}");
        }
    }
}
