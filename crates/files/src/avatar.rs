//! The picture of a person or a group (spec/avatars.md).

use tortalk_model::limits::files::{AVATAR_BYTES_MAX, AVATAR_SIDE_MAX};

const START: [u8; 2] = [0xff, 0xd8];
const END: [u8; 2] = [0xff, 0xd9];
const SCAN: u8 = 0xda;

/// Returns a JPEG with only the segments that hold its pixels, or `None` if it is malformed or
/// exceeds the limits. Nothing is decoded.
// req: AVT-02, AVT-03
pub fn strip(jpeg: &[u8]) -> Option<Vec<u8>> {
    let (mut rest, mut kept, mut has_frame) = (jpeg.strip_prefix(&START)?, START.to_vec(), false);
    while !rest.starts_with(&END) {
        let &[0xff, marker, high, low] = rest.first_chunk()? else { return None };
        let mut len = 2 + usize::from(u16::from_be_bytes([high, low]));
        let body = rest.get(4..len)?;
        let is_kept = match marker {
            // Application data, such as Exif, and comments.
            0xe0..=0xef | 0xfe => false,
            // Baseline, extended and progressive frames.
            0xc0..=0xc2 if !has_frame && fits(body)? => {
                has_frame = true;
                true
            }
            // Huffman tables, quantisation tables and the restart interval.
            0xc4 | 0xdb | 0xdd => true,
            SCAN if has_frame => {
                len += rest[len..].windows(2).position(is_marker)?;
                true
            }
            _ => return None,
        };
        if is_kept {
            kept.extend_from_slice(&rest[..len]);
        }
        rest = &rest[len..];
    }
    kept.extend(END);
    (has_frame && kept.len() <= AVATAR_BYTES_MAX).then_some(kept)
}

fn fits(frame: &[u8]) -> Option<bool> {
    let &[_precision, a, b, c, d] = frame.first_chunk()?;
    let sides = [[a, b], [c, d]].map(|side| u32::from(u16::from_be_bytes(side)));
    Some(sides.iter().all(|side| (1..=AVATAR_SIDE_MAX).contains(side)))
}

/// Inside a scan, 0xff is followed by a zero or by the number of a restart.
const fn is_marker(pair: &[u8]) -> bool {
    pair[0] == 0xff && !matches!(pair[1], 0 | 0xd0..=0xd7)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn jpeg(side: u16, before: &[u8], pixels: usize, after: &[u8]) -> Vec<u8> {
        let [high, low] = side.to_be_bytes();
        let frame = [0xff, 0xc0, 0, 7, 8, high, low, high, low];
        let scan = [0xff, SCAN, 0, 2, 0xff, 0, 0xff, 0xd1];
        [&START, before, &frame, &scan, &vec![7; pixels], &END, after].concat()
    }

    // req: AVT-02
    #[test]
    fn metadata_and_appended_bytes_are_dropped() {
        let tagged = jpeg(256, b"\xff\xe1\0\x09Exif 52\xff\xfe\0\x06Anna", 9, b"a second picture");
        assert_eq!(strip(&tagged), Some(jpeg(256, b"", 9, b"")));
    }

    // req: AVT-03
    #[test]
    fn oversized_and_damaged_pictures_are_refused() {
        let largest = jpeg(512, b"", AVATAR_BYTES_MAX - 21, b"");
        assert_eq!(strip(&largest).map(|kept| kept.len()), Some(AVATAR_BYTES_MAX));
        assert_eq!(strip(&jpeg(512, b"", AVATAR_BYTES_MAX - 20, b"")), None);
        assert_eq!(strip(&jpeg(513, b"", 9, b"")), None);
        assert_eq!(strip(&jpeg(0, b"", 9, b"")), None);
        assert_eq!(strip(&jpeg(9, b"\xff\xc0\0\x07\x08\0\x01\0\x01", 9, b"")), None);
        assert_eq!(strip(b"\xff\xd8\xff\xd9"), None);
        let whole = jpeg(256, b"", 9, b"");
        assert!((0..whole.len()).all(|len| strip(&whole[..len]).is_none()));
    }
}
