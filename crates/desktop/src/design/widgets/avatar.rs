//! Avatars.

use eframe::egui::{Color32, FontId, Id, Pos2, Rect, Shape, Stroke, Ui, vec2};
use tortalk_node::control::protocol::NOTE_TO_SELF_IDENTITY;
use unicode_segmentation::UnicodeSegmentation as _;

use crate::design::{
    direction::LayoutDirection,
    icons::{Icon, icon},
    text::bidi::{self, RtlAlign},
    textures,
    theme::{self, Typography},
};
use crate::picture::Frames;

/// The inputs of an avatar.
#[derive(Clone, Copy, Default, PartialEq, Debug)]
pub struct AvatarSeed<'a> {
    /// Bytes that identify the user, the same on every device.
    pub key: &'a [u8],
    /// The local display name.
    pub name: &'a str,
    /// The hue that the engine has given the chat. Without one, the key chooses it.
    pub hue: Option<u16>,
    /// The picture, which replaces the colours and the initial.
    pub picture: Option<&'a Frames>,
}

/// Paints an avatar: its picture, or an initial on two colours whose boundary derives from the key.
pub fn avatar(ui: &Ui, center: Pos2, size: f32, who: &AvatarSeed<'_>) {
    // No contact can imitate this one by choosing a name.
    if who.key == NOTE_TO_SELF_IDENTITY.as_bytes() {
        let t = theme::of(ui);
        ui.painter().circle_filled(center, size / 2.0, t.accent_fill);
        return icon(ui, center, (size / 2.0).round(), Icon::NotebookPen, t.on_accent);
    }
    if let Some(picture) = who.picture {
        let (id, rect) =
            (Id::unique(("avatar", who.key)), Rect::from_center_size(center, vec2(size, size)));
        return textures::cover(ui, id, picture, rect, (size / 2.0) as u8);
    }
    let (one, two, turn) = colors(who.key, who.hue);
    let r = size / 2.0;
    let p = ui.painter();
    p.circle_filled(center, r, one);
    // A segment of the disc is convex, so it can be filled without clipping.
    let half = 1.18;
    let points = (0..=32).map(|i| {
        let angle = turn + half * (i as f32 / 16.0 - 1.0);
        center + r * vec2(angle.cos(), angle.sin())
    });
    p.add(Shape::convex_polygon(points.collect(), two, Stroke::NONE));

    let mut job = Typography::Strong.job(&initial(who.name), Color32::WHITE, f32::INFINITY, 1);
    for section in &mut job.sections {
        let format = &mut section.format;
        format.font_id = FontId::new((size * 0.42).round(), Typography::Strong.font().family);
        format.line_height = None;
    }
    let letter = bidi::layout(ui, job, RtlAlign::Fit);
    p.galley(center - letter.size() / 2.0, letter, Color32::WHITE);
}

/// Returns the colour of the name of a person whose avatar has this hue.
pub fn name_color(is_dark: bool, hue: u16) -> Color32 {
    if is_dark { oklch(0.8, 0.1, hue.into()) } else { oklab_color(hue.into(), 0.46) }
}

/// Returns the first user-perceived letter (grapheme) of a name.
fn initial(name: &str) -> String {
    let first = name.graphemes(true).find(|g| g.chars().any(char::is_alphanumeric));
    let first = first.or_else(|| name.graphemes(true).find(|g| !g.trim().is_empty()));
    // "ß" and "ŉ" would become two letters.
    let upper = first.unwrap_or_default().to_uppercase();
    if upper.graphemes(true).count() > 1 { first.unwrap_or_default().to_owned() } else { upper }
}

/// The engine derives its hue from the key in the same way, so a stranger keeps both colours as a
/// contact.
fn colors(key: &[u8], given: Option<u16>) -> (Color32, Color32, f32) {
    // FNV-1a with a final mix, so that the last bytes matter as much as the first. It must be
    // stable across platforms and versions, but need not resist attacks.
    let hash = key.iter().fold(0xCBF2_9CE4_8422_2325_u64, |hash, byte| {
        (hash ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01B3)
    });
    let hash = (hash ^ (hash >> 32)).wrapping_mul(0x9E37_79B9_7F4A_7C15);
    let (hues, step, turn) = (hash >> 48, hash >> 40, (hash >> 16) & 0xFFFF);
    let n = HUES.len() as u64;
    let base = hues % n;
    let step = [1, 2, n - 2, n - 1][step as usize % 4];
    let hue = |i: u64| HUES[(i % n) as usize];
    // Avoid crossing the gap in the hue list: red next to green looks like a mistake.
    let far = (hue(base) - hue(base + step)).abs();
    let other = if far.min(360.0 - far) > 60.0 { n + base - step % n } else { base + step };
    let turn = turn as f32 / 65536.0 * std::f32::consts::TAU;
    let shift = given.map_or(0.0, |given| f32::from(given) - hue(base));
    (oklab_color(hue(base) + shift, 0.54), oklab_color(hue(other) + shift, 0.46), turn)
}

