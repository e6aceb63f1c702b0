//! The single egress point for connections.
//!
//! Every outbound connection goes through this module. With Safety off it is dialled directly. With
//! Safety on only destinations on a trusted network are, and all others go through Tor or fail
//! (spec/tor.md, section 3). No other file in this crate resolves a name or opens a TCP connection,
//! which `cargo xtask tidy` enforces.
//!
//! Switching Safety on at run time has three steps. First the rules apply, blocking new forbidden
//! connections. Then existing forbidden connections are closed without sending another packet. Only
//! then is Safety reported as on.

mod closing;
mod direct;
mod guarded;
mod happy_eyeballs;
pub mod lan;
mod leases;
mod network_changes;
mod portal;
mod routes;
mod status;
mod tor_lifecycle;
pub(crate) mod udp;

use std::io;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::sync::{Arc, OnceLock};

use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::TcpStream;
use tokio::sync::watch;
use tortalk_api::protocol::{NetworkLine, Way};
use tortalk_discovery::interfaces::{self, Usable};
use tortalk_keys::relay::{Authority, RelayHost};
use tortalk_model::address::is_public;
use tortalk_tor::socks::{ConnectError, Credentials, Destination};
use tortalk_tor::{Options, Tor, onion_name, socks};
use zeroize::Zeroizing;

pub(crate) use direct::set_abortive_close;
use direct::{DirectStream, LeaseGuard, Segments};
pub(crate) use guarded::{Guarded, StreamGuard};
pub(crate) use leases::Lease;
use leases::{Endpoints, Leases};
pub(crate) use portal::Portal;
use routes::RouteTable;
pub(crate) use routes::{default_route, is_private_host};
use tor_lifecycle::TorStatus;

/// The only name that is never resolved.
pub(crate) const LOCALHOST: &str = "localhost";
/// Maximum addresses tried per name.
const ADDRESSES_MAX: usize = 8;
/// The receive buffer for a stranger's server, which Linux doubles.
const STRANGER_BUFFER_BYTES: usize = 32 * 1024;

/// A bidirectional byte stream.
pub(crate) trait Duplex: AsyncRead + AsyncWrite + Send + Unpin {}

impl<T: AsyncRead + AsyncWrite + Send + Unpin> Duplex for T {}

pub(crate) type Stream = Box<dyn Duplex>;

/// The phase of Safety.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum SafetyPhase {
    Off,
    /// The rules apply, but forbidden connections are still being closed.
    Closing,
    On,
}

/// The current route to a destination.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Route {
    Direct,
    Tor,
    /// Unreachable: an onion service while this node does not use Tor.
    Nowhere,
}

/// The transport of a link.
pub(crate) struct Connected {
    pub(crate) stream: socks::Stream,
    /// Held for the stream's lifetime; `None` for a stream through Tor.
    pub(crate) lease: Option<Lease>,
}

/// Opens every outbound connection, directly or through Tor, as Safety requires.
pub struct Egress {
    /// True while Safety's rules apply.
    strict: watch::Sender<bool>,
    safety: watch::Sender<SafetyPhase>,
    /// The currently usable interfaces.
    usable: OnceLock<watch::Receiver<Usable>>,
    leases: Leases,
    /// The options with which the next Tor is started.
    options: watch::Sender<Options>,
    /// True if one of the user's own relays is an onion service.
    onion_relay: watch::Sender<bool>,
    /// True if the user wants Tor for people who are far away.
    far_contacts: watch::Sender<bool>,
    /// True if neighbours' errands go through Tor.
    tor_uplink: watch::Sender<bool>,
    tor: watch::Sender<Option<Tor>>,
    tor_status: watch::Sender<TorStatus>,
    circuits: watch::Sender<u64>,
    /// The networks this host is attached to.
    networks: watch::Sender<Vec<NetworkLine>>,
    /// Notified after each change of the host's path to the internet.
    network_changes: watch::Sender<()>,
    routes: watch::Sender<RouteTable>,
    /// The last error of a connection through Tor, and its relay.
    last_error: watch::Sender<Option<(Authority, String)>>,
}

