//! Connection failures.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _, copy_bidirectional};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{Notify, watch};
use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::pki_types::pem::PemObject as _;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer};
use tokio_rustls::rustls::{RootCertStore, ServerConfig};
use tortalk_api::protocol::Unreached;
use tortalk_keys::RelaySecret;
use tortalk_keys::relay::{Authority, RelayAddress};
use tortalk_mesh::RelayAction;
use tortalk_mesh::relay_io::{RelayDown, RelayInput};
use tortalk_model::RelayKey;
use tortalk_relay::authority_text::authority_of;
use tortalk_settings::Scheme;
use tortalk_tor::socks::Credentials;

use super::support::{
    Bench, FixedDialler, Owner, QUICK, SECRET, TestRelay, address, common, named,
};
use crate::egress::Portal;
use crate::relays::dial::{Dialling, Probing, Waiting};
use crate::relays::{Dialler, RelayContext, RelayTlsPolicy, Timeouts, Tls, TlsPolicies};

fn key() -> RelayKey {
    RelaySecret::from_seed(SECRET).public()
}

/// Starts a server that replies to the first data on each connection with `bytes`.
async fn canned_server(bytes: &'static [u8]) -> SocketAddr {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let socket = listener.local_addr().unwrap();
    tokio::spawn(async move {
        while let Ok((mut stream, _)) = listener.accept().await {
            tokio::spawn(async move {
                let mut buffer = [0; 4_096];
                let _came = stream.read(&mut buffer).await;
                let _sent = stream.write_all(bytes).await;
                while stream.read(&mut buffer).await.is_ok_and(|read| read > 0) {}
            });
        }
    });
    socket
}

fn at(socket: SocketAddr) -> RelayAddress {
    address(&authority_of(socket).unwrap(), key())
}

async fn down(common: RelayContext, address: RelayAddress) -> RelayDown {
    down_for(common, address).await.0
}

/// Also returns the user-facing reason.
async fn down_for(common: RelayContext, address: RelayAddress) -> (RelayDown, Option<Unreached>) {
    let (mut bench, authority) = (Bench::new(common), address.authority());
    bench.relays.apply(RelayAction::Connect { address, own: true });
    let why = bench.down().await;
    (why, bench.relays.reason(&authority, None))
}

#[tokio::test]
async fn a_closed_port_is_unreachable() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let socket = listener.local_addr().unwrap();
    drop(listener);
    assert_eq!(down(common(QUICK), at(socket)).await, RelayDown::Unreachable);
}

#[tokio::test]
async fn a_server_that_sends_garbage_is_not_a_relay() {
    for bytes in [
        &b"HTTP/1.1 400 Bad Request\r\ncontent-length: 0\r\n\r\n"[..],
        b"SSH-2.0-OpenSSH_9.9\r\n",
        &[0; 4_096],
        &[0xff; 4_096],
    ] {
        let socket = canned_server(bytes).await;
        let why = down(common(QUICK), at(socket)).await;
        assert_eq!(why, RelayDown::Protocol, "{}", String::from_utf8_lossy(&bytes[..20]));
    }
}

#[tokio::test]
async fn a_closing_or_silent_server_is_unreachable() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let socket = listener.local_addr().unwrap();
    tokio::spawn(async move {
        loop {
            drop(listener.accept().await.unwrap());
        }
    });
    assert_eq!(down(common(QUICK), at(socket)).await, RelayDown::Unreachable);
    let times = Timeouts { proof: Duration::from_millis(300), ..QUICK };
    let socket = canned_server(b"").await;
    assert_eq!(down(common(times), at(socket)).await, RelayDown::Unreachable);
}

#[tokio::test]
async fn slow_failures_still_back_off() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let times = Timeouts {
        proof: Duration::from_millis(100),
        stable_after: Duration::from_millis(50),
        backoff_min: Duration::from_millis(100),
        ..Timeouts::DIRECT
    };
    let mut bench = Bench::new(common(times));
    let address = at(listener.local_addr().unwrap());
    bench.relays.apply(RelayAction::Connect { address, own: true });
    let began = Instant::now();
    let mut silent = Vec::new();
    for _ in 0..5 {
        silent.push(listener.accept().await.unwrap());
    }
    // Four proof timeouts, plus at least half of 100 + 200 + 400 + 800 ms.
    assert!(began.elapsed() >= Duration::from_millis(1_150), "{:?}", began.elapsed());
}

