//! Finds the process that owns a socket, where the system allows. Addresses do not suffice, because
//! nodes on one host share them.

use std::collections::BTreeMap;
use std::fs;
use std::io::{Read, Write};
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::sync::{Mutex, PoisonError};

use socket2::{Domain, Protocol, Socket, Type};

// From linux/netlink.h, linux/sock_diag.h and linux/inet_diag.h. Numbers are in host byte order;
// ports and addresses are in network byte order.
const AF_NETLINK: i32 = 16;
const NETLINK_SOCK_DIAG: i32 = 4;
const SOCK_DIAG_BY_FAMILY: u16 = 20;
const NLM_F_REQUEST: u16 = 1;
const HEADER_BYTES: usize = 16;
const REQUEST_BYTES: usize = HEADER_BYTES + 56;
const ANSWER_BYTES: usize = HEADER_BYTES + 72;
const AF_INET: u8 = 2;
const AF_INET6: u8 = 10;
const TCP: u8 = 6;

/// Returns whether a process listening at `target` owns the `from` end of the connection to `to`,
/// or `None` if the system does not say.
pub(super) fn owns_connection(
    target: SocketAddr,
    from: SocketAddr,
    to: SocketAddr,
) -> Option<bool> {
    let (listening, dialled) = (listening(target)?, tcp_socket(from, to));
    let has = |id| dialled.as_ref().is_some_and(|dialled| open_files(id).any(|s| s == *dialled));
    holders(listening).into_iter().map(has).reduce(|one, other| one || other)
}

/// Returns whether such a process has a UDP socket on `port`.
pub(super) fn has_datagrams(target: SocketAddr, port: u16) -> Option<bool> {
    let others = datagram_sockets(port);
    let has = |id| open_files(id).any(|socket| others.contains(&socket));
    holders(listening(target)?).into_iter().map(has).reduce(|one, other| one || other)
}

/// Returns a process that listens on a local address, if the system says.
pub(super) fn listener(target: SocketAddr) -> Option<u32> {
    holders(listening(target)?).first().copied()
}

fn listening(target: SocketAddr) -> Option<String> {
    let nobody: IpAddr = match target {
        SocketAddr::V4(_) => Ipv4Addr::UNSPECIFIED.into(),
        SocketAddr::V6(_) => Ipv6Addr::UNSPECIFIED.into(),
    };
    tcp_socket(target, SocketAddr::new(nobody, 0))
}

/// Returns the name, as in `/proc` links, of the socket at one end of a connection. It queries this
/// socket directly, because dumping the whole table takes a tenth of a second.
fn tcp_socket(own: SocketAddr, peer: SocketAddr) -> Option<String> {
    let mut request = Vec::with_capacity(REQUEST_BYTES);
    request.extend(u32::try_from(REQUEST_BYTES).ok()?.to_ne_bytes());
    request.extend(SOCK_DIAG_BY_FAMILY.to_ne_bytes());
    request.extend(NLM_F_REQUEST.to_ne_bytes());
    request.extend([0; 8]);
    request.extend([if own.is_ipv4() { AF_INET } else { AF_INET6 }, TCP, 0, 0]);
    // Any state, any interface, any cookie.
    request.extend(u32::MAX.to_ne_bytes());
    request.extend([own.port().to_be_bytes(), peer.port().to_be_bytes()].concat());
    request.extend([padded(own.ip()), padded(peer.ip())].concat());
    request.extend([0; 4]);
    request.extend([0xff; 8]);
    let mut socket =
        Socket::new(Domain::from(AF_NETLINK), Type::DGRAM, Some(Protocol::from(NETLINK_SOCK_DIAG)))
            .ok()?;
    socket.write_all(&request).ok()?;
    let mut answer = [0; 4096];
    let len = socket.read(&mut answer).ok()?;
    let kind = u16::from_ne_bytes([answer[4], answer[5]]);
    // Any other reply means that there is no such socket. The last field is its inode.
    let number = answer.get(ANSWER_BYTES - 4..ANSWER_BYTES)?.try_into().map(u32::from_ne_bytes);
    let found = kind == SOCK_DIAG_BY_FAMILY && len >= ANSWER_BYTES;
    number.ok().filter(|number| found && *number != 0).map(|number| format!("socket:[{number}]"))
}

fn padded(ip: IpAddr) -> [u8; 16] {
    match ip {
        IpAddr::V6(ip) => ip.octets(),
        IpAddr::V4(ip) => {
            let mut bytes = [0; 16];
            bytes[..4].copy_from_slice(&ip.octets());
            bytes
        }
    }
}

fn datagram_sockets(port: u16) -> Vec<String> {
    let text = fs::read_to_string("/proc/net/udp").unwrap_or_default();
    let read = |row: &str| {
        let mut words = row.split_whitespace().skip(1);
        let (own, inode) = (words.next()?, words.nth(7)?);
        let at = u16::from_str_radix(own.split_once(':')?.1, 16).ok()?;
        (at == port).then(|| format!("socket:[{inode}]"))
    };
    text.lines().skip(1).filter_map(read).collect()
}

/// Cache of the owning processes, by socket name.
static HOLDERS: Mutex<BTreeMap<String, Vec<u32>>> = Mutex::new(BTreeMap::new());

/// Returns the processes that own a socket. All processes are scanned only once per socket, since
/// its inode is not reused.
fn holders(socket: String) -> Vec<u32> {
    let mut known = HOLDERS.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(ids) = known.get(&socket) {
        return ids.clone();
    }
    let processes = fs::read_dir("/proc").into_iter().flatten().flatten();
    let ids = processes.filter_map(|entry| entry.file_name().to_str()?.parse().ok());
    // Other users' processes cannot be inspected, and the target may be one of them.
    let ids: Vec<u32> = ids.filter(|id| open_files(*id).any(|opened| opened == socket)).collect();
    if !ids.is_empty() {
        known.insert(socket, ids.clone());
    }
    ids
}

/// Returns a process's open files, as far as they are visible.
fn open_files(process: u32) -> impl Iterator<Item = String> {
    let files = fs::read_dir(format!("/proc/{process}/fd")).into_iter().flatten().flatten();
    files.filter_map(|file| Some(fs::read_link(file.path()).ok()?.to_str()?.to_owned()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::net::{TcpListener, TcpStream, UdpSocket};

    #[test]
    #[cfg(target_os = "linux")]
    fn a_process_has_its_own_sockets_and_no_others() {
        for address in ["127.0.0.1:0", "0.0.0.0:0", "[::1]:0", "[::]:0"] {
            let listener = TcpListener::bind(address).expect("a port");
            let port = listener.local_addr().expect("bound").port();
            let ip = if address.starts_with('[') { "::1" } else { "127.0.0.1" };
            let target = SocketAddr::new(ip.parse().expect("an address"), port);
            let dialled = TcpStream::connect(target).expect("it listens");
            let from = dialled.local_addr().expect("connected");
            assert_eq!(owns_connection(target, from, target), Some(true), "{address}");
            let other = SocketAddr::new(from.ip(), from.port() ^ 1);
            assert_eq!(owns_connection(target, other, target), Some(false), "{address}");
            assert_eq!(super::listener(target), Some(std::process::id()), "{address}");
            let datagrams = UdpSocket::bind("127.0.0.1:0").expect("a port");
            let port = datagrams.local_addr().expect("bound").port();
            assert_eq!(has_datagrams(target, port), Some(true), "{address}");
            drop(datagrams);
            assert_eq!(has_datagrams(target, port), Some(false), "{address}");
            drop((dialled, listener));
            assert_eq!(owns_connection(target, from, target), None, "nobody listens");
        }
    }
}
