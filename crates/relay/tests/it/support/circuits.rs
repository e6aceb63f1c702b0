//! Mock of Tor's side of an onion service; needs no Tor network.

use std::net::{IpAddr, SocketAddr};

use tokio::io::{AsyncWriteExt as _, copy_bidirectional};
use tokio::net::{TcpListener, UnixStream};
use tortalk_tor::PortAddress;

/// Accepts connections and forwards them with a PROXY header. The circuit id is the last byte of
/// the source address.
pub(crate) async fn spawn_proxy(to: PortAddress) -> SocketAddr {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let address = listener.local_addr().expect("bound");
    tokio::spawn(async move {
        while let Ok((mut client, from)) = listener.accept().await {
            let IpAddr::V4(from) = from.ip() else { continue };
            let mut relay = connect(&to).await;
            tokio::spawn(async move {
                let _nodelay = client.set_nodelay(true);
                // Either side may have disconnected.
                let _gone = relay.write_all(proxy_header(from.octets()[3].into()).as_bytes()).await;
                let _gone = copy_bidirectional(&mut client, &mut relay).await;
            });
        }
    });
    address
}

/// Connects to the socket that Tor would connect to.
pub(crate) async fn connect(to: &PortAddress) -> UnixStream {
    let PortAddress::Unix(path) = to else { panic!("no socket: {to:?}") };
    UnixStream::connect(path).await.expect("a relay that listens")
}

/// Returns the PROXY header in Tor's format.
pub(crate) fn proxy_header(circuit: u32) -> String {
    let (high, low) = (circuit >> 16, circuit & 0xffff);
    format!("PROXY TCP6 fc00:dead:beef:4dad::{high:x}:{low:x} ::1 {low} 8443\r\n")
}
