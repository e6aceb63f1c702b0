//! Pastes an image on X11 without asking the clipboard's owner for text first.
//!
//! egui requests text, and an image only if that fails. `xclip` answers every request with its
//! image, and above 1 MiB it then waits forever for the unwanted transfer to be completed.

use std::cell::Cell;
use std::error::Error;
use std::sync::Arc;
use std::time::{Duration, Instant};

use eframe::UserEvent;
use eframe::egui::{ColorImage, Event};
use winit::application::ApplicationHandler;
use winit::event::{DeviceEvent, DeviceId, KeyEvent, Modifiers, StartCause, WindowEvent};
use winit::event_loop::ActiveEventLoop;
use winit::keyboard::{Key, KeyCode, ModifiersState, NamedKey};
use winit::platform::x11::ActiveEventLoopExtX11 as _;
use winit::window::WindowId;
use x11rb::connection::Connection as _;
use x11rb::protocol::xproto::{AtomEnum, ConnectionExt as _, CreateWindowAux, WindowClass};

/// The time for the clipboard's owner to list its formats. The window does not respond meanwhile.
const TARGETS_TIMEOUT: Duration = Duration::from_millis(500);
const TARGETS_MAX: u32 = 1024;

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
                    && offers_only_an_image().unwrap_or(false) =>
            {
                self.pasted.set(read_image());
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

fn read_image() -> Option<Event> {
    let image = arboard::Clipboard::new().and_then(|mut clipboard| clipboard.get_image());
    let image = image.inspect_err(|error| tracing::warn!("cannot paste an image: {error}")).ok()?;
    let image = ColorImage::from_rgba_unmultiplied([image.width, image.height], &image.bytes);
    Some(Event::PasteImage(Arc::new(image)))
}

/// Returns true if the clipboard's formats (ICCCM `TARGETS`) include PNG and no text.
fn offers_only_an_image() -> Result<bool, Box<dyn Error>> {
    let (x, screen) = x11rb::connect(None)?;
    let root = x.setup().roots.get(screen).ok_or("the screen does not exist")?.root;
    let atom = |name: &str| -> Result<u32, Box<dyn Error>> {
        Ok(x.intern_atom(false, name.as_bytes())?.reply()?.atom)
    };
    let (window, class, targets) = (x.generate_id()?, WindowClass::INPUT_ONLY, atom("TARGETS")?);
    x.create_window(0, window, root, 0, 0, 1, 1, 0, class, 0, &CreateWindowAux::new())?;
    x.convert_selection(window, atom("CLIPBOARD")?, targets, targets, x11rb::CURRENT_TIME)?;
    x.flush()?;
    let deadline = Instant::now() + TARGETS_TIMEOUT;
    while !matches!(x.poll_for_event()?, Some(x11rb::protocol::Event::SelectionNotify(_))) {
        if Instant::now() >= deadline {
            return Ok(false);
        }
        std::thread::sleep(Duration::from_millis(1));
    }
    let reply = x.get_property(true, window, targets, AtomEnum::ATOM, 0, TARGETS_MAX)?.reply()?;
    let offered: Vec<u32> = reply.value32().into_iter().flatten().collect();
    let texts = [atom("UTF8_STRING")?, atom("text/plain")?, AtomEnum::STRING.into()];
    Ok(offered.contains(&atom("image/png")?) && !texts.iter().any(|text| offered.contains(text)))
}
