//! Reads network state from the Linux kernel over netlink (`man 7 rtnetlink`).
//!
//! These are read-only queries that send no packets. Only the relevant fields are parsed. All
//! others, including those added by later kernels, are ignored.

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

use super::{Gateway, NetworkInfo};

/// The kernel replies immediately or not at all.
const RECV_TIMEOUT: Duration = Duration::from_secs(1);
/// Maximum attempts at a dump that is interrupted by concurrent changes.
const TRIES: usize = 5;
/// Larger than any netlink datagram.
const DATAGRAM_BYTES: usize = 64 * 1024;

/// A kernel table that can be dumped.
#[derive(Debug, Clone, Copy)]
struct NetlinkTable {
    /// The message type of the request.
    request_type: u16,
    /// The message type of each entry.
    entry_type: u16,
    /// The size of an entry's fixed header, before its attributes.
    fixed: usize,
}

const LINKS: NetlinkTable = NetlinkTable { request_type: 18, entry_type: 16, fixed: 16 };
const ROUTES: NetlinkTable = NetlinkTable { request_type: 26, entry_type: 24, fixed: 12 };
const NEIGHBOURS: NetlinkTable = NetlinkTable { request_type: 30, entry_type: 28, fixed: 12 };

// Control message types.
const ERROR: u16 = 2;
const DONE: u16 = 3;
// Message flags.
const REQUEST: u16 = 0x1;
const INTERRUPTED: u16 = 0x10;
const DUMP: u16 = 0x300;
/// The size of the netlink message header.
const HEADER_BYTES: usize = 16;

/// Attribute types. Each table has its own numbering.
mod attribute {
    pub(super) const LINK_DOWNS: u16 = 48;
    pub(super) const ROUTE_INTERFACE: u16 = 4;
    pub(super) const ROUTE_GATEWAY: u16 = 5;
    pub(super) const ROUTE_METRIC: u16 = 6;
    pub(super) const ROUTE_MULTIPATH: u16 = 9;
    pub(super) const ROUTE_VIA: u16 = 18;
    pub(super) const NEIGHBOUR_IP: u16 = 1;
    pub(super) const NEIGHBOUR_ADDRESS: u16 = 2;
}

/// A flag of interfaces without link-layer addresses (`IFF_NOARP`).
const IFF_NOARP: u32 = 0x80;
const FAMILY_V4: u8 = 2;
const FAMILY_V6: u8 = 10;
/// The routing table of local addresses.
const TABLE_LOCAL: u8 = 255;
/// The type of a unicast route.
const UNICAST: u8 = 1;

/// Bitmask of subscribed groups: links, neighbours, and addresses and routes of both families.
const SUBSCRIBED_GROUPS: u32 = 0b101_0101_0101;
/// Maximum notifications drained before the kernel is queried.
const NOTIFICATIONS_MAX: usize = 1024;

/// Returns the kernel's network state for these interfaces.
pub(crate) fn query_networks(indices: &BTreeSet<u32>) -> io::Result<BTreeMap<u32, NetworkInfo>> {
    let mut attached = BTreeMap::new();
    let mut with_addresses = BTreeSet::new();
    for (index, flags, downs) in dump(LINKS, link)? {
        if indices.contains(&index) {
            attached.insert(index, NetworkInfo { gateway: Gateway::None, downs });
            if flags & IFF_NOARP == 0 {
                with_addresses.insert(index);
            }
        }
    }
    let mut gateways: BTreeMap<u32, Route> = BTreeMap::new();
    for (index, route) in dump(ROUTES, default_routes)? {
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
        dump(NEIGHBOURS, |entry| neighbour(entry).filter(|&(index, ip, _)| is_gateway(index, ip)))?;
    for (index, attached) in &mut attached {
        if gateways.contains_key(index) {
            let address = known.iter().find(|(on, ..)| on == index).map(|(.., address)| address);
            attached.gateway = address.cloned().map_or(Gateway::Unknown, Gateway::At);
        }
    }
    Ok(attached)
}

/// Parses an interface's index, flags and carrier-down count.
fn link(entry: &[u8]) -> Option<(u32, u32, Option<u32>)> {
    let downs = attributes(entry, LINKS.fixed).find(|(kind, _)| *kind == attribute::LINK_DOWNS);
    Some((
        read_u32(entry, 4)?,
        read_u32(entry, 8)?,
        downs.and_then(|(_, value)| read_u32(value, 0)),
    ))
}

/// Parses a neighbour with a known link-layer address. The kernel omits unknown addresses.
fn neighbour(entry: &[u8]) -> Option<(u32, IpAddr, LinkAddress)> {
    let (mut ip, mut address) = (None, None);
    for (kind, value) in attributes(entry, NEIGHBOURS.fixed) {
        match kind {
            attribute::NEIGHBOUR_IP => ip = ip_of(value),
            attribute::NEIGHBOUR_ADDRESS => address = LinkAddress::new(value),
            _ => {}
        }
    }
    Some((read_u32(entry, 4)?, ip?, address?))
}

/// A default route. The smallest is preferred: IPv4 before IPv6, then by metric.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Route {
    is_v6: bool,
    metric: u32,
    gateway: IpAddr,
}

