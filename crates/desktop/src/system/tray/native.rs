//! The icon in the notification area of Windows or the menu bar of macOS. It lives on the main
//! thread, whose event loop delivers its events.

use std::cell::OnceCell;
use std::error::Error;
use std::sync::Arc;

use tray_icon::menu::{CheckMenuItem, Menu, MenuEvent, MenuItem, PredefinedMenuItem};
use tray_icon::{Icon, MouseButton, MouseButtonState, TrayIcon, TrayIconBuilder, TrayIconEvent};

use super::{Event, TrayAppearance};
use crate::system::icon::icon;

/// The icon's size in pixels. Both systems scale it down.
const SIDE: u32 = 64;
/// On macOS any click opens the menu.
const CLICK_OPENS_WINDOW: bool = cfg!(windows);

const OPEN: &str = "open";
const PAUSE: &str = "pause";
const QUIT: &str = "quit";

/// The tray icon, removed when dropped.
pub struct Tray {
    /// Holds `None` if there is no tray.
    icon: OnceCell<Option<TrayIcon>>,
    #[cfg(target_os = "macos")]
    app_menu: OnceCell<Option<Menu>>,
    on_event: Arc<dyn Fn(Event) + Send + Sync>,
}

impl Tray {
    /// Subscribes to the icon's events. It appears with the first [`Self::show`], because macOS
    /// needs a running event loop for it.
    pub fn start(_: TrayAppearance, on_event: impl Fn(Event) + Send + Sync + 'static) -> Self {
        let on_event = Arc::new(on_event);
        let (on_choice, on_click) = (Arc::clone(&on_event), Arc::clone(&on_event));
        MenuEvent::set_event_handler(Some(Arc::new(move |chosen: MenuEvent| {
            match chosen.id.as_ref() {
                OPEN => on_choice(Event::Open(None)),
                PAUSE => on_choice(Event::Pause),
                QUIT => on_choice(Event::Quit),
                _ => {}
            }
        })));
        TrayIconEvent::set_event_handler(Some(move |event| {
            if let TrayIconEvent::Click { button, button_state, .. } = event
                && (button, button_state) == (MouseButton::Left, MouseButtonState::Up)
                && CLICK_OPENS_WINDOW
            {
                on_click(Event::Open(None));
            }
        }));
        Self {
            icon: OnceCell::new(),
            #[cfg(target_os = "macos")]
            app_menu: OnceCell::new(),
            on_event,
        }
    }

    /// Updates the icon's appearance.
    pub fn show(&self, look: TrayAppearance) {
        #[cfg(target_os = "macos")]
        self.app_menu.get_or_init(|| super::app_menu::install(QUIT, &look.quit).ok());
        let tray = self.icon.get_or_init(|| {
            let builder = TrayIconBuilder::new();
            let built = builder.with_menu_on_left_click(!CLICK_OPENS_WINDOW).build();
            (self.on_event)(Event::Shown(built.is_ok()));
            built.inspect_err(|error| tracing::info!(%error, "this desktop has no tray")).ok()
        });
        if let Some(Err(error)) = tray.as_ref().map(|tray| update(tray, &look)) {
            tracing::warn!(%error, "could not update the tray icon");
        }
    }
}

fn update(tray: &TrayIcon, look: &TrayAppearance) -> Result<(), Box<dyn Error>> {
    // A single ampersand would mark an access key.
    let label = |words: &str| words.replace('&', "&&");
    let menu = Menu::with_items(&[
        &MenuItem::with_id(OPEN, label(&look.open), true, None),
        &CheckMenuItem::with_id(PAUSE, label(&look.pause), true, look.paused, None),
        &PredefinedMenuItem::separator(),
        &MenuItem::with_id(QUIT, label(&look.quit), true, None),
    ])?;
    tray.set_menu(Some(Box::new(menu)));
    tray.set_tooltip(Some(format!("{}\n{}", look.name, look.status).trim_end()))?;
    let picture = Icon::from_rgba(icon(SIDE as usize, look.badge).rgba, SIDE, SIDE)?;
    Ok(tray.set_icon(Some(picture))?)
}
