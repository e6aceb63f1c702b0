//! Reads the X11 clipboard in any format (ICCCM, section 2). arboard reads only text and PNG.

use std::error::Error;
use std::time::{Duration, Instant};

use x11rb::connection::Connection as _;
use x11rb::protocol::Event;
use x11rb::protocol::xproto::{
    Atom, AtomEnum, ConnectionExt as _, CreateWindowAux, EventMask, GetPropertyReply, Property,
    Window, WindowClass,
};
use x11rb::rust_connection::RustConnection;

/// The time for the clipboard's owner to list its formats, or on Wayland to deliver its text. The
/// window does not respond meanwhile.
pub(crate) const ANSWER_TIMEOUT: Duration = Duration::from_secs(3);
/// The time for the owner to deliver an image or a list of files.
pub(super) const CONTENT_TIMEOUT: Duration = Duration::from_secs(10);
const TARGETS_BYTES_MAX: usize = 4096;
/// In order of preference.
pub(super) const IMAGE_FORMATS: [&str; 4] = ["image/png", "image/jpeg", "image/webp", "image/gif"];

type Outcome<T> = Result<T, Box<dyn Error>>;

/// The error of a request that has timed out.
#[derive(Debug, thiserror::Error)]
#[error("the clipboard's owner does not answer")]
pub(crate) struct NoAnswer;

/// A connection with a hidden window, in whose properties the owner puts its answers.
pub(crate) struct Selection {
    x: RustConnection,
    window: Window,
}

impl Selection {
    pub(crate) fn clipboard() -> Outcome<Self> {
        let (x, screen) = x11rb::connect(None)?;
        let root = x.setup().roots.get(screen).ok_or("the screen does not exist")?.root;
        let options = CreateWindowAux::new().event_mask(EventMask::PROPERTY_CHANGE);
        let window = x.generate_id()?;
        x.create_window(0, window, root, 0, 0, 1, 1, 0, WindowClass::INPUT_ONLY, 0, &options)?;
        Ok(Self { x, window })
    }

    pub(crate) fn atom(&self, name: &str) -> Outcome<Atom> {
        Ok(self.x.intern_atom(false, name.as_bytes())?.reply()?.atom)
    }

    /// True if no program owns the clipboard.
    pub(crate) fn is_empty(&self) -> Outcome<bool> {
        Ok(self.x.get_selection_owner(self.atom("CLIPBOARD")?)?.reply()?.owner == x11rb::NONE)
    }

    /// Returns the formats that the owner offers.
    pub(crate) fn formats(&self) -> Outcome<Vec<Atom>> {
        let targets = self.atom("TARGETS")?;
        self.request(targets, Instant::now() + ANSWER_TIMEOUT)?;
        let reply = self.take(targets, TARGETS_BYTES_MAX)?;
        Ok(reply.value32().into_iter().flatten().collect())
    }

    /// Returns the preferred image format among the `offered` ones.
    pub(crate) fn image_format(&self, offered: &[Atom]) -> Option<&'static str> {
        let is_offered = |format: &&str| self.atom(format).is_ok_and(|id| offered.contains(&id));
        IMAGE_FORMATS.into_iter().find(is_offered)
    }

    /// Returns the content in one format, or an error if it is larger than `limit`.
    pub(crate) fn read(&self, format: &str, limit: usize) -> Outcome<Vec<u8>> {
        let (format, deadline) = (self.atom(format)?, Instant::now() + CONTENT_TIMEOUT);
        self.request(format, deadline)?;
        let reply = self.take(format, limit)?;
        if reply.type_ != self.atom("INCR")? {
            return Ok(reply.value);
        }
        // Each deletion of the property asks for the next chunk. An empty one ends the transfer.
        let mut content = Vec::new();
        loop {
            self.wait_for(deadline, |event| {
                matches!(event, Event::PropertyNotify(change)
                    if change.atom == format && change.state == Property::NEW_VALUE)
            })?;
            let chunk = self.take(format, limit - content.len())?.value;
            if chunk.is_empty() {
                return Ok(content);
            }
            content.extend(chunk);
        }
    }

    /// Asks the owner to put its content into the property that has the format's name.
    fn request(&self, format: Atom, deadline: Instant) -> Outcome<()> {
        let clipboard = self.atom("CLIPBOARD")?;
        self.x.convert_selection(self.window, clipboard, format, format, x11rb::CURRENT_TIME)?;
        self.x.flush()?;
        self.wait_for(deadline, |event| matches!(event, Event::SelectionNotify(_)))
    }

    /// Reads and deletes a property.
    fn take(&self, property: Atom, limit: usize) -> Outcome<GetPropertyReply> {
        let words = u32::try_from(limit / 4)?;
        let reply = self.x.get_property(true, self.window, property, AtomEnum::ANY, 0, words)?;
        let reply = reply.reply()?;
        if reply.bytes_after > 0 { Err("the content is too large".into()) } else { Ok(reply) }
    }

    fn wait_for(&self, deadline: Instant, is_wanted: impl Fn(&Event) -> bool) -> Outcome<()> {
        while Instant::now() < deadline {
            match self.x.poll_for_event()? {
                Some(event) if is_wanted(&event) => return Ok(()),
                Some(_) => {}
                None => std::thread::sleep(Duration::from_millis(1)),
            }
        }
        Err(NoAnswer.into())
    }
}