#[tokio::test]
async fn reconnecting_after_a_disconnect_has_no_backoff() {
    let relay = TestRelay::start().await;
    // A backoff would outlast the test.
    let times = Timeouts { backoff_min: Duration::from_secs(300), ..Timeouts::DIRECT };
    let mut bench = Bench::up(common(times), &relay.address).await;
    for _ in 0..3 {
        bench.relays.apply(RelayAction::Disconnect(relay.address.key()));
        bench.connect(&relay.address).await;
    }
}

/// A path that leads to a captive portal for the next `probes` probes.
struct PortalDialler {
    after_login: FixedDialler,
    probes: AtomicUsize,
}

impl Dialler for PortalDialler {
    fn is_through_tor(&self, _: &Authority) -> bool {
        false
    }

    fn connect<'a>(
        &'a self,
        relay: &'a Authority,
        at: &'a Authority,
        with: &'a Credentials,
    ) -> Dialling<'a> {
        if self.probes.load(Ordering::SeqCst) == 0 {
            return self.after_login.connect(relay, at, with);
        }
        Box::pin(std::future::ready(Err(std::io::ErrorKind::ConnectionRefused.into())))
    }

    fn circuits(&self) -> watch::Receiver<u64> {
        self.after_login.circuits()
    }

    fn tor_recovered(&self) -> Waiting<'_> {
        self.after_login.tor_recovered()
    }

    fn find_portal<'a>(&'a self, _: &'a Authority) -> Probing<'a> {
        let left = self.probes.load(Ordering::SeqCst);
        self.probes.store(left.saturating_sub(1), Ordering::SeqCst);
        Box::pin(std::future::ready((left > 0).then_some(Portal { login_page: None })))
    }
}

#[tokio::test]
async fn the_login_to_a_captive_portal_skips_the_backoff() {
    let relay = TestRelay::start().await;
    let dialler = PortalDialler { after_login: FixedDialler::new(relay.socket), probes: 1.into() };
    // A backoff would outlast the test.
    let long = Duration::from_secs(300);
    let times = Timeouts { backoff_min: long, backoff_max: long, ..Timeouts::DIRECT };
    let mut bench = Bench::new(RelayContext { dialler: Box::new(dialler), ..common(times) });
    bench.relays.apply(RelayAction::Connect { address: relay.address.clone(), own: true });
    assert_eq!(bench.down().await, RelayDown::Unreachable);
    assert!(matches!(bench.next().await, RelayInput::Up { .. }));
    assert_eq!(bench.relays.reason(&relay.address.authority(), None), None);
}

// req: TOR-06
#[tokio::test]
async fn an_onion_service_waits_for_tor() {
    let onion = RelayAddress::new(tortalk_keys::relay::RelayHost::Onion([1; 32]), 80, key());
    assert_eq!(down(common(QUICK), onion.unwrap()).await, RelayDown::Unreachable);
}

/// Starts a proxy to a relay that can be cut silently.
async fn cuttable_proxy(to: SocketAddr) -> (SocketAddr, Arc<Notify>) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let socket = listener.local_addr().unwrap();
    let cut = Arc::new(Notify::new());
    let cutting = Arc::clone(&cut);
    tokio::spawn(async move {
        let (mut from, _) = listener.accept().await.unwrap();
        let mut to = TcpStream::connect(to).await.unwrap();
        tokio::select! {
            _ = copy_bidirectional(&mut from, &mut to) => {}
            () = cutting.notified() => {}
        }
        // Keep both sockets open but forward nothing.
        std::future::pending::<()>().await;
    });
    (socket, cut)
}

#[tokio::test]
async fn a_dead_connection_is_noticed_whether_something_is_open_on_it_or_not() {
    let times =
        Timeouts { ping_every: Duration::from_millis(200), ping: Duration::from_secs(5), ..QUICK };
    let relay = TestRelay::start().await;
    let check = async |with_stream: bool| {
        let (socket, cut) = cuttable_proxy(relay.socket).await;
        let dialler = FixedDialler::new(socket);
        let common = RelayContext { dialler: Box::new(dialler), ..common(times) };
        let mut bench = Bench::up(common, &relay.address).await;
        if with_stream {
            bench.pull(&relay.address, &Owner::new(1)).await;
        }
        // A live connection is left alone.
        assert!(bench.is_quiet(times.ping + Duration::from_secs(1)).await);
        let began = Instant::now();
        cut.notify_one();
        assert_eq!(bench.down().await, RelayDown::Unreachable);
        assert!(began.elapsed() < Duration::from_secs(20));
    };
    tokio::join!(check(false), check(true));
}

