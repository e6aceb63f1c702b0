//! The tray icon as a StatusNotifierItem on D-Bus.
//!
//! Some desktops have no tray, and others start it some time after login. The icon appears as soon
//! as a tray exists.

use std::cell::Cell;
use std::sync::mpsc::{self, Receiver, Sender};
use std::sync::{Arc, LazyLock};
use std::thread;
use std::time::Duration;

use ksni::blocking::TrayMethods as _;
use ksni::menu::{CheckmarkItem, StandardItem};
use ksni::{Category, MenuItem, OfflineReason, Status, ToolTip};
use zbus::block_on;

use super::{Event, TrayAppearance};
use crate::system::icon::{Badge, icon};
use crate::system::{APP_ID, spawn_named};

/// Bus name of the tray's watcher service.
const WATCHER_NAME: &str = "org.kde.StatusNotifierWatcher";

/// Time within which the bus announces a new service to all clients.
const ANNOUNCE_DELAY: Duration = Duration::from_secs(1);

/// Panel icon sizes, at normal and double pixel density.
const SIDES: [usize; 4] = [16, 24, 32, 48];

/// The tray icon, removed when dropped.
pub struct Tray {
    looks: Sender<TrayAppearance>,
}

impl Tray {
    /// Starts the tray thread. `on_event` is called on another thread.
    pub fn start(look: TrayAppearance, on_event: impl Fn(Event) + Send + Sync + 'static) -> Self {
        let (looks, changes) = mpsc::channel();
        spawn_named("tray", move || run(look, &changes, Arc::new(on_event)));
        Self { looks }
    }

    /// Updates the icon's appearance.
    pub fn show(&self, look: TrayAppearance) {
        // If the thread has exited, there is no tray to update.
        let _ended = self.looks.send(look);
    }
}

type OnEvent = Arc<dyn Fn(Event) + Send + Sync>;

fn run(mut look: TrayAppearance, changes: &Receiver<TrayAppearance>, on_event: OnEvent) {
    let handle = loop {
        let item = Item { look, shown: Cell::new(None), on_event: Arc::clone(&on_event) };
        let handle = match item.assume_sni_available(true).spawn() {
            Ok(handle) => handle,
            Err(error) => {
                tracing::info!(%error, "this desktop has no tray");
                on_event(Event::Shown(false));
                return;
            }
        };
        // The library first checks for a tray and then waits for one, so it misses a tray that
        // appears in between. It learns of any other tray promptly.
        let is_missed = || {
            handle.update(|item| item.shown.get()) == Some(Some(false))
                && block_on(has_watcher()).unwrap_or(false)
        };
        let still_missed = || {
            thread::sleep(ANNOUNCE_DELAY);
            is_missed()
        };
        if !(is_missed() && still_missed()) {
            break handle;
        }
        match handle.update(|item| item.look.clone()) {
            Some(again) => look = again,
            None => return,
        }
        handle.shutdown().wait();
    };
    // The watcher was not reported offline, so the icon is visible.
    handle.update(|item| {
        if item.shown.get().is_none() {
            item.report_visibility(true);
        }
    });
    while let Ok(look) = changes.recv() {
        handle.update(|item| item.look = look);
    }
    handle.shutdown().wait();
}

/// True if a tray watcher is currently running.
async fn has_watcher() -> zbus::Result<bool> {
    let bus = zbus::Connection::session().await?;
    let (name, path) = ("org.freedesktop.DBus", "/org/freedesktop/DBus");
    let answer =
        bus.call_method(Some(name), path, Some(name), "NameHasOwner", &WATCHER_NAME).await?;
    answer.body().deserialize()
}

struct Item {
    look: TrayAppearance,
    /// The visibility that was last reported.
    shown: Cell<Option<bool>>,
    on_event: OnEvent,
}

impl Item {
    fn report_visibility(&self, shown: bool) {
        if self.shown.replace(Some(shown)) != Some(shown) {
            (self.on_event)(Event::Shown(shown));
        }
    }
}

impl ksni::Tray for Item {
    fn id(&self) -> String {
        APP_ID.into()
    }

    fn title(&self) -> String {
        self.look.name.clone()
    }

    fn tool_tip(&self) -> ToolTip {
        let (title, description) = (self.look.name.clone(), self.look.status.clone());
        ToolTip { title, description, ..ToolTip::default() }
    }

    fn category(&self) -> Category {
        Category::Communications
    }

    fn status(&self) -> Status {
        match self.look.badge {
            Badge::Plain => Status::Active,
            Badge::Unread => Status::NeedsAttention,
        }
    }

    fn icon_pixmap(&self) -> Vec<ksni::Icon> {
        pixmaps(self.look.badge)
    }

    fn attention_icon_pixmap(&self) -> Vec<ksni::Icon> {
        pixmaps(Badge::Unread)
    }

    fn activate(&mut self, _x: i32, _y: i32) {
        (self.on_event)(open_event());
    }

    fn menu(&self) -> Vec<MenuItem<Self>> {
        let entry = |words: &str, event: fn() -> Event| {
            let activate = Box::new(move |item: &mut Self| (item.on_event)(event()));
            StandardItem { label: label(words), activate, ..StandardItem::default() }.into()
        };
        let pause = CheckmarkItem {
            label: label(&self.look.pause),
            checked: self.look.paused,
            activate: Box::new(|item: &mut Self| (item.on_event)(Event::Pause)),
            ..CheckmarkItem::default()
        };
        vec![
            entry(&self.look.open, open_event),
            pause.into(),
            MenuItem::Separator,
            entry(&self.look.quit, || Event::Quit),
        ]
    }

    fn watcher_online(&self) {
        self.report_visibility(true);
    }

    fn watcher_offline(&self, _why: OfflineReason) -> bool {
        self.report_visibility(false);
        // The tray may come back.
        true
    }
}

/// Must be called from a click handler, where ksni provides the token.
fn open_event() -> Event {
    Event::Open(ksni::current_xdg_activation_token())
}

/// Escapes a menu label, in which a single underscore would mark an access key.
fn label(words: &str) -> String {
    words.replace('_', "__")
}

fn pixmaps(mark: Badge) -> Vec<ksni::Icon> {
    static PLAIN: LazyLock<Vec<ksni::Icon>> = LazyLock::new(|| paint(Badge::Plain));
    static UNREAD: LazyLock<Vec<ksni::Icon>> = LazyLock::new(|| paint(Badge::Unread));
    match mark {
        Badge::Plain => PLAIN.clone(),
        Badge::Unread => UNREAD.clone(),
    }
}

fn paint(mark: Badge) -> Vec<ksni::Icon> {
    let paint = |&side: &usize| {
        let mut data = icon(side, mark).rgba;
        // Trays expect ARGB order.
        data.as_chunks_mut::<4>().0.iter_mut().for_each(|dot| dot.rotate_right(1));
        let side = i32::try_from(side).unwrap_or_default();
        ksni::Icon { width: side, height: side, data }
    };
    SIDES.iter().map(paint).collect()
}

#[cfg(test)]
mod tests;
