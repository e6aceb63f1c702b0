//! Exif and XML metadata, wherever a container has put them. Raw photos and videos repeat them in
//! previews and makers' own structures, so they are found by their signatures.

use core::ops::Range;

use memchr::memmem;

use super::{Scanner, big_endian};

/// TIFF, and its variants from Olympus and Panasonic.
pub(super) const TIFF_MAGICS: [&[u8; 4]; 6] =
    [b"II*\0", b"MM\0*", b"IIRO", b"IIRS", b"MMOR", b"IIU\0"];
/// The names in XMP, in DJI's spelling of it and in Sony's XML.
const XML_NAMES: [&str; 11] = [
    ":GPSLatitude",
    ":GPSLongitude",
    ":GPSAltitude",
    ":GPSDestLatitude",
    ":GPSDestLongitude",
    ":GPSCoordinates",
    ":GpsLatitude",
    ":GpsLongitude",
    ":GpsLongtitude",
    "\"Latitude\" value",
    "\"Longitude\" value",
];
const SUBTITLE_WORDS: [&str; 8] =
    ["atitude", "ATITUDE", "GPS (", " GPS(", "\nGPS(", "HOME(", "GPRMC", "GNRMC"];
/// The start of a video that is searched for them.
const SUBTITLED_BYTES: u64 = 64 << 20;
const WINDOW_BYTES: u64 = 256 * 1024;
/// Longer than any signature.
const OVERLAP_BYTES: u64 = 32;
const ENTRIES_MAX: u64 = 1024;
const GPS_DIRECTORY_TAG: u64 = 0x8825;

#[derive(Clone, Copy)]
struct Tiff {
    start: u64,
    is_little_endian: bool,
}

/// An entry of a TIFF directory.
struct Entry {
    tag: u64,
    bytes: u64,
    /// The value if it has at most four bytes, otherwise its offset.
    value: u64,
}

impl Tiff {
    fn number(self, bytes: &[u8]) -> u64 {
        match self.is_little_endian {
            true => bytes.iter().rev().fold(0, |number, byte| number << 8 | u64::from(*byte)),
            false => big_endian(bytes),
        }
    }
}

impl Scanner<'_, '_> {
    /// Searches a whole photo, and the video that a motion photo contains.
    pub(super) fn photo(&mut self) {
        for video in self.embedded(0..self.size).into_iter().filter(|at| *at > 0) {
            self.iso_boxes(video..self.size, 0);
        }
    }