/// Sets up dialling a TLS relay by the name in its certificate.
pub(super) fn by_name(
    relay: &TestRelay,
    told: Vec<(Scheme, bool)>,
    roots: RootCertStore,
) -> (RelayContext, FixedDialler) {
    let dialler = FixedDialler::new(relay.socket);
    let authority = Authority::new(named("relay.test"), relay.socket.port()).unwrap();
    let told = told.into_iter().map(|(scheme, insecure)| RelayTlsPolicy {
        authority: authority.clone(),
        scheme,
        insecure,
        onion: None,
    });
    let common = RelayContext {
        dialler: Box::new(dialler.clone()),
        tls_policies: TlsPolicies::new(told.collect()),
        tls: trusting(roots),
        ..common(QUICK)
    };
    (common, dialler)
}

pub(super) fn test_roots() -> RootCertStore {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../relay/tests/it/tls/ca.pem");
    let mut roots = RootCertStore::empty();
    roots.add(CertificateDer::from_pem_file(path).unwrap()).unwrap();
    roots
}

pub(super) fn called(name: &str, relay: &TestRelay) -> RelayAddress {
    RelayAddress::new(named(name), relay.socket.port(), relay.address.key()).unwrap()
}

// req: RLY-68
#[tokio::test]
async fn tls_needs_a_certificate_that_is_good_for_the_name() {
    let relay = TestRelay::start_with_tls().await;
    // A relay from a card has no configured policy.
    let (common, _) = by_name(&relay, Vec::new(), test_roots());
    let mut bench = Bench::up(common, &called("relay.test", &relay)).await;
    let (envelope, _) = Owner::new(1).envelope();
    bench.deposit(relay.address.key(), &envelope, &[]);
    assert!(matches!(bench.next().await, RelayInput::Refused { .. }));
    // An unknown issuer, then a wrong name.
    let (nobody, _) = by_name(&relay, Vec::new(), RootCertStore::empty());
    let unknown = (RelayDown::NotPrivate, Some(Unreached::UnknownIssuer));
    assert_eq!(down_for(nobody, called("relay.test", &relay)).await, unknown);
    let (other, _) = by_name(&relay, Vec::new(), test_roots());
    let other_name = (RelayDown::NotPrivate, Some(Unreached::OtherName));
    assert_eq!(down_for(other, called("other.test", &relay)).await, other_name);
    // The user accepts any certificate.
    let told = vec![(Scheme::Https, true)];
    let (insecure, _) = by_name(&relay, told, RootCertStore::empty());
    Bench::up(insecure, &called("relay.test", &relay)).await;
}

// req: RLY-09
#[tokio::test]
async fn a_relay_without_tls_is_not_spoken_to_where_tls_is_wanted() {
    let relay = TestRelay::start().await;
    let (common, _) = by_name(&relay, Vec::new(), test_roots());
    let no_tls = (RelayDown::NotPrivate, Some(Unreached::NoTls));
    assert_eq!(down_for(common, called("relay.test", &relay)).await, no_tls);
}

async fn accept_tls(
    listener: TcpListener,
    certificate: CertificateDer<'static>,
    key: PrivateKeyDer<'static>,
) -> tokio_rustls::server::TlsStream<tokio::net::TcpStream> {
    let provider = Arc::new(crate::tls_crypto::provider());
    let mut config = ServerConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .unwrap()
        .with_no_client_auth()
        .with_single_cert(vec![certificate], key)
        .unwrap();
    config.alpn_protocols = vec![b"h2".to_vec()];
    let (stream, _) = listener.accept().await.unwrap();
    TlsAcceptor::from(Arc::new(config)).accept(stream).await.unwrap()
}

