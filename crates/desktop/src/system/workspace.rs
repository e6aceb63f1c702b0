//! Brings an X11 window to the workspace that the user is on.
//!
//! winit asks for the focus as an application. Window managers such as Openbox then only mark a
//! window on another workspace as urgent, although the user has asked to see it.

use std::error::Error;

use x11rb::connection::Connection as _;
use x11rb::protocol::xproto::{AtomEnum, ClientMessageEvent, ConnectionExt as _, EventMask};

/// The EWMH source indication for a direct action of the user.
const SOURCE_USER: u32 = 2;
/// The workspace of a window that is shown on all of them.
const ALL_WORKSPACES: u32 = u32::MAX;

/// Moves `window` to the current workspace and activates it, if it is on another one.
pub(crate) fn bring_here(window: u32) -> Result<(), Box<dyn Error>> {
    let (x, screen) = x11rb::connect(None)?;
    let root = x.setup().roots.get(screen).ok_or("the screen does not exist")?.root;
    let atom = |name: &str| -> Result<u32, Box<dyn Error>> {
        Ok(x.intern_atom(false, name.as_bytes())?.reply()?.atom)
    };
    let number = |of: u32, name: &str| -> Result<Option<u32>, Box<dyn Error>> {
        let reply = x.get_property(false, of, atom(name)?, AtomEnum::CARDINAL, 0, 1)?.reply()?;
        Ok(reply.value32().and_then(|mut values| values.next()))
    };
    let (Some(current), Some(own)) =
        (number(root, "_NET_CURRENT_DESKTOP")?, number(window, "_NET_WM_DESKTOP")?)
    else {
        return Ok(());
    };
    if own == current || own == ALL_WORKSPACES {
        return Ok(());
    }
    let mask = EventMask::SUBSTRUCTURE_REDIRECT | EventMask::SUBSTRUCTURE_NOTIFY;
    for (name, data) in [
        ("_NET_WM_DESKTOP", [current, SOURCE_USER, 0, 0, 0]),
        ("_NET_ACTIVE_WINDOW", [SOURCE_USER, x11rb::CURRENT_TIME, 0, 0, 0]),
    ] {
        let request = ClientMessageEvent::new(32, window, atom(name)?, data);
        x.send_event(false, root, mask, request)?.check()?;
    }
    Ok(())
}
