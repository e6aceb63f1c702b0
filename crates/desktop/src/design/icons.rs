//! Icons. General ones come from Lucide. Delivery state icons are custom-drawn on a 16 px grid,
//! because they are central to the product and must be clear without a legend.

mod lucide;

use std::{f32::consts::TAU, sync::Arc};

use eframe::egui::{
    Align2, Color32, FontFamily, FontId, Galley, Painter, Pos2, Shape, Stroke, Ui,
    epaint::TextShape, pos2, vec2,
};

use super::{direction::LayoutDirection, fonts, theme::Tokens};
pub use lucide::Icon;

impl Icon {
    /// True if the icon is directional and so is mirrored in right-to-left layouts.
    fn is_directional(self) -> bool {
        matches!(
            self,
            Self::ArrowBack
                | Self::ArrowForward
                | Self::ChevronBack
                | Self::ChevronForward
                | Self::ExternalLink
                | Self::Forward
                | Self::List
                | Self::LogOut
                | Self::Megaphone
                | Self::MessageSquareText
                | Self::Reply
                | Self::Send
                | Self::Undo
                | Self::Volume
                | Self::VolumeX
        )
    }
}

/// Paints an icon into a square of `size` around `center`.
pub fn icon(ui: &Ui, center: Pos2, size: f32, icon: Icon, color: Color32) {
    ui.painter().add(shape(ui, center, size, icon, color));
}

/// Paints a handset that lies on its cradle, which the font lacks.
pub fn hang_up_icon(ui: &Ui, center: Pos2, size: f32, color: Color32) {
    let handset = shape(ui, center + vec2(0.0, size / 8.0), size, Icon::Phone, color);
    ui.painter().add(handset.with_angle_and_anchor(TAU * 0.375, Align2::CENTER_CENTER));
}

fn shape(ui: &Ui, center: Pos2, size: f32, icon: Icon, color: Color32) -> TextShape {
    let font = FontId::new(size, FontFamily::Name(fonts::ICONS.into()));
    let glyph = char::from_u32(icon as u32).unwrap_or_default().to_string();
    let mut galley = ui.painter().layout_no_wrap(glyph, font, Color32::PLACEHOLDER);
    if icon.is_directional() && LayoutDirection::of(ui).is_rtl() {
        galley = mirrored(galley);
    }
    // The font's line box is taller than its square: centre the square, not the line.
    let min = center - galley.size() / 2.0;
    TextShape::new(min, galley, color)
}

fn mirrored(mut galley: Arc<Galley>) -> Arc<Galley> {
    let width = galley.size().x;
    for row in &mut Arc::make_mut(&mut galley).rows {
        for vertex in &mut Arc::make_mut(&mut row.row).visuals.mesh.vertices {
            vertex.pos.x = width - vertex.pos.x;
        }
    }
    galley
}

/// Delivery state of an outgoing message. Shown only when backed by evidence.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DeliveryIcon {
    /// A clock: no peer or relay has the message yet.
    Waiting,
    /// One tick: the recipient's device took it and has not confirmed it yet.
    Sent,
    /// A walking person: a mutual contact is carrying it.
    WithCarrier,
    /// A cloud: a relay has signed that it stores it.
    AtRelay,
    /// Two ticks: it is on the recipient's device.
    Delivered,
    /// Two bolder ticks in the accent colour: it was read.
    Read,
    /// A ring with "!": it will not be delivered without user action.
    Failed,
}

impl DeliveryIcon {
    /// Returns the icon's colour in a bubble or list.
    pub fn color(self, t: &Tokens) -> Color32 {
        match self {
            Self::Read => t.accent,
            Self::Failed => t.bad,
            _ => t.soft,
        }
    }
}

