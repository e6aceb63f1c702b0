//! The file in which one author leaves wrappers on a drive (spec/wrappers.md, section 5).
//!
//! ```text
//! pack = "torTalk bundle\n" ‖ layout u8 ‖ length u64 ‖ [wrapper]*
//! ```

use super::{Head, Wrapper};

const MAGIC: &[u8; 16] = b"torTalk bundle\n\x01";
const HEAD_LEN: usize = 24;

/// Returns the start of a pack of `len` bytes in all.
pub fn pack_head(len: u64) -> [u8; HEAD_LEN] {
    let mut head = [0; HEAD_LEN];
    head[..MAGIC.len()].copy_from_slice(MAGIC);
    head[MAGIC.len()..].copy_from_slice(&len.to_be_bytes());
    head
}

/// Finds the intact wrappers in a pack. It keeps less than one wrapper between calls.
#[derive(Debug, Default)]
pub struct PackReader {
    head: Option<[u8; HEAD_LEN]>,
    buffer: Vec<u8>,
    len: u64,
    has_skipped: bool,
    /// The least work of an intact wrapper, if its trailer is no checksum.
    work_min: Option<u64>,
}

impl PackReader {
    /// Creates the reader of a pool, whose wrappers are intact if they prove this much work.
    pub fn of_pool(work_min: u64) -> Self {
        Self { work_min: Some(work_min), ..Self::default() }
    }

    /// Takes the next bytes, and returns the wrappers that they complete.
    pub fn push(&mut self, bytes: &[u8]) -> Vec<Wrapper> {
        self.buffer.extend_from_slice(bytes);
        self.len += bytes.len() as u64;
        if self.head.is_none() {
            let Some(head) = self.buffer.first_chunk() else { return Vec::new() };
            self.head = Some(*head);
            self.buffer.drain(..HEAD_LEN);
        }
        self.scan(false)
    }

    /// Returns the wrappers that follow a damaged one whose head claims more than was left.
    pub fn finish(&mut self) -> Vec<Wrapper> {
        self.scan(true)
    }

    /// Returns true, after [`Self::finish`], if nothing was damaged, added or cut off.
    pub fn is_whole(&self) -> bool {
        !self.has_skipped && self.buffer.is_empty() && self.head == Some(pack_head(self.len))
    }

    /// Every wrapper starts at a multiple of the smallest size, so reading resumes at the next one.
    // req: WRP-26
    fn scan(&mut self, has_ended: bool) -> Vec<Wrapper> {
        let (mut found, mut rest) = (Vec::new(), &self.buffer[..]);
        while rest.len() >= Wrapper::LEN_MIN {
            let size = Head::parse(rest).map_or(Wrapper::LEN_MIN, |head| head.size());
            if size > rest.len() && !has_ended {
                break;
            }
            let wrapper = rest.get(..size).and_then(|bytes| Wrapper::parse(bytes.to_vec()).ok());
            let wrapper = wrapper.filter(|wrapper| match self.work_min {
                // req: WRP-42
                Some(work_min) => wrapper.work() >= work_min,
                None => wrapper.has_checksum(),
            });
            self.has_skipped |= wrapper.is_none();
            rest = &rest[if wrapper.is_some() { size } else { Wrapper::LEN_MIN }..];
            found.extend(wrapper);
        }
        let used = self.buffer.len() - rest.len();
        self.buffer.drain(..used);
        found
    }
}
