//! Camera capture, for scanning QR codes from paper and phones.
//!
//! Linux only: other platforms report no camera.

use std::fmt;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::Duration;

use tortalk_qr::{Gray, scan_frame};

use super::{Picture, spawn_named};

#[cfg(target_os = "linux")]
mod linux;
mod pixels;

/// Polling interval for newly connected cameras.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// A connected camera.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Device {
    /// The name given by the manufacturer.
    pub name: String,
    /// The device path.
    pub path: String,
}

/// An event from a running camera.
#[derive(Debug)]
pub enum Event {
    /// A preview frame, small enough to draw immediately.
    Frame(Picture),
    /// The texts of the QR codes in view.
    Codes(Vec<String>),
    /// Capture has ended.
    Ended(CameraError),
}

/// A camera error.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum CameraError {
    /// The camera was unplugged or never existed.
    #[error("the camera was disconnected")]
    Gone,
    /// Another process is using it.
    #[error("the camera is in use by another program")]
    Busy,
    /// The user lacks permission to use it.
    #[error("permission to use the camera was denied")]
    Denied,
    /// It delivers an unsupported format, or no frames.
    #[error("the camera's video format is not supported")]
    Unknown,
}

/// Lists the cameras. `then` is called on another thread, with an empty list if there are none.
pub fn list(then: impl FnOnce(Vec<Device>) + Send + 'static) {
    spawn_named("cameras", move || then(devices()));
}

/// Monitors camera availability until dropped.
pub struct CameraWatch {
    _until: mpsc::Sender<()>,
}

impl CameraWatch {
    /// Starts monitoring. `then` is called on another thread, immediately and whenever availability
    /// may have changed.
    pub fn start(then: impl Fn(bool) + Send + 'static) -> Self {
        Self::start_with(connected_devices, || !devices().is_empty(), then)
    }

    /// Polls only `connected_devices`, because identifying a camera requires opening it.
    fn start_with<Plugged: PartialEq>(
        connected_devices: impl Fn() -> Plugged + Send + 'static,
        is_there: impl Fn() -> bool + Send + 'static,
        then: impl Fn(bool) + Send + 'static,
    ) -> Self {
        let (until, over) = mpsc::channel::<()>();
        spawn_named("cameras", move || {
            let mut known = None;
            loop {
                let now = Some(connected_devices());
                if now != known {
                    then(is_there());
                    known = now;
                }
                if over.recv_timeout(POLL_INTERVAL) != Err(RecvTimeoutError::Timeout) {
                    return;
                }
            }
        });
        Self { _until: until }
    }
}

/// A running camera. Dropping it stops the capture after the current frame.
pub struct Camera {
    stopped: Arc<AtomicBool>,
}

impl Camera {
    /// Starts capturing. `on_event` is called on another thread.
    pub fn start(device: Device, on_event: impl Fn(Event) + Send + 'static) -> Self {
        let stopped = Arc::new(AtomicBool::new(false));
        let stop = Arc::clone(&stopped);
        spawn_named("camera", move || {
            let mut scanner = Scanner::default();
            let fault = capture(&device, |frame| {
                if stop.load(Ordering::Acquire) {
                    return CaptureControl::Stop;
                }
                scanner.scan(frame, &on_event);
                CaptureControl::Frame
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

/// Tells the capture loop to continue or stop.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum CaptureControl {
    Frame,
    Stop,
}

/// The pixel format of a frame.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(not(target_os = "linux"), expect(dead_code, reason = "only Linux has cameras"))]
enum Format {
    /// Each frame is a JPEG file.
    Jpeg,
    /// Two pixels in four bytes: Y, U, Y, V.
    Yuyv,
}

/// A raw camera frame.
struct Frame<'a> {
    format: Format,
    size: [usize; 2],
    bytes: &'a [u8],
}

impl fmt::Debug for Frame<'_> {
    /// Omits the image data.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?} of {:?}", self.format, self.size)
    }
}

#[cfg(target_os = "linux")]
use linux::{capture, connected_devices, devices};

#[cfg(not(target_os = "linux"))]
fn devices() -> Vec<Device> {
    Vec::new()
}

#[cfg(not(target_os = "linux"))]
const fn connected_devices() {}

#[cfg(not(target_os = "linux"))]
fn capture(
    _device: &Device,
    _take: impl FnMut(&Frame<'_>) -> CaptureControl,
) -> Result<(), CameraError> {
    Err(CameraError::Gone)
}

/// Scans successive frames for QR codes.
#[derive(Default)]
struct Scanner {
    frames: usize,
}

impl Scanner {
    fn scan(&mut self, frame: &Frame<'_>, on_event: impl Fn(Event)) {
        // Cameras occasionally deliver truncated frames.
        let Some(picture) = pixels::picture(frame) else { return };
        let codes = scan_frame(&Gray::of_rgba(picture.size, &picture.rgba), self.frames);
        self.frames = self.frames.wrapping_add(1);
        on_event(Event::Frame(pixels::preview(&picture)));
        if !codes.is_empty() {
            on_event(Event::Codes(codes));
        }
    }
}

#[cfg(test)]
mod tests;
