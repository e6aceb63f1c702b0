//! Design tokens: light and dark colours, the type scale, the grid and fonts. Views take every
//! colour and size from here.

use eframe::egui::{
    Color32, Context, CornerRadius, FontFamily, FontId, Id, Margin, Shadow, Stroke, Theme, Ui,
    Vec2,
    style::{ScrollAnimation, ScrollStyle},
    text::{LayoutJob, TextFormat, TextWrapping},
};

use super::fonts;

/// The radius of buttons and fields.
pub const R_CONTROL: u8 = 8;
/// The radius of list rows.
pub const R_ROW: u8 = 10;
/// The radius of bubbles, cards and dialogs.
pub const R_CARD: u8 = 16;

/// A colour palette. `*_text` colours reach 4.5:1 contrast on every surface they are used on.
pub struct Tokens {
    /// Background of the sidebar and of the window.
    pub sidebar: Color32,
    /// Background of conversations and pages.
    pub page: Color32,
    /// Cards, menus and dialogs, which float above the page.
    pub raised: Color32,
    /// Text fields and secondary buttons.
    pub field: Color32,
    /// Background of a hovered item.
    pub hover: Color32,
    /// Background of the selected chat.
    pub selected: Color32,
    /// Incoming message bubbles.
    pub incoming: Color32,
    /// Outgoing message bubbles.
    pub outgoing: Color32,
    /// Dividers between surfaces.
    pub line: Color32,
    /// Primary text.
    pub text: Color32,
    /// Secondary text: times, hints, second lines.
    pub soft: Color32,
    /// The accent for text and icons.
    pub accent: Color32,
    /// The accent as a background, for use with `on_accent`.
    pub accent_fill: Color32,
    /// The accent background when hovered.
    pub accent_hover: Color32,
    /// Text on either accent background.
    pub on_accent: Color32,
    /// Positive status, such as online or safe.
    pub good: Color32,
    /// Warnings.
    pub warn: Color32,
    /// Errors and irreversible actions.
    pub bad: Color32,
    /// Shadow of floating surfaces.
    pub shadow: Color32,
    /// Backdrop behind a dialog.
    pub backdrop: Color32,
}

const fn hex(rgb: u32) -> Color32 {
    Color32::from_rgb((rgb >> 16) as u8, (rgb >> 8) as u8, rgb as u8)
}

/// The light palette.
pub static LIGHT: Tokens = Tokens {
    sidebar: hex(0xF6F6F8),
    page: hex(0xFFFFFF),
    raised: hex(0xFFFFFF),
    field: hex(0xEDEDF1),
    hover: hex(0xECECF0),
    selected: hex(0xE2E0F6),
    incoming: hex(0xF0F0F3),
    outgoing: hex(0xE6E4F9),
    line: hex(0xE3E3E8),
    text: hex(0x1C1B22),
    soft: hex(0x5F5D6B),
    accent: hex(0x5546C0),
    accent_fill: hex(0x5B4CC9),
    accent_hover: hex(0x4C3EB4),
    on_accent: hex(0xFFFFFF),
    good: hex(0x19764A),
    warn: hex(0x8A5300),
    bad: hex(0xB92C45),
    shadow: Color32::from_black_alpha(38),
    backdrop: Color32::from_black_alpha(70),
};

/// The dark palette.
pub static DARK: Tokens = Tokens {
    sidebar: hex(0x17161B),
    page: hex(0x1E1D23),
    raised: hex(0x26252D),
    field: hex(0x33323C),
    hover: hex(0x24232A),
    selected: hex(0x322E52),
    incoming: hex(0x2C2B33),
    outgoing: hex(0x3A3561),
    line: hex(0x35343E),
    text: hex(0xEEEDF3),
    soft: hex(0xADABB9),
    accent: hex(0xB3AAFA),
    accent_fill: hex(0x6A5CD6),
    accent_hover: hex(0x7061D9),
    on_accent: hex(0xFFFFFF),
    good: hex(0x5BCB96),
    warn: hex(0xF0B45A),
    bad: hex(0xFF8F9E),
    shadow: Color32::from_black_alpha(120),
    backdrop: Color32::from_black_alpha(130),
};

