//! The tags of Matroska and WebM files (RFC 8794, RFC 9559).

use core::ops::Range;

use super::{Scanner, big_endian, names_location};

const SEGMENT: u64 = 0x1853_8067;
const INFO: u64 = 0x1549_a966;
const TIMESTAMP_SCALE: u64 = 0x2a_d7b1;
const DURATION: u64 = 0x4489;
const TRACKS: u64 = 0x1654_ae6b;
const TRACK_ENTRY: u64 = 0xae;
const TRACK_TYPE: u64 = 0x83;
const SUBTITLE_TYPE: u8 = 0x11;
const TAGS: u64 = 0x1254_c367;
const TAG: u64 = 0x7373;
const SIMPLE_TAG: u64 = 0x67c8;
const TAG_NAME: u64 = 0x45a3;
const CRC_32: u64 = 0xbf;
const VOID: u8 = 0xec;
const DEPTH_MAX: u8 = 8;

struct Element {
    id: u64,
    start: u64,
    body: Range<u64>,
}

impl Scanner<'_, '_> {
    pub(super) fn matroska(&mut self) {
        self.elements(0..self.size, 0);
    }

    /// Returns true if one of the elements is the name of a place's tag.
    fn elements(&mut self, mut range: Range<u64>, depth: u8) -> bool {
        let (edits, mut checksum, mut is_location) = (self.found.edits.len(), None, false);
        while let Some(Element { id, start, body }) = self.next_element(&mut range) {
            match id {
                TRACK_TYPE => self.has_subtitles |= self.bytes(body.start, 1) == [SUBTITLE_TYPE],
                INFO => self.found.duration_ms = self.segment_duration_ms(body),
                CRC_32 => checksum = Some(start),
                TAG_NAME => {
                    is_location |=
                        names_location(&self.bytes(body.start, (body.end - body.start).min(256)))
                }
                SEGMENT | TRACKS | TRACK_ENTRY | TAGS | TAG | SIMPLE_TAG if depth == DEPTH_MAX => {
                    self.found.remains = true
                }
                SEGMENT | TRACKS | TRACK_ENTRY | TAGS | TAG | SIMPLE_TAG => {
                    let end = body.end;
                    if self.elements(body, depth + 1) {
                        // The two headers and the name have at least these nine bytes.
                        let size = (1 << 56 | (end - start).saturating_sub(9)).to_be_bytes();
                        self.blank(start..end, &[&[VOID][..], &size].concat(), 0);
                    }
                }
                _ => {}
            }
        }
        // A checksum would be wrong, and would let the recipient confirm a guess.
        if let Some(at) = checksum.filter(|_| self.found.edits.len() > edits) {
            self.blank(at..at + 6, &[VOID, 0x84], 0);
        }
        is_location
    }

    fn segment_duration_ms(&mut self, mut info: Range<u64>) -> Option<u32> {
        let (mut tick_ns, mut ticks) = (1e6, None);
        while let Some(Element { id, body, .. }) = self.next_element(&mut info) {
            let value = self.bytes(body.start, (body.end - body.start).min(8));
            match (id, value.len()) {
                (TIMESTAMP_SCALE, _) => tick_ns = big_endian(&value) as f64,
                (DURATION, 4) => ticks = Some(f32::from_bits(big_endian(&value) as u32).into()),
                (DURATION, 8) => ticks = Some(f64::from_bits(big_endian(&value))),
                _ => {}
            }
        }
        Some((ticks? * tick_ns / 1e6) as u32)
    }

    /// Takes the first element from a range. One of unknown size counts as empty, so that its
    /// children follow as its siblings.
    fn next_element(&mut self, range: &mut Range<u64>) -> Option<Element> {
        let start = range.start;
        let header = self.bytes(start, (range.end - start).min(12));
        let width = |at: usize| Some(header.get(at)?.leading_zeros() as usize + 1);
        let id_bytes = width(0).filter(|bytes| *bytes <= 4)?;
        let size_bytes = width(id_bytes).filter(|bytes| *bytes <= 8)?;
        let unknown = (1 << (7 * size_bytes)) - 1;
        let size = big_endian(header.get(id_bytes..id_bytes + size_bytes)?) & unknown;
        let body = start + (id_bytes + size_bytes) as u64;
        range.start = range.end.min(body + if size == unknown { 0 } else { size });
        Some(Element { id: big_endian(&header[..id_bytes]), start, body: body..range.start })
    }
}
