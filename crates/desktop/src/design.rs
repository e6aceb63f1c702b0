//! The design system: colours, typography, icons, controls and text in every script.
//!
//! Nothing here knows about messages, nodes or files. Every function takes `ui` first: `&Ui` if it
//! paints at a given position, `&mut Ui` if it allocates space in the layout.
//!
//! * **Setup.** Call [`theme::install`] once per context, [`LayoutDirection::set`] when the
//!   language is chosen, and [`theme::set_motion`] if the system requests reduced motion.
//! * **Colours and typography.** `let t = theme::of(ui);` then `t.text`, `t.soft`, `t.page` …;
//!   sizes come from [`theme::Typography`]. Views define no colours or fonts of their own.
//! * **Text.** Never use `ui.label`. [`widgets::label`] flows in the layout,
//!   [`widgets::line_label`] paints at a position, and [`widgets::line`] does the same but is
//!   hidden from screen readers (for rows with their own accessible name). [`widgets::galley`] lays
//!   text out and [`widgets::paint`] paints the result. [`widgets::tooltip`] adds a tooltip. Any
//!   other text goes through [`text::bidi::layout`].
//! * **Positions.** `let s = LayoutDirection::of(ui);` then `s.start(rect, 16.0)`,
//!   `s.end(rect, 16.0)`, `s.at(rect, x, y)`, `s.split(rect, width)`, `s.between(rect, from, to)`.
//!   All follow the reading direction, so views mirror automatically. Layouts: `s.column()`,
//!   `s.row()`.
//! * **Controls.** [`widgets::button`], [`widgets::icon_button`], [`widgets::switch`],
//!   [`widgets::Field`] with [`widgets::enter_pressed`], [`widgets::segmented_control`]; for
//!   custom-painted controls, [`widgets::click_area`] with [`widgets::hover`] and
//!   [`widgets::focus_ring`].
//! * **Surfaces.** [`widgets::dialog`], [`widgets::popup`], [`widgets::menu`], [`widgets::card`],
//!   [`widgets::list_row`], [`widgets::menu_row`], [`widgets::group`] with [`widgets::row`],
//!   [`widgets::row_button`], [`widgets::switch_row`].
//! * **Avatars and icons.** [`widgets::avatar`] of a [`widgets::AvatarSeed`],
//!   [`widgets::online_dot`], [`icons::icon`], [`icons::delivery_icon`], [`icons::logo`].
//! * **Credits.** [`credits`] lists the third-party fonts and images.

mod direction;
mod fonts;
pub mod icons;
pub(crate) mod keys;
pub mod text;
pub(crate) mod textures;
pub mod theme;
pub mod widgets;

pub use direction::LayoutDirection;
pub use fonts::{Credit, credits};
