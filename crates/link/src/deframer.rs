//! Splits the TCP stream into length-prefixed messages: `length u16 ‖ message`.

/// Buffer for the incoming message. Holds at most one, and allocates only for bytes received.
#[derive(Default)]
pub(crate) struct Deframer {
    prefix: Vec<u8>,
    partial: Vec<u8>,
}

impl Deframer {
    /// Returns the next message's length once its prefix has arrived.
    pub(crate) fn length(&mut self, input: &mut &[u8]) -> Option<usize> {
        fill(&mut self.prefix, 2, input);
        Some(u16::from_be_bytes(*self.prefix.first_chunk()?).into())
    }

    /// Returns the next message once all `length` bytes have arrived.
    pub(crate) fn message(&mut self, length: usize, input: &mut &[u8]) -> Option<Vec<u8>> {
        fill(&mut self.partial, length, input);
        if self.partial.len() < length {
            return None;
        }
        self.prefix.clear();
        Some(core::mem::take(&mut self.partial))
    }

    /// Takes back the last message's buffer, which saves an allocation per record.
    pub(crate) fn recycle(&mut self, mut message: Vec<u8>) {
        message.clear();
        self.partial = message;
    }
}

fn fill(buffer: &mut Vec<u8>, wanted: usize, input: &mut &[u8]) {
    let missing = wanted.saturating_sub(buffer.len());
    let (taken, rest) = input.split_at(missing.min(input.len()));
    buffer.extend_from_slice(taken);
    *input = rest;
}
