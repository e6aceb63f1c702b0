//! Direction-aware geometry. Start and end are left and right in English, and right and left in
//! Arabic. Views measure from the start of a rectangle and never refer to left or right.

use eframe::egui::{Align, Context, CornerRadius, Id, Layout, Pos2, Rect, Ui, Vec2, pos2, vec2};

/// The reading direction of the interface.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum LayoutDirection {
    /// The start is on the left.
    #[default]
    Ltr,
    /// The start is on the right.
    Rtl,
}

fn key() -> Id {
    Id::unique("tortalk side")
}

impl LayoutDirection {
    /// Returns the direction of this window.
    pub fn of(ui: &Ui) -> Self {
        ui.data(|data| data.get_temp(key())).unwrap_or_default()
    }

    /// Sets the direction for all windows. Call it when the language is chosen.
    pub fn set(self, ctx: &Context) {
        ctx.data_mut(|data| data.insert_temp(key(), self));
    }

    /// True if the start is on the right.
    pub fn is_rtl(self) -> bool {
        self == Self::Rtl
    }

    /// Converts a distance towards the end into an x offset.
    pub fn x(self, distance: f32) -> f32 {
        if self.is_rtl() { -distance } else { distance }
    }

    /// Returns a vector whose x points towards the end.
    pub fn v(self, x: f32, y: f32) -> Vec2 {
        vec2(self.x(x), y)
    }

    /// Returns the vertically centred point `inside` from the start.
    pub fn start(self, rect: Rect, inside: f32) -> Pos2 {
        pos2(
            if self.is_rtl() { rect.right() - inside } else { rect.left() + inside },
            rect.center().y,
        )
    }

    /// Returns the vertically centred point `inside` from the end.
    pub fn end(self, rect: Rect, inside: f32) -> Pos2 {
        pos2(
            if self.is_rtl() { rect.left() + inside } else { rect.right() - inside },
            rect.center().y,
        )
    }

    /// Returns the point `x` from the start and `y` from the top.
    pub fn at(self, rect: Rect, x: f32, y: f32) -> Pos2 {
        pos2(self.start(rect, x).x, rect.top() + y)
    }

    /// Returns the point `x` from the end and `y` from the top.
    pub fn at_end(self, rect: Rect, x: f32, y: f32) -> Pos2 {
        pos2(self.end(rect, x).x, rect.top() + y)
    }

    /// Splits a rectangle into its first `width` and the rest.
    pub fn split(self, rect: Rect, width: f32) -> (Rect, Rect) {
        let x = self.start(rect, width).x;
        let (left, right) = (rect.with_max_x(x), rect.with_min_x(x));
        if self.is_rtl() { (right, left) } else { (left, right) }
    }

    /// Returns the full-height slice of `rect` between two distances from the start.
    pub fn between(self, rect: Rect, from: f32, to: f32) -> Rect {
        let (a, b) = (self.start(rect, from).x, self.start(rect, to).x);
        Rect::from_x_y_ranges(a.min(b)..=a.max(b), rect.y_range())
    }

    /// Adapts corner radii given for left-to-right to this direction.
    pub fn corners(self, r: CornerRadius) -> CornerRadius {
        if self.is_rtl() { CornerRadius { nw: r.ne, ne: r.nw, sw: r.se, se: r.sw } } else { r }
    }

    /// Returns egui's alignment for the start edge.
    pub fn align(self) -> Align {
        if self.is_rtl() { Align::Max } else { Align::Min }
    }

    /// Returns a vertical, start-aligned layout. A nested `ui.horizontal` also begins at the start.
    pub fn column(self) -> Layout {
        Layout::top_down(self.align())
    }

    /// Returns a horizontal layout that runs from start to end.
    pub fn row(self) -> Layout {
        if self.is_rtl() {
            Layout::right_to_left(Align::Center)
        } else {
            Layout::left_to_right(Align::Center)
        }
    }
}