impl Egress {
    /// Creates the egress with the configured Safety state. Nothing is open yet, so it takes effect
    /// immediately.
    ///
    /// # Panics
    ///
    /// Outside a tokio runtime.
    pub fn new(safety: bool, options: Options) -> Arc<Self> {
        let outlet = Arc::new(Self {
            strict: watch::channel(safety).0,
            safety: watch::channel(if safety { SafetyPhase::On } else { SafetyPhase::Off }).0,
            usable: OnceLock::new(),
            leases: Leases::default(),
            options: watch::channel(options).0,
            onion_relay: watch::channel(false).0,
            far_contacts: watch::channel(false).0,
            tor_uplink: watch::channel(false).0,
            tor: watch::channel(None).0,
            tor_status: watch::channel(TorStatus::default()).0,
            circuits: watch::channel(0).0,
            networks: watch::channel(Vec::new()).0,
            network_changes: watch::channel(()).0,
            routes: watch::channel(RouteTable::default()).0,
            last_error: watch::channel(None).0,
        });
        tokio::spawn(Arc::clone(&outlet).publish_tor_status());
        outlet
    }

    /// Subscribes to a flag that is true while Safety's rules apply.
    pub fn strict(&self) -> watch::Receiver<bool> {
        self.strict.subscribe()
    }

    /// Subscribes to the phase of Safety.
    pub(crate) fn safety(&self) -> watch::Receiver<SafetyPhase> {
        self.safety.subscribe()
    }

    /// Sets the source of the usable interfaces.
    pub fn set_interfaces(&self, usable: watch::Receiver<Usable>) {
        self.usable.get_or_init(|| usable);
    }

    /// Subscribes to the usable interfaces. `None` until they are known.
    pub fn usable(&self) -> Option<watch::Receiver<Usable>> {
        self.usable.get().cloned()
    }

    /// Returns the addresses that an IP literal denotes on the usable networks, or `None` for a
    /// host name.
    pub fn expand_ip_literal(&self, host: &str, port: u16) -> Option<Vec<SocketAddr>> {
        let usable = self.usable.get().map(|usable| usable.borrow().clone());
        interfaces::expand_ip_literal(host, port, &usable.unwrap_or_default())
    }

    /// Returns true if the address is loopback or on one of this host's usable networks.
    pub fn is_local_address(&self, address: &SocketAddr) -> bool {
        address.ip().to_canonical().is_loopback() || self.is_usable(address)
    }

    fn has_network(&self) -> bool {
        self.usable.get().is_some()
    }

    /// Returns true if a node at this address is reached through Tor.
    pub fn needs_tor(&self, address: &SocketAddr) -> bool {
        self.is_strict() && !self.is_local_address(address)
    }

    /// Switches Safety. Switching on returns once all forbidden connections are closed, and Safety
    /// is reported as on from then.
    pub(crate) async fn switch(self: &Arc<Self>, on: bool) {
        if !on {
            // Report it as off before lifting the rules.
            self.safety.send_replace(SafetyPhase::Off);
            self.strict.send_replace(false);
            self.maintain_tor();
            return;
        }
        self.strict.send_replace(true);
        self.safety.send_if_modified(|safety| {
            let changes = *safety == SafetyPhase::Off;
            if changes {
                *safety = SafetyPhase::Closing;
            }
            changes
        });
        self.maintain_tor();
        self.wait_for_strict_interfaces().await;
        // req: TOR-08
        self.leases.wait_until_none(|ends| !self.allows(ends)).await;
        self.safety.send_if_modified(|safety| {
            // It may have been switched off meanwhile.
            let closed = *safety == SafetyPhase::Closing;
            if closed {
                *safety = SafetyPhase::On;
            }
            closed
        });
    }

    /// Waits until the usable interfaces follow Safety's rules and discovery has stopped on all
    /// others, or until Safety is switched off again.
    async fn wait_for_strict_interfaces(&self) {
        let Some(mut usable) = self.usable() else { return };
        let mut strict = self.strict();
        let silent = async {
            let now = usable.wait_for(Usable::is_strict).await.map(|now| now.clone());
            // If discovery has stopped, there is nothing to wait for.
            if let Ok(now) = now {
                now.previous_lists_released().await;
            }
        };
        tokio::select! {
            () = silent => {}
            _ = strict.wait_for(|strict| !strict) => {}
        }
    }

    /// Returns true while Safety's rules apply.
    pub fn is_strict(&self) -> bool {
        *self.strict.borrow()
    }

    fn is_usable(&self, address: &SocketAddr) -> bool {
        self.usable.get().is_some_and(|usable| usable.borrow().is_local(address))
    }

