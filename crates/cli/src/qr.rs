//! Renders QR codes with half-block characters.

use qrcode::{Color, EcLevel, QrCode};

use crate::exit::{Exit, Failure};
use crate::output::Output;

/// Width of the quiet zone that scanners rely on, in modules.
const QUIET_ZONE: usize = 4;

/// Prints a QR code.
pub(crate) fn show(out: Output, text: &str) -> Result<(), Failure> {
    let too_long =
        || Failure::new(Exit::Data, "the invite is too long for a QR code: copy it as text");
    // White on black, regardless of the terminal's colours.
    let (start, end) =
        if out.has_colours() { ("\x1b[38;5;231;48;5;16m", "\x1b[0m") } else { ("", "") };
    lines(text)
        .ok_or_else(too_long)?
        .iter()
        .try_for_each(|line| out.line(&format!("{start}{line}{end}")))
}

/// Renders a QR code as lines of text. The light modules are drawn, because a terminal without
/// colours is assumed to be dark.
///
/// Returns `None` if the text does not fit.
pub(crate) fn lines(text: &str) -> Option<Vec<String>> {
    let code = QrCode::with_error_correction_level(text.as_bytes(), EcLevel::L).ok()?;
    let size = code.width();
    let light = |column: usize, row: usize| {
        let inside = |at: usize| at.checked_sub(QUIET_ZONE).filter(|&at| at < size);
        match (inside(column), inside(row)) {
            (Some(x), Some(y)) => code[(x, y)] == Color::Light,
            // With an odd number of rows, the last half row stays empty.
            _ => row < size + 2 * QUIET_ZONE,
        }
    };
    let line = |top: usize| {
        let half = |column| match (light(column, top), light(column, top + 1)) {
            (true, true) => '█',
            (true, false) => '▀',
            (false, true) => '▄',
            (false, false) => ' ',
        };
        (0..size + 2 * QUIET_ZONE).map(half).collect()
    };
    Some((0..size + 2 * QUIET_ZONE).step_by(2).map(line).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_module_is_drawn_in_its_place() {
        let text = "MESH:AEBAGBAFAYDQQCIKBMGA2DQPCAIREEYUCULBOGAZDINRYHI6D4QCCIRDEQ";
        let lines: Vec<Vec<char>> =
            lines(text).expect("fits").iter().map(|line| line.chars().collect()).collect();
        let code = QrCode::with_error_correction_level(text, EcLevel::L).expect("fits");
        let size = code.width();
        assert!(lines.iter().all(|line| line.len() == size + 2 * QUIET_ZONE));
        for y in 0..size {
            for x in 0..size {
                let drawn = lines[(y + QUIET_ZONE) / 2][x + QUIET_ZONE];
                let upper = (y + QUIET_ZONE).is_multiple_of(2);
                let light = drawn == '█' || drawn == if upper { '▀' } else { '▄' };
                assert_eq!(light, code[(x, y)] == Color::Light, "{x} {y}");
            }
        }
        assert!(lines[..QUIET_ZONE / 2].iter().flatten().all(|&c| c == '█'));
    }

    #[test]
    fn an_address_with_two_relays_fits_a_terminal() {
        // The longest invite: 250 bytes are 400 characters.
        let text = format!("MESH:{}", "A".repeat(400));
        assert!(lines(&text).expect("fits")[0].chars().count() <= 80);
    }

    #[test]
    fn overlong_text_has_no_code() {
        assert!(lines(&"A".repeat(10_000)).is_none());
    }
}