    /// Searches a range. Returns the starts of the first ISO media files in it.
    pub(super) fn embedded(&mut self, range: Range<u64>) -> Vec<u64> {
        let mut videos = Vec::new();
        for start in range.clone().step_by(WINDOW_BYTES as usize) {
            let window = self.bytes(start, (range.end - start).min(WINDOW_BYTES + OVERLAP_BYTES));
            if window.is_empty() {
                break;
            }
            let find = |signature: &'static [u8]| {
                let offsets = memmem::find_iter(&window, signature).map(|at| at as u64);
                offsets.filter(|at| *at < WINDOW_BYTES).map(move |at| start + at)
            };
            for at in TIFF_MAGICS.into_iter().flat_map(|magic| find(magic)) {
                self.exif(at);
            }
            for name in XML_NAMES {
                find(name.as_bytes()).for_each(|at| self.xml_value(at + name.len() as u64));
            }
            videos.extend(find(b"ftyp").filter_map(|at| at.checked_sub(4)));
            videos.truncate(16);
        }
        videos
    }

    /// Drones and dashboard cameras write their position into subtitles, from the first frames on.
    pub(super) fn subtitles(&mut self) {
        for start in (0..self.size.min(SUBTITLED_BYTES)).step_by(WINDOW_BYTES as usize) {
            let window = self.bytes(start, WINDOW_BYTES + OVERLAP_BYTES);
            self.found.remains |=
                SUBTITLE_WORDS.iter().any(|word| memmem::find(&window, word.as_bytes()).is_some());
        }
    }

    /// Blanks the string with the key `location` in the metadata at the start of an FLV file.
    pub(super) fn flash_video(&mut self) {
        const KEY: &[u8] = b"\0\x08location\x02";
        let Some(at) = memmem::find(&self.bytes(0, WINDOW_BYTES), KEY) else { return };
        let start = (at + KEY.len() + 2) as u64;
        let len = big_endian(&self.bytes(start - 2, 2));
        if self.bytes(start, len).iter().any(|byte| *byte != b' ') {
            self.blank(start..start + len, &[], b' ');
        }
    }

    /// Handles a TIFF structure whose first directory is the GPS directory, as in Canon's CR3.
    pub(super) fn gps_tiff(&mut self, start: u64) {
        if let Some((tiff, first)) = self.tiff_header(start) {
            self.gps_directory(tiff, first);
        }
    }

    fn exif(&mut self, start: u64) {
        let Some((tiff, first)) = self.tiff_header(start) else { return };
        let is_pointer = |entry: &Entry| (entry.tag, entry.bytes) == (GPS_DIRECTORY_TAG, 4);
        if let Some(pointer) = self.directory(tiff, first).into_iter().find(is_pointer) {
            self.gps_directory(tiff, start + pointer.value);
        }
    }

    fn tiff_header(&mut self, start: u64) -> Option<(Tiff, u64)> {
        let header = self.bytes(start, 8);
        let tiff = Tiff { start, is_little_endian: header.starts_with(b"II") };
        Some((tiff, start + tiff.number(header.get(4..8)?)))
    }

    fn directory(&mut self, tiff: Tiff, at: u64) -> Vec<Entry> {
        let count = tiff.number(&self.bytes(at, 2)).min(ENTRIES_MAX);
        let parse = |entry: &[u8; 12]| {
            let width = match tiff.number(&entry[2..4]) {
                1 | 2 | 6 | 7 => 1,
                3 | 8 => 2,
                4 | 9 | 11 | 13 => 4,
                5 | 10 | 12 => 8,
                _ => 0,
            };
            Entry {
                tag: tiff.number(&entry[..2]),
                bytes: width * tiff.number(&entry[4..8]),
                value: tiff.number(&entry[8..]),
            }
        };
        self.bytes(at + 2, 12 * count).as_chunks().0.iter().map(parse).collect()
    }

    /// Empties a GPS directory, unless its camera had no fix and wrote zeros.
    fn gps_directory(&mut self, tiff: Tiff, at: u64) {
        let entries = self.directory(tiff, at);
        // The latitude and longitude of the camera and of the destination.
        let mut coordinates = entries.iter().filter(|entry| matches!(entry.tag, 2 | 4 | 20 | 22));
        let has_fix = coordinates.any(|entry| {
            let fractions = self.bytes(tiff.start + entry.value, entry.bytes.min(24));
            fractions.chunks(4).step_by(2).any(|numerator| big_endian(numerator) != 0)
        });
        if !has_fix {
            return;
        }
        for entry in entries.iter().filter(|entry| entry.bytes > 4) {
            // No real value is that long, and blanking it could destroy the picture.
            self.found.remains |= entry.bytes > 4096;
            let start = tiff.start + entry.value;
            self.blank(start..start + entry.bytes, &[], 0);
        }
        self.blank(at..at + 2 + 12 * entries.len() as u64, &[], 0);
    }

    /// Blanks the value of the attribute or element whose name ends here.
    fn xml_value(&mut self, at: u64) {
        let text = self.bytes(at, 128);
        let (skipped, end) = match text[..] {
            [b'=', quote @ (b'"' | b'\''), ..] => (2, quote),
            [b'>', ..] => (1, b'<'),
            _ => return,
        };
        let value = text[skipped..].split(|byte| *byte == end).next().unwrap_or_default();
        if value.iter().any(|byte| matches!(byte, b'1'..=b'9')) {
            let start = at + skipped as u64;
            self.blank(start..start + value.len() as u64, &[], b' ');
        }
    }
}
