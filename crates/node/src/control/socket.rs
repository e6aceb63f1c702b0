//! The platform's IPC transport: a Unix socket, or a named pipe on Windows.
//!
//! Only the profile's owner can connect or learn its address.

#[cfg(unix)]
mod unix;
#[cfg(windows)]
mod windows;

#[cfg(unix)]
pub(super) use unix::{
    Listener, Reader, Stream, Writer, connect, is_owner, send_nonblocking, split,
};
#[cfg(windows)]
pub(super) use windows::{
    Listener, Reader, Stream, Writer, connect, is_owner, send_nonblocking, split,
};