/// Returns the palette for this `Ui`.
pub fn of(ui: &Ui) -> &'static Tokens {
    if ui.visuals().dark_mode { &DARK } else { &LIGHT }
}

/// The type scale: seven steps, three weights, one family.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Typography {
    /// The title of a page.
    Title,
    /// Names in headers, titles of cards.
    Heading,
    /// Messages and other running text.
    Body,
    /// Names in lists, buttons.
    Strong,
    /// Second lines, times.
    Small,
    /// Headings of sections, badges.
    Label,
    /// Digits that users read aloud to each other.
    Digits,
}

impl Typography {
    /// Returns the font size.
    pub fn size(self) -> f32 {
        match self {
            Self::Title => 24.0,
            Self::Heading => 16.0,
            Self::Body | Self::Strong => 14.0,
            Self::Small | Self::Label => 12.0,
            Self::Digits => 20.0,
        }
    }

    /// Returns the line height.
    pub fn line_height(self) -> f32 {
        match self {
            Self::Title => 32.0,
            Self::Heading => 24.0,
            Self::Body | Self::Strong => 20.0,
            Self::Small | Self::Label => 16.0,
            Self::Digits => 28.0,
        }
    }

    fn weight(self) -> &'static str {
        match self {
            Self::Title | Self::Heading | Self::Strong => "semibold",
            Self::Label | Self::Digits => "medium",
            Self::Body | Self::Small => "regular",
        }
    }

    fn tracking(self) -> f32 {
        match self {
            Self::Title => -0.4,
            Self::Heading => -0.15,
            Self::Body | Self::Strong => -0.05,
            _ => 0.0,
        }
    }

    /// Returns the font, in this style's weight.
    pub fn font(self) -> FontId {
        FontId::new(self.size(), FontFamily::Name(self.weight().into()))
    }

    /// Returns the style as an egui text format.
    pub fn format(self, color: Color32) -> TextFormat {
        TextFormat {
            font_id: self.font(),
            line_height: Some(self.line_height()),
            extra_letter_spacing: self.tracking(),
            color,
            ..TextFormat::default()
        }
    }

    /// Returns a layout job for at most `rows` lines of `width`, truncated with an ellipsis.
    pub fn job(self, text: &str, color: Color32, width: f32, rows: usize) -> LayoutJob {
        let mut job = LayoutJob::single_section(text.to_owned(), self.format(color));
        job.wrap = TextWrapping {
            max_width: width,
            max_rows: rows,
            break_anywhere: rows == 1,
            ..TextWrapping::default()
        };
        job
    }
}

/// The animation setting. Off if the system requests reduced motion.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Motion {
    /// Animations run as requested from [`animate`].
    Enabled,
    /// Changes take effect instantly.
    Disabled,
}

/// Enables or disables animations for all windows.
pub fn set_motion(ctx: &Context, motion: Motion) {
    ctx.all_styles_mut(|style| {
        style.animation_time = if motion == Motion::Enabled { 0.12 } else { 0.0 };
        style.scroll_animation = match motion {
            Motion::Enabled => ScrollAnimation::default(),
            Motion::Disabled => ScrollAnimation::none(),
        };
    });
}

/// Returns a value that moves between 0 and 1 over `seconds` after `on` changes. Repaints only
/// while it moves.
pub fn animate(ui: &Ui, id: Id, on: bool, seconds: f32) -> f32 {
    let seconds = if ui.style().animation_time > 0.0 { seconds } else { 0.0 };
    ui.ctx().animate_bool_with_time(id, on, seconds)
}

