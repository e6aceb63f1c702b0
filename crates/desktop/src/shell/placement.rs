//! Size and position of the window, in logical pixels of the system.

use eframe::egui::{Pos2, Rect, Vec2, ViewportBuilder, pos2, vec2};
use winit::dpi::{PhysicalPosition, PhysicalSize};
use winit::event_loop::ActiveEventLoop;
use winit::window::Window;

use crate::prefs::Prefs;

const DEFAULT_SIZE: Vec2 = vec2(1280.0, 860.0);
const MIN_SIZE: Vec2 = vec2(360.0, 480.0);
/// Room left for panels, docks and the title bar, since winit does not report the work area.
const RESERVED: Vec2 = vec2(80.0, 128.0);
/// An estimate: the title bar's height is unknown until the window exists.
const TITLE_BAR: Vec2 = vec2(0.0, 24.0);

/// The area of a monitor.
pub(super) type Monitor = Rect;

/// Returns the connected monitors, the primary one first.
pub(super) fn monitors(event_loop: &ActiveEventLoop) -> Vec<Monitor> {
    let all = event_loop.primary_monitor().into_iter().chain(event_loop.available_monitors());
    all.map(|monitor| {
        let scale = monitor.scale_factor();
        Rect::from_min_size(point(monitor.position(), scale), size(monitor.size(), scale))
    })
    .filter(Rect::is_positive)
    .collect()
}

/// The window's unmaximised geometry and its maximised state.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) struct Placement {
    /// The frame's top left corner; `None` leaves it to the window manager.
    position: Option<Pos2>,
    size: Vec2,
    maximized: bool,
}

impl Placement {
    /// Returns the stored placement, adjusted so that the window is on a connected monitor.
    pub(super) fn restore(prefs: &Prefs, monitors: &[Monitor]) -> Self {
        let stored = prefs.size.map(Vec2::from).filter(|size| size.is_finite());
        let mut size = stored.unwrap_or(DEFAULT_SIZE).max(MIN_SIZE);
        let home = prefs.place.map(Pos2::from).and_then(|position| {
            let center = position + size / 2.0;
            Some((position, monitors.iter().find(|monitor| monitor.contains(center))?))
        });
        if let Some(monitor) = home.map(|(_, monitor)| monitor).or_else(|| monitors.first()) {
            // A size that the user chose is kept as long as it fits at all.
            let room = monitor.size() - TITLE_BAR;
            if stored.is_none() || size.x > room.x || size.y > room.y {
                // On the smallest screens, leave room for a title bar above the estimate.
                let least = MIN_SIZE.min(room - TITLE_BAR);
                size = size.min(monitor.size() - RESERVED).max(least);
            }
        }
        let position = home.map(|(position, monitor)| {
            position.min(monitor.max - size - TITLE_BAR).max(monitor.min)
        });
        Self { position, size, maximized: prefs.maximized }
    }

    pub(super) fn apply(self, viewport: ViewportBuilder) -> ViewportBuilder {
        ViewportBuilder { position: self.position, ..viewport }
            .with_inner_size(self.size)
            .with_min_inner_size(MIN_SIZE.min(self.size))
            .with_maximized(self.maximized)
    }

    pub(super) const fn is_maximized(self) -> bool {
        self.maximized
    }

    /// Updates the placement as the user moves or resizes the window.
    pub(super) fn track(&mut self, window: &Window) {
        // Until it is shown, the window manager has not placed it.
        if window.is_visible() == Some(false) || window.is_minimized() == Some(true) {
            return;
        }
        self.maximized = window.is_maximized();
        // On X11, winit does not know of a full screen that the window manager has set.
        let fills_monitor =
            window.current_monitor().is_some_and(|on| on.size() == window.inner_size());
        if !self.maximized && window.fullscreen().is_none() && !fills_monitor {
            let scale = window.scale_factor();
            self.size = size(window.inner_size(), scale);
            // Wayland does not reveal positions.
            self.position = window.outer_position().ok().map(|position| point(position, scale));
        }
    }

    /// Returns `prefs` with this placement.
    pub(super) fn stored_in(self, prefs: &Prefs) -> Prefs {
        Prefs {
            size: Some(self.size.into()),
            place: self.position.map(Into::into),
            maximized: self.maximized,
            ..prefs.clone()
        }
    }
}

fn point(position: PhysicalPosition<i32>, scale: f64) -> Pos2 {
    let position = position.to_logical(scale);
    pos2(position.x, position.y)
}

fn size(size: PhysicalSize<u32>, scale: f64) -> Vec2 {
    let size = size.to_logical(scale);
    vec2(size.width, size.height)
}

#[cfg(test)]
mod tests {
    use super::*;

    const LAPTOP: Monitor = Rect { min: pos2(0.0, 0.0), max: pos2(1366.0, 768.0) };
    const EXTERNAL: Monitor = Rect { min: pos2(1366.0, 0.0), max: pos2(3926.0, 1440.0) };

    fn restore(place: [f32; 2], size: [f32; 2], monitors: &[Monitor]) -> (Option<Pos2>, Vec2) {
        let prefs = Prefs { place: Some(place), size: Some(size), ..Prefs::default() };
        let placement = Placement::restore(&prefs, monitors);
        (placement.position, placement.size)
    }

    #[test]
    fn a_window_returns_to_its_monitor_only_while_that_is_connected() {
        let (place, size) = ([1500.0, 100.0], [1600.0, 1200.0]);
        assert_eq!(restore(place, size, &[LAPTOP, EXTERNAL]), (Some(place.into()), size.into()));
        assert_eq!(restore(place, size, &[LAPTOP]), (None, LAPTOP.size() - RESERVED));
    }

    #[test]
    fn an_overhanging_window_is_moved_onto_the_monitor() {
        let size = [800.0, 600.0];
        assert_eq!(restore([900.0, -50.0], size, &[LAPTOP]), (Some(pos2(566.0, 0.0)), size.into()));
    }

    #[test]
    fn invalid_numbers_are_ignored() {
        let nan = [f32::NAN; 2];
        assert_eq!(restore(nan, nan, &[EXTERNAL]), (None, DEFAULT_SIZE));
        assert_eq!(restore([0.0, 0.0], [-5.0, 0.0], &[]), (None, MIN_SIZE));
    }
}
