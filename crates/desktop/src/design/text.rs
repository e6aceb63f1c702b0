//! Text in every script on top of egui 0.37: right-to-left order, editing and colour emoji.
//!
//! * [`bidi`] orders the words of a line according to UAX #9.
//! * [`emoji`] routes emoji to a separate colour font.
//! * [`hit_test`] maps between characters and positions, for selection and clicks.
//! * [`field`] is egui's `TextEdit` with bidi-aware clicks, arrow keys and selection.
//! * `paste_request` lets a field's menu ask the window for the clipboard.
//! * [`registry`] tracks the fields on screen and their popups.
pub mod bidi;
mod context_menu;
pub mod emoji;
pub mod field;
pub mod hit_test;
mod insertion;
mod masked;
mod padding;
pub(crate) mod paste_request;
mod redo;
pub mod registry;
mod replacement;
pub mod selection;

#[cfg(test)]
mod tests;
