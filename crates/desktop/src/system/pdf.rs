//! A minimal one-page PDF writer. It uses the fonts that every printer has, which cover only
//! Latin letters.

use std::fmt::{self, Write as _};

/// The width of A4 in points of 1/72 inch.
pub(super) const WIDTH: usize = 595;
/// The height of A4.
pub(super) const HEIGHT: usize = 842;

/// A standard PDF font.
#[derive(Debug, Clone, Copy)]
pub(super) enum Font {
    Bold,
    Mono,
}

/// The content stream of a page.
#[derive(Default)]
pub(super) struct Page(String);

impl Page {
    /// Appends drawing operators.
    pub(super) fn draw(&mut self, operators: fmt::Arguments<'_>) {
        append(&mut self.0, operators);
    }

    /// Writes a line of ASCII text; `y` is measured from the bottom.
    pub(super) fn text(&mut self, font: Font, size: usize, x: usize, y: usize, text: &str) {
        let text = text.replace('\\', "\\\\").replace('(', "\\(").replace(')', "\\)");
        self.draw(format_args!("BT /{font:?} {size} Tf {x} {y} Td ({text}) Tj ET\n"));
    }

    /// Returns the PDF file.
    pub(super) fn finish(self) -> Vec<u8> {
        let Self(content) = self;
        let fonts = ["Helvetica-Bold", "Courier"]
            .map(|font| format!("<</Type/Font/Subtype/Type1/BaseFont/{font}>>"));
        let objects = [
            "<</Type/Catalog/Pages 2 0 R>>".to_owned(),
            "<</Type/Pages/Kids[3 0 R]/Count 1>>".to_owned(),
            format!(
                "<</Type/Page/Parent 2 0 R/MediaBox[0 0 {WIDTH} {HEIGHT}]/Contents 4 0 R\
                 /Resources<</Font<</Bold 5 0 R/Mono 6 0 R>>>>>>"
            ),
            format!("<</Length {}>>stream\n{content}\nendstream", content.len()),
        ];
        let mut file = "%PDF-1.4\n".to_owned();
        let mut offsets = String::new();
        let count = objects.len() + fonts.len() + 1;
        for (object, number) in objects.into_iter().chain(fonts).zip(1..) {
            append(&mut offsets, format_args!("{:010} 00000 n \n", file.len()));
            append(&mut file, format_args!("{number} 0 obj\n{object}\nendobj\n"));
        }
        let table = file.len();
        append(
            &mut file,
            format_args!(
                "xref\n0 {count}\n0000000000 65535 f \n{offsets}trailer\n\
                 <</Size {count}/Root 1 0 R>>\nstartxref\n{table}\n%%EOF\n"
            ),
        );
        file.into_bytes()
    }
}

fn append(text: &mut String, more: fmt::Arguments<'_>) {
    text.write_fmt(more).expect("writing to a string cannot fail");
}