    /// Returns true if the rules allow a direct connection.
    // req: TOR-01
    fn allows(&self, ends: &Endpoints) -> bool {
        if !self.is_strict() {
            return true;
        }
        match ends {
            Endpoints::Resolver | Endpoints::Listener | Endpoints::Punch => false,
            Endpoints::Addresses { remote, .. } if remote.ip().to_canonical().is_loopback() => true,
            Endpoints::Addresses { local, remote } => {
                let usable = self.usable.get().map(|usable| usable.borrow());
                let is_ours = |ip: &IpAddr| {
                    usable.as_ref().is_some_and(|all| all.iter().any(|i| i.ip == ip.to_canonical()))
                };
                local.as_ref().is_none_or(is_ours) && self.is_usable(remote)
            }
        }
    }

    /// Returns the route to a relay.
    pub(crate) fn route(&self, authority: &Authority) -> Route {
        if let RelayHost::Onion(_) = authority.host() {
            return if self.may_use_tor() { Route::Tor } else { Route::Nowhere };
        }
        if !self.is_strict() || self.is_local_host(authority) { Route::Direct } else { Route::Tor }
    }

    /// Returns true if the host is known to be local without resolving its name.
    fn is_local_host(&self, authority: &Authority) -> bool {
        let RelayHost::Name(name) = authority.host() else { return false };
        let is_near = |ip| self.is_local_address(&SocketAddr::new(ip, authority.port()));
        name == LOCALHOST || name.parse().is_ok_and(is_near)
    }

    /// Waits until `relay` is no longer reached as `through_tor` says.
    pub(crate) async fn route_changed(&self, relay: &Authority, through_tor: bool) {
        let (mut strict, mut onion_relay) = (self.strict(), self.onion_relay.subscribe());
        let mut usable = self.usable().unwrap_or_else(|| watch::channel(Usable::default()).1);
        let mut far_contacts = self.far_contacts();
        while (self.route(relay) == Route::Tor) == through_tor {
            tokio::select! {
                _ = strict.changed() => {}
                _ = onion_relay.changed() => {}
                _ = far_contacts.changed() => {}
                Ok(()) = usable.changed() => {}
            }
        }
    }

    /// Connects to `relay` at `authority`, which is its own address or its onion service, directly
    /// or through Tor. The stream closes itself when the rules no longer allow it.
    ///
    /// # Errors
    ///
    /// `Unsupported` if no route is allowed.
    // req: TOR-04
    pub(crate) async fn connect(
        self: &Arc<Self>,
        relay: &Authority,
        authority: &Authority,
        credentials: &Credentials,
    ) -> io::Result<Stream> {
        match self.route(authority) {
            Route::Nowhere => {
                tracing::info!("this relay is an onion service and is reachable only through Tor");
                Err(io::ErrorKind::Unsupported.into())
            }
            Route::Tor => {
                self.record_tor_dial(relay, authority);
                let (host, way) = match authority.host() {
                    RelayHost::Onion(public) => (onion_name::of_key(public), Way::Onion),
                    RelayHost::Name(name) => (name.clone(), Way::Tor),
                };
                let to = Destination { host, port: authority.port() };
                let connected = self.connect_through_tor(&to, credentials).await;
                // Tor's own reason for a private address is misleading.
                let private = is_private_host(authority)
                    .then(|| io::Error::other("Tor cannot reach an address in a private network"));
                if let Err(error) = &connected {
                    self.record_relay_error(relay, &to, private.as_ref().unwrap_or(error));
                }
                let stream: Stream = Box::new(connected?);
                Ok(Box::new(Guarded::new(stream, self.record_open(relay, way))))
            }
            Route::Direct => {
                let addresses = self.resolve(authority).await?;
                let connect = |address| self.connect_directly(address, Segments::Clamped);
                let (stream, lease) = happy_eyeballs::race_connect(addresses, connect).await?;
                let entry = self.record_open(relay, self.direct_route(&stream.peer_addr()?));
                Ok(Box::new(DirectStream::new(stream, LeaseGuard::new(lease, entry))))
            }
        }
    }

