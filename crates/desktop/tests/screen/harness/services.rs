//! Desktop services on the session bus: a notification daemon and a tray host.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use zbus::{Connection, block_on};
use zbus::{OwnedVariant, Variant};

use super::accessibility::{call, object};
use super::wait_for;

const NOTIFICATIONS: &str = "org.freedesktop.Notifications";
const NOTIFICATIONS_PATH: &str = "/org/freedesktop/Notifications";

/// One `Notify` call.
#[derive(Debug, Clone)]
pub(crate) struct Notification {
    pub(crate) id: u32,
    pub(crate) title: String,
    pub(crate) body: String,
    /// The hints whose value is a string.
    pub(crate) hints: HashMap<String, String>,
    /// True once the app has withdrawn it.
    pub(crate) closed: bool,
}

/// A notification daemon that records every call.
pub(crate) struct Notifications {
    bus: Connection,
    log: Log<Notification>,
}

impl Notifications {
    pub(super) fn start(bus: Connection) -> Self {
        let log = Log::default();
        block_on(bus.object_server().at(NOTIFICATIONS_PATH, Daemon(log.clone())))
            .and_then(|_| block_on(bus.request_name(NOTIFICATIONS)))
            .expect("the name is free");
        Self { bus, log }
    }

    /// All notifications so far, oldest first.
    pub(crate) fn all(&self) -> Vec<Notification> {
        self.log.lock().clone()
    }

    /// Waits for a notification whose title or body contains `text`.
    #[track_caller]
    pub(crate) fn wait_for(&self, text: &str) -> Notification {
        wait_for(&format!("a notification with {text:?}"), || {
            self.all().into_iter().find(|one| one.title.contains(text) || one.body.contains(text))
        })
    }

    /// Reports a click, preceded by an activation token if one is given.
    pub(crate) fn click(&self, notification: &Notification, token: Option<&str>) {
        let emit = |signal: &str, value: &str| {
            let (path, args) = (NOTIFICATIONS_PATH, (notification.id, value));
            block_on(self.bus.emit_signal(None::<&str>, path, NOTIFICATIONS, signal, &args))
                .expect("the bus is running");
        };
        if let Some(token) = token {
            emit("ActivationToken", token);
        }
        emit("ActionInvoked", "default");
    }
}

struct Daemon(Log<Notification>);

#[zbus::interface(name = "org.freedesktop.Notifications")]
impl Daemon {
    fn get_capabilities(&self) -> Vec<&str> {
        vec!["actions", "body", "sound"]
    }

    #[allow(clippy::too_many_arguments, reason = "the D-Bus interface defines them")]
    fn notify(
        &self,
        _app: String,
        replaces: u32,
        _icon: String,
        title: String,
        body: String,
        _actions: Vec<String>,
        hints: HashMap<String, OwnedVariant>,
        _timeout: i32,
    ) -> u32 {
        let mut log = self.0.lock();
        let next = log.iter().map(|one| one.id).max().unwrap_or(0) + 1;
        let id = if replaces == 0 { next } else { replaces };
        let hints =
            hints.into_iter().filter_map(|(key, value)| Some((key, value.try_into().ok()?)));
        log.push(Notification { id, title, body, hints: hints.collect(), closed: false });
        id
    }

    fn close_notification(&self, id: u32) {
        self.0.lock().iter_mut().filter(|one| one.id == id).for_each(|one| one.closed = true);
    }
}

/// A `StatusNotifierWatcher` with a host, which is what a panel with a tray provides.
pub(crate) struct TrayHost {
    bus: Connection,
    items: Log<String>,
}

/// Id, properties and children of a `com.canonical.dbusmenu` entry.
type MenuEntry = (i32, HashMap<String, OwnedVariant>, Vec<OwnedVariant>);

impl TrayHost {
    pub(super) fn start(bus: Connection) -> Self {
        let items = Log::default();
        block_on(bus.object_server().at("/StatusNotifierWatcher", Watcher(items.clone())))
            .and_then(|_| block_on(bus.request_name("org.kde.StatusNotifierWatcher")))
            .expect("the name is free");
        Self { bus, items }
    }

    /// Waits for an icon. Returns the bus name of the newest one.
    #[track_caller]
    pub(crate) fn wait_for_icon(&self) -> String {
        wait_for("a tray icon", || self.items.lock().last().cloned())
    }

    /// Clicks the icon.
    #[track_caller]
    pub(crate) fn activate(&self) {
        let item = object(&self.wait_for_icon(), "/StatusNotifierItem");
        call::<()>(&self.bus, &item, "org.kde.StatusNotifierItem.Activate", &(0, 0))
            .expect("the icon answers");
    }

    /// Returns the icon's status and the text of its tooltip.
    #[track_caller]
    pub(crate) fn appearance(&self) -> (String, String) {
        type ToolTip = (String, Vec<(i32, i32, Vec<u8>)>, String, String);
        let (.., text) = ToolTip::try_from(self.property("ToolTip")).expect("a tooltip");
        (self.property("Status").try_into().expect("a text"), text)
    }

    pub(crate) fn title(&self) -> String {
        self.property("Title").try_into().expect("a text")
    }

    fn property(&self, name: &str) -> OwnedVariant {
        let item = object(&self.wait_for_icon(), "/StatusNotifierItem");
        let property = ("org.kde.StatusNotifierItem", name);
        call(&self.bus, &item, "org.freedesktop.DBus.Properties.Get", &property)
            .expect("the icon answers")
    }

    /// Chooses an entry of the icon's menu.
    #[track_caller]
    pub(crate) fn choose(&self, label: &str) {
        let menu = object(&self.wait_for_icon(), "/MenuBar");
        let everything = (0, -1, Vec::<String>::new());
        let (_, (_, _, entries)): (u32, MenuEntry) =
            call(&self.bus, &menu, "com.canonical.dbusmenu.GetLayout", &everything)
                .expect("the icon has a menu");
        let has_label = |(_, properties, _): &MenuEntry| {
            properties.get("label").is_some_and(|value| value.downcast_ref() == Ok(label))
        };
        let mut entries = entries.into_iter().filter_map(|entry| MenuEntry::try_from(entry).ok());
        let (id, ..) = entries.find(has_label).expect("the menu has this entry");
        // After "Quit" the app may exit before it replies.
        let event = (id, "clicked", Variant::from(0), 0_u32);
        call::<()>(&self.bus, &menu, "com.canonical.dbusmenu.Event", &event);
    }
}

struct Watcher(Log<String>);

#[zbus::interface(name = "org.kde.StatusNotifierWatcher")]
impl Watcher {
    fn register_status_notifier_item(&self, item: String) {
        self.0.lock().push(item);
    }

    #[zbus(property)]
    fn is_status_notifier_host_registered(&self) -> bool {
        true
    }
}

/// A list shared between a service and its test.
#[derive(Clone)]
struct Log<T>(Arc<Mutex<Vec<T>>>);

impl<T> Log<T> {
    fn lock(&self) -> MutexGuard<'_, Vec<T>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl<T> Default for Log<T> {
    fn default() -> Self {
        Self(Arc::default())
    }
}
