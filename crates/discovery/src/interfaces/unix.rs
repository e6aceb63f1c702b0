//! Lists interfaces with `getifaddrs`.

use std::io;

use super::{Interface, InterfaceKind};

pub(super) fn list() -> io::Result<Vec<Interface>> {
    let up = if_addrs::get_if_addrs()?.into_iter().filter(|found| found.is_oper_up());
    let interfaces = up.filter_map(|found| {
        let kind = match &found {
            found if found.is_loopback() => InterfaceKind::Loopback,
            found if found.is_p2p() => InterfaceKind::PointToPoint,
            _ => InterfaceKind::Network,
        };
        let prefix_len = match &found.addr {
            if_addrs::IfAddr::V4(v4) => v4.prefixlen,
            if_addrs::IfAddr::V6(v6) => v6.prefixlen,
        };
        // An interface without an index disappeared during the query.
        let index = found.index?;
        Some(Interface { ip: found.ip(), name: found.name, index, prefix_len, kind })
    });
    Ok(interfaces.collect())
}
