//! The STUN responder of a relay process, on loopback.

use std::fs;
use std::net::{Ipv4Addr, SocketAddr, UdpSocket};
use std::time::Instant;

use tortalk_rpc::admission::Operator;
use tortalk_stun::{mapped_address, request};

use crate::access::info;
use crate::process::{Process, fails, init};
use crate::support::TEST_TIMEOUT;

const ONE_PORT: [&str; 2] = ["--stun-listen", "127.0.0.1:0"];

fn start(options: &[&str]) -> (Process, tempfile::TempDir) {
    let folder = tempfile::tempdir().expect("a folder");
    init(folder.path());
    (Process::start(folder.path(), options), folder)
}

/// Returns a socket on 127.0.0.`host` that exchanges datagrams with `server`.
fn client(host: u8, server: SocketAddr) -> UdpSocket {
    let socket = UdpSocket::bind((Ipv4Addr::new(127, 0, 0, host), 0)).expect("a free port");
    socket.connect(server).expect("loopback");
    socket.set_read_timeout(Some(TEST_TIMEOUT)).expect("not zero");
    socket
}

/// Sends a request, and checks that the next datagram is its response.
fn exchange(socket: &UdpSocket) {
    let (transaction, mut buffer) = ([0xee; 12], [0; 2048]);
    socket.send(&request(transaction)).expect("loopback");
    let len = socket.recv(&mut buffer).expect("a response");
    let source = socket.local_addr().expect("bound");
    assert_eq!((len, mapped_address(&buffer[..len])), (32, Some((transaction, source))));
}

/// Returns datagrams that get no response.
fn unanswered() -> Vec<Vec<u8>> {
    let valid = request([1; 12]);
    let changed = |at: usize, byte| [&valid[..at], &[byte], &valid[at + 1..]].concat();
    let unpadded = changed(3, 0)[..20].to_vec();
    let (response, cookie, long_attribute) = (changed(0, 1), changed(4, 0), changed(23, 99));
    vec![Vec::new(), unpadded, response, cookie, long_attribute, vec![0xff; 2000]]
}

async fn announced_ports(relay: &Process) -> Vec<u16> {
    let response = info(&mut relay.client().await, &relay.address.to_string()).await;
    Operator::read(response.metadata()).stun_ports
}

/// Counts the descriptors of a process that are UDP sockets.
fn udp_sockets(relay: &Process) -> usize {
    let path = |name| format!("/proc/{}/{name}", relay.id());
    // A kernel without IPv6 has no second table.
    let tables = ["net/udp", "net/udp6"].map(|name| fs::read_to_string(path(name)));
    let inodes = tables.iter().flatten().flat_map(|table| table.lines());
    let inodes = inodes.filter_map(|line| line.split_whitespace().nth(9));
    let sockets: Vec<_> = inodes.map(|inode| format!("socket:[{inode}]")).collect();
    let descriptors = fs::read_dir(path("fd")).expect("our own process").flatten();
    let targets = descriptors.filter_map(|entry| fs::read_link(entry.path()).ok());
    targets.filter(|target| sockets.iter().any(|socket| target.as_os_str() == &**socket)).count()
}

#[tokio::test(flavor = "multi_thread")]
async fn by_default_no_udp_port_is_open_or_announced() {
    let (relay, _folder) = start(&[]);
    assert_eq!(announced_ports(&relay).await, [0; 0]);
    assert_eq!((udp_sockets(&relay), relay.stun.len()), (0, 0));
}

// req: NAT-20, NAT-28
#[tokio::test(flavor = "multi_thread")]
async fn each_stun_port_is_announced_and_reports_the_source_address() {
    for (addresses, count) in [("127.0.0.1:0", 1), ("127.0.0.1:0,127.0.0.1:0", 2)] {
        let (relay, _folder) = start(&["--stun-listen", addresses]);
        let ports: Vec<u16> = relay.stun.iter().map(SocketAddr::port).collect();
        assert_eq!((udp_sockets(&relay), ports.len()), (count, count));
        assert_eq!(announced_ports(&relay).await, ports);
        for server in &relay.stun {
            exchange(&client(2, *server));
        }
    }
}

#[test]
fn three_ports_or_a_busy_one_are_an_error() {
    let folder = tempfile::tempdir().expect("a folder");
    init(folder.path());
    let refused = |addresses: &str, error: &str| {
        fails(
            folder.path(),
            &["run", "--listen", "127.0.0.1:0", "--stun-listen", addresses],
            error,
        );
    };
    refused("127.0.0.1:0,127.0.0.1:0,127.0.0.1:0", "--stun-listen takes at most two addresses");
    let busy = UdpSocket::bind("127.0.0.1:0").expect("a free port");
    let address = busy.local_addr().expect("bound");
    refused(&address.to_string(), &format!("cannot listen on UDP {address}: "));
}

// req: NAT-21
#[test]
fn a_short_or_invalid_request_gets_no_response() {
    let (relay, _folder) = start(&ONE_PORT);
    let socket = client(2, relay.stun[0]);
    for datagram in unanswered() {
        socket.send(&datagram).expect("loopback");
        exchange(&socket);
    }
}

// req: NAT-23
#[test]
fn one_address_gets_a_limited_number_of_responses_and_others_are_still_served() {
    let (relay, _folder) = start(&ONE_PORT);
    let (started, other, mut answered) = (Instant::now(), client(3, relay.stun[0]), 0);
    // Each round has a new source port, and is small enough for the socket buffers.
    for round in 0..32 {
        let flood = client(2, relay.stun[0]);
        for _ in 0..16 {
            flood.send(&request([round; 12])).expect("loopback");
        }
        // The relay answers in order, so this round's responses have arrived after this one.
        exchange(&other);
        flood.set_nonblocking(true).expect("a socket");
        answered += std::iter::from_fn(|| flood.recv(&mut [0; 64]).ok()).count() as u64;
    }
    let seconds = started.elapsed().as_secs() + 1;
    assert!((64..=64 + 16 * seconds).contains(&answered), "{answered} within {seconds} s");
}

#[test]
fn requests_leave_no_trace_in_a_verbose_log() {
    let log_after = |traffic: fn(SocketAddr)| {
        let (mut relay, _folder) = start(&[&ONE_PORT[..], &["--verbose"]].concat());
        traffic(relay.stun[0]);
        relay.stop()
    };
    let idle = log_after(|_| {});
    let busy = log_after(|server| {
        let (socket, other) = (client(77, server), client(78, server));
        // The valid requests exceed the rate limit.
        for datagram in unanswered().into_iter().chain(vec![request([1; 12]); 96]) {
            socket.send(&datagram).expect("loopback");
        }
        exchange(&other);
    });
    assert!(!busy.contains("127.0.0.7"), "{busy}");
    assert_eq!(busy.lines().count(), idle.lines().count(), "{busy}");
}
