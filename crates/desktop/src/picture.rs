//! Decoded pictures, and a handle for passing bulky private data between threads.

use std::fmt;
use std::ops::Deref;
use std::sync::Arc;
use std::time::Duration;

/// One picture's pixels, with premultiplied alpha.
pub use eframe::egui::ColorImage as Pixels;

/// A shared value that is compared by identity and left out of debug output.
pub struct Shared<T>(pub Arc<T>);

impl<T> Shared<T> {
    /// Wraps a value.
    pub fn new(value: T) -> Self {
        Self(Arc::new(value))
    }
}

impl<T> Clone for Shared<T> {
    fn clone(&self) -> Self {
        Self(Arc::clone(&self.0))
    }
}

impl<T> Deref for Shared<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T> PartialEq for Shared<T> {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
    }
}

impl<T> fmt::Debug for Shared<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Shared")
    }
}

/// A still picture, or the frames of an animation with their durations.
#[derive(Debug, Clone, PartialEq)]
pub struct Frames(pub Vec<(Shared<Pixels>, Duration)>);

impl Frames {
    /// Wraps a still picture.
    pub fn still(pixels: Pixels) -> Self {
        Self(vec![(Shared::new(pixels), Duration::ZERO)])
    }

    /// Returns the memory that the pixels take.
    pub fn bytes(&self) -> usize {
        self.0.iter().map(|(frame, _)| frame.as_raw().len()).sum()
    }

    /// Returns the frame to show after `elapsed` and, for an animation, the time until the next.
    pub fn at(&self, elapsed: Duration) -> Option<(&Shared<Pixels>, Option<Duration>)> {
        let total: Duration = self.0.iter().map(|(_, delay)| *delay).sum();
        if self.0.len() < 2 || total.is_zero() {
            return self.0.first().map(|(frame, _)| (frame, None));
        }
        let position = Duration::from_secs_f64(elapsed.as_secs_f64() % total.as_secs_f64());
        let mut end = Duration::ZERO;
        let current = self.0.iter().find(|(_, delay)| {
            end += *delay;
            position < end
        });
        current
            .or_else(|| self.0.last())
            .map(|(frame, _)| (frame, Some(end.saturating_sub(position))))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_animation_loops_and_a_still_picture_needs_no_repaint() {
        let ms = Duration::from_millis;
        let frame = |delay| (Shared::new(Pixels::default()), ms(delay));
        let frames = Frames(vec![frame(250), frame(750)]);
        for (elapsed, index, left) in [(0, 0, 250), (250, 1, 750), (500, 1, 500), (2125, 0, 125)] {
            assert_eq!(frames.at(ms(elapsed)), Some((&frames.0[index].0, Some(ms(left)))));
        }
        assert_eq!(Frames::still(Pixels::default()).at(ms(10)).map(|(_, next)| next), Some(None));
    }
}