/// Twelve distinguishable, nameable hues, without the muddy ones after orange.
const HUES: [f32; 12] =
    [5.0, 28.0, 52.0, 140.0, 165.0, 190.0, 215.0, 240.0, 265.0, 290.0, 315.0, 340.0];

/// Converts a hue and lightness to RGB via Oklab. White is legible on each result, and adjacent
/// hues go together.
fn oklab_color(hue: f32, l: f32) -> Color32 {
    oklch(l, 0.12, hue)
}

fn oklch(l: f32, c: f32, hue: f32) -> Color32 {
    let (a, b) = (c * hue.to_radians().cos(), c * hue.to_radians().sin());
    let l_ = (l + 0.396_337_78 * a + 0.215_803_76 * b).powi(3);
    let m_ = (l - 0.105_561_346 * a - 0.063_854_17 * b).powi(3);
    let s_ = (l - 0.089_484_18 * a - 1.291_485_5 * b).powi(3);
    let rgb = [
        4.076_741_7 * l_ - 3.307_711_6 * m_ + 0.230_969_94 * s_,
        -1.268_438 * l_ + 2.609_757_4 * m_ - 0.341_319_38 * s_,
        -0.004_196_086_3 * l_ - 0.703_418_6 * m_ + 1.707_614_7 * s_,
    ];
    let [r, g, b] = rgb.map(|v| {
        let v = v.clamp(0.0, 1.0);
        let v = if v <= 0.003_130_8 { v * 12.92 } else { 1.055 * v.powf(1.0 / 2.4) - 0.055 };
        (v * 255.0).round() as u8
    });
    Color32::from_rgb(r, g, b)
}

/// Paints the online indicator on an avatar, cut out with the background colour `behind`.
pub fn online_dot(ui: &Ui, center: Pos2, size: f32, behind: Color32) {
    let at = center + LayoutDirection::of(ui).v(0.354 * size, 0.354 * size);
    ui.painter().circle_filled(at, 6.5, behind);
    ui.painter().circle_filled(at, 4.5, theme::of(ui).good);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_initial_is_one_grapheme() {
        for (name, first) in [
            ("bob", "B"),
            (" Éva", "É"),
            ("(Carol)", "C"),
            ("नमिता", "न"),
            ("क्षितिज", "क्षि"),
            ("ßpeck", "ß"),
            ("👩🏾‍💻 Mira", "M"),
            ("👩🏾‍💻", "👩🏾‍💻"),
            ("דני", "ד"),
            ("", ""),
        ] {
            assert_eq!(initial(name), first, "{name:?}");
        }
    }

    #[test]
    fn white_is_legible_on_every_avatar() {
        for hue in (0..360_u16).map(f32::from) {
            for l in [0.54, 0.46] {
                assert!(
                    theme::tests::contrast(Color32::WHITE, oklab_color(hue, l)) >= 4.5,
                    "{hue} {l}"
                );
            }
        }
    }

    #[test]
    fn every_name_is_legible_in_a_bubble() {
        for hue in 0..360 {
            for (is_dark, t) in [(false, &theme::LIGHT), (true, &theme::DARK)] {
                assert!(
                    theme::tests::contrast(name_color(is_dark, hue), t.incoming) >= 5.5,
                    "{hue}"
                );
            }
        }
    }

    #[test]
    fn a_stranger_keeps_both_colours_as_a_contact() {
        for key in (0..50).map(|last| [7, last]) {
            let stranger = colors(&key, None);
            let own = HUES.into_iter().find(|hue| oklab_color(*hue, 0.54) == stranger.0);
            assert_eq!(colors(&key, own.map(|hue| hue as u16)), stranger);
        }
    }

    #[test]
    fn avatar_colors_are_stable_for_a_key() {
        assert_eq!(colors(b"alice", None), colors(b"alice", None));
        // Pinned, because other devices must compute the same colours.
        let (one, two, _) = colors(b"alice", None);
        assert_eq!([one, two].map(|c| c.to_array()), [[76, 107, 180, 255], [0, 94, 147, 255]]);
        let hues: std::collections::BTreeSet<_> =
            (0..100).map(|last| colors(&[7, last], None).0.to_array()).collect();
        assert_eq!(hues.len(), HUES.len(), "the last byte alone leads to every hue");
    }
}
