//! Reads a client's stream window from its HTTP/2 connection preface (RFC 9113, section 3.4).

const MAGIC: &[u8] = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
/// The type, flags and stream id of a `SETTINGS` frame that is not an acknowledgement.
const SETTINGS: [u8; 6] = [4, 0, 0, 0, 0, 0];
const INITIAL_WINDOW_SIZE: [u8; 2] = [0, 4];
const SETTING_BYTES: usize = 6;
/// A longer `SETTINGS` frame is not examined.
const SETTINGS_BYTES_MAX: usize = 32 * SETTING_BYTES;

/// The result of parsing the start of a connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Preface {
    /// More bytes are needed. Never the result for 256 bytes or more.
    Incomplete,
    /// The announced stream window; `None` if there is none or the preface is not valid.
    Complete(Option<u32>),
}

/// Parses the first bytes of a connection. Rejecting invalid ones is left to the HTTP/2 server.
pub fn parse_preface(bytes: &[u8]) -> Preface {
    let Some(frame) = bytes.strip_prefix(MAGIC) else {
        return if MAGIC.starts_with(bytes) {
            Preface::Incomplete
        } else {
            Preface::Complete(None)
        };
    };
    let Some((&[a, b, c, ref kind @ ..], payload)) = frame.split_first_chunk::<9>() else {
        return Preface::Incomplete;
    };
    let length = u32::from_be_bytes([0, a, b, c]) as usize;
    if *kind != SETTINGS || length > SETTINGS_BYTES_MAX {
        return Preface::Complete(None);
    }
    let Some(payload) = payload.get(..length) else { return Preface::Incomplete };
    let (settings, _) = payload.as_chunks::<SETTING_BYTES>();
    // The last value of a setting applies.
    let window = settings.iter().rfind(|setting| setting.starts_with(&INITIAL_WINDOW_SIZE));
    Preface::Complete(window.map(|&[_, _, value @ ..]| u32::from_be_bytes(value)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_window_is_known_once_the_settings_are_complete() {
        let settings = [[0, 4, 0, 0, 0, 1], [0, 4, 0, 0x40, 0, 0], [0, 5, 0, 0, 0x40, 0]].concat();
        let bytes = [MAGIC, &[0, 0, 18], &SETTINGS, &settings].concat();
        for length in 0..bytes.len() {
            assert_eq!(parse_preface(&bytes[..length]), Preface::Incomplete, "{length}");
        }
        assert_eq!(parse_preface(&bytes), Preface::Complete(Some(4 << 20)));
        let empty = [MAGIC, &[0, 0, 0], &SETTINGS].concat();
        let long = [MAGIC, &[0, 1, 2], &SETTINGS].concat();
        let ping = [MAGIC, &[0, 0, 8, 6, 0, 0, 0, 0, 0]].concat();
        for other in [b"GET".as_slice(), &empty, &long, &ping] {
            assert_eq!(parse_preface(other), Preface::Complete(None));
        }
    }
}
