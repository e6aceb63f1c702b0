//! The list of items in a HEIF file (ISO/IEC 23008-12).

use core::ops::Range;

use memchr::memmem;

/// The types of auxiliary pictures that hold transparency.
const ALPHA_TYPES: [&[u8]; 2] =
    [b"urn:mpeg:hevc:2015:auxid:1", b"urn:mpeg:mpegB:cicp:systems:auxiliary:alpha"];

/// Marks all items but the primary one as hidden, because the converter cannot be told which to
/// write. Returns whether the file has transparency, or `None` if it is malformed.
pub(crate) fn keep_primary(file: &mut [u8]) -> Option<bool> {
    let meta = bodies(file, 0..file.len(), b"meta").next()?;
    // The body of each of these boxes starts with a version and three bytes of flags.
    let child = |kind| bodies(file, meta.start + 4..meta.end, kind).next();
    let (primary, list) = (child(b"pitm")?, child(b"iinf")?);
    let (primary, _) = first_field(&file[primary], 1)?;
    let (_, header) = first_field(&file[list.clone()], 1)?;
    let items: Vec<_> = bodies(file, list.start + header..list.end, b"infe").collect();
    for item in items {
        if first_field(&file[item.clone()], 3)?.0 != primary {
            file[item.start + 3] |= 1;
        }
    }
    Some(ALPHA_TYPES.iter().any(|name| memmem::find(&file[meta.clone()], name).is_some()))
}

/// Returns the number after the flags, and its end. It has 32 bits from the version `wide_from`.
fn first_field(body: &[u8], wide_from: u8) -> Option<(u64, usize)> {
    let end = if *body.first()? >= wide_from { 8 } else { 6 };
    Some((number(body.get(4..end)?), end))
}

fn bodies<'a>(
    file: &'a [u8],
    mut range: Range<usize>,
    kind: &'a [u8; 4],
) -> impl Iterator<Item = Range<usize>> + 'a {
    let boxes = core::iter::from_fn(move || {
        let rest = file.get(range.clone())?;
        let (header, size) = match number(rest.get(..4)?) {
            0 => (8, rest.len() as u64),
            1 => (16, number(rest.get(8..16)?)),
            size => (8, size),
        };
        let size =
            usize::try_from(size).ok().filter(|size| (header..=rest.len()).contains(size))?;
        let body = range.start + header..range.start + size;
        range.start = body.end;
        Some((rest[4..8] == *kind).then_some(body))
    });
    boxes.flatten()
}

fn number(bytes: &[u8]) -> u64 {
    bytes.iter().fold(0, |number, byte| number << 8 | u64::from(*byte))
}
