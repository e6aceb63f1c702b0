//! Our own onion service, and what the machine has to know of Tor for those of contacts
//! (spec/tor.md, section 7).
//!
//! ```text
//! machine ── Access ──► here ── Service ──► Tor
//! machine ◄─ Tor, OnionUp ── here ◄── state ──┘
//! ```
//!
//! The keys are the profile's, which the engine holds: it is asked for them when there is a
//! Tor that links can use.

use std::net::{Ipv4Addr, SocketAddr};
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use tokio::sync::watch;
use tokio::time::Instant;
use tortalk_api::protocol::NetworkLine;
use tortalk_keys::relay::OnionAddress;
use tortalk_link::x25519_public;
use tortalk_mesh::{Access, Input};
use tortalk_profile::OnionKeys;
use tortalk_tor::Tor;
use tortalk_tor::service::{Service, ServiceState};
use tortalk_tor::state::{State, Which};

use crate::clock::Shift;
use crate::event::{EventSender, NetEvent};
use crate::links::Links;
use crate::links::listener::DEFAULT_PORT;
use crate::links::onion::{Door, Onion};

/// How often our own service is looked for.
const LOOK_EVERY: Duration = Duration::from_secs(15 * 60);
/// The same while it is not found.
const LOOK_AGAIN: Duration = Duration::from_secs(60);
/// After so many looks in vain it is added again.
const LOOKS_IN_VAIN: u32 = 3;
/// What is lacking, the keys or the door, is tried again after this.
const AGAIN: Duration = Duration::from_secs(60);

/// What the engine has to say.
pub struct Onions {
    keys: watch::Sender<Option<OnionKeys>>,
    access: watch::Sender<Access>,
}

impl Default for Onions {
    fn default() -> Self {
        Self { keys: watch::channel(None).0, access: watch::channel(Access::Nobody).0 }
    }
}

impl Onions {
    /// Who may open our service from now on.
    pub fn let_in(&self, access: Access) {
        self.access.send_replace(access);
    }

    /// The profile's keys.
    pub fn have_keys(&self, keys: OnionKeys) {
        self.keys.send_replace(Some(keys));
    }

    /// The keys, if they were needed before.
    pub fn keys(&self) -> Option<OnionKeys> {
        self.keys.borrow().clone()
    }
}

/// Follows Tor.
pub struct Follower {
    /// The keys and access list from the engine.
    pub onions: Arc<Onions>,
    /// The links, which take the connections to the service.
    pub links: Arc<Links>,
    /// The channel for events.
    pub to_engine: EventSender,
    /// Of a Tor that this node has started.
    pub folder: PathBuf,
    /// Where another Tor hands over, if the user says so.
    pub listen: Option<SocketAddr>,
}

impl Follower {
    /// Runs until the node begins to end.
    pub async fn run(self) {
        let mut tor = self.links.outlet().tor();
        loop {
            let in_use = tor.borrow_and_update().clone();
            let following = async {
                match &in_use {
                    Some(tor) => tokio::join!(self.serve(tor), self.look_for_ourselves(tor)).0,
                    None => std::future::pending().await,
                }
            };
            tokio::select! {
                () = self.links.stopping() => return,
                changed = tor.changed() => if changed.is_err() { return },
                () = following => {}
            }
            self.tell(Input::Tor { works: false }).await;
        }
    }

    /// Offers our service to Tor as it is wanted, and says how it stands.
    async fn serve(&self, tor: &Tor) {
        let (mut states, mut services) = (tor.state(), tor.service());
        let (mut given, mut accesses) =
            (self.onions.keys.subscribe(), self.onions.access.subscribe());
        let mut strict = self.links.outlet().strict();
        let mut upheavals = Upheavals::since_now(&self.links);
        let (mut worked, mut named) = (false, None);
        let mut door: Option<(Which, Door)> = None;
        loop {
            let which = takes_keys(&states.borrow_and_update());
            let can_link = which.is_some();
            let keys = given.borrow_and_update().clone();
            if can_link && keys.is_none() {
                let _ended = self.to_engine.send(NetEvent::WantOnionKeys).await;
            }
            let works = can_link && keys.is_some();
            if core::mem::replace(&mut worked, works) != works {
                self.tell(Input::Tor { works }).await;
            }
            if let Some(which) = which
                && door.as_ref().is_none_or(|(of, _)| *of != which)
            {
                // Both may be at one place.
                drop(door.take());
                door = self.open_door(&which).await.map(|door| (which, door));
            }
            let is_wanted = *strict.borrow_and_update();
            let access = accesses.borrow_and_update().clone();
            if let (Some(keys), Some((_, door))) = (&keys, &door) {
                tor.offer(service_for(keys, door, access).filter(|_| is_wanted));
            }
            let up = *services.borrow_and_update();
            // req: TOR-43
            if let (ServiceState::Up { public }, Some(keys)) = (up, &keys)
                && named != Some(public)
            {
                named = Some(public);
                let client_auth = x25519_public(&keys.client);
                let own = OnionAddress { public, port: DEFAULT_PORT, client_auth };
                self.tell(Input::OnionUp(own)).await;
            }
            let lacks = can_link && (keys.is_none() || door.is_none());
            tokio::select! {
                Ok(()) = states.changed() => {}
                Ok(()) = services.changed() => {}
                Ok(()) = given.changed() => {}
                Ok(()) = accesses.changed() => {}
                Ok(()) = strict.changed() => {}
                () = upheavals.next() => {
                    tor.look_again();
                    worked = false;
                }
                () = tokio::time::sleep(AGAIN), if lacks => {}
                else => return,
            }
        }
    }

