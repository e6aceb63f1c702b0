//! Reader and writer for the byte layouts in the spec.
//!
//! Integers are fixed-width and big-endian; variable-length fields are length-prefixed (CNV-03). A
//! [`Reader`] never allocates more than its input and reports the field at which the input was
//! truncated.

/// Error from parsing a byte layout.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum LayoutError {
    /// The input ends inside this field.
    #[error("unexpected end of input in `{0}`")]
    Truncated(&'static str),
    /// There are bytes after the last field.
    #[error("{0} trailing bytes after the last field")]
    Trailing(usize),
    /// A length or count exceeds its limit.
    #[error("`{field}` is too large ({found}, limit {limit})")]
    TooLong {
        /// Name of the offending field.
        field: &'static str,
        /// The value found.
        found: usize,
        /// The largest value allowed.
        limit: usize,
    },
}

/// Cursor that reads fields from a byte slice.
#[derive(Debug, Clone)]
pub struct Reader<'a> {
    rest: &'a [u8],
    whole: &'a [u8],
}

impl<'a> Reader<'a> {
    /// Creates a reader positioned at the first byte.
    pub const fn new(bytes: &'a [u8]) -> Self {
        Self { rest: bytes, whole: bytes }
    }

    /// Reads the next `len` bytes.
    ///
    /// # Errors
    ///
    /// [`LayoutError::Truncated`] if fewer remain.
    pub fn take(&mut self, field: &'static str, len: usize) -> Result<&'a [u8], LayoutError> {
        let (head, rest) = self.rest.split_at_checked(len).ok_or(LayoutError::Truncated(field))?;
        self.rest = rest;
        Ok(head)
    }

    /// Reads the next `N` bytes as an array.
    ///
    /// # Errors
    ///
    /// [`LayoutError::Truncated`] if fewer remain.
    pub fn array<const N: usize>(&mut self, field: &'static str) -> Result<[u8; N], LayoutError> {
        let (head, rest) =
            self.rest.split_first_chunk::<N>().ok_or(LayoutError::Truncated(field))?;
        self.rest = rest;
        Ok(*head)
    }

    /// Reads an 8-bit unsigned integer.
    ///
    /// # Errors
    ///
    /// [`LayoutError::Truncated`] if no bytes remain.
    pub fn u8(&mut self, field: &'static str) -> Result<u8, LayoutError> {
        Ok(u8::from_be_bytes(self.array(field)?))
    }

    /// Reads a 16-bit big-endian unsigned integer.
    ///
    /// # Errors
    ///
    /// [`LayoutError::Truncated`] if fewer than 2 bytes remain.
    pub fn u16(&mut self, field: &'static str) -> Result<u16, LayoutError> {
        Ok(u16::from_be_bytes(self.array(field)?))
    }

    /// Reads a 32-bit big-endian unsigned integer.
    ///
    /// # Errors
    ///
    /// [`LayoutError::Truncated`] if fewer than 4 bytes remain.
    pub fn u32(&mut self, field: &'static str) -> Result<u32, LayoutError> {
        Ok(u32::from_be_bytes(self.array(field)?))
    }

    /// Reads a 64-bit big-endian unsigned integer.
    ///
    /// # Errors
    ///
    /// [`LayoutError::Truncated`] if fewer than 8 bytes remain.
    pub fn u64(&mut self, field: &'static str) -> Result<u64, LayoutError> {
        Ok(u64::from_be_bytes(self.array(field)?))
    }

    /// Reads bytes with an 8-bit length prefix.
    ///
    /// # Errors
    ///
    /// [`LayoutError::TooLong`] if the length exceeds `limit`, [`LayoutError::Truncated`] if the
    /// input ends early.
    pub fn bytes8(&mut self, field: &'static str, limit: usize) -> Result<&'a [u8], LayoutError> {
        let len = usize::from(self.u8(field)?);
        self.limited(field, len, limit)
    }

    /// Reads bytes with a 16-bit length prefix.
    ///
    /// # Errors
    ///
    /// See [`Reader::bytes8`].
    pub fn bytes16(&mut self, field: &'static str, limit: usize) -> Result<&'a [u8], LayoutError> {
        let len = usize::from(self.u16(field)?);
        self.limited(field, len, limit)
    }

    /// Reads bytes with a 32-bit length prefix.
    ///
    /// # Errors
    ///
    /// See [`Reader::bytes8`].
    pub fn bytes32(&mut self, field: &'static str, limit: usize) -> Result<&'a [u8], LayoutError> {
        let len = self.u32(field)? as usize;
        self.limited(field, len, limit)
    }

    /// Reads an 8-bit count of at most `limit`.
    ///
    /// # Errors
    ///
    /// See [`Reader::bytes8`].
    pub fn count8(&mut self, field: &'static str, limit: usize) -> Result<usize, LayoutError> {
        let found = usize::from(self.u8(field)?);
        // req: CNV-05
        if found > limit {
            return Err(LayoutError::TooLong { field, found, limit });
        }
        Ok(found)
    }

    /// Returns the bytes read so far.
    pub fn consumed(&self) -> &'a [u8] {
        &self.whole[..self.whole.len() - self.rest.len()]
    }

    /// Returns the unread bytes.
    pub const fn rest(&self) -> &'a [u8] {
        self.rest
    }

    /// Checks that the whole input was consumed.
    ///
    /// # Errors
    ///
    /// [`LayoutError::Trailing`] if bytes remain.
    pub fn finish(self) -> Result<(), LayoutError> {
        // req: CNV-05
        if !self.rest.is_empty() {
            return Err(LayoutError::Trailing(self.rest.len()));
        }
        Ok(())
    }

    fn limited(
        &mut self,
        field: &'static str,
        found: usize,
        limit: usize,
    ) -> Result<&'a [u8], LayoutError> {
        // req: CNV-05
        if found > limit {
            return Err(LayoutError::TooLong { field, found, limit });
        }
        self.take(field, found)
    }
}

/// Builder that appends fields to a byte vector.
///
/// The caller must check limits first: the `bytes*` methods panic if a length does not fit its
/// prefix.
#[derive(Debug, Clone, Default)]
pub struct Writer(Vec<u8>);

impl Writer {
    /// Creates an empty writer.
    pub const fn new() -> Self {
        Self(Vec::new())
    }