/// Installs fonts, colours and spacing for all windows. Call once, before the first frame.
pub fn install(ctx: &Context) {
    ctx.set_fonts(fonts::definitions());
    for (theme, t) in [(Theme::Light, &LIGHT), (Theme::Dark, &DARK)] {
        ctx.style_mut_of(theme, |style| {
            let v = &mut style.visuals;
            v.panel_fill = t.page;
            v.window_fill = t.raised;
            v.extreme_bg_color = t.field;
            v.override_text_color = Some(t.text);
            v.weak_text_color = Some(t.soft);
            v.selection.bg_fill = t.accent_fill.gamma_multiply(0.35);
            v.selection.stroke = Stroke::new(1.0, t.accent);
            v.text_cursor.stroke = Stroke::new(2.0, t.accent);
            v.text_cursor.blink = false; // avoids idle repaints
            v.window_corner_radius = CornerRadius::same(R_ROW);
            v.menu_corner_radius = CornerRadius::same(R_ROW);
            v.window_stroke = Stroke::new(1.0, t.line);
            v.window_shadow = Shadow { offset: [0, 4], blur: 16, spread: 0, color: t.shadow };
            v.popup_shadow = v.window_shadow;
            for w in [&mut v.widgets.inactive, &mut v.widgets.hovered, &mut v.widgets.active] {
                w.corner_radius = CornerRadius::same(4);
                w.bg_fill = t.soft;
                w.fg_stroke.color = t.soft;
            }
            for font in style.text_styles.values_mut() {
                *font = Typography::Body.font();
            }
            let s = &mut style.spacing;
            s.item_spacing = Vec2::ZERO;
            s.window_margin = Margin::same(8);
            s.scroll = ScrollStyle::floating();
            s.scroll.bar_width = 8.0;
            s.scroll.floating_width = 4.0;
            s.tooltip_width = 280.0;
            style.interaction.tooltip_delay = 0.4;
        });
    }
    set_motion(ctx, Motion::Enabled);
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;

    /// WCAG 2 contrast of two opaque colours.
    pub(in crate::design) fn contrast(a: Color32, b: Color32) -> f32 {
        fn luminance(c: Color32) -> f32 {
            let f = |v: u8| {
                let v = f32::from(v) / 255.0;
                if v <= 0.04045 { v / 12.92 } else { ((v + 0.055) / 1.055).powf(2.4) }
            };
            0.2126 * f(c.r()) + 0.7152 * f(c.g()) + 0.0722 * f(c.b())
        }
        let (a, b) = (luminance(a), luminance(b));
        (a.max(b) + 0.05) / (a.min(b) + 0.05)
    }

    /// Every pair of text and surface that a view may use, with the contrast it must reach.
    fn pairs(t: &Tokens) -> Vec<(&'static str, &'static str, Color32, Color32, f32)> {
        let mut all = Vec::new();
        for (on, bg) in [
            ("side", t.sidebar),
            ("page", t.page),
            ("raised", t.raised),
            ("field", t.field),
            ("hover", t.hover),
            ("chosen", t.selected),
            ("theirs", t.incoming),
            ("mine", t.outgoing),
        ] {
            for (name, fg) in
                [("text", t.text), ("soft", t.soft), ("accent", t.accent), ("bad", t.bad)]
            {
                all.push((name, on, fg, bg, 4.5));
            }
        }
        for (on, bg) in [("side", t.sidebar), ("page", t.page), ("raised", t.raised)] {
            all.push(("good", on, t.good, bg, 4.5));
            all.push(("warn", on, t.warn, bg, 4.5));
        }
        all.push(("on_accent", "accent_fill", t.on_accent, t.accent_fill, 4.5));
        all.push(("on_accent", "accent_hover", t.on_accent, t.accent_hover, 4.5));
        all
    }

    #[test]
    fn all_text_has_sufficient_contrast() {
        for (theme, t) in [("light", &LIGHT), ("dark", &DARK)] {
            for (fg, bg, a, b, least) in pairs(t) {
                let got = contrast(a, b);
                assert!(got >= least, "{theme}: {fg} on {bg} has {got:.2}, needs {least}");
            }
        }
    }
}