    async fn open_door(&self, which: &Which) -> Option<Door> {
        let opened = match (which, self.listen) {
            (Which::Private, _) => Door::in_folder(&self.links, &self.folder).await,
            (Which::Running { .. }, Some(address)) => Door::at(&self.links, address).await,
            (Which::Running { .. }, None) => {
                Door::at(&self.links, SocketAddr::new(Ipv4Addr::LOCALHOST.into(), 0)).await
            }
        };
        opened
            .inspect_err(
                |error| tracing::warn!(%error, "cannot accept incoming connections over Tor"),
            )
            .ok()
    }

    /// Connects with our own service again and again: what Tor says of it is not what others
    /// find. After each upheaval it is looked for at once.
    // req: TOR-52
    async fn look_for_ourselves(&self, tor: &Tor) {
        let mut service = tor.service();
        let mut upheavals = Upheavals::since_now(&self.links);
        let mut in_vain = 0;
        loop {
            let up = service.wait_for(|state| matches!(state, ServiceState::Up { .. })).await;
            let Ok(ServiceState::Up { public }) = up.map(|state| *state) else { return };
            let Some(keys) = self.onions.keys() else { return };
            let own = Onion { public, port: DEFAULT_PORT };
            let found =
                tor.is_service_found().await && self.links.is_answered(own, &keys.client).await;
            in_vain = if found { 0 } else { in_vain + 1 };
            if in_vain == LOOKS_IN_VAIN {
                tracing::info!("our onion service's descriptor was not found: publishing it again");
                tor.offer_again();
                in_vain = 0;
            }
            let next = Instant::now() + if found { LOOK_EVERY } else { LOOK_AGAIN };
            tokio::select! {
                () = tokio::time::sleep_until(next) => {}
                () = upheavals.next() => {}
            }
        }
    }

    async fn tell(&self, input: Input) {
        // An engine that is gone needs no word of it.
        let _ended = self.to_engine.send(NetEvent::Mesh(input)).await;
    }
}

/// What may have broken all of Tor's circuits without a word: a sleep, or other networks.
struct Upheavals {
    moves: watch::Receiver<Shift>,
    networks: watch::Receiver<Vec<NetworkLine>>,
}

impl Upheavals {
    fn since_now(links: &Links) -> Self {
        Self { moves: links.clock().moves(), networks: links.outlet().networks() }
    }

    /// Returns after the next one.
    async fn next(&mut self) {
        tokio::select! {
            Ok(()) = self.moves.changed() => {}
            Ok(()) = self.networks.changed() => {}
            else => std::future::pending().await,
        }
    }
}

/// The Tor in use, if it takes client keys: without them no service opens.
fn takes_keys(state: &State) -> Option<Which> {
    match state {
        State::Working { which: Which::Running { control: false, .. } } => None,
        State::Working { which } => Some(which.clone()),
        _ => None,
    }
}

/// Our service, for those who may open it and for ourselves.
fn service_for(keys: &OnionKeys, door: &Door, access: Access) -> Option<Service> {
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
    async fn another_network_is_an_upheaval_and_the_same_one_is_none() {
        let links = Side::new(1).links;
        let at = |interface: &str| {
            let interface = interface.to_owned();
            links.outlet().note_networks(&[Network { interface, identity: None, trusted: false }]);
        };
        at("wlan0");
        let mut upheavals = Upheavals::since_now(&links);
        for (interface, is_other) in [("wlan0", false), ("eth0", true), ("eth0", false)] {
            at(interface);
            let next = tokio::time::timeout(Duration::from_secs(60), upheavals.next()).await;
            assert_eq!(next.is_ok(), is_other, "{interface}");
        }
    }
}
