//! Reads the app's widgets over AT-SPI, as a screen reader does.

use serde::Serialize;
use serde::de::DeserializeOwned;
use zbus::{Connection, block_on};
use zbus::{DynamicType, OwnedObjectPath, Type, Variant};

use super::desktop::connect;
use super::wait_for;

// Bit numbers of `AtspiStateType`.
const CHECKED: u32 = 4;
const EDITABLE: u32 = 7;
const FOCUSABLE: u32 = 11;
const FOCUSED: u32 = 12;
const PRESSED: u32 = 20;
const SELECTED: u32 = 23;
/// `ATSPI_COORD_TYPE_WINDOW`.
const WINDOW_COORDINATES: u32 = 1;
/// `ATSPI_SCROLL_ANYWHERE`.
const SCROLL_ANYWHERE: u32 = 6;

/// A bus name and an object path.
type Object = (String, OwnedObjectPath);
/// Object, application, parent, index, child count, interfaces, name, role, description, states.
type CacheItem = (Object, Object, Object, i32, i32, Vec<String>, String, u32, String, Vec<u32>);

/// A node of the accessibility tree at the time it was read.
#[derive(Debug, Clone)]
pub(crate) struct Widget {
    /// The label, without the bidi isolation marks around inserted names.
    pub(crate) name: String,
    states: u32,
    object: Object,
}

impl Widget {
    pub(crate) const fn is_focused(&self) -> bool {
        self.has(FOCUSED)
    }

    pub(crate) const fn is_focusable(&self) -> bool {
        self.has(FOCUSABLE)
    }

    pub(crate) const fn is_editable(&self) -> bool {
        self.has(EDITABLE)
    }

    /// True for a switch that is on and for a chosen option or row.
    pub(crate) const fn is_on(&self) -> bool {
        self.has(CHECKED) || self.has(PRESSED) || self.has(SELECTED)
    }

    const fn has(&self, state: u32) -> bool {
        self.states & (1 << state) != 0
    }
}

/// A rectangle in pixels.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Rect {
    pub(crate) x: i32,
    pub(crate) y: i32,
    pub(crate) width: i32,
    pub(crate) height: i32,
}

impl Rect {
    pub(crate) const fn center(self) -> (i32, i32) {
        (self.x + self.width / 2, self.y + self.height / 2)
    }
}

/// A client of the session's accessibility bus.
///
/// Methods return `None` when the app or the widget has gone since it was listed.
pub(super) struct ScreenReader {
    bus: Connection,
}

impl ScreenReader {
    /// Turns accessibility on for the session; toolkits publish nothing otherwise.
    pub(super) fn enable(session: &Connection) -> Self {
        let launcher = object("org.a11y.Bus", "/org/a11y/bus");
        let address: String = wait_for("the accessibility bus", || {
            call(session, &launcher, "org.a11y.Bus.GetAddress", &())
        });
        let enabled = ("org.a11y.Status", "IsEnabled", Variant::from(true));
        call::<()>(session, &launcher, "org.freedesktop.DBus.Properties.Set", &enabled)
            .expect("accessibility can be enabled");
        Self { bus: connect(&address) }
    }

    /// All widgets of the process `pid`, in tree order.
    pub(super) fn widgets(&self, pid: u32) -> Option<Vec<Widget>> {
        let cache = object(&self.bus_name(pid)?, "/org/a11y/atspi/cache");
        let items: Vec<CacheItem> = call(&self.bus, &cache, "org.a11y.atspi.Cache.GetItems", &())?;
        let widget = |(object, .., name, _, _, states): CacheItem| Widget {
            name: name.replace(['\u{2068}', '\u{2069}'], ""),
            states: states.first().copied().unwrap_or(0),
            object,
        };
        // The first item is the application itself.
        Some(items.into_iter().skip(1).map(widget).collect())
    }

    /// The content of a text field.
    pub(super) fn text(&self, widget: &Widget) -> Option<String> {
        call(&self.bus, &widget.object, "org.a11y.atspi.Text.GetText", &(0, -1))
    }

    /// The widget's bounds relative to the window.
    pub(super) fn bounds(&self, widget: &Widget) -> Option<Rect> {
        let method = "org.a11y.atspi.Component.GetExtents";
        let (x, y, width, height) = call(&self.bus, &widget.object, method, &WINDOW_COORDINATES)?;
        Some(Rect { x, y, width, height })
    }

    pub(super) fn scroll_into_view(&self, widget: &Widget) -> Option<bool> {
        call(&self.bus, &widget.object, "org.a11y.atspi.Component.ScrollTo", &SCROLL_ANYWHERE)
    }

    fn bus_name(&self, pid: u32) -> Option<String> {
        let registry = object("org.a11y.atspi.Registry", "/org/a11y/atspi/accessible/root");
        let apps: Vec<Object> =
            call(&self.bus, &registry, "org.a11y.atspi.Accessible.GetChildren", &())?;
        let daemon = object("org.freedesktop.DBus", "/org/freedesktop/DBus");
        let method = "org.freedesktop.DBus.GetConnectionUnixProcessID";
        let mut names = apps.into_iter().map(|(name, _)| name);
        names.find(|name| call(&self.bus, &daemon, method, name) == Some(pid))
    }
}

pub(super) fn object(bus_name: &str, path: &str) -> Object {
    (bus_name.to_owned(), path.try_into().expect("a valid object path"))
}

/// Calls `method`, given as `interface.Member`. Returns `None` if the call fails.
pub(super) fn call<R: DeserializeOwned + Type>(
    bus: &Connection,
    (name, path): &Object,
    method: &str,
    args: &(impl Serialize + DynamicType),
) -> Option<R> {
    let (interface, member) = method.rsplit_once('.').expect("interface.Member");
    let reply = block_on(bus.call_method(Some(&**name), path, Some(interface), member, args));
    Some(reply.ok()?.body().deserialize().expect("the reply has the documented signature"))
}
