//! What the Linux kernel knows of the networks that interfaces are on, by netlink
//! (`man 7 rtnetlink`).
//!
//! It is only asked: nothing of this sends a packet. The few fields that matter are read
//! here and all others passed over, whatever later kernels put into them.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};
use std::os::fd::OwnedFd;
use std::time::Duration;

use rustix::io::Errno;
use rustix::net::netlink::SocketAddrNetlink;
use rustix::net::sockopt::{Timeout, set_socket_timeout};
use rustix::net::{
    AddressFamily, RecvFlags, SendFlags, SocketFlags, SocketType, bind, recv, send, socket_with,
};
use tokio::io::unix::AsyncFd;
use tortalk_settings::LinkAddress;

use super::{Attached, Gateway};

/// The kernel answers at once or not at all.
const PATIENCE: Duration = Duration::from_secs(1);
/// A list that changes while it is read is read again, so often.
const TRIES: usize = 5;
/// Longer than any datagram of the kernel.
const DATAGRAM_BYTES: usize = 64 * 1024;

/// Something that the kernel keeps a list of.
#[derive(Debug, Clone, Copy)]
struct List {
    /// The kind of message that asks for it.
    question: u16,
    /// The kind that each entry comes in.
    answer: u16,
    /// Bytes of an entry before its attributes.
    fixed: usize,
}

const LINKS: List = List { question: 18, answer: 16, fixed: 16 };
const ROUTES: List = List { question: 26, answer: 24, fixed: 12 };
const NEIGHBOURS: List = List { question: 30, answer: 28, fixed: 12 };

// Other kinds of messages.
const ERROR: u16 = 2;
const DONE: u16 = 3;
// Flags of messages.
const REQUEST: u16 = 0x1;
const INTERRUPTED: u16 = 0x10;
const ALL: u16 = 0x300;
/// Bytes of a message before its entry.
const HEADER_BYTES: usize = 16;

/// Kinds of attributes; each list has its own.
mod attribute {
    pub(super) const LINK_DOWNS: u16 = 48;
    pub(super) const ROUTE_INTERFACE: u16 = 4;
    pub(super) const ROUTE_GATEWAY: u16 = 5;
    pub(super) const ROUTE_METRIC: u16 = 6;
    pub(super) const ROUTE_SEVERAL: u16 = 9;
    pub(super) const ROUTE_VIA: u16 = 18;
    pub(super) const NEIGHBOUR_IP: u16 = 1;
    pub(super) const NEIGHBOUR_ADDRESS: u16 = 2;
}

/// A flag of interfaces without link-layer addresses (`IFF_NOARP`).
const WITHOUT_ADDRESSES: u32 = 0x80;
const FAMILY_V4: u8 = 2;
const FAMILY_V6: u8 = 10;
/// The table of this machine's own addresses.
const TABLE_LOCAL: u8 = 255;
/// A route that leads somewhere.
const UNICAST: u8 = 1;

/// What is told of: interfaces, neighbours, addresses and routes of both families, a bit each.
const TOLD_OF: u32 = 0b101_0101_0101;
/// How many messages are passed over before the kernel is asked.
const TOLD_MAX: usize = 1024;

/// What the kernel says of the networks on these interfaces.
pub(crate) fn look(indices: &BTreeSet<u32>) -> io::Result<BTreeMap<u32, Attached>> {
    let mut attached = BTreeMap::new();
    let mut with_addresses = BTreeSet::new();
    for (index, flags, downs) in all(LINKS, link)? {
        if indices.contains(&index) {
            attached.insert(index, Attached { gateway: Gateway::None, downs });
            if flags & WITHOUT_ADDRESSES == 0 {
                with_addresses.insert(index);
            }
        }
    }
    let mut gateways: BTreeMap<u32, Route> = BTreeMap::new();
    for (index, route) in all(ROUTES, default_routes)? {
        if with_addresses.contains(&index) {
            let best = gateways.entry(index).or_insert(route);
            *best = route.min(*best);
        }
    }
    if gateways.is_empty() {
        return Ok(attached);
    }
    let is_gateway = |index: u32, ip| gateways.get(&index).is_some_and(|best| best.gateway == ip);
    let known =
        all(NEIGHBOURS, |entry| neighbour(entry).filter(|&(index, ip, _)| is_gateway(index, ip)))?;
    for (index, attached) in &mut attached {
        if gateways.contains_key(index) {
            let address = known.iter().find(|(on, ..)| on == index).map(|(.., address)| address);
            attached.gateway = address.cloned().map_or(Gateway::Unknown, Gateway::At);
        }
    }
    Ok(attached)
}

