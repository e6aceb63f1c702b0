//! Pastes an image on X11 without asking the clipboard's owner for text first.
//!
//! egui requests text, and only if that fails an image, which must be a PNG. `xclip` answers every
//! request with its image, and above 1 MiB it then waits forever for the unwanted transfer to be
//! completed.

use std::cell::Cell;
use std::error::Error;
use std::sync::Arc;

use eframe::UserEvent;
use eframe::egui::{ColorImage, Event};
use tortalk_media::{INPUT_BYTES_MAX, Worker};
use winit::application::ApplicationHandler;
use winit::event::{DeviceEvent, DeviceId, KeyEvent, Modifiers, StartCause, WindowEvent};
use winit::event_loop::ActiveEventLoop;
use winit::keyboard::{Key, KeyCode, ModifiersState, NamedKey};
use winit::platform::x11::ActiveEventLoopExtX11 as _;
use winit::window::WindowId;

use super::selection::Selection;

/// In order of preference.
const IMAGE_FORMATS: [&str; 4] = ["image/png", "image/jpeg", "image/webp", "image/gif"];
const TEXT_FORMATS: [&str; 3] = ["UTF8_STRING", "text/plain", "STRING"];
/// A larger image is scaled down, which sending it would do anyway.
const PASTED_SIDE_MAX: u32 = 8192;

/// Passes all events on to `inner`, except the shortcut that pastes an image.
pub(super) struct ImagePaste<'a, H> {
    inner: H,
    modifiers: Modifiers,
    /// The event for the next frame.
    pasted: &'a Cell<Option<Event>>,
}

impl<'a, H> ImagePaste<'a, H> {
    pub(super) fn new(inner: H, pasted: &'a Cell<Option<Event>>) -> Self {
        Self { inner, modifiers: Modifiers::default(), pasted }
    }

    fn is_paste(&self, key: &KeyEvent) -> bool {
        let is_v = match &key.logical_key {
            Key::Character(text) if text.is_ascii() => text.eq_ignore_ascii_case("v"),
            // In other scripts, shortcuts go by the key's position.
            _ => key.physical_key == KeyCode::KeyV,
        };
        let is_shortcut = is_v && self.modifiers.state() == ModifiersState::CONTROL;
        key.state.is_pressed() && (is_shortcut || key.logical_key == NamedKey::Paste)
    }
}

impl<H: ApplicationHandler<UserEvent>> ApplicationHandler<UserEvent> for ImagePaste<'_, H> {
    fn window_event(&mut self, event_loop: &ActiveEventLoop, id: WindowId, mut event: WindowEvent) {
        match &event {
            WindowEvent::ModifiersChanged(modifiers) => self.modifiers = *modifiers,
            WindowEvent::KeyboardInput { event: key, is_synthetic: false, .. }
                if event_loop.is_x11()
                    && self.is_paste(key)
                    && let Some((clipboard, format)) = find_image() =>
            {
                let image = read_image(&clipboard, format);
                let warn = |error: &_| tracing::warn!("cannot paste an image: {error}");
                self.pasted.set(image.inspect_err(warn).ok());
                // This changes nothing, but causes a frame.
                event = WindowEvent::ModifiersChanged(self.modifiers);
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

fn read_image(clipboard: &Selection, format: &str) -> Result<Event, Box<dyn Error>> {
    let bytes = clipboard.read(format, INPUT_BYTES_MAX)?;
    let image = Worker::new().decode_picture(&bytes, PASTED_SIDE_MAX, PASTED_SIDE_MAX)?;
    let size = [image.width as usize, image.height as usize];
    Ok(Event::PasteImage(Arc::new(ColorImage::from_rgba_unmultiplied(size, &image.pixels))))
}

/// Returns the clipboard and its best image format, if it offers an image and no text.
fn find_image() -> Option<(Selection, &'static str)> {
    let clipboard = Selection::clipboard().ok()?;
    let offered = clipboard.formats().ok()?;
    let is_offered = |format: &&str| clipboard.atom(format).is_ok_and(|id| offered.contains(&id));
    let has_text = TEXT_FORMATS.iter().any(is_offered);
    let format = IMAGE_FORMATS.into_iter().find(is_offered).filter(|_| !has_text)?;
    Some((clipboard, format))
}
