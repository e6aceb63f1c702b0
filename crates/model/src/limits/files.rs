//! Limits of attachments (spec/attachments.md).

/// Size of a piece.
pub const PIECE_BYTES: usize = 64 * 1024;
/// Maximum size of a fragment.
pub const FRAGMENT_BYTES_MAX: usize = 16 * 1024;
/// Number of chunk hashes in a page.
pub const PAGE_HASHES: u32 = 2048;
/// Maximum size of a file.
pub const FILE_BYTES_MAX: u64 = 64 * 1024 * 1024 * 1024;
/// Maximum size of a file inside its manifest.
pub const INLINE_BYTES_MAX: usize = 56 * 1024;
/// Maximum size of a file's name, and of its media type.
pub const FILE_NAME_BYTES_MAX: usize = 255;
/// Maximum size of a caption.
pub const CAPTION_BYTES_MAX: usize = 4096;
/// Maximum size of a preview.
pub const PREVIEW_BYTES_MAX: usize = 12 * 1024;
/// Maximum ranges in a report.
pub const WANT_RANGES_MAX: usize = 255;
/// Maximum pieces that are requested and unanswered in one direction of a link.
pub const OUTSTANDING_PIECES_MAX: u32 = 128;
/// Maximum size of the picture of a person or a group.
pub const AVATAR_BYTES_MAX: usize = 12 * 1024;
/// Maximum width and height of that picture, in pixels.
pub const AVATAR_SIDE_MAX: u32 = 512;