/// Paints a delivery state icon. `size` is the side of its square: 16 in bubbles and lists.
pub fn delivery_icon(ui: &Ui, center: Pos2, size: f32, state: DeliveryIcon, color: Color32) {
    let p = ui.painter();
    let k = size / 16.0;
    // The walking figure faces the reading direction.
    let towards =
        if state == DeliveryIcon::WithCarrier { LayoutDirection::of(ui).x(1.0) } else { 1.0 };
    let at = |x: f32, y: f32| center + vec2((x - 8.0) * towards, y - 8.0) * k;
    let line = |w: f32, points: &[(f32, f32)]| {
        rounded_line(p, w * k, color, points.iter().map(|&(x, y)| at(x, y)).collect())
    };
    let arc = |w: f32, (x, y): (f32, f32), r: f32, from: f32, to: f32| {
        let n = 24;
        let points = (0..=n).map(|i| {
            let a = (from + (to - from) * i as f32 / n as f32) * TAU / 360.0;
            at(x + r * a.cos(), y + r * a.sin())
        });
        rounded_line(p, w * k, color, points.collect());
    };
    match state {
        // A clock.
        DeliveryIcon::Waiting => {
            p.circle_stroke(center, 6.0 * k, Stroke::new(1.4 * k, color));
            line(1.4, &[(8.0, 4.6), (8.0, 8.2), (10.4, 9.6)]);
        }
        // A walking person.
        DeliveryIcon::WithCarrier => {
            p.circle_stroke(at(5.0, 5.0), 2.4 * k, Stroke::new(1.4 * k, color));
            arc(1.4, (5.0, 13.4), 4.1, 188.0, 352.0);
            line(1.4, &[(10.6, 7.4), (15.0, 7.4)]);
            line(1.4, &[(12.9, 5.2), (15.1, 7.4), (12.9, 9.6)]);
        }
        // A cloud: in transit, not yet with the recipient.
        DeliveryIcon::AtRelay => {
            arc(1.4, (6.1, 8.2), 4.5, 90.0, 342.0);
            arc(1.4, (11.6, 9.8), 2.9, -90.0, 90.0);
            line(1.4, &[(6.1, 12.7), (11.6, 12.7)]);
            line(1.4, &[(10.4, 6.9), (11.6, 6.9)]);
        }
        DeliveryIcon::Sent => line(1.5, &[(3.0, 8.6), (6.2, 11.8), (13.1, 4.4)]),
        // The conventional two ticks.
        DeliveryIcon::Delivered | DeliveryIcon::Read => {
            let w = if state == DeliveryIcon::Read { 1.8 } else { 1.5 };
            line(w, &[(0.8, 8.6), (4.0, 11.8), (10.9, 4.4)]);
            line(w, &[(8.0, 11.3), (8.5, 11.8), (15.4, 4.4)]);
        }
        DeliveryIcon::Failed => {
            p.circle_stroke(center, 6.0 * k, Stroke::new(1.4 * k, color));
            line(1.6, &[(8.0, 4.9), (8.0, 8.6)]);
            p.circle_filled(at(8.0, 11.0), 0.95 * k, color);
        }
    }
}

/// Paints a polyline with round caps and joins, which epaint's strokes lack.
fn rounded_line(p: &Painter, width: f32, color: Color32, points: Vec<Pos2>) {
    let n = points.len();
    for (i, &point) in points.iter().enumerate() {
        if i == 0 || i + 1 == n || n < 8 {
            p.circle_filled(point, width / 2.0, color);
        }
    }
    p.line(points, Stroke::new(width, color));
}

/// Paints the logo: two overlapping bubbles, with the overlap in the accent colour.
pub fn logo(ui: &Ui, center: Pos2, size: f32, color: Color32, light: Color32) {
    let p = ui.painter();
    let r = size * 0.31;
    let d = size * 0.17;
    p.circle_filled(pos2(center.x - d, center.y), r, light);
    p.circle_filled(pos2(center.x + d, center.y), r, light);
    // The overlap of the two discs is convex, so it can be filled.
    let half = (d / r).acos();
    let side = |sign: f32| {
        (0..=20).map(move |i| {
            let a = half * (i as f32 / 10.0 - 1.0);
            center + vec2(sign * (r * a.cos() - d), sign * r * a.sin())
        })
    };
    p.add(Shape::convex_polygon(side(1.0).chain(side(-1.0)).collect(), color, Stroke::NONE));
}
