//! A mock of Tor's SOCKS port (`spec/tor.md`, sections 4 and 5). The onion services behind it are
//! the suite's relays.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use serde_json::{Value, json};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::Notify;
use tokio::task::AbortHandle;
use tokio::time::{Instant, timeout_at};

use crate::mock_relay::MockRelay;
use crate::stack::relay::Authority;
use crate::verdict::Verdict;

/// Key of the relay's onion service. It is plain text, since no real Tor ever sees it.
pub(crate) const KEY: &[u8; 32] = b"an onion service of the suite   ";
/// Its name.
pub(crate) const ONION: &str = "mfxca33onfxw4idtmvzhm2ldmuqg6zraorugkidtovuxizjaeaqk7sid.onion";
/// Its port.
const ONION_PORT: u16 = 80;
/// Maximum bytes recorded per stream.
const KEPT_BYTES_MAX: usize = 256 * 1024;

const USER_AND_PASSWORD: u8 = 2;
const CONNECT: u8 = 1;
const RESOLVE: u8 = 0xf0;

/// The behaviour of the mock port.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ProxyBehaviour {
    /// Behaves like Tor.
    Tor,
    /// The same, with replies of 22 bytes.
    LongReplies,
    /// A proxy that requires no password.
    NoPassword,
    /// A proxy that does not support Tor's extension command.
    OtherProxy,
    /// Never responds.
    Silent,
}

/// A recorded SOCKS connection from the target.
#[derive(Debug, Clone, Default)]
pub struct SocksRequest {
    /// The methods that it offered.
    pub methods: Vec<u8>,
    /// User name and password.
    pub credentials: Vec<u8>,
    /// The command, or `None` if it sent none.
    pub command: Option<u8>,
    /// The type of the address.
    pub address_type: u8,
    /// The address as it was given.
    pub address: Vec<u8>,
    /// The data that the target sent through the stream, up to the recording limit.
    pub sent: Vec<u8>,
}

impl SocksRequest {
    /// Returns true if it requested a stream.
    #[must_use]
    pub fn connects(&self) -> bool {
        self.command == Some(CONNECT)
    }
}

#[derive(Debug, Default)]
struct Shared {
    asked: Mutex<BTreeMap<usize, SocksRequest>>,
    /// Streams to cut.
    cut: Mutex<BTreeSet<usize>>,
    more: Notify,
}

impl Shared {
    fn asked(&self) -> MutexGuard<'_, BTreeMap<usize, SocksRequest>> {
        self.asked.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Completes when the stream is to be cut.
    async fn is_cut(&self, number: usize) {
        loop {
            let more = self.more.notified();
            tokio::pin!(more);
            // Register before checking, so that no notification is missed.
            more.as_mut().enable();
            if self.cut.lock().unwrap_or_else(PoisonError::into_inner).contains(&number) {
                return;
            }
            more.await;
        }
    }

    fn record(&self, number: usize, note: impl FnOnce(&mut SocksRequest)) {
        note(self.asked().entry(number).or_default());
        self.more.notify_waiters();
    }
}

/// A mock SOCKS port that serves until dropped.
#[derive(Debug)]
pub struct Socks {
    shared: Arc<Shared>,
    pub(crate) address: SocketAddr,
    task: AbortHandle,
}

impl Drop for Socks {
    fn drop(&mut self) {
        self.task.abort();
    }
}

impl Socks {
    /// Listens on a free port, forwarding streams for the onion service to this relay.
    ///
    /// # Errors
    ///
    /// If no port can be bound.
    pub async fn start(relay: &MockRelay, manner: ProxyBehaviour) -> Result<Self, Verdict> {
        Self::forwarding_to(relay.address, manner).await
    }

    /// The same, for any listener.
    pub(crate) async fn forwarding_to(
        to: SocketAddr,
        manner: ProxyBehaviour,
    ) -> Result<Self, Verdict> {
        let broken = |error: io::Error| Verdict::Error(error.to_string());
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.map_err(broken)?;
        let address = listener.local_addr().map_err(broken)?;
        let shared = Arc::new(Shared::default());
        let seen = Arc::clone(&shared);
        let task = tokio::spawn(async move {
            let mut streams = tokio::task::JoinSet::new();
            while let Ok((stream, _)) = listener.accept().await {
                let number = seen.asked().len();
                seen.record(number, |_| {});
                let seen = Arc::clone(&seen);
                streams.spawn(async move { serve(&seen, number, stream, to, manner).await });
            }
        });
        Ok(Self { shared, address, task: task.abort_handle() })
    }

    /// Returns target settings with Safety on, this port, and the relay behind its onion service
    /// (annex-targets.md, section 4).
    #[must_use]
    pub fn settings(&self, relay: &MockRelay) -> Value {
        let mut setting = relay.setting();
        setting["url"] = json!(format!("http://{ONION}:{ONION_PORT}"));
        json!({"safety": true, "tor_socks": self.address.to_string(), "relays": [setting]})
    }

    /// Returns the onion service's authority, as it appears in a proof.
    #[must_use]
    pub fn authority() -> Authority {
        Authority { kind: 2, address: KEY.to_vec(), port: ONION_PORT }
    }

    /// Cuts streams, by their index in [`Socks::requests`].
    pub fn cut(&self, numbers: impl IntoIterator<Item = usize>) {
        self.shared.cut.lock().unwrap_or_else(PoisonError::into_inner).extend(numbers);
        self.shared.more.notify_waiters();
    }

