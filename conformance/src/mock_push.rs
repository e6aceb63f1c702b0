//! A push service on loopback (RFC 8030), which records the requests of a relay under test.
//!
//! It answers a request for `/NAME/STATUS` with that status.

use std::collections::BTreeMap;
use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::time::{Duration, Instant};

use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use tokio::task::{JoinHandle, JoinSet};
use tokio::time::timeout;
use tokio_rustls::TlsAcceptor;

use crate::mock_relay::Signer;
use crate::peer::{Direction, Log};

/// The name in the path to which every redirect leads.
pub(crate) const REDIRECTED: &str = "redirected";
const REQUEST_BYTES_MAX: u64 = 16_384;

#[derive(Debug, Clone)]
pub(crate) struct Request {
    pub(crate) at: Instant,
    pub(crate) method: String,
    name: String,
    /// By name in lower case.
    pub(crate) headers: BTreeMap<String, String>,
    pub(crate) body: Vec<u8>,
}

#[derive(Debug, Default)]
struct Seen {
    connections: usize,
    requests: Vec<Request>,
}

/// The service stops when this is dropped.
#[derive(Debug)]
pub(crate) struct MockPush {
    pub(crate) address: SocketAddr,
    seen: watch::Sender<Seen>,
    task: JoinHandle<()>,
}

impl MockPush {
    pub(crate) async fn start(signer: &Signer, log: Log) -> io::Result<Self> {
        let tls = signer.certify("127.0.0.1")?.for_http1();
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
        let (address, seen) = (listener.local_addr()?, watch::Sender::new(Seen::default()));
        let shared = seen.clone();
        let task = tokio::spawn(async move {
            let mut connections = JoinSet::new();
            while let Ok((stream, _)) = listener.accept().await {
                shared.send_modify(|seen| seen.connections += 1);
                connections.spawn(serve(stream, tls.clone(), shared.clone(), log.clone()));
            }
        });
        Ok(Self { address, seen, task })
    }

    /// Returns an endpoint that answers with this status.
    pub(crate) fn endpoint(&self, name: &str, status: u16) -> String {
        format!("https://{}/{name}/{status}", self.address)
    }

    pub(crate) fn connections(&self) -> usize {
        self.seen.borrow().connections
    }

    pub(crate) fn requests(&self, name: &str) -> Vec<Request> {
        self.seen.borrow().requests.iter().filter(|one| one.name == name).cloned().collect()
    }

    /// Returns true as soon as this name has had `count` requests, or false after `within`.
    pub(crate) async fn wait_for(&self, name: &str, count: usize, within: Duration) -> bool {
        let mut changes = self.seen.subscribe();
        let has_all =
            |seen: &Seen| seen.requests.iter().filter(|one| one.name == name).count() >= count;
        timeout(within, changes.wait_for(has_all)).await.is_ok()
    }
}

impl Drop for MockPush {
    fn drop(&mut self) {
        self.task.abort();
    }
}

async fn serve(
    stream: TcpStream,
    tls: TlsAcceptor,
    seen: watch::Sender<Seen>,
    log: Log,
) -> io::Result<()> {
    let mut stream = tls.accept(stream).await?;
    let mut reader = BufReader::new((&mut stream).take(REQUEST_BYTES_MAX));
    let mut head = String::new();
    while reader.read_line(&mut head).await? > "\r\n".len() {}
    let headers = head.lines().skip(1).filter_map(|line| line.split_once(':'));
    let headers = BTreeMap::from_iter(
        headers.map(|(name, value)| (name.to_ascii_lowercase(), value.trim().to_owned())),
    );
    let length = headers.get("content-length").and_then(|text| text.parse().ok());
    let mut body = Vec::new();
    reader.take(length.unwrap_or(0)).read_to_end(&mut body).await?;
    let words = Vec::from_iter(head.splitn(5, [' ', '/']));
    let [method, _, name, status, _] = words[..] else { return Ok(()) };
    log.add(Direction::Note, format!("the push service gets {head}"), &body);
    let (method, name) = (method.to_owned(), name.to_owned());
    let request = Request { at: Instant::now(), method, name, headers, body };
    seen.send_modify(|seen| seen.requests.push(request));
    let rest = format!("Location: /{REDIRECTED}/201\r\nContent-Length: 0\r\nConnection: close");
    stream.write_all(format!("HTTP/1.1 {status} -\r\n{rest}\r\n\r\n").as_bytes()).await?;
    stream.shutdown().await
}
