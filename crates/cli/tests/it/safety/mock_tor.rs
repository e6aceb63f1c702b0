//! A mock of Tor's SOCKS port that leads to an onion relay. It listens on a Unix socket, so nodes
//! in any network namespace can reach it.

use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _, copy_bidirectional};
use tokio::net::{TcpStream, UnixListener, UnixStream};
use tokio::runtime::Runtime;
use tokio::sync::watch;
use tortalk_keys::RelaySecret;
use tortalk_relay::authority_text::parse_authority;
use tortalk_relay::env::{Clock, OsEntropy, SharedEntropy};
use tortalk_relay::rules::config::Config;
use tortalk_relay::server::{bind, serve};
use tortalk_relay::service::{Environment, Relay};
use tortalk_relay::store::sqlite::SqliteBackend;

/// The relay's address.
pub(super) const ONION: &str = "vww6ybal4bd7szmgncyruucpgfkqahzddi37ktceo3ah7ngmcopnpyyd.onion:80";
/// Tor's SOCKS command for name resolution.
const RESOLVE: u8 = 0xf0;

pub(super) struct MockTor {
    socket: PathBuf,
    shared: Arc<Shared>,
    _runtime: Runtime,
}

struct Shared {
    /// The time that each stream takes to connect.
    delay: Duration,
    /// While false, new streams wait. Streams that were open when it changed stay silent for good.
    is_connected: watch::Sender<bool>,
    passwords: Mutex<Vec<Vec<u8>>>,
}

impl MockTor {
    /// Starts the relay and the SOCKS port in `folder`.
    pub(super) fn start(folder: &Path, delay: Duration) -> Self {
        let (runtime, socket) = (Runtime::new().unwrap(), folder.join("socks"));
        let is_connected = watch::channel(true).0;
        let shared = Arc::new(Shared { delay, is_connected, passwords: Mutex::default() });
        let relay = runtime.block_on(start_relay(&folder.join("relay")));
        let listener = runtime.block_on(async { UnixListener::bind(&socket).unwrap() });
        let of_streams = Arc::clone(&shared);
        runtime.spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                tokio::spawn(serve_stream(stream, relay, Arc::clone(&of_streams)));
            }
        });
        Self { socket, shared, _runtime: runtime }
    }

    /// Returns the settings for Safety through this Tor.
    pub(super) fn settings(&self) -> String {
        format!("[server]\nsafety_mode = true\ntor_socks = \"unix:{}\"\n", self.socket.display())
    }

    /// Breaks all open streams without closing them, and holds or admits new ones.
    pub(super) fn set_connected(&self, is_connected: bool) {
        self.shared.is_connected.send_replace(is_connected);
    }

    /// Returns the passwords of the streams that connected since the last call.
    pub(super) fn take_passwords(&self) -> Vec<Vec<u8>> {
        std::mem::take(&mut self.shared.passwords.lock().unwrap())
    }
}

async fn start_relay(folder: &Path) -> SocketAddr {
    std::fs::create_dir(folder).unwrap();
    let listener = bind((Ipv4Addr::LOCALHOST, 0).into()).await.unwrap();
    let address = listener.local_addr().unwrap();
    let backend = SqliteBackend::open(folder, &mut OsEntropy).unwrap();
    let environment =
        Environment { clock: Clock::system(), entropy: SharedEntropy::new(OsEntropy) };
    let config = Config::new(vec![parse_authority(ONION).unwrap()]);
    let secret = RelaySecret::from_seed([1; 32]);
    let (relay, thread) = Relay::start(&backend, config, secret, environment).unwrap();
    tokio::spawn(async move {
        let _kept = (backend, thread);
        serve(relay, listener, None, Duration::ZERO, std::future::pending()).await
    });
    address
}

/// Reads a field that is preceded by its length.
async fn read_field(stream: &mut UnixStream) -> io::Result<Vec<u8>> {
    let mut field = vec![0; stream.read_u8().await?.into()];
    stream.read_exact(&mut field).await?;
    Ok(field)
}

async fn serve_stream(mut node: UnixStream, relay: SocketAddr, tor: Arc<Shared>) -> io::Result<()> {
    let (_version, _methods) = (node.read_u8().await?, read_field(&mut node).await?);
    node.write_all(&[5, 2]).await?;
    let (_version, _user) = (node.read_u8().await?, read_field(&mut node).await?);
    let password = read_field(&mut node).await?;
    node.write_all(&[1, 0]).await?;
    let [_, command, _, _] = node.read_u32().await?.to_be_bytes();
    let (host, _port) = (read_field(&mut node).await?, node.read_u16().await?);
    let reply = |ip: Ipv4Addr| [&[5, 0, 0, 1][..], &ip.octets(), &[0, 0]].concat();
    if command == RESOLVE {
        return node.write_all(&reply(String::from_utf8(host).unwrap().parse().unwrap())).await;
    }
    tokio::time::sleep(tor.delay).await;
    let mut is_connected = tor.is_connected.subscribe();
    is_connected.wait_for(|is_connected| *is_connected).await.map(drop).unwrap();
    let mut relay = TcpStream::connect(relay).await?;
    node.write_all(&reply(Ipv4Addr::UNSPECIFIED)).await?;
    tor.passwords.lock().unwrap().push(password);
    tokio::select! {
        copied = copy_bidirectional(&mut node, &mut relay) => copied.map(drop),
        _ = is_connected.changed() => std::future::pending().await,
    }
}
