//! The boxes of MP4, QuickTime, 3GP, HEIF and CR3 files (ISO/IEC 14496-12).

use core::ops::Range;

use memchr::memmem;

use super::{Scanner, big_endian, names_location};

const DEPTH_MAX: u8 = 12;
/// The most bytes of a box that are read to look for a name.
const NAMES_BYTES_MAX: u64 = 16 * 1024;
/// The start of the UUID of Canon's metadata box.
const CANON: &[u8] = b"\x85\xc0\xb6\x87\x82\x0f\x11\xe0";

struct IsoBox {
    kind: [u8; 4],
    start: u64,
    body: Range<u64>,
}

impl Scanner<'_, '_> {
    pub(super) fn iso_file(&mut self, range: Range<u64>) {
        let brands = self.bytes(range.start, 64);
        // A still picture keeps its metadata among its pixels.
        if brands
            .as_chunks::<4>()
            .0
            .iter()
            .any(|brand| matches!(brand, b"mif1" | b"crx " | b"jxl "))
        {
            self.photo();
        }
        self.iso_boxes(range, 0);
    }

    pub(super) fn iso_boxes(&mut self, mut range: Range<u64>, depth: u8) {
        if depth > DEPTH_MAX {
            self.found.remains = true;
            return;
        }
        let mut location_keys = Vec::new();
        while let Some(found) = self.next_box(&mut range) {
            let body = found.body.clone();
            let after = |bytes: u64| body.end.min(body.start + bytes)..body.end;
            match &found.kind {
                b"moov" | b"trak" | b"mdia" | b"minf" | b"stbl" | b"udta" => {
                    self.iso_boxes(body, depth + 1)
                }
                // In MP4, but not in QuickTime, a version and flags precede the children.
                b"meta" if self.bytes(body.start, 4) == [0; 4] => {
                    self.iso_boxes(after(4), depth + 1)
                }
                b"meta" => self.iso_boxes(body, depth + 1),
                b"uuid" if self.bytes(body.start, 8) == CANON => {
                    self.iso_boxes(after(16), depth + 1)
                }
                b"mvhd" => self.found.duration_ms = movie_duration_ms(&self.bytes(body.start, 32)),
                b"CMT4" => self.gps_tiff(body.start),
                b"\xa9xyz" | b"loci" => self.free(&found),
                b"keys" => location_keys = self.location_keys(after(8)),
                b"ilst" => self.items(body, &location_keys),
                // Nikon's tag for the latitude.
                b"NCDT" if memmem::find(&self.names(&found), b"\x01\x20\0\x02").is_some() => {
                    self.free(&found)
                }
                b"stsd" => self.sample_descriptions(after(8)),
                // Dashboard cameras index the positions that they write between the frames.
                b"gps " | b"gps0" | b"GPS " => self.found.remains = true,
                b"mdat" | b"moof" | b"stsz" | b"stco" | b"co64" | b"stts" | b"ctts" => {}
                _ => drop(self.embedded(body)),
            }
        }
    }

    /// Takes the first box from a range. One that claims to be longer ends with the range.
    fn next_box(&mut self, range: &mut Range<u64>) -> Option<IsoBox> {
        let (start, room) = (range.start, range.end - range.start);
        let header = self.bytes(start, room.min(16));
        let kind = header.get(4..8)?.try_into().ok()?;
        let (skipped, size) = match big_endian(&header[..4]) {
            0 => (8, room),
            1 => (16, big_endian(header.get(8..16)?)),
            size => (8, size),
        };
        range.start += size.min(room);
        (size >= skipped).then_some(IsoBox { kind, start, body: start + skipped..range.start })
    }

    fn names(&mut self, found: &IsoBox) -> Vec<u8> {
        self.bytes(found.body.start, (found.body.end - found.body.start).min(NAMES_BYTES_MAX))
    }

    /// Returns the numbers by which items refer to the keys of places.
    fn location_keys(&mut self, mut range: Range<u64>) -> Vec<[u8; 4]> {
        let mut numbers = Vec::new();
        for number in 1..=1024_u32 {
            let Some(key) = self.next_box(&mut range) else { break };
            if names_location(&self.names(&key)) {
                numbers.push(number.to_be_bytes());
            }
        }
        numbers
    }

    fn items(&mut self, mut range: Range<u64>, location_keys: &[[u8; 4]]) {
        while let Some(item) = self.next_box(&mut range) {
            match &item.kind {
                b"\xa9xyz" => self.free(&item),
                b"----" if names_location(&self.names(&item)) => self.free(&item),
                kind if location_keys.contains(kind) => self.free(&item),
                _ => drop(self.embedded(item.body)),
            }
        }
    }

    /// Notices the telemetry tracks of GoPro, Google, DJI, Sony and Apple.
    fn sample_descriptions(&mut self, mut range: Range<u64>) {
        while let Some(entry) = self.next_box(&mut range) {
            self.has_subtitles |= matches!(&entry.kind, b"tx3g" | b"text" | b"wvtt");
            self.found.remains |= match &entry.kind {
                b"gpmd" | b"camm" | b"djmd" | b"rtmd" => true,
                b"mebx" => names_location(&self.names(&entry)),
                _ => false,
            };
        }
    }

    fn free(&mut self, found: &IsoBox) {
        self.blank(found.start + 4..found.start + 8, b"free", 0);
        self.blank(found.body.clone(), &[], 0);
    }
}

/// Reads a movie header. Version 1 has times of 64 bits, and all ones mean an unknown duration.
fn movie_duration_ms(header: &[u8]) -> Option<u32> {
    let (scale, ticks) = if *header.first()? == 1 { (20..24, 24..32) } else { (12..16, 16..20) };
    let ticks = header.get(ticks).filter(|bytes| bytes.iter().any(|byte| *byte != 0xff))?;
    let scale = big_endian(header.get(scale)?);
    big_endian(ticks).checked_mul(1000)?.checked_div(scale)?.try_into().ok()
}