/// Parses the default routes of one entry, by interface. A multipath route yields several, and a
/// route without a gateway none.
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
            attribute::ROUTE_INTERFACE => one.index = read_u32(value, 0),
            attribute::ROUTE_METRIC => metric = read_u32(value, 0).unwrap_or(0),
            attribute::ROUTE_MULTIPATH => hops.extend(multipath_hops(value)),
            _ => one.apply_attribute(kind, value),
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
    fn apply_attribute(&mut self, kind: u16, value: &[u8]) {
        match kind {
            attribute::ROUTE_GATEWAY => self.gateway = ip_of(value),
            // The address family precedes the address.
            attribute::ROUTE_VIA => self.gateway = value.get(2..).and_then(ip_of),
            _ => {}
        }
    }
}

/// Parses the next hops of a multipath route.
fn multipath_hops(mut rest: &[u8]) -> Vec<Hop> {
    const BYTES: usize = 8;
    let mut hops = Vec::new();
    while let Some((hop, behind)) = split(rest, BYTES, |hop| read_u16(hop, 0).map(usize::from)) {
        let mut found = Hop { index: read_u32(hop, 4), gateway: None };
        attributes(hop, BYTES).for_each(|(kind, value)| found.apply_attribute(kind, value));
        hops.push(found);
        rest = behind;
    }
    hops
}

/// Iterates over the attributes that start at offset `from`.
fn attributes(content: &[u8], from: usize) -> impl Iterator<Item = (u16, &[u8])> {
    const BYTES: usize = 4;
    /// The top two bits of the type are encoding flags.
    const KIND: u16 = 0x3fff;
    let mut rest = content.get(from..).unwrap_or_default();
    std::iter::from_fn(move || {
        let (found, behind) = split(rest, BYTES, |found| read_u16(found, 0).map(usize::from))?;
        rest = behind;
        Some((read_u16(found, 2)? & KIND, &found[BYTES..]))
    })
}

/// Splits off the first of a sequence of length-prefixed, 4-byte-aligned records, each at least
/// `least` bytes long.
fn split(
    bytes: &[u8],
    least: usize,
    length: impl Fn(&[u8]) -> Option<usize>,
) -> Option<(&[u8], &[u8])> {
    let length = length(bytes).filter(|&length| length >= least)?;
    let piece = bytes.get(..length)?;
    Some((piece, bytes.get(length.next_multiple_of(4)..).unwrap_or_default()))
}

fn read_u16(bytes: &[u8], at: usize) -> Option<u16> {
    Some(u16::from_ne_bytes(*bytes.get(at..)?.first_chunk()?))
}

fn read_u32(bytes: &[u8], at: usize) -> Option<u32> {
    Some(u32::from_ne_bytes(*bytes.get(at..)?.first_chunk()?))
}

fn ip_of(bytes: &[u8]) -> Option<IpAddr> {
    if let Ok(v4) = <[u8; 4]>::try_from(bytes) {
        return Some(Ipv4Addr::from(v4).into());
    }
    <[u8; 16]>::try_from(bytes).ok().map(|v6| Ipv6Addr::from(v6).into())
}