    /// Connects to a server that a stranger has named: through Tor if that is asked for or Safety
    /// is on, and otherwise only at a public address outside this host's networks.
    ///
    /// # Errors
    ///
    /// `PermissionDenied` if the name has no such address.
    pub(crate) async fn connect_for_stranger(
        self: &Arc<Self>,
        authority: &Authority,
        through_tor: bool,
    ) -> io::Result<Stream> {
        // req: ERD-21
        if through_tor || self.is_strict() {
            let host = match authority.host() {
                RelayHost::Onion(public) => onion_name::of_key(public),
                RelayHost::Name(name) => name.clone(),
            };
            let to = Destination { host, port: authority.port() };
            return Ok(Box::new(self.connect_through_tor(&to, &Credentials::generate()).await?));
        }
        let (mut addresses, own) = (self.resolve(authority).await?, interfaces::all()?);
        // req: ERD-22
        addresses.retain(|address| {
            let ip = address.ip().to_canonical();
            is_public(ip) && !own.iter().any(|own| own.ip == ip || own.contains(ip))
        });
        if addresses.is_empty() {
            return Err(io::ErrorKind::PermissionDenied.into());
        }
        let connect = |address| self.connect_directly(address, Segments::Clamped);
        let (stream, lease) = happy_eyeballs::race_connect(addresses, connect).await?;
        // A growing buffer would take in traffic that nobody counts.
        socket2::SockRef::from(&stream).set_recv_buffer_size(STRANGER_BUFFER_BYTES)?;
        let entry = self.record_open(authority, self.direct_route(&stream.peer_addr()?));
        Ok(Box::new(DirectStream::new(stream, LeaseGuard::new(lease, entry))))
    }

    /// Connects to a node's address, through Tor if it is remote and Safety is on.
    ///
    /// # Errors
    ///
    /// Any connection error.
    pub(crate) async fn connect_link(
        self: &Arc<Self>,
        address: SocketAddr,
    ) -> io::Result<Connected> {
        if self.needs_tor(&address) {
            let to = Destination { host: address.ip().to_string(), port: address.port() };
            let stream = self.connect_through_tor(&to, &Credentials::generate()).await?;
            self.record_link_dial(&address, Route::Tor);
            return Ok(Connected { stream, lease: None });
        }
        let segments = if self.is_usable(&address) { Segments::Full } else { Segments::Clamped };
        let (stream, lease) = self.connect_directly(address, segments).await?;
        self.record_link_dial(&address, Route::Direct);
        Ok(Connected { stream: socks::Stream::Tcp(stream), lease: Some(lease) })
    }

    async fn connect_through_tor(
        &self,
        to: &Destination,
        credentials: &Credentials,
    ) -> io::Result<socks::Stream> {
        let connected = match self.current_tor() {
            Some(tor) => tor.connect(to, credentials).await,
            None => Err(ConnectError::NoTor),
        };
        connected.map_err(|error| io::Error::new(kind_of(&error), error))
    }

    /// Connects to a contact's onion service.
    ///
    /// # Errors
    ///
    /// Any error from Tor.
    pub(crate) async fn connect_onion(
        &self,
        public: &[u8; 32],
        port: u16,
        client_secrets: &[Zeroizing<[u8; 32]>],
    ) -> Result<socks::Stream, ConnectError> {
        let tor = self.current_tor().ok_or(ConnectError::NoTor)?;
        let to = Destination { host: onion_name::of_key(public), port };
        tor.connect_as_any(&to, &Credentials::generate(), client_secrets).await
    }

    /// Connects to an onion service that needs no client key.
    pub(crate) async fn connect_public_onion(
        &self,
        public: &[u8; 32],
        port: u16,
    ) -> Result<socks::Stream, ConnectError> {
        let tor = self.current_tor().ok_or(ConnectError::NoTor)?;
        let to = Destination { host: onion_name::of_key(public), port };
        tor.connect(&to, &Credentials::generate()).await
    }

    /// Returns a lease for an inbound connection, or `None` if the rules forbid it.
    pub(crate) fn admit(self: &Arc<Self>, stream: &TcpStream, remote: SocketAddr) -> Option<Lease> {
        let local = stream.local_addr().ok()?.ip().to_canonical();
        let remote = SocketAddr::new(remote.ip().to_canonical(), remote.port());
        // req: TOR-11
        self.lease(Endpoints::Addresses { local: Some(local), remote })
    }

    /// Returns a lease for a wildcard listener.
    pub(crate) fn listen(self: &Arc<Self>) -> Option<Lease> {
        self.lease(Endpoints::Listener)
    }

