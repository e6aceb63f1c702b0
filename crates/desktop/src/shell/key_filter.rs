//! Intercepts keys before egui sees them: the shortcut that pastes, a character on the position of
//! a command key, and an Enter that has closed another window. Its auto-repeat would send the draft
//! or the files just chosen.

use eframe::UserEvent;
use winit::application::ApplicationHandler;
use winit::event::{DeviceEvent, DeviceId, KeyEvent, Modifiers, StartCause, WindowEvent};
use winit::event_loop::ActiveEventLoop;
use winit::keyboard::{Key, KeyCode, ModifiersState, NamedKey, NativeKeyCode, PhysicalKey};
use winit::platform::x11::ActiveEventLoopExtX11 as _;
use winit::window::WindowId;

use super::paste::{self, PasteQueue};

/// The keys that edit or navigate without a modifier.
const COMMAND_KEYS: [KeyCode; 16] = [
    KeyCode::ArrowDown,
    KeyCode::ArrowLeft,
    KeyCode::ArrowRight,
    KeyCode::ArrowUp,
    KeyCode::Backspace,
    KeyCode::Delete,
    KeyCode::End,
    KeyCode::Enter,
    KeyCode::Escape,
    KeyCode::Home,
    KeyCode::Insert,
    KeyCode::NumpadEnter,
    KeyCode::PageDown,
    KeyCode::PageUp,
    KeyCode::Space,
    KeyCode::Tab,
];

/// Passes all other events on to `inner`.
pub(super) struct KeyFilter<'a, H> {
    inner: H,
    modifiers: Modifiers,
    /// True while Enter is held from before the window got the focus.
    is_enter_stale: bool,
    pasted: &'a PasteQueue,
}

impl<'a, H> KeyFilter<'a, H> {
    pub(super) fn new(inner: H, pasted: &'a PasteQueue) -> Self {
        Self { inner, modifiers: Modifiers::default(), is_enter_stale: false, pasted }
    }

    fn is_paste(&self, key: &KeyEvent) -> bool {
        let is_v = match &key.logical_key {
            Key::Character(text) if text.is_ascii() => text.eq_ignore_ascii_case("v"),
            // In other scripts, shortcuts go by the key's position.
            _ => key.physical_key == KeyCode::KeyV,
        };
        let is_shortcut = match self.modifiers.state() {
            ModifiersState::CONTROL => is_v,
            ModifiersState::SHIFT => key.logical_key == NamedKey::Insert,
            // "Paste as plain text" in other apps.
            held => is_v && held == ModifiersState::CONTROL | ModifiersState::SHIFT,
        };
        key.state.is_pressed() && (is_shortcut || key.logical_key == NamedKey::Paste)
    }
}

/// True if a character comes from the position of a command key, as with a virtual keyboard. egui
/// would go by the position for any character that is not in its list of keys.
fn is_misplaced_character(key: &KeyEvent) -> bool {
    matches!(key.logical_key, Key::Character(_) | Key::Dead(_) | Key::Unidentified(_))
        && COMMAND_KEYS.iter().any(|code| key.physical_key == *code)
}

impl<H: ApplicationHandler<UserEvent>> ApplicationHandler<UserEvent> for KeyFilter<'_, H> {
    fn window_event(&mut self, event_loop: &ActiveEventLoop, id: WindowId, mut event: WindowEvent) {
        // Another key ends the auto-repeat, so the next Enter is meant for this window.
        if let WindowEvent::KeyboardInput { event: key, is_synthetic: false, .. } = &event {
            self.is_enter_stale &= key.logical_key == NamedKey::Enter || !key.state.is_pressed();
        }
        match &mut event {
            WindowEvent::ModifiersChanged(modifiers) => self.modifiers = *modifiers,
            // X11 reports the keys that are down when the focus changes as synthetic events.
            WindowEvent::KeyboardInput { event: key, is_synthetic, .. }
                if key.logical_key == NamedKey::Enter =>
            {
                self.is_enter_stale =
                    key.state.is_pressed() && (self.is_enter_stale || *is_synthetic);
                if self.is_enter_stale {
                    return;
                }
            }
            WindowEvent::KeyboardInput { event: key, is_synthetic: false, .. }
                if self.is_paste(key) =>
            {
                let placeholder =
                    paste::read(event_loop.is_x11()).map_or(NamedKey::Paste, |paste| {
                        self.pasted.push(paste);
                        NamedKey::F35
                    });
                (key.logical_key, key.text) = (placeholder.into(), None);
            }
            WindowEvent::KeyboardInput { event: key, .. } if is_misplaced_character(key) => {
                key.physical_key = PhysicalKey::Unidentified(NativeKeyCode::Unidentified);
            }
            _ => {}
        }
        self.inner.window_event(event_loop, id, event);
    }

    fn new_events(&mut self, event_loop: &ActiveEventLoop, cause: StartCause) {
        self.inner.new_events(event_loop, cause);
    }

    fn resumed(&mut self, event_loop: &ActiveEventLoop) {
        self.inner.resumed(event_loop);
    }

    fn user_event(&mut self, event_loop: &ActiveEventLoop, event: UserEvent) {
        self.inner.user_event(event_loop, event);
    }

    fn device_event(&mut self, event_loop: &ActiveEventLoop, id: DeviceId, event: DeviceEvent) {
        self.inner.device_event(event_loop, id, event);
    }

    fn about_to_wait(&mut self, event_loop: &ActiveEventLoop) {
        self.inner.about_to_wait(event_loop);
    }

    fn suspended(&mut self, event_loop: &ActiveEventLoop) {
        self.inner.suspended(event_loop);
    }

    fn exiting(&mut self, event_loop: &ActiveEventLoop) {
        self.inner.exiting(event_loop);
    }

    fn memory_warning(&mut self, event_loop: &ActiveEventLoop) {
        self.inner.memory_warning(event_loop);
    }
}
