//! Local input: the control socket, settings, the database and Tor's ports.

use tortalk_node::control::protocol::RequestLine;
use tortalk_settings::{Encoding, Settings};
use tortalk_tor::fuzzing::{control_messages, control_quote, control_words, socks_reply as read};

/// The longest reply: a name of 255 bytes.
const SOCKS_REPLY_BYTES_MAX: usize = 262;

/// Checks that an accepted line round-trips, and that an error response is one line too.
pub fn control(bytes: &[u8]) {
    match RequestLine::parse(bytes) {
        Ok(line) => {
            let written = line.to_line();
            let body = written.strip_suffix(b"\n").expect("a line ends");
            assert!(!body.contains(&b'\n'));
            assert_eq!(RequestLine::parse(body).as_ref(), Ok(&line));
        }
        Err((_, error)) => {
            let line = error.to_string();
            assert!(!line.contains(char::is_control) && line.len() < 5_000, "{line}");
        }
    }
}

/// The first byte selects the chunk size, which must not affect the result. Also checks that a
/// message's size is bounded and that values round-trip through quoting.
pub fn tor_control(bytes: &[u8]) {
    let Some((&cut, bytes)) = bytes.split_first() else { return };
    let messages = control_messages(bytes, bytes.len());
    assert_eq!(control_messages(bytes, cut.into()), messages);
    for (code, lines) in messages.into_iter().flatten() {
        assert!(code < 1000 && lines.iter().map(String::len).sum::<usize>() <= 64 * 1024);
        for (_, value) in lines.iter().flat_map(|line| control_words(line)) {
            assert_eq!(control_words(&control_quote(&value)), [(None, value)]);
        }
    }
}

/// Checks that a file either parses or gives a one-line error that names one of its lines, and that
/// decoded text re-encodes to the same bytes.
pub fn settings(bytes: &[u8]) {
    if let Ok((text, encoding)) = Encoding::read(bytes) {
        assert_eq!(encoding.bytes(&text), bytes);
    }
    let text = String::from_utf8_lossy(bytes);
    match Settings::parse(&text) {
        Ok(settings) => assert_eq!(Settings::parse(&text).as_ref(), Ok(&settings)),
        Err(error) => {
            let line = error.to_string();
            assert!(!line.is_empty() && !line.contains(['\n', '\r']), "{line:?}");
            assert!(line.chars().count() < 300, "{line}");
            let lines = text.matches('\n').count() + 1;
            assert!(error.line().is_none_or(|at| (1..=lines).contains(&at)));
        }
    }
}

/// Checks that a reply is consumed exactly to its end, whatever follows it.
pub fn socks_reply(bytes: &[u8]) {
    let Some((end, said)) = read(bytes) else { return };
    assert!((2..=SOCKS_REPLY_BYTES_MAX).contains(&end), "{end} bytes were taken");
    assert_eq!(read(&bytes[..end]), Some((end, said)));
    assert!((0..end).all(|cut| read(&bytes[..cut]).is_none()), "part of a reply was enough");
}

/// The first byte selects the kind of row. Checks that a valid row round-trips.
pub fn row(bytes: &[u8]) {
    let Some((&kind, bytes)) = bytes.split_first() else { return };
    let again = tortalk_store::fuzzing::row_again(kind % tortalk_store::fuzzing::ROWS, bytes);
    assert!(again.is_none_or(|again| **again == *bytes), "a row is written otherwise");
}