/// The number of an interface, its flags, and how often it has gone down.
fn link(entry: &[u8]) -> Option<(u32, u32, Option<u32>)> {
    let downs = attributes(entry, LINKS.fixed).find(|(kind, _)| *kind == attribute::LINK_DOWNS);
    Some((number(entry, 4)?, number(entry, 8)?, downs.and_then(|(_, value)| number(value, 0))))
}

/// A neighbour whose link-layer address is known: the kernel leaves out those that are not.
fn neighbour(entry: &[u8]) -> Option<(u32, IpAddr, LinkAddress)> {
    let (mut ip, mut address) = (None, None);
    for (kind, value) in attributes(entry, NEIGHBOURS.fixed) {
        match kind {
            attribute::NEIGHBOUR_IP => ip = ip_of(value),
            attribute::NEIGHBOUR_ADDRESS => address = LinkAddress::new(value),
            _ => {}
        }
    }
    Some((number(entry, 4)?, ip?, address?))
}

/// A default route. The least is the one that counts: IPv4 before IPv6, then by metric.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Route {
    is_v6: bool,
    metric: u32,
    gateway: IpAddr,
}

/// The default routes of one entry, by interface: more than one where they share the load.
/// None without a gateway.
fn default_routes(entry: &[u8]) -> Vec<(u32, Route)> {
    let is_v6 = match entry {
        [FAMILY_V4, 0, _, _, table, _, _, UNICAST, ..] if *table != TABLE_LOCAL => false,
        [FAMILY_V6, 0, _, _, table, _, _, UNICAST, ..] if *table != TABLE_LOCAL => true,
        _ => return Vec::new(),
    };
    let (mut metric, mut hops) = (0, Vec::new());
    let mut one = Hop::default();
    for (kind, value) in attributes(entry, ROUTES.fixed) {
        match kind {
            attribute::ROUTE_INTERFACE => one.index = number(value, 0),
            attribute::ROUTE_METRIC => metric = number(value, 0).unwrap_or(0),
            attribute::ROUTE_SEVERAL => hops.extend(several(value)),
            _ => one.take(kind, value),
        }
    }
    hops.push(one);
    let route = |hop: Hop| Some((hop.index?, Route { is_v6, metric, gateway: hop.gateway? }));
    hops.into_iter().filter_map(route).collect()
}

#[derive(Debug, Clone, Copy, Default)]
struct Hop {
    index: Option<u32>,
    gateway: Option<IpAddr>,
}

impl Hop {
    fn take(&mut self, kind: u16, value: &[u8]) {
        match kind {
            attribute::ROUTE_GATEWAY => self.gateway = ip_of(value),
            // Its family stands before it.
            attribute::ROUTE_VIA => self.gateway = value.get(2..).and_then(ip_of),
            _ => {}
        }
    }
}

/// The gateways of a route that has several.
fn several(mut rest: &[u8]) -> Vec<Hop> {
    const BYTES: usize = 8;
    let mut hops = Vec::new();
    while let Some((hop, behind)) = split(rest, BYTES, |hop| short(hop, 0).map(usize::from)) {
        let mut found = Hop { index: number(hop, 4), gateway: None };
        attributes(hop, BYTES).for_each(|(kind, value)| found.take(kind, value));
        hops.push(found);
        rest = behind;
    }
    hops
}

/// The attributes behind the first bytes of a content.
fn attributes(content: &[u8], from: usize) -> impl Iterator<Item = (u16, &[u8])> {
    const BYTES: usize = 4;
    /// Two bits of the kind say how the value is written.
    const KIND: u16 = 0x3fff;
    let mut rest = content.get(from..).unwrap_or_default();
    std::iter::from_fn(move || {
        let (found, behind) = split(rest, BYTES, |found| short(found, 0).map(usize::from))?;
        rest = behind;
        Some((short(found, 2)? & KIND, &found[BYTES..]))
    })
}

/// Cuts off the first of some pieces that say how long they are, at least `least`, and that
/// begin at every fourth byte.
fn split(
    bytes: &[u8],
    least: usize,
    length: impl Fn(&[u8]) -> Option<usize>,
) -> Option<(&[u8], &[u8])> {
    let length = length(bytes).filter(|&length| length >= least)?;
    let piece = bytes.get(..length)?;
    Some((piece, bytes.get(length.next_multiple_of(4)..).unwrap_or_default()))
}

