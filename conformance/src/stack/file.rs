//! Attachments: pieces, manifests, reports and blob entries (`spec/attachments.md`).

use super::bytes::{Reader, bytes8, bytes16, join};
use super::crypto::{aead_seal, keyed, label};
use super::{StackResult, decode, rule};

/// The size of a piece.
pub const PIECE_BYTES: usize = 65_536;
/// The most pieces that can be outstanding in one direction of a link (ATT-17).
pub const OUTSTANDING_MAX: u32 = 128;
/// The largest size of a file (ATT-05).
pub const SIZE_MAX: u64 = 64 << 30;

const PAGE_HASHES: usize = 2048;

/// The codes of reports.
#[allow(missing_docs)] // named as attachments.md names them
pub mod code {
    pub const OFFERED: u8 = 1;
    pub const AT_RELAY: u8 = 2;
    pub const CANCELLED: u8 = 4;
    pub const WANT: u8 = 5;
    pub const COMPLETE: u8 = 8;
    pub const DECLINED: u8 = 9;
    pub const NO_ROOM: u8 = 11;
}

/// A body of type 16. The fields are named as in the specification.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[allow(missing_docs)]
pub struct Manifest {
    pub kind: u8,
    pub reply_to: [u8; 32],
    pub width: u32,
    pub height: u32,
    pub duration_ms: u32,
    pub name: Vec<u8>,
    pub media_type: Vec<u8>,
    pub caption: Vec<u8>,
    pub preview: Vec<u8>,
    pub size: u64,
    pub file_key: [u8; 32],
    pub page_hashes: Vec<[u8; 32]>,
    pub inline: Vec<u8>,
}

impl Manifest {
    /// Describes content that travels in pieces, and returns those pieces in the order of their
    /// indices.
    #[must_use]
    pub fn with_pieces(file_key: [u8; 32], content: &[u8]) -> (Self, Vec<Vec<u8>>) {
        let size = content.len() as u64;
        let mut padded = content.to_vec();
        padded.resize(chunks(size) as usize * PIECE_BYTES, 0);
        let chunks: Vec<Vec<u8>> = padded.chunks(PIECE_BYTES).map(<[u8]>::to_vec).collect();
        let page = |chunks: &[Vec<u8>]| {
            let hashes = chunks.iter().flat_map(|chunk| piece_hash(&file_key, "file-chunk", chunk));
            hashes.chain(std::iter::repeat(0)).take(PIECE_BYTES).collect()
        };
        let pages: Vec<Vec<u8>> = chunks.chunks(PAGE_HASHES).map(page).collect();
        let page_hashes =
            pages.iter().map(|page| piece_hash(&file_key, "file-page", page)).collect();
        let name = b"from the suite.bin".to_vec();
        (Self { name, size, file_key, page_hashes, ..Self::default() }, [pages, chunks].concat())
    }

    /// Parses a manifest.
    ///
    /// # Errors
    ///
    /// `decode` or `rule`, according to SEA-28 and ATT-04 to ATT-06.
    pub fn read(bytes: &[u8]) -> StackResult<Self> {
        let reader = &mut Reader::new(bytes);
        let kind = reader.u8()?;
        let manifest = Self {
            kind,
            reply_to: reader.array()?,
            width: reader.u32()?,
            height: reader.u32()?,
            duration_ms: reader.u32()?,
            name: short_field(reader)?,
            media_type: short_field(reader)?,
            caption: field(reader, 4096)?,
            preview: field(reader, if kind == 4 { 57_344 } else { 12_288 })?,
            size: reader.u64()?,
            file_key: reader.array()?,
            page_hashes: (0..reader.u16()?).map(|_| reader.array()).collect::<StackResult<_>>()?,
            inline: field(reader, 57_344)?,
        };
        reader.end()?;
        let texts = [&manifest.name, &manifest.media_type, &manifest.caption];
        if texts.iter().any(|text| str::from_utf8(text).is_err()) {
            return Err(decode("ATT-04: not UTF-8"));
        }
        let (pages, _) = layout(manifest.size)?;
        let found = (manifest.page_hashes.len() as u64, manifest.inline.len() as u64);
        if found != (0, manifest.size) && found != (pages, 0) {
            return Err(rule("ATT-06: the content does not match the size"));
        }
        Ok(manifest)
    }

    /// Encodes the fields without checking them.
    #[must_use]
    pub fn bytes(&self) -> Vec<u8> {
        join(&[
            &[self.kind],
            &self.reply_to,
            [self.width, self.height, self.duration_ms].map(u32::to_be_bytes).as_flattened(),
            &bytes8(&self.name),
            &bytes8(&self.media_type),
            &bytes16(&self.caption),
            &bytes16(&self.preview),
            &self.size.to_be_bytes(),
            &self.file_key,
            &(self.page_hashes.len() as u16).to_be_bytes(),
            self.page_hashes.as_flattened(),
            &bytes16(&self.inline),
        ])
    }