    fn lease(self: &Arc<Self>, ends: Endpoints) -> Option<Lease> {
        let lease = Lease::new(Arc::clone(self), ends);
        // Check after registering, so that either a concurrent switch sees the lease or the lease
        // sees the switch.
        self.allows(lease.endpoints()).then_some(lease)
    }

    async fn connect_directly(
        self: &Arc<Self>,
        address: SocketAddr,
        segments: Segments,
    ) -> io::Result<(TcpStream, Lease)> {
        let forbidden = || io::Error::from(io::ErrorKind::Unsupported);
        let ends = Endpoints::Addresses { local: None, remote: address };
        let mut lease = self.lease(ends).ok_or_else(forbidden)?;
        let socket = direct::socket(&address)?;
        if segments == Segments::Clamped && !address.ip().is_loopback() {
            direct::clamp_segments(&socket);
        }
        if self.is_strict() && !address.ip().is_loopback() {
            // Another network may have the same addresses.
            let usable = self.usable.get().ok_or_else(forbidden)?.borrow().clone();
            direct::bind_on_link(&socket, &address, &usable)?;
        }
        let stream = tokio::select! {
            connected = socket.connect(address) => connected?,
            () = lease.revoked() => return Err(forbidden()),
        };
        // Disable Nagle's algorithm, since a response is one small write.
        stream.set_nodelay(true)?;
        let local = stream.local_addr()?.ip().to_canonical();
        lease.set_local_ip(local);
        if self.allows(lease.endpoints()) { Ok((stream, lease)) } else { Err(forbidden()) }
    }

    pub(crate) async fn resolve(
        self: &Arc<Self>,
        authority: &Authority,
    ) -> io::Result<Vec<SocketAddr>> {
        let port = authority.port();
        let RelayHost::Name(name) = authority.host() else {
            // req: TOR-06
            return Err(io::ErrorKind::Unsupported.into());
        };
        if let Ok(ip) = name.parse::<IpAddr>() {
            return Ok(vec![SocketAddr::new(ip, port)]);
        }
        if name == LOCALHOST {
            let ips: [IpAddr; 2] = [Ipv4Addr::LOCALHOST.into(), Ipv6Addr::LOCALHOST.into()];
            return Ok(ips.map(|ip| SocketAddr::new(ip, port)).to_vec());
        }
        self.resolve_name(name.clone(), port).await
    }

    /// Resolves a name with the system resolver.
    ///
    /// # Errors
    ///
    /// `Unsupported` for an onion name, and while Safety is on, because the query would reveal the
    /// destination.
    pub async fn resolve_name(
        self: &Arc<Self>,
        name: String,
        port: u16,
    ) -> io::Result<Vec<SocketAddr>> {
        // req: TOR-06
        if name.ends_with(".onion") {
            return Err(io::ErrorKind::Unsupported.into());
        }
        // req: TOR-02
        let lease = self.lease(Endpoints::Resolver).ok_or(io::ErrorKind::Unsupported)?;
        // The lookup cannot be cancelled and keeps sending queries, so Safety is not on until it
        // ends.
        let asking = tokio::task::spawn_blocking(move || {
            let found = std::net::ToSocketAddrs::to_socket_addrs(&(name.as_str(), port));
            drop(lease);
            found.map(|found| {
                let mut addresses = happy_eyeballs::interleave_families(&found.collect::<Vec<_>>());
                addresses.truncate(ADDRESSES_MAX);
                addresses
            })
        });
        // Resolver errors are not portable.
        asking.await.map_err(io::Error::other)?.map_err(|_| io::ErrorKind::NotFound.into())
    }

    fn current_tor(&self) -> Option<Tor> {
        self.tor.borrow().clone()
    }
}

/// Maps a Tor error to the error kind that a direct connection would give.
const fn kind_of(error: &ConnectError) -> io::ErrorKind {
    match error {
        ConnectError::NoTor => io::ErrorKind::Unsupported,
        ConnectError::TimedOut => io::ErrorKind::TimedOut,
        ConnectError::Refused => io::ErrorKind::ConnectionRefused,
        ConnectError::BadName => io::ErrorKind::NotFound,
        _ => io::ErrorKind::HostUnreachable,
    }
}

#[cfg(test)]
mod tests;