    /// Returns all recorded connections, in order.
    #[must_use]
    pub fn requests(&self) -> Vec<SocksRequest> {
        self.shared.asked().values().cloned().collect()
    }

    /// Waits until `fits` or the timeout, and returns the connections recorded by then.
    pub async fn wait(
        &self,
        patience: Duration,
        fits: impl Fn(&[SocksRequest]) -> bool,
    ) -> Vec<SocksRequest> {
        let until = Instant::now() + patience;
        loop {
            let more = self.shared.more.notified();
            tokio::pin!(more);
            // Register before checking, so that no notification is missed.
            more.as_mut().enable();
            let asked = self.requests();
            if fits(&asked) || timeout_at(until, more).await.is_err() {
                return asked;
            }
        }
    }
}

async fn serve(
    shared: &Shared,
    number: usize,
    mut stream: TcpStream,
    to: SocketAddr,
    manner: ProxyBehaviour,
) -> io::Result<()> {
    let [_, count] = read(&mut stream).await?;
    let mut methods = vec![0; count.into()];
    stream.read_exact(&mut methods).await?;
    let offered = methods.contains(&USER_AND_PASSWORD);
    shared.record(number, |asked| asked.methods = methods);
    match manner {
        // Read everything and never respond.
        ProxyBehaviour::Silent => {
            return tokio::io::copy(&mut stream, &mut tokio::io::sink()).await.map(drop);
        }
        ProxyBehaviour::NoPassword => stream.write_all(&[5, 0]).await?,
        _ if !offered => return stream.write_all(&[5, 0xff]).await,
        _ => {
            stream.write_all(&[5, USER_AND_PASSWORD]).await?;
            let [_, len] = read(&mut stream).await?;
            let mut credentials = vec![0; len.into()];
            stream.read_exact(&mut credentials).await?;
            let [len] = read(&mut stream).await?;
            let mut password = vec![0; len.into()];
            stream.read_exact(&mut password).await?;
            credentials.push(0);
            credentials.extend(password);
            shared.record(number, |asked| asked.credentials = credentials);
            stream.write_all(&[1, 0]).await?;
        }
    }
    let [_, command, _, address_type] = read(&mut stream).await?;
    let len = match address_type {
        1 => 4,
        4 => 16,
        _ => usize::from(read::<1>(&mut stream).await?[0]),
    };
    let mut address = vec![0; len];
    stream.read_exact(&mut address).await?;
    let _port: [u8; 2] = read(&mut stream).await?;
    let text = match (address_type, address.as_slice()) {
        (1, &[a, b, c, d]) => Ipv4Addr::new(a, b, c, d).to_string(),
        _ => String::from_utf8_lossy(&address).into_owned(),
    };
    shared.record(number, |asked| {
        (asked.command, asked.address_type, asked.address) = (Some(command), address_type, address);
    });
    let reply = match command {
        RESOLVE if manner == ProxyBehaviour::OtherProxy => {
            return stream.write_all(&refusal(7)).await;
        }
        RESOLVE => match text.parse::<Ipv4Addr>() {
            Ok(ip) => [&[5, 0, 0, 1][..], &ip.octets(), &[0, 0]].concat(),
            Err(_) => return stream.write_all(&refusal(4)).await,
        },
        CONNECT if text == ONION || address_type != 3 => match manner {
            ProxyBehaviour::LongReplies => [&[5, 0, 0, 4][..], &[0; 18]].concat(),
            _ => vec![5, 0, 0, 1, 0, 0, 0, 0, 0, 0],
        },
        CONNECT => return stream.write_all(&refusal(4)).await,
        _ => return stream.write_all(&refusal(7)).await,
    };
    stream.write_all(&reply).await?;
    if command == CONNECT {
        forward(shared, number, stream, TcpStream::connect(to).await?).await?;
    }
    Ok(())
}

/// Forwards data both ways, recording what the target sends.
async fn forward(
    shared: &Shared,
    number: usize,
    mut target: TcpStream,
    mut relay: TcpStream,
) -> io::Result<()> {
    let (mut from_target, mut to_target) = target.split();
    let (mut from_relay, mut to_relay) = relay.split();
    let there = async {
        let mut bytes = vec![0; 16 * 1024];
        loop {
            let len = from_target.read(&mut bytes).await?;
            if len == 0 {
                return to_relay.shutdown().await;
            }
            shared.record(number, |asked| {
                let room = KEPT_BYTES_MAX.saturating_sub(asked.sent.len());
                asked.sent.extend(&bytes[..len.min(room)]);
            });
            to_relay.write_all(&bytes[..len]).await?;
        }
    };
    tokio::select! {
        ended = there => ended,
        ended = tokio::io::copy(&mut from_relay, &mut to_target) => ended.map(drop),
        () = shared.is_cut(number) => Ok(()),
    }
}

const fn refusal(why: u8) -> [u8; 10] {
    [5, why, 0, 1, 0, 0, 0, 0, 0, 0]
}

async fn read<const LEN: usize>(stream: &mut TcpStream) -> io::Result<[u8; LEN]> {
    let mut bytes = [0; LEN];
    stream.read_exact(&mut bytes).await?;
    Ok(bytes)
}
