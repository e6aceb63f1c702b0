//! The application and Window menus of macOS.
//!
//! They replace winit's menu, whose Quit ends the process before the node has stopped. There is no
//! Edit menu, because its standard items would take the shortcuts from egui's text fields.

use tray_icon::menu::accelerator::{Accelerator, CMD_OR_CTRL, Code};
use tray_icon::menu::{Menu, MenuItem, PredefinedMenuItem as Standard, Result, Submenu};

use crate::system::APP_NAME;

/// Installs the menus. They work for as long as the result is kept.
pub(super) fn install(quit_id: &str, quit_label: &str) -> Result<Menu> {
    let shortcut = Accelerator::new(CMD_OR_CTRL, Code::KeyQ);
    let application = Submenu::with_items(
        APP_NAME,
        true,
        &[
            &Standard::about(None, None),
            &Standard::separator(),
            &Standard::services(None),
            &Standard::separator(),
            &Standard::hide(None),
            &Standard::hide_others(None),
            &Standard::show_all(None),
            &Standard::separator(),
            &MenuItem::with_id(quit_id, quit_label, true, Some(shortcut)),
        ],
    )?;
    let window = Submenu::with_items(
        "Window",
        true,
        &[&Standard::minimize(None), &Standard::maximize(None), &Standard::close_window(None)],
    )?;
    let menu = Menu::with_items(&[&application, &window])?;
    menu.init_for_nsapp();
    Ok(menu)
}
