//! Text of every script on top of egui 0.37: right-to-left order, typing, colour emoji.
//!
//! * [`bidi`] puts the words of a line in the order of UAX #9.
//! * [`emoji`] sends emoji to a colour font of their own.
//! * [`places`] knows where each character stands, for who marks or clicks some of them.
//! * [`field`] is egui's `TextEdit` with clicks, arrows and selection that follow that order.
//! * [`registry`] tracks the fields on screen and their popups.
pub mod bidi;
mod context_menu;
pub mod emoji;
pub mod field;
mod insertion;
mod masked;
pub mod places;
pub mod registry;
pub mod selection;

#[cfg(test)]
mod tests;
