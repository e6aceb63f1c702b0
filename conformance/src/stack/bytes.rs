//! Reading and writing the spec's byte layouts (CNV-02 to CNV-05).

use super::{StackResult, decode};

/// A cursor for parsing a layout.
#[derive(Debug, Clone)]
pub struct Reader<'a> {
    rest: &'a [u8],
    whole: usize,
}

impl<'a> Reader<'a> {
    /// Creates a reader at the first byte.
    #[must_use]
    pub fn new(bytes: &'a [u8]) -> Self {
        Self { rest: bytes, whole: bytes.len() }
    }

    /// Reads `length` bytes.
    ///
    /// # Errors
    ///
    /// `decode` if fewer remain.
    pub fn take(&mut self, length: usize) -> StackResult<&'a [u8]> {
        let (head, rest) =
            self.rest.split_at_checked(length).ok_or_else(|| decode("unexpected end of input"))?;
        self.rest = rest;
        Ok(head)
    }

    /// Reads `N` bytes.
    ///
    /// # Errors
    ///
    /// `decode` if fewer remain.
    pub fn array<const N: usize>(&mut self) -> StackResult<[u8; N]> {
        Ok(self.take(N)?.try_into().expect("just taken with this length"))
    }

    /// Reads a `u8`.
    ///
    /// # Errors
    ///
    /// `decode` if the input ends early.
    pub fn u8(&mut self) -> StackResult<u8> {
        Ok(self.array::<1>()?[0])
    }

    /// Reads a `u16`.
    ///
    /// # Errors
    ///
    /// `decode` if the input ends early.
    pub fn u16(&mut self) -> StackResult<u16> {
        self.array().map(u16::from_be_bytes)
    }

    /// Reads a `u32`.
    ///
    /// # Errors
    ///
    /// `decode` if the input ends early.
    pub fn u32(&mut self) -> StackResult<u32> {
        self.array().map(u32::from_be_bytes)
    }

    /// Reads a `u64`.
    ///
    /// # Errors
    ///
    /// `decode` if the input ends early.
    pub fn u64(&mut self) -> StackResult<u64> {
        self.array().map(u64::from_be_bytes)
    }

    /// Checks a length or count against its limit, before its data is read.
    ///
    /// # Errors
    ///
    /// `decode` if it exceeds `most`.
    pub fn bounded(value: usize, most: usize) -> StackResult<usize> {
        if value > most {
            return Err(decode("a length or count is over its limit"));
        }
        Ok(value)
    }

    /// Consumes and returns the remaining bytes.
    pub fn rest(&mut self) -> &'a [u8] {
        std::mem::take(&mut self.rest)
    }

    /// Returns the number of bytes read.
    #[must_use]
    pub fn offset(&self) -> usize {
        self.whole - self.rest.len()
    }

    /// Checks that all input was consumed.
    ///
    /// # Errors
    ///
    /// `decode` if there are trailing bytes.
    pub fn end(&self) -> StackResult<()> {
        if self.rest.is_empty() { Ok(()) } else { Err(decode("trailing bytes")) }
    }
}

/// Concatenates byte strings.
#[must_use]
pub fn join(parts: &[&[u8]]) -> Vec<u8> {
    parts.concat()
}

/// Encodes `bytes8(x)`. If `x` is too long the length is truncated, which lets callers build
/// invalid input.
#[must_use]
pub fn bytes8(x: &[u8]) -> Vec<u8> {
    join(&[&[x.len() as u8], x])
}

/// `bytes16(x)`; see [`bytes8`].
#[must_use]
pub fn bytes16(x: &[u8]) -> Vec<u8> {
    join(&[&(x.len() as u16).to_be_bytes(), x])
}
