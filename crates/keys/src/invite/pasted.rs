//! Extraction of an invite from pasted text. Handles surrounding words, quotes and brackets, URLs,
//! line wrapping by mail clients, and characters inserted by messengers.

use percent_encoding::percent_decode_str;
use tortalk_model::limits::{INVITE_BYTES_MAX, INVITE_TEXT_BYTES_MAX};

use super::InviteError;
use super::text::{Encoded, SCHEME};

/// Maximum input that is scanned. Enough for a long email around an invite.
const SCAN_BYTES_MAX: usize = 64 * 1024;
/// Maximum depth of percent-encoding, for nested URLs.
const PERCENT_DECODE_DEPTH_MAX: usize = 3;
/// Length in base32 characters of the shortest invite (bare, 37 bytes).
const LETTERS_MIN: usize = 60;
/// Length in base32 characters of the longest invite.
const LETTERS_MAX: usize = (INVITE_BYTES_MAX * 8).div_ceil(5);
/// Maximum whitespace-separated pieces in one invite.
const PIECES_MAX: usize = 100;
/// A piece shorter than this is more likely a word than part of an invite.
const PART_LETTERS_MIN: usize = 12;
/// Minimum run of base32 characters that counts as the start of an invite without its scheme.
const SCHEMELESS_LETTERS_MIN: usize = 20;

pub(super) fn find<T: Encoded>(text: &str) -> Result<T, InviteError> {
    let as_it_is = match super::text::parse(text) {
        Ok(invite) => return Ok(invite),
        Err(error) => error,
    };
    let mut end = text.len().min(SCAN_BYTES_MAX);
    while !text.is_char_boundary(end) {
        end -= 1;
    }
    let plain = normalise(&text[..end]);
    let mut found = Vec::new();
    let mut wrong = None;
    let mut parts = plain.split(SCHEME);
    let before = parts.next().unwrap_or_default();
    let mut has_scheme = false;
    for part in parts {
        has_scheme = true;
        match read(part) {
            Ok(invite) => found.push(invite),
            Err(error) => wrong = wrong.or(Some(error)),
        }
    }
    if !has_scheme {
        found.extend(without_scheme::<T>(before));
    }
    single_invite(found).unwrap_or_else(|| {
        Err(match wrong {
            Some(error) => error,
            None if end < text.len() => InviteError::TextTooLong,
            // `mesh:` itself may contain whitespace.
            None if text.contains(':') && as_it_is != InviteError::TextTooLong => as_it_is,
            None => InviteError::NotAnAddress,
        })
    })
}

/// Returns the single distinct invite in `found`, if any. A bare invite is ignored if there is a
/// full one for the same user.
fn single_invite<T: Encoded>(mut found: Vec<T>) -> Option<Result<T, InviteError>> {
    let all = found.clone();
    found.retain(|one| !all.iter().any(|other| other.replaces(one)));
    let first = found.first()?.clone();
    let all_the_same = found.iter().all(|invite| *invite == first);
    Some(if all_the_same { Ok(first) } else { Err(InviteError::Several) })
}

/// Percent-decodes and lowercases `text` and removes invisible characters, which messengers insert
/// to allow line breaks.
fn normalise(text: &str) -> String {
    let mut text = text.to_owned();
    for _ in 0..PERCENT_DECODE_DEPTH_MAX {
        if !text.contains('%') {
            break;
        }
        text = percent_decode_str(&text).decode_utf8_lossy().into_owned();
    }
    let unseen = |c: &char| {
        c.is_control() && !c.is_whitespace()
            || matches!(c,
                '\u{ad}' | '\u{34f}' | '\u{61c}' | '\u{180e}' | '\u{200b}'..='\u{200f}'
                | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{206f}' | '\u{fe00}'..='\u{fe0f}'
                | '\u{feff}')
    };
    text.chars().filter(|c| !unseen(c)).map(|c| c.to_ascii_lowercase()).collect()
}

/// Parses an invite at the start of `text`. The following words use the same alphabet, so any
/// whitespace may be its end.
fn read<T: Encoded>(text: &str) -> Result<T, InviteError> {
    let mut letters = String::from(SCHEME);
    let mut wrong = InviteError::Truncated;
    for piece in text.split_whitespace().take(PIECES_MAX) {
        // Strip email quote prefixes, and the `//` added by apps that take the invite for a URL.
        let piece = piece.trim_start_matches(|c: char| !c.is_alphanumeric());
        let end = piece.find(|c| !is_base32(c)).unwrap_or(piece.len());
        let is_word = letters.len() > SCHEME.len() && piece.len() < PART_LETTERS_MIN;
        letters.push_str(&piece[..end]);
        match super::text::parse(&letters) {
            Ok(invite) => return Ok(invite),
            // The rest may be in the next piece.
            Err(error) if wrong == InviteError::Truncated && !is_word => wrong = error,
            Err(_) => {}
        }
        let mut rest = piece[end..].chars();
        match rest.next() {
            None => {}
            // A digit outside the alphabet is a typo.
            Some(foreign) if foreign.is_alphanumeric() => {
                let is_typo = matches!(wrong, InviteError::Truncated | InviteError::Checksum);
                return Err(if is_typo && !is_word {
                    InviteError::Character(foreign)
                } else {
                    wrong
                });
            }
            // Line continuation marks in email and print.
            Some('=' | '-' | '\\') if rest.next().is_none() => {}
            // Other punctuation ends the invite.
            Some(_) => return Err(wrong),
        }
        if letters.len() > SCHEME.len() + LETTERS_MAX {
            break;
        }
    }
    Err(wrong)
}

/// Finds invites that lack the scheme, as copied by a double click.
fn without_scheme<T: Encoded>(text: &str) -> impl Iterator<Item = T> {
    let words = text.split(|c: char| !c.is_alphanumeric());
    let begins = words.scan(0, move |at, word| {
        let begin = *at;
        // The separator is one character, but may be several bytes.
        let behind = text[begin + word.len()..].chars().next().map_or(0, char::len_utf8);
        *at += word.len() + behind;
        Some((begin, word))
    });
    let long = begins
        .filter(|(_, word)| word.len() >= SCHEMELESS_LETTERS_MIN && word.chars().all(is_base32));
    long.take(INVITE_TEXT_BYTES_MAX / LETTERS_MIN).filter_map(move |(begin, _)| {
        let rest = &text[begin..];
        // Only the colon may be missing.
        read(rest).or_else(|error| read(rest.strip_prefix("mesh").ok_or(error)?)).ok()
    })
}

const fn is_base32(c: char) -> bool {
    matches!(c, 'a'..='z' | '2'..='7')
}

#[cfg(test)]
mod tests;