fn short(bytes: &[u8], at: usize) -> Option<u16> {
    Some(u16::from_ne_bytes(*bytes.get(at..)?.first_chunk()?))
}

fn number(bytes: &[u8], at: usize) -> Option<u32> {
    Some(u32::from_ne_bytes(*bytes.get(at..)?.first_chunk()?))
}

fn ip_of(bytes: &[u8]) -> Option<IpAddr> {
    if let Ok(v4) = <[u8; 4]>::try_from(bytes) {
        return Some(Ipv4Addr::from(v4).into());
    }
    <[u8; 16]>::try_from(bytes).ok().map(|v6| Ipv6Addr::from(v6).into())
}

/// Asks for a list, until it does not change while it is read.
fn all<T, Read: IntoIterator<Item = T>>(
    list: List,
    read: impl Fn(&[u8]) -> Read,
) -> io::Result<Vec<T>> {
    for _ in 0..TRIES {
        match once(list, &read) {
            Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
            done => return done,
        }
    }
    Err(io::ErrorKind::Interrupted.into())
}

fn once<T, Read: IntoIterator<Item = T>>(
    list: List,
    read: impl Fn(&[u8]) -> Read,
) -> io::Result<Vec<T>> {
    // An entry of zeros: of all families, without a filter.
    let mut request = vec![0; HEADER_BYTES + list.fixed];
    let length = u32::try_from(request.len()).map_err(io::Error::other)?;
    request[..4].copy_from_slice(&length.to_ne_bytes());
    request[4..6].copy_from_slice(&list.question.to_ne_bytes());
    request[6..8].copy_from_slice(&(REQUEST | ALL).to_ne_bytes());
    let kernel = open(SocketFlags::CLOEXEC)?;
    set_socket_timeout(&kernel, Timeout::Recv, Some(PATIENCE))?;
    send(&kernel, &request, SendFlags::empty())?;
    let mut datagram = vec![0; DATAGRAM_BYTES];
    let (mut entries, mut interrupted) = (Vec::new(), false);
    loop {
        let (length, _) = recv(&kernel, &mut datagram[..], RecvFlags::empty())?;
        let mut rest = datagram.get(..length).ok_or(io::ErrorKind::InvalidData)?;
        let size = |message: &[u8]| number(message, 0).and_then(|size| usize::try_from(size).ok());
        while let Some((message, behind)) = split(rest, HEADER_BYTES, size) {
            rest = behind;
            interrupted |= short(message, 6).is_some_and(|flags| flags & INTERRUPTED != 0);
            match short(message, 4) {
                Some(DONE) if interrupted => return Err(io::ErrorKind::Interrupted.into()),
                Some(DONE) => return Ok(entries),
                Some(ERROR) => return Err(io::ErrorKind::Unsupported.into()),
                Some(kind) if kind == list.answer => entries.extend(read(&message[HEADER_BYTES..])),
                _ => {}
            }
        }
    }
}

fn open(flags: SocketFlags) -> io::Result<OwnedFd> {
    // The protocol of number 0 is that of routes.
    Ok(socket_with(AddressFamily::NETLINK, SocketType::RAW, flags, None)?)
}

/// What the kernel tells when something changes.
#[derive(Debug)]
pub(crate) struct Changes(AsyncFd<OwnedFd>);

impl Changes {
    /// # Panics
    /// Outside a tokio runtime with sockets.
    #[expect(deprecated, reason = "sound for what owns its descriptor; what follows it is unsafe")]
    pub(crate) fn start() -> io::Result<Self> {
        let kernel = open(SocketFlags::CLOEXEC | SocketFlags::NONBLOCK)?;
        bind(&kernel, &SocketAddrNetlink::new(0, TOLD_OF))?;
        Ok(Self(AsyncFd::new(kernel)?))
    }

    /// Returns when something has changed, whatever it is.
    pub(crate) async fn next(&mut self) -> io::Result<()> {
        let mut ready = self.0.readable().await?;
        for _ in 0..TOLD_MAX {
            // Cut off: what it says is asked for.
            let told = ready.try_io(|kernel| {
                let (_, _length) = recv(kernel, &mut [0; HEADER_BYTES][..], RecvFlags::empty())?;
                Ok(())
            });
            match told {
                // All was read.
                Err(_would_block) => return Ok(()),
                // More was told than the socket holds: that is a change too.
                Ok(Err(error)) if error.raw_os_error() == Some(Errno::NOBUFS.raw_os_error()) => {}
                Ok(told) => told?,
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests;