    /// Returns the id by which frames and reports name the file.
    #[must_use]
    pub fn file_id(&self) -> [u8; 32] {
        let (size, hashes) = (self.size.to_be_bytes(), self.page_hashes.as_flattened());
        keyed(&self.file_key, &[&label("file-id"), &size, hashes, &self.inline])
    }
}

/// A body of type 9. The fields are named as in the specification.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)]
pub struct Report {
    pub file_id: [u8; 32],
    pub revision: u64,
    pub code: u8,
    pub data: Vec<u8>,
}

impl Report {
    /// Parses a report.
    ///
    /// # Errors
    ///
    /// `decode` or `rule`, according to ATT-10.
    pub fn read(bytes: &[u8]) -> StackResult<Self> {
        let mut reader = Reader::new(bytes);
        let (file_id, revision, code) = (reader.array()?, reader.u64()?, reader.u8()?);
        let report = Self { file_id, revision, code, data: reader.rest().to_vec() };
        let length = match code {
            code::AT_RELAY => 64,
            code::WANT => 1 + 8 * usize::from(Reader::new(&report.data).u8()?),
            code::OFFERED..=code::DECLINED | code::NO_ROOM => 0,
            _ => report.data.len(),
        };
        if report.data.len() != length {
            return Err(decode("ATT-10: the data does not match the code"));
        }
        if code == code::WANT {
            let ranges = report.ranges();
            let is_ordered = ranges.as_flattened().is_sorted();
            if ranges.is_empty() || !is_ordered || ranges.iter().any(|[first, end]| first == end) {
                return Err(rule("ATT-10: invalid ranges"));
            }
        }
        Ok(report)
    }

    /// Encodes the fields without checking them.
    #[must_use]
    pub fn bytes(&self) -> Vec<u8> {
        join(&[&self.file_id, &self.revision.to_be_bytes(), &[self.code], &self.data])
    }

    /// Reads the data as that of a WANT.
    #[must_use]
    pub fn ranges(&self) -> Vec<[u32; 2]> {
        let mut reader = Reader::new(self.data.get(1..).unwrap_or_default());
        std::iter::from_fn(|| Some([reader.u32().ok()?, reader.u32().ok()?])).collect()
    }
}

/// Encodes the data of a WANT.
#[must_use]
pub fn want_data(ranges: &[[u32; 2]]) -> Vec<u8> {
    let bounds = ranges.as_flattened().iter().flat_map(|bound| bound.to_be_bytes());
    [ranges.len() as u8].into_iter().chain(bounds).collect()
}

/// Returns the numbers of pages and of chunks for a size.
///
/// # Errors
///
/// `rule`, according to ATT-05.
pub fn layout(size: u64) -> StackResult<(u64, u64)> {
    if size > SIZE_MAX {
        return Err(rule("ATT-05: the file is too large"));
    }
    Ok((chunks(size).div_ceil(PAGE_HASHES as u64), chunks(size)))
}

/// Derives `blob_key` (`file-blob`) or `drop_token` (`file-drop`).
#[must_use]
pub fn relay_secret(file_key: &[u8; 32], purpose: &str, relay_key: &[u8; 32]) -> [u8; 32] {
    keyed(file_key, &[&label(purpose), relay_key])
}

/// Encrypts a piece for a relay.
#[must_use]
pub fn blob_entry(blob_key: &[u8; 32], index: u32, piece: &[u8]) -> Vec<u8> {
    let mut nonce = [0; 12];
    nonce[8..].copy_from_slice(&index.to_be_bytes());
    aead_seal(blob_key, &nonce, &[], piece)
}

/// Returns the content of test files: byte i is i mod 251.
#[must_use]
pub fn pattern(length: usize) -> Vec<u8> {
    (0..length).map(|at| (at % 251) as u8).collect()
}

fn chunks(size: u64) -> u64 {
    if size < 2 {
        return size;
    }
    let (e, s) = (size.ilog2(), size.ilog2().ilog2() + 1);
    size.next_multiple_of(1 << (e - s)).div_ceil(PIECE_BYTES as u64)
}

fn piece_hash(file_key: &[u8; 32], purpose: &str, piece: &[u8]) -> [u8; 32] {
    blake3::keyed_hash(&keyed(file_key, &[&label(purpose)]), piece).into()
}

fn short_field(reader: &mut Reader<'_>) -> StackResult<Vec<u8>> {
    let length = reader.u8()?;
    Ok(reader.take(length.into())?.to_vec())
}

fn field(reader: &mut Reader<'_>, limit: usize) -> StackResult<Vec<u8>> {
    let length = Reader::bounded(reader.u16()?.into(), limit)?;
    Ok(reader.take(length)?.to_vec())
}
