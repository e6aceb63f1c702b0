use std::net::SocketAddr;
use std::time::Duration;

use tokio::net::UdpSocket;
use tokio::time::timeout;
use tortalk_model::nat::NatKind;
use tortalk_testkit::namespace;

use super::*;
use crate::egress::Egress;

fn egress(safety: bool) -> Arc<Egress> {
    Egress::new(safety, tortalk_tor::Options::default())
}

/// Binds an attempt's sockets, and returns them with their address on loopback.
async fn bind(lease: &Lease) -> (PunchSockets, SocketAddr) {
    let sockets = PunchSockets::bind(lease).await.unwrap();
    let mirror = UdpSocket::bind("127.0.0.1:0").await.unwrap();
    sockets.send(b"x", mirror.local_addr().unwrap()).await;
    (sockets, mirror.recv_from(&mut [0]).await.unwrap().1)
}

/// Returns true if a byte gets through when each side pins the other's hash XOR its mask.
async fn connects(client_mask: u8, server_mask: u8) -> bool {
    let lease = egress(false).lease_punch().unwrap();
    let ((client, client_at), (server, server_at)) = (bind(&lease).await, bind(&lease).await);
    let [of_client, of_server] = [(); 2].map(|()| Certificate::generate().unwrap());
    let pinned_by_client = of_server.hash().map(|byte| byte ^ client_mask);
    let pinned_by_server = of_client.hash().map(|byte| byte ^ server_mask);
    let (mut dialling, mut accepting) = (Quic::default(), Quic::default());
    let sending = async {
        let tls = of_client.client(pinned_by_client)?;
        let opened = dialling.connect(client, server_at, tls).await?;
        opened.0.write(b"x").await.map(|_| opened)
    };
    let receiving = async {
        let tls = of_server.server(pinned_by_server)?;
        accepting.accept(server, client_at, tls).await?.0.read(&mut [0]).await
    };
    matches!(tokio::join!(sending, receiving), (_, Ok(1)))
}

// req: NAT-15
#[tokio::test]
async fn each_side_accepts_only_the_signalled_certificate() {
    assert_eq!(tokio::join!(connects(0, 0), connects(1, 0), connects(0, 1)), (true, false, false));
}

// req: NAT-02
#[tokio::test]
async fn no_socket_can_be_opened_with_safety_on() {
    assert!(egress(true).lease_punch().is_none());
}

// req: NAT-12
#[tokio::test]
#[ignore = "needs network namespaces"]
async fn private_and_on_link_candidates_get_no_probe() {
    if !namespace::is_inside() {
        return namespace::run("punch::tests::private_and_on_link_candidates_get_no_probe");
    }
    namespace::ip(&["addr", "add", "11.0.0.1/24", "dev", "ta0"]);
    namespace::wait_until_up();
    let (egress, interfaces) = (egress(false), tortalk_discovery::interfaces::all().unwrap());
    let (_usable, followed) = tokio::sync::watch::channel(interfaces.into());
    egress.set_interfaces(followed);
    // The node does not know these two as its own.
    namespace::ip(&["addr", "add", "10.1.0.1/32", "dev", "lo"]);
    namespace::ip(&["addr", "add", "12.0.0.1/32", "dev", "lo"]);
    let targets = ["10.1.0.1:2000", "11.0.0.1:2000", "12.0.0.1:2000"];
    let [private, on_link, public] = targets.map(|at| std::net::UdpSocket::bind(at).unwrap());
    let candidates = targets.map(|at| at.parse().unwrap()).to_vec();
    let peer = Endpoint::new([1; 32], [0; 32], NatKind::UNKNOWN, candidates);
    let sockets = PunchSockets::bind(&egress.lease_punch().unwrap()).await.unwrap();
    Prober::new(&egress, &sockets, &peer, &peer).open_mappings().await.unwrap();

    for socket in [&private, &on_link, &public] {
        socket.set_nonblocking(true).unwrap();
    }
    let (public, mut buffer) = (UdpSocket::from_std(public).unwrap(), [0; 256]);
    timeout(Duration::from_secs(30), public.recv(&mut buffer)).await.unwrap().unwrap();
    // Its probe was the last to be sent.
    assert!(private.recv(&mut buffer).is_err() && on_link.recv(&mut buffer).is_err());
}
