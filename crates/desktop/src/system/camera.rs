//! Pictures of a camera, for reading QR codes from paper and phones.
//!
//! Linux alone: elsewhere there is no camera.

use std::fmt;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::Duration;

use tortalk_qr::{Gray, at_a_glance};

use super::{Picture, aside};

#[cfg(target_os = "linux")]
mod linux;
mod pixels;

/// Between two looks whether one was plugged in.
const LOOK_EVERY: Duration = Duration::from_secs(1);

/// A camera that is plugged in.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Device {
    /// What its maker calls it.
    pub name: String,
    /// Where the system has it.
    pub path: String,
}

/// What comes from a camera.
#[derive(Debug)]
pub enum Event {
    /// What it sees now, small enough to be drawn at once.
    Frame(Picture),
    /// The texts of the QR codes that it sees.
    Codes(Vec<String>),
    /// Nothing more comes.
    Ended(Fault),
}

/// Why a camera gives no pictures.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum Fault {
    /// It was unplugged, or there never was one.
    #[error("the camera was disconnected")]
    Gone,
    /// Another program has it.
    #[error("the camera is in use by another program")]
    Busy,
    /// The system keeps it from this user.
    #[error("permission to use the camera was denied")]
    Denied,
    /// It gives pictures of a kind that is not known here, or none.
    #[error("the camera's video format is not supported")]
    Unknown,
}

/// Looks for cameras. `then` is called on another thread, and without any where
/// there is none.
pub fn list(then: impl FnOnce(Vec<Device>) + Send + 'static) {
    aside("cameras", move || then(devices()));
}

/// Knows whether there is a camera, until it is dropped.
pub struct Watch {
    _until: mpsc::Sender<()>,
}

impl Watch {
    /// `then` is called on another thread, at once and whenever that may have changed.
    pub fn start(then: impl Fn(bool) + Send + 'static) -> Self {
        Self::of(plugged, || !devices().is_empty(), then)
    }

    /// Only what is plugged in is looked at all the time: cameras are opened to be known.
    fn of<Plugged: PartialEq>(
        plugged: impl Fn() -> Plugged + Send + 'static,
        is_there: impl Fn() -> bool + Send + 'static,
        then: impl Fn(bool) + Send + 'static,
    ) -> Self {
        let (until, over) = mpsc::channel::<()>();
        aside("cameras", move || {
            let mut known = None;
            loop {
                let now = Some(plugged());
                if now != known {
                    then(is_there());
                    known = now;
                }
                if over.recv_timeout(LOOK_EVERY) != Err(RecvTimeoutError::Timeout) {
                    return;
                }
            }
        });
        Self { _until: until }
    }
}

/// A camera at work. It stops when this is dropped, with the frame that it is
/// taking.
pub struct Camera {
    stopped: Arc<AtomicBool>,
}

impl Camera {
    /// `on_event` is called on another thread.
    pub fn start(device: Device, on_event: impl Fn(Event) + Send + 'static) -> Self {
        let stopped = Arc::new(AtomicBool::new(false));
        let stop = Arc::clone(&stopped);
        aside("camera", move || {
            let mut scanner = Scanner::default();
            let fault = capture(&device, |frame| {
                if stop.load(Ordering::Acquire) {
                    return Next::Stop;
                }
                scanner.take(frame, &on_event);
                Next::Frame
            });
            if let Err(fault) = fault
                && !stop.load(Ordering::Acquire)
            {
                on_event(Event::Ended(fault));
            }
        });
        Self { stopped }
    }
}

impl Drop for Camera {
    fn drop(&mut self) {
        self.stopped.store(true, Ordering::Release);
    }
}

/// Whether a camera goes on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Next {
    Frame,
    Stop,
}

/// How a camera writes pictures down.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Format {
    /// Each frame is a JPEG file.
    Jpeg,
    /// Two dots in four bytes: brightness, blue, brightness, red.
    Yuyv,
}

/// One picture as it came.
struct Frame<'a> {
    format: Format,
    size: [usize; 2],
    bytes: &'a [u8],
}

impl fmt::Debug for Frame<'_> {
    /// Leaves the picture out.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?} of {:?}", self.format, self.size)
    }
}

#[cfg(target_os = "linux")]
use linux::{capture, devices, plugged};

#[cfg(not(target_os = "linux"))]
fn devices() -> Vec<Device> {
    Vec::new()
}

#[cfg(not(target_os = "linux"))]
const fn plugged() {}

#[cfg(not(target_os = "linux"))]
fn capture(_device: &Device, _take: impl FnMut(&Frame<'_>) -> Next) -> Result<(), Fault> {
    Err(Fault::Gone)
}

/// Looks at one frame after the other.
#[derive(Default)]
struct Scanner {
    frames: usize,
}

impl Scanner {
    fn take(&mut self, frame: &Frame<'_>, on_event: impl Fn(Event)) {
        // Cameras break off frames now and then.
        let Some(picture) = pixels::picture(frame) else { return };
        let codes = at_a_glance(&Gray::of_rgba(picture.size, &picture.rgba), self.frames);
        self.frames = self.frames.wrapping_add(1);
        on_event(Event::Frame(pixels::preview(&picture)));
        if !codes.is_empty() {
            on_event(Event::Codes(codes));
        }
    }
}

#[cfg(test)]
mod tests;
