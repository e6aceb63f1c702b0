//! A mock of Tor's control port (`spec/tor.md`, section 5.1). It reports a working Tor, and records
//! the onion services that the target adds, so that a case can connect to their listeners.

use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::time::Duration;

use curve25519_dalek::EdwardsPoint;
use data_encoding::{BASE32_NOPAD, BASE64};
use orion::hazardous::hash::sha3::sha3_256::Sha3_256;
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use tokio::task::{AbortHandle, JoinSet};
use tokio::time::timeout;

use crate::stack::bytes::join;
use crate::verdict::Verdict;

const VERSION: &str = "0.4.8.12";

/// An onion service of the target.
#[derive(Debug, Clone)]
pub(crate) struct OnionService {
    pub(crate) key: [u8; 32],
    /// The target's listener for it, unless that is a Unix socket.
    pub(crate) listener: Option<SocketAddr>,
    /// The client keys that it admits.
    pub(crate) clients: Vec<Vec<u8>>,
}

type Services = watch::Sender<Vec<OnionService>>;

/// A mock control port that serves until dropped.
#[derive(Debug)]
pub(crate) struct TorControl {
    pub(crate) address: SocketAddr,
    services: Services,
    task: AbortHandle,
}

impl Drop for TorControl {
    fn drop(&mut self) {
        self.task.abort();
    }
}

impl TorControl {
    /// Listens on a free port, as the Tor with this SOCKS port.
    pub(crate) async fn start(socks: SocketAddr) -> Result<Self, Verdict> {
        let broken = |error: io::Error| Verdict::Error(error.to_string());
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.map_err(broken)?;
        let (address, services) = (listener.local_addr().map_err(broken)?, Services::default());
        let shared = services.clone();
        let task = tokio::spawn(async move {
            let mut connections = JoinSet::new();
            while let Ok((stream, _)) = listener.accept().await {
                connections.spawn(serve(stream, socks, shared.clone()));
            }
        });
        Ok(Self { address, services, task: task.abort_handle() })
    }

    /// Waits until the target's services satisfy `fits`, and returns them.
    pub(crate) async fn wait(
        &self,
        patience: Duration,
        fits: impl Fn(&[OnionService]) -> bool,
    ) -> Option<Vec<OnionService>> {
        let mut services = self.services.subscribe();
        let found = timeout(patience, services.wait_for(|all| fits(all))).await;
        Some(found.ok()?.ok()?.clone())
    }
}

/// Returns the name of an onion service, without `.onion` (TOR-76).
pub(crate) fn onion_name(key: &[u8; 32]) -> String {
    let sum = Sha3_256::digest(&join(&[b".onion checksum", key, &[3]])).expect("a short input");
    BASE32_NOPAD.encode(&join(&[key, &sum.as_ref()[..2], &[3]])).to_lowercase()
}

async fn serve(mut stream: TcpStream, socks: SocketAddr, services: Services) -> io::Result<()> {
    let (reader, mut writer) = stream.split();
    let mut lines = BufReader::new(reader).lines();
    while let Some(line) = lines.next_line().await? {
        let reply = reply(&line, socks, &services).map_or_else(
            || "510 Unrecognized command\r\n".to_owned(),
            |lines| {
                String::from_iter(lines.iter().map(|line| format!("250-{line}\r\n"))) + "250 OK\r\n"
            },
        );
        writer.write_all(reply.as_bytes()).await?;
    }
    Ok(())
}

/// Returns the lines before `OK`, or `None` for a command that the mock does not know.
fn reply(line: &str, socks: SocketAddr, services: &Services) -> Option<Vec<String>> {
    let (command, arguments) = line.split_once(' ').unwrap_or((line, ""));
    match command {
        "PROTOCOLINFO" => Some(vec![
            "PROTOCOLINFO 1".to_owned(),
            "AUTH METHODS=NULL".to_owned(),
            format!("VERSION Tor=\"{VERSION}\""),
        ]),
        "GETINFO" => arguments.split(' ').map(|key| info(key, socks)).collect(),
        "ADD_ONION" => {
            let service = read_service(arguments)?;
            let name = onion_name(&service.key);
            services.send_modify(|all| all.push(service));
            Some(vec![format!("ServiceID={name}")])
        }
        "DEL_ONION" => {
            services.send_modify(|all| all.retain(|one| onion_name(&one.key) != arguments));
            Some(Vec::new())
        }
        "AUTHENTICATE" | "SETEVENTS" | "HSFETCH" => Some(Vec::new()),
        "ONION_CLIENT_AUTH_ADD" | "ONION_CLIENT_AUTH_REMOVE" => Some(Vec::new()),
        _ => None,
    }
}

fn info(key: &str, socks: SocketAddr) -> Option<String> {
    let value = match key {
        "version" => VERSION.to_owned(),
        "net/listeners/socks" => format!("\"{socks}\""),
        "status/circuit-established" => "1".to_owned(),
        "status/bootstrap-phase" => "NOTICE BOOTSTRAP PROGRESS=100 TAG=done".to_owned(),
        _ => return None,
    };
    Some(format!("{key}={value}"))
}

fn read_service(arguments: &str) -> Option<OnionService> {
    let values = |prefix: &'static str| {
        arguments.split(' ').filter_map(move |word| word.strip_prefix(prefix))
    };
    let secret = BASE64.decode(values("ED25519-V3:").next()?.as_bytes()).ok()?;
    let key = EdwardsPoint::mul_base_clamped(*secret.first_chunk()?).compress().to_bytes();
    let (_, target) = values("Port=").next()?.split_once(',')?;
    let port_only = || Some(SocketAddr::new(Ipv4Addr::LOCALHOST.into(), target.parse().ok()?));
    let client = |text: &str| BASE32_NOPAD.decode(text.to_uppercase().as_bytes()).ok();
    let clients = values("ClientAuthV3=").map(client).collect::<Option<_>>()?;
    Some(OnionService { key, listener: target.parse().ok().or_else(port_only), clients })
}
