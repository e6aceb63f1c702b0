//! Splits the TCP stream into length-prefixed messages: `length u16 ‖ message`.

/// Buffer for the incoming message. Holds at most one, and allocates only for bytes received.
#[derive(Default)]
pub(crate) struct Deframer {
    partial: Vec<u8>,
}

impl Deframer {
    /// Returns the next message's length once its prefix has arrived.
    pub(crate) fn length(&mut self, input: &mut &[u8]) -> Option<usize> {
        self.fill(2, input);
        let length = *self.partial.first_chunk::<2>()?;
        Some(u16::from_be_bytes(length).into())
    }

    /// Returns the next message once all `length` bytes have arrived.
    pub(crate) fn message(&mut self, length: usize, input: &mut &[u8]) -> Option<Vec<u8>> {
        self.fill(2 + length, input);
        if self.partial.len() < 2 + length {
            return None;
        }
        let mut message = core::mem::take(&mut self.partial);
        message.drain(..2);
        Some(message)
    }

    fn fill(&mut self, wanted: usize, input: &mut &[u8]) {
        let missing = wanted.saturating_sub(self.partial.len());
        let (taken, rest) = input.split_at(missing.min(input.len()));
        self.partial.extend_from_slice(taken);
        *input = rest;
    }
}
