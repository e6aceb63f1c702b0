//! Detects an X11 window that is rolled up to its title bar. It keeps the focus, and winit reports
//! it as visible.

use std::error::Error;

use x11rb::protocol::xproto::{Atom, AtomEnum, ConnectionExt as _};
use x11rb::rust_connection::RustConnection;

/// More than EWMH defines.
const STATES_MAX: u32 = 64;

/// Reads the `_NET_WM_STATE` of one window.
pub(crate) struct Shading {
    x: RustConnection,
    window: u32,
    state: Atom,
    shaded: Atom,
}

impl Shading {
    pub(crate) fn of(window: u32) -> Result<Self, Box<dyn Error>> {
        let (x, _) = x11rb::connect(None)?;
        let state = x.intern_atom(false, b"_NET_WM_STATE")?.reply()?.atom;
        let shaded = x.intern_atom(false, b"_NET_WM_STATE_SHADED")?.reply()?.atom;
        Ok(Self { x, window, state, shaded })
    }

    pub(crate) fn is_shaded(&self) -> bool {
        let asked =
            self.x.get_property(false, self.window, self.state, AtomEnum::ATOM, 0, STATES_MAX);
        let reply = asked.ok().and_then(|cookie| cookie.reply().ok());
        reply.is_some_and(|reply| {
            reply.value32().into_iter().flatten().any(|one| one == self.shaded)
        })
    }
}
