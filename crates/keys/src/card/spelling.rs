//! Names whose rendering needs characters that the `name` field forbids. The field holds the name
//! without them, and an `ext` item holds the full spelling (spec/contacts.md, section 1).

use tortalk_model::limits::CARD_EXT_SPELLING;

use super::items::{self, Items};
use crate::name;

/// Returns a card's `name` and `ext` for the display name `called`. Invisible characters that
/// [`name::check`] rejects, because they do not affect rendering, are dropped.
pub fn spell(called: &str) -> (String, Vec<u8>) {
    let field = name::strip_invisible(called);
    if field == called || name::check(called).is_err() {
        return (field, Vec::new());
    }
    (field, Items::default().with(CARD_EXT_SPELLING, called.as_bytes().to_vec()).to_ext())
}

/// Returns the full spelling from `ext`, if it is present and matches `field`.
pub(super) fn read<'a>(field: &str, ext: &'a [u8]) -> Option<&'a str> {
    let called = core::str::from_utf8(items::find(ext, CARD_EXT_SPELLING)?).ok()?;
    // req: IDN-49
    let is_same = name::check(called).is_ok() && name::strip_invisible(called) == field;
    is_same.then_some(called)
}
