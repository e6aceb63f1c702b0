//! Finds and blanks coordinates in photos, raw photos and videos.
//!
//! Only metadata is parsed; nothing is decoded. Every edit keeps the file's length, so all offsets
//! in it stay valid and it can be edited while it is streamed.
//!
//! Not found: compressed metadata, maker notes, and coordinates inside a video stream (AVCHD).

mod embedded;
mod iso;
mod matroska;

use core::ops::Range;

/// The most reads and edits for one file. A file that needs more counts as not removable.
const READS_MAX: u32 = 4_000_000;
const EDITS_MAX: usize = 4096;

/// Returns this many bytes from an offset, or `None` on failure. They are always within the file.
pub type ReadAt<'a> = dyn FnMut(u64, usize) -> Option<Vec<u8>> + 'a;

/// The location data of one file.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Findings {
    edits: Vec<Edit>,
    /// True if coordinates may be where no edit reaches, such as in a telemetry track.
    remains: bool,
    duration_ms: Option<u32>,
}

/// Replaces a range with `start`, followed by `fill`.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Edit {
    range: Range<u64>,
    start: Vec<u8>,
    fill: u8,
}

impl Findings {
    /// Searches a file of `size` bytes. Returns `None` if a read fails.
    pub fn scan(size: u64, read: &mut ReadAt<'_>) -> Option<Self> {
        let mut scanner = Scanner {
            size,
            read,
            reads: 0,
            has_failed: false,
            has_subtitles: false,
            found: Self::default(),
        };
        match Container::of(&scanner.bytes(0, 16)) {
            Some(Container::Iso) => scanner.iso_file(0..size),
            Some(Container::Matroska) => scanner.matroska(),
            Some(Container::Photo) => scanner.photo(),
            Some(Container::Flash) => scanner.flash_video(),
            Some(Container::Png) => {
                scanner.photo();
                // An edit would break the chunk's checksum.
                scanner.found.remains |= scanner.found.has_location();
            }
            None => {}
        }
        if scanner.has_subtitles {
            scanner.subtitles();
        }
        (!scanner.has_failed).then_some(scanner.found)
    }

    /// Searches a file in memory.
    pub fn of(file: &[u8]) -> Self {
        let mut read = |at, len| Some(file.get(usize::try_from(at).ok()?..)?.get(..len)?.to_vec());
        Self::scan(file.len() as u64, &mut read)
            .unwrap_or_else(|| Self { remains: true, ..Self::default() })
    }

    /// Returns true if the file has, or probably has, coordinates.
    pub const fn has_location(&self) -> bool {
        self.remains || !self.edits.is_empty()
    }

    /// Returns true if [`Self::remove`] leaves none of what was found.
    pub const fn is_removable(&self) -> bool {
        !self.remains
    }

    /// Returns the duration that the header of an MP4, QuickTime or Matroska file states, which
    /// the search passes on its way.
    pub const fn duration_ms(&self) -> Option<u32> {
        self.duration_ms
    }

    /// Blanks the location data in the part of the file that starts at `offset`.
    pub fn remove(&self, offset: u64, part: &mut [u8]) {
        for Edit { range, start, fill } in &self.edits {
            for at in range.start.max(offset)..range.end.min(offset + part.len() as u64) {
                let new = usize::try_from(at - range.start).ok().and_then(|index| start.get(index));
                part[(at - offset) as usize] = *new.unwrap_or(fill);
            }
        }
    }
}

/// Returns true if a file with these first 16 bytes is searched.
pub fn is_searched(start: &[u8]) -> bool {
    Container::of(start).is_some()
}

enum Container {
    Flash,
    Iso,
    Matroska,
    Png,
    Photo,
}

impl Container {
    fn of(start: &[u8]) -> Option<Self> {
        let photos: [&[u8]; 5] = [b"\xff\xd8\xff", b"GIF8", b"FUJIFILM", b"\0MRM", b"FOVb"];
        Some(match start.as_chunks::<4>().0 {
            [_, kind, ..] if [b"ftyp", b"moov", b"mdat", b"wide", b"JXL "].contains(&kind) => {
                Self::Iso
            }
            [[0x1a, 0x45, 0xdf, 0xa3], ..] => Self::Matroska,
            _ if start.starts_with(b"\x89PNG") => Self::Png,
            [first, _, kind, ..] if (first, kind) == (b"RIFF", b"WEBP") => Self::Photo,
            [first, ..] if embedded::TIFF_MAGICS.contains(&first) => Self::Photo,
            _ if start.starts_with(b"FLV\x01") => Self::Flash,
            _ if photos.iter().any(|magic| start.starts_with(magic)) => Self::Photo,
            _ => return None,
        })
    }
}

struct Scanner<'a, 'r> {
    size: u64,
    read: &'a mut ReadAt<'r>,
    reads: u32,
    has_failed: bool,
    has_subtitles: bool,
    found: Findings,
}

impl Scanner<'_, '_> {
    /// Returns fewer bytes at the end of the file, and none once the search has to end.
    fn bytes(&mut self, at: u64, len: u64) -> Vec<u8> {
        let len = len.min(self.size.saturating_sub(at));
        // Long reads count more, because a file can make us repeat them.
        self.reads = self.reads.saturating_add(1 + (len / 1024) as u32);
        self.found.remains |= self.reads > READS_MAX;
        if len == 0 || self.has_failed || self.reads > READS_MAX {
            return Vec::new();
        }
        let bytes = (self.read)(at, len as usize);
        self.has_failed = bytes.is_none();
        bytes.unwrap_or_default()
    }

    fn blank(&mut self, range: Range<u64>, start: &[u8], fill: u8) {
        if self.found.edits.len() == EDITS_MAX {
            self.found.remains = true;
        } else {
            let range = range.start..range.end.min(self.size);
            self.found.edits.push(Edit { range, start: start.to_vec(), fill });
        }
    }
}

fn big_endian(bytes: &[u8]) -> u64 {
    bytes.iter().fold(0, |number, byte| number << 8 | u64::from(*byte))
}

/// Returns true if a tag with this name holds a place.
fn names_location(name: &[u8]) -> bool {
    let name = name.to_ascii_lowercase();
    ["location", "gps", "latitude", "longitude"]
        .iter()
        .any(|word| memchr::memmem::find(&name, word.as_bytes()).is_some())
}