/// Dumps a table, retrying if it changes during the dump.
fn dump<T, Read: IntoIterator<Item = T>>(
    list: NetlinkTable,
    read: impl Fn(&[u8]) -> Read,
) -> io::Result<Vec<T>> {
    for _ in 0..TRIES {
        match dump_once(list, &read) {
            Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
            done => return done,
        }
    }
    Err(io::ErrorKind::Interrupted.into())
}

fn dump_once<T, Read: IntoIterator<Item = T>>(
    list: NetlinkTable,
    read: impl Fn(&[u8]) -> Read,
) -> io::Result<Vec<T>> {
    // A zeroed entry means all families and no filter.
    let mut request = vec![0; HEADER_BYTES + list.fixed];
    let length = u32::try_from(request.len()).map_err(io::Error::other)?;
    request[..4].copy_from_slice(&length.to_ne_bytes());
    request[4..6].copy_from_slice(&list.request_type.to_ne_bytes());
    request[6..8].copy_from_slice(&(REQUEST | DUMP).to_ne_bytes());
    let kernel = open(SocketFlags::CLOEXEC)?;
    set_socket_timeout(&kernel, Timeout::Recv, Some(RECV_TIMEOUT))?;
    send(&kernel, &request, SendFlags::empty())?;
    let mut datagram = vec![0; DATAGRAM_BYTES];
    let (mut entries, mut interrupted) = (Vec::new(), false);
    loop {
        let (length, _) = recv(&kernel, &mut datagram[..], RecvFlags::empty())?;
        let mut rest = datagram.get(..length).ok_or(io::ErrorKind::InvalidData)?;
        let size =
            |message: &[u8]| read_u32(message, 0).and_then(|size| usize::try_from(size).ok());
        while let Some((message, behind)) = split(rest, HEADER_BYTES, size) {
            rest = behind;
            interrupted |= read_u16(message, 6).is_some_and(|flags| flags & INTERRUPTED != 0);
            match read_u16(message, 4) {
                Some(DONE) if interrupted => return Err(io::ErrorKind::Interrupted.into()),
                Some(DONE) => return Ok(entries),
                Some(ERROR) => return Err(io::ErrorKind::Unsupported.into()),
                Some(kind) if kind == list.entry_type => {
                    entries.extend(read(&message[HEADER_BYTES..]))
                }
                _ => {}
            }
        }
    }
}

fn open(flags: SocketFlags) -> io::Result<OwnedFd> {
    // Protocol 0 is `NETLINK_ROUTE`.
    Ok(socket_with(AddressFamily::NETLINK, SocketType::RAW, flags, None)?)
}

/// A subscription to the kernel's change notifications.
#[derive(Debug)]
pub(crate) struct Changes(AsyncFd<OwnedFd>);

impl Changes {
    /// # Panics
    /// Outside a tokio runtime with sockets.
    #[expect(deprecated, reason = "sound for what owns its descriptor; what follows it is unsafe")]
    pub(crate) fn start() -> io::Result<Self> {
        let kernel = open(SocketFlags::CLOEXEC | SocketFlags::NONBLOCK)?;
        bind(&kernel, &SocketAddrNetlink::new(0, SUBSCRIBED_GROUPS))?;
        Ok(Self(AsyncFd::new(kernel)?))
    }

    /// Waits for any change.
    pub(crate) async fn next(&mut self) -> io::Result<()> {
        let mut ready = self.0.readable().await?;
        for _ in 0..NOTIFICATIONS_MAX {
            // Truncate the message. The state is queried separately.
            let told = ready.try_io(|kernel| {
                let (_, _length) = recv(kernel, &mut [0; HEADER_BYTES][..], RecvFlags::empty())?;
                Ok(())
            });
            match told {
                // The socket is drained.
                Err(_would_block) => return Ok(()),
                // A receive buffer overflow also indicates a change.
                Ok(Err(error)) if error.raw_os_error() == Some(Errno::NOBUFS.raw_os_error()) => {}
                Ok(told) => told?,
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests;
