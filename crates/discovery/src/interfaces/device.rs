//! Binds sockets to an interface.
//!
//! An untrusted network may use the same addresses as a trusted one, by accident or on purpose.
//! Neither routes nor local addresses then identify a packet's network, so with Safety on sockets
//! are bound to their interface.

use std::io;

use socket2::SockRef;

use super::Interface;

/// Restricts a socket to one interface.
///
/// # Errors
///
/// If the OS does not support it, or not for unprivileged users, as on Linux before 5.7.
#[cfg(any(target_os = "linux", target_os = "android"))]
pub fn bind_to_interface(socket: &SockRef<'_>, interface: &Interface) -> io::Result<()> {
    socket.bind_device(Some(interface.name.as_bytes()))
}

/// Restricts a socket to one interface.
///
/// # Errors
///
/// Any OS error.
#[cfg(target_vendor = "apple")]
pub fn bind_to_interface(socket: &SockRef<'_>, interface: &Interface) -> io::Result<()> {
    let index = std::num::NonZeroU32::new(interface.index);
    if interface.ip.is_ipv4() {
        socket.bind_device_by_index_v4(index)
    } else {
        socket.bind_device_by_index_v6(index)
    }
}

/// Checks that a socket can be restricted to one interface by binding it to the interface's
/// address, which the caller does. Windows sends and accepts an address's packets only on its own
/// interface (the strong host model, RFC 1122).
///
/// # Errors
///
/// If another interface has the same address.
#[cfg(windows)]
pub fn bind_to_interface(_socket: &SockRef<'_>, interface: &Interface) -> io::Result<()> {
    let is_twin = |other: &Interface| other.ip == interface.ip && other.index != interface.index;
    if super::all()?.iter().any(is_twin) { Err(io::ErrorKind::AddrInUse.into()) } else { Ok(()) }
}

/// Unsupported on this platform, so with Safety on no peer is reached directly.
///
/// # Errors
///
/// Always.
#[cfg(not(any(target_os = "linux", target_os = "android", target_vendor = "apple", windows)))]
pub fn bind_to_interface(_socket: &SockRef<'_>, _interface: &Interface) -> io::Result<()> {
    Err(io::ErrorKind::Unsupported.into())
}