// req: RLY-95, RLY-96, RLY-68
#[tokio::test]
async fn a_self_signed_certificate_must_be_the_relays_own() {
    let [own, other] =
        [(); 2].map(|()| rcgen::generate_simple_self_signed(["any.test".to_owned()]).unwrap());
    let files = tortalk_relay::server::TlsFiles {
        certificate: own.cert.pem(),
        key: own.signing_key.serialize_pem(),
    };
    let relay = TestRelay::start_at(
        Arc::new(tempfile::tempdir().unwrap()),
        "127.0.0.1:0".parse().unwrap(),
        Some(files),
    )
    .await;
    let context = || by_name(&relay, Vec::new(), test_roots()).0;
    Bench::up(context(), &called("relay.test", &relay)).await;

    // A man in the middle forwards everything, including the relay's proofs.
    let (listener, socket) = (TcpListener::bind("127.0.0.1:0").await.unwrap(), relay.socket);
    let dialler = Box::new(FixedDialler::new(listener.local_addr().unwrap()));
    let middle = tokio::spawn(async move {
        let mut near = accept_tls(listener, other.cert.into(), other.signing_key.into()).await;
        let far = Box::new(tokio::net::TcpStream::connect(socket).await.unwrap());
        let mut far = trusting(test_roots()).unverified("relay.test", far).await.unwrap();
        let _closed = tokio::io::copy_bidirectional(&mut near, &mut far).await;
    });
    let refused =
        down_for(RelayContext { dialler, ..context() }, called("relay.test", &relay)).await;
    assert_eq!(refused, (RelayDown::NotPrivate, Some(Unreached::UnknownIssuer)));
    middle.await.unwrap();
}

/// Returns the client's first bytes inside TLS, up to the end of its first call's headers.
async fn first_headers(listener: TcpListener) -> Vec<u8> {
    /// The HTTP/2 frame type.
    const HEADERS: u8 = 1;
    let tls = concat!(env!("CARGO_MANIFEST_DIR"), "/../relay/tests/it/tls");
    let chain = CertificateDer::from_pem_file(format!("{tls}/relay.pem")).unwrap();
    let key = PrivateKeyDer::from_pem_file(format!("{tls}/relay-key.pem")).unwrap();
    let mut stream = accept_tls(listener, chain, key).await;
    stream.read_exact(&mut [0; 24]).await.unwrap();
    loop {
        let mut head = [0; 9];
        stream.read_exact(&mut head).await.unwrap();
        let mut frame = vec![0; u16::from_be_bytes([head[1], head[2]]).into()];
        stream.read_exact(&mut frame).await.unwrap();
        if head[3] == HEADERS {
            return frame;
        }
    }
}

#[tokio::test]
async fn requests_inside_tls_use_the_https_scheme() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let dialler = Box::new(FixedDialler::new(listener.local_addr().unwrap()));
    let common = RelayContext { dialler, tls: trusting(test_roots()), ..common(QUICK) };
    let mut bench = Bench::new(common);
    let address = RelayAddress::new(named("relay.test"), 443, key()).unwrap();
    bench.relays.apply(RelayAction::Connect { address, own: true });
    let headers = first_headers(listener).await;
    // In HPACK's static table `:method POST` is 3, and `:scheme` is `http` at 6 and `https` at 7.
    assert!(headers.starts_with(&[0x83, 0x87]), "{headers:x?}");
}

// req: RLY-09
#[tokio::test]
async fn remote_plain_http_is_not_dialled() {
    let relay = TestRelay::start().await;
    let (common, dialler) = by_name(&relay, vec![(Scheme::Http, false)], test_roots());
    let in_the_clear = (RelayDown::NotPrivate, Some(Unreached::InTheClear));
    assert_eq!(down_for(common, called("relay.test", &relay)).await, in_the_clear);
    assert_eq!(dialler.dials(), 0);
    let (common, dialler) = by_name(&relay, vec![(Scheme::Http, true)], test_roots());
    Bench::up(common, &called("relay.test", &relay)).await;
    assert_eq!(dialler.dials(), 1);
}

/// Returns a connector that trusts only these roots.
pub(super) fn trusting(roots: RootCertStore) -> Tls {
    Tls { roots: Arc::new(roots).into() }
}

#[tokio::test]
async fn trying_again_skips_the_backoff_but_not_twice_in_a_row() {
    let socket = TcpListener::bind("127.0.0.1:0").await.unwrap().local_addr().unwrap();
    let relay = TestRelay::start().await;
    // A backoff would outlast the test.
    let long = Duration::from_secs(300);
    let times = Timeouts { backoff_min: long, backoff_max: long, ..Timeouts::DIRECT };
    let dialler = Box::new(FixedDialler::new(socket));
    let mut bench = Bench::new(RelayContext { dialler, ..common(times) });
    bench.relays.apply(RelayAction::Connect { address: relay.address.clone(), own: false });
    assert_eq!(bench.down().await, RelayDown::Unreachable);
    bench.relays.try_again();
    assert_eq!(bench.down().await, RelayDown::Unreachable, "a second attempt");
    let tasks = bench.relays.last_task_id;
    bench.relays.tried_again_at = Some(std::time::Instant::now() + long);
    bench.relays.try_again();
    assert_eq!(bench.relays.last_task_id, tasks);
}
