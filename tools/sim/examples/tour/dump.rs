//! Hex dumps annotated with field names.

use std::fmt::Write as _;

/// Bytes per line.
const PER_LINE: usize = 16;
/// Longer fields are truncated to their first line.
const UNTRUNCATED_MAX: usize = 64;

/// A hex dump, built field by field.
pub(crate) struct Dump<'a> {
    bytes: &'a [u8],
    at: usize,
    text: String,
}

impl<'a> Dump<'a> {
    pub(crate) fn new(bytes: &'a [u8]) -> Self {
        let text = format!("{:>6}  {:<47}  field\n", "offset", "bytes");
        Self { bytes, at: 0, text }
    }

    /// Appends the next `len` bytes as a field.
    pub(crate) fn field(mut self, len: usize, name: &str) -> Self {
        let field = &self.bytes[self.at..self.at + len];
        let shown = if len > UNTRUNCATED_MAX { PER_LINE } else { len };
        for (line, bytes) in field[..shown].chunks(PER_LINE).enumerate() {
            let digits: Vec<String> = bytes.iter().map(|byte| format!("{byte:02x}")).collect();
            let name = if line == 0 { name } else { "" };
            let row = format!("{:>6}  {:<47}  {name}", self.at + line * PER_LINE, digits.join(" "));
            self.line(row.trim_end());
        }
        if shown < len {
            self.line(&format!("{:>6}  … and {} bytes more", "", grouped(len - shown)));
        }
        self.at += len;
        self
    }

    /// Appends the next field, asserting that it equals `bytes`.
    pub(crate) fn expect_field(self, bytes: &[u8], name: &str) -> Self {
        let found = &self.bytes[self.at..self.at + bytes.len()];
        assert_eq!(found, bytes, "{name} stands at offset {}", self.at);
        self.field(bytes.len(), name)
    }

    /// Returns the dump, asserting that every byte belongs to a field.
    pub(crate) fn finish(self) -> String {
        assert_eq!(self.at, self.bytes.len(), "every byte belongs to a field");
        format!("```text\n{}```\n", self.text)
    }

    fn line(&mut self, line: &str) {
        writeln!(self.text, "{line}").expect("a string takes everything");
    }
}

/// Formats bytes as hex.
pub(crate) fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Formats a number with thousands separators.
pub(crate) fn grouped(number: usize) -> String {
    let digits = number.to_string();
    let mut text = String::new();
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}
