//! Sockets that belong to one interface.
//!
//! An untrusted network may have the same addresses as a trusted one, by chance or on
//! purpose. Then neither routes nor own addresses say on which of them a packet goes or
//! came, and with Safety on sockets are tied to their interface.

use std::io;

use socket2::SockRef;

use super::Interface;

/// Has a socket send and hear on one interface alone.
///
/// # Errors
/// Where the system does not do that, or not for every user, as Linux before 5.7.
#[cfg(any(target_os = "linux", target_os = "android"))]
pub fn tie(socket: &SockRef<'_>, interface: &Interface) -> io::Result<()> {
    socket.bind_device(Some(interface.name.as_bytes()))
}

/// Has a socket send and hear on one interface alone.
///
/// # Errors
/// Of the system.
#[cfg(target_vendor = "apple")]
pub fn tie(socket: &SockRef<'_>, interface: &Interface) -> io::Result<()> {
    let index = std::num::NonZeroU32::new(interface.index);
    if interface.ip.is_ipv4() {
        socket.bind_device_by_index_v4(index)
    } else {
        socket.bind_device_by_index_v6(index)
    }
}

/// Nobody is reached directly with Safety on, where a socket cannot be tied.
///
/// # Errors
/// Always.
#[cfg(not(any(target_os = "linux", target_os = "android", target_vendor = "apple")))]
pub fn tie(_socket: &SockRef<'_>, _interface: &Interface) -> io::Result<()> {
    Err(io::ErrorKind::Unsupported.into())
}
