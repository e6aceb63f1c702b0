//! The icon in the desktop's tray, where there is one.
//!
//! Some desktops have no tray, others bring it up some time after login. The icon
//! appears as soon as there is a place for it.

use std::cell::Cell;
use std::sync::mpsc::{self, Receiver, Sender};
use std::sync::{Arc, LazyLock};
use std::thread;
use std::time::Duration;

use ksni::blocking::TrayMethods as _;
use ksni::menu::{CheckmarkItem, StandardItem};
use ksni::{Category, MenuItem, OfflineReason, Status};
use zbus::block_on;

use super::icon::{Mark, icon};
use super::{APP_ID, APP_NAME, aside};

/// Who keeps the tray of a desktop.
const KEEPER: &str = "org.kde.StatusNotifierWatcher";

/// The bus has told everybody by then who came.
const NEWS_MAX: Duration = Duration::from_secs(1);

/// The sizes that panels have, without and with doubled dots.
const SIDES: [usize; 4] = [16, 24, 32, 48];

/// What the icon shows.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Look {
    /// Whether there is something to read.
    pub mark: Mark,
    /// Whether notifications are paused: a tick in the menu.
    pub paused: bool,
    /// The menu's words for [`Event::Open`].
    pub open: String,
    /// The menu's words for [`Event::Pause`].
    pub pause: String,
    /// The menu's words for [`Event::Quit`].
    pub quit: String,
}

/// What happened at the tray.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Event {
    /// The icon is there for people to see, or not (any more). Comes once soon
    /// after the start, and whenever it changes.
    Shown(bool),
    /// Somebody wants to see the window; with an activation token if the tray gave one.
    Open(Option<String>),
    /// Somebody wants notifications paused, or back.
    Pause,
    /// Somebody wants the program to end.
    Quit,
}

/// The icon, gone when this is dropped.
pub struct Tray {
    looks: Sender<Look>,
}

impl Tray {
    /// `on_event` is called on another thread.
    pub fn start(look: Look, on_event: impl Fn(Event) + Send + Sync + 'static) -> Self {
        let (looks, changes) = mpsc::channel();
        aside("tray", move || run(look, &changes, Arc::new(on_event)));
        Self { looks }
    }

    /// Changes what the icon shows.
    pub fn show(&self, look: Look) {
        // Without its thread there is no tray.
        let _ended = self.looks.send(look);
    }
}

type OnEvent = Arc<dyn Fn(Event) + Send + Sync>;

fn run(mut look: Look, changes: &Receiver<Look>, on_event: OnEvent) {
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
        // The library first looks for a tray and then waits for one to come: it
        // misses one that comes in between. What it has not missed it knows soon.
        let is_missed = || {
            handle.update(|item| item.shown.get()) == Some(Some(false))
                && block_on(is_there()).unwrap_or(false)
        };
        let still_missed = || {
            thread::sleep(NEWS_MAX);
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
    // Nothing was said against it.
    handle.update(|item| {
        if item.shown.get().is_none() {
            item.tell(true);
        }
    });
    while let Ok(look) = changes.recv() {
        handle.update(|item| item.look = look);
    }
    handle.shutdown().wait();
}

/// Whether somebody keeps a tray at this moment.
async fn is_there() -> zbus::Result<bool> {
    let bus = zbus::Connection::session().await?;
    let (name, path) = ("org.freedesktop.DBus", "/org/freedesktop/DBus");
    let answer = bus.call_method(Some(name), path, Some(name), "NameHasOwner", &KEEPER).await?;
    answer.body().deserialize()
}

struct Item {
    look: Look,
    /// What was told last.
    shown: Cell<Option<bool>>,
    on_event: OnEvent,
}

impl Item {
    fn tell(&self, shown: bool) {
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
        APP_NAME.into()
    }

    fn category(&self) -> Category {
        Category::Communications
    }

    fn status(&self) -> Status {
        match self.look.mark {
            Mark::Plain => Status::Active,
            Mark::Unread => Status::NeedsAttention,
        }
    }

    fn icon_pixmap(&self) -> Vec<ksni::Icon> {
        pixmaps(self.look.mark)
    }

    fn attention_icon_pixmap(&self) -> Vec<ksni::Icon> {
        pixmaps(Mark::Unread)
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
        self.tell(true);
    }

    fn watcher_offline(&self, _why: OfflineReason) -> bool {
        self.tell(false);
        // It may come back.
        true
    }
}

/// Must be called from a click handler, where ksni provides the token.
fn open_event() -> Event {
    Event::Open(ksni::current_xdg_activation_token())
}

/// Words in a menu, where one underscore would mark a key.
fn label(words: &str) -> String {
    words.replace('_', "__")
}

fn pixmaps(mark: Mark) -> Vec<ksni::Icon> {
    static PLAIN: LazyLock<Vec<ksni::Icon>> = LazyLock::new(|| paint(Mark::Plain));
    static UNREAD: LazyLock<Vec<ksni::Icon>> = LazyLock::new(|| paint(Mark::Unread));
    match mark {
        Mark::Plain => PLAIN.clone(),
        Mark::Unread => UNREAD.clone(),
    }
}

fn paint(mark: Mark) -> Vec<ksni::Icon> {
    let paint = |&side: &usize| {
        let mut data = icon(side, mark).rgba;
        // Trays want the opacity first.
        data.chunks_exact_mut(4).for_each(|dot| dot.rotate_right(1));
        let side = i32::try_from(side).unwrap_or_default();
        ksni::Icon { width: side, height: side, data }
    };
    SIDES.iter().map(paint).collect()
}

#[cfg(test)]
mod tests;