    /// Creates an empty writer with room for `capacity` bytes.
    pub fn with_capacity(capacity: usize) -> Self {
        Self(Vec::with_capacity(capacity))
    }

    /// Appends bytes without a length prefix.
    #[must_use]
    pub fn raw(mut self, bytes: &[u8]) -> Self {
        self.0.extend_from_slice(bytes);
        self
    }

    /// Appends an 8-bit integer.
    #[must_use]
    pub fn u8(self, value: u8) -> Self {
        self.raw(&[value])
    }

    /// Appends a 16-bit big-endian integer.
    #[must_use]
    pub fn u16(self, value: u16) -> Self {
        self.raw(&value.to_be_bytes())
    }

    /// Appends a 32-bit big-endian integer.
    #[must_use]
    pub fn u32(self, value: u32) -> Self {
        self.raw(&value.to_be_bytes())
    }

    /// Appends a 64-bit big-endian integer.
    #[must_use]
    pub fn u64(self, value: u64) -> Self {
        self.raw(&value.to_be_bytes())
    }

    /// Appends bytes with an 8-bit length prefix.
    ///
    /// # Panics
    ///
    /// If there are more than 255 bytes.
    #[must_use]
    pub fn bytes8(self, bytes: &[u8]) -> Self {
        let len = u8::try_from(bytes.len()).expect("the caller keeps 8-bit lengths");
        self.u8(len).raw(bytes)
    }

    /// Appends bytes with a 16-bit length prefix.
    ///
    /// # Panics
    ///
    /// If there are more than 65,535 bytes.
    #[must_use]
    pub fn bytes16(self, bytes: &[u8]) -> Self {
        let len = u16::try_from(bytes.len()).expect("the caller keeps 16-bit lengths");
        self.u16(len).raw(bytes)
    }

    /// Appends bytes with a 32-bit length prefix.
    ///
    /// # Panics
    ///
    /// If there are more than 4,294,967,295 bytes.
    #[must_use]
    pub fn bytes32(self, bytes: &[u8]) -> Self {
        let len = u32::try_from(bytes.len()).expect("the caller keeps 32-bit lengths");
        self.u32(len).raw(bytes)
    }

    /// Returns the written bytes.
    pub fn into_vec(self) -> Vec<u8> {
        self.0
    }

    /// Returns the bytes written so far.
    pub fn as_slice(&self) -> &[u8] {
        &self.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fields_come_back_as_they_were_written() {
        let bytes = Writer::new()
            .u8(1)
            .u16(2)
            .u32(3)
            .u64(4)
            .bytes8(b"a")
            .bytes16(b"bc")
            .bytes32(b"def")
            .raw(&[9; 4])
            .into_vec();
        let mut reader = Reader::new(&bytes);
        assert_eq!(reader.u8("a"), Ok(1));
        assert_eq!(reader.u16("b"), Ok(2));
        assert_eq!(reader.u32("c"), Ok(3));
        assert_eq!(reader.u64("d"), Ok(4));
        assert_eq!(reader.consumed().len(), 15);
        assert_eq!(reader.bytes8("e", 8), Ok(&b"a"[..]));
        assert_eq!(reader.bytes16("f", 8), Ok(&b"bc"[..]));
        assert_eq!(reader.bytes32("g", 8), Ok(&b"def"[..]));
        assert_eq!(reader.array::<4>("h"), Ok([9; 4]));
        assert_eq!(reader.finish(), Ok(()));
    }

    // req: CNV-04, CNV-05
    #[test]
    fn short_long_and_trailing_bytes_are_refused_with_the_field() {
        let mut reader = Reader::new(&[0, 0]);
        assert_eq!(reader.u32("length"), Err(LayoutError::Truncated("length")));
        let bytes = Writer::new().bytes16(&[0; 10]).into_vec();
        assert_eq!(
            Reader::new(&bytes).bytes16("name", 9),
            Err(LayoutError::TooLong { field: "name", found: 10, limit: 9 })
        );
        assert_eq!(Reader::new(&[5]).count8("n", 4).map_err(|_| ()), Err(()));
        assert_eq!(Reader::new(&[1, 2]).finish(), Err(LayoutError::Trailing(2)));
    }
}
