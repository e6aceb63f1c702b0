//! A printable page with a QR code and its text.

use super::Code;
use crate::system::APP_NAME;
use crate::system::pdf::{Font, HEIGHT, Page, WIDTH};

/// Side of the code with its quiet zone: about 14 cm, so that it can be scanned from a wall.
const CODE: usize = 400;
const CODE_BOTTOM: usize = 330;
/// Characters per line of the text below the code, which is for manual entry.
const LETTERS_IN_LINE: usize = 48;
const LETTER_HEIGHT: usize = 12;

pub(super) fn pdf(code: &Code) -> Vec<u8> {
    let (left, modules) = ((WIDTH - CODE) / 2, code.modules());
    let mut page = Page::default();
    page.text(Font::Bold, 24, WIDTH / 2 - 42, HEIGHT - 90, APP_NAME);
    // From here on, one module is one unit and y points down.
    let scale = CODE as f32 / modules as f32;
    page.draw(format_args!("q {scale:.5} 0 0 -{scale:.5} {left} {} cm\n", CODE_BOTTOM + CODE));
    for y in 0..modules {
        let mut x = 0;
        while x < modules {
            let run = (x..modules).take_while(|&x| code.is_dark(x, y)).count();
            if run > 0 {
                page.draw(format_args!("{x} {y} {run} 1 re\n"));
            }
            x += run.max(1);
        }
    }
    page.draw(format_args!("f Q\n"));
    let letters: Vec<char> = code.text.chars().collect();
    if letters.iter().all(|letter| letter.is_ascii_graphic() || *letter == ' ') {
        for (line, row) in letters.chunks(LETTERS_IN_LINE).zip(1..) {
            let line: String = line.iter().collect();
            let down = CODE_BOTTOM.saturating_sub(row * (LETTER_HEIGHT + 4));
            page.text(Font::Mono, LETTER_HEIGHT, left + 27, down, &line);
        }
    }
    page.finish()
}
