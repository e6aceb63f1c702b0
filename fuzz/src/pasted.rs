//! Text that a user pastes, in which a recovery code or bridge lines are searched for.

use tortalk_keys::recovery::{Code, CodeError};
use tortalk_tor::{check_bridge, find_bridges};

const BRIDGE: &str = "meek_lite 192.0.2.20:80 url=https://meek.example/ front=www.example";

/// Checks that a found code round-trips, that an error is one line, and that no surrounding text
/// hides a code.
pub fn code_text(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    match Code::find(&text) {
        Ok(code) => assert_eq!(Code::parse(&code.to_text()), Ok(code)),
        Err(error) => assert!(!error.to_string().contains(char::is_control), "{error}"),
    }
    if let Some(code) = bytes.first_chunk().filter(|_| bytes.len() < 4096) {
        let code = Code::from_bytes(*code);
        let found = Code::find(&format!("{text}{}{text}", *code.to_text()));
        assert!(found == Ok(code) || found == Err(CodeError::Several));
    }
}

/// Checks that each found line and each error is one line, and that no preceding text hides a
/// bridge.
pub fn bridges(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    let found = find_bridges(&text);
    assert!(found.iter().all(|line| !line.contains(['\n', '\r'])), "{found:?}");
    for line in found.iter().map(String::as_str).chain([&*text]) {
        assert!(!check_bridge(line).is_err_and(|error| error.to_string().contains('\n')));
    }
    assert!(find_bridges(&format!("{text}\n{BRIDGE}")).iter().any(|line| line == BRIDGE));
}
