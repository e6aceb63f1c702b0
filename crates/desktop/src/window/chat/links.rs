//! Provides what the user needs to judge a link before opening it.

/// More would push the warning and the buttons out of the dialog. No host name is longer.
const SHOWN_CHARS_MAX: usize = 256;

/// Returns a URL's host, parsed as browsers do.
pub(super) fn host(url: &str) -> &str {
    let rest = url.split_once("://").map_or(url, |(_, rest)| rest);
    // Browsers treat a backslash as a slash, and anything before "@" as a user name.
    let authority = rest.split(['/', '\\', '?', '#']).next().unwrap_or_default();
    let host = authority.rsplit('@').next().unwrap_or_default();
    match host.rfind(':') {
        Some(colon) if !host[colon..].contains(']') => &host[..colon],
        _ => host,
    }
}

/// True if a host may contain homoglyphs.
pub(super) fn may_be_homograph(host: &str) -> bool {
    !host.is_ascii() || host.split('.').any(|part| part.to_ascii_lowercase().starts_with("xn--"))
}

/// Returns a host with each non-ASCII letter replaced by its code point, so that look-alikes stand
/// out.
pub(super) fn spelled_out(host: &str) -> String {
    let spell =
        |c: char| if c.is_ascii() { c.to_string() } else { format!("[U+{:04X}]", u32::from(c)) };
    host.chars().map(spell).collect()
}

/// Truncates a text that may be too long for a dialog.
pub(super) fn abridged(text: &str) -> String {
    text.char_indices()
        .nth(SHOWN_CHARS_MAX)
        .map_or_else(|| text.to_owned(), |(end, _)| format!("{}…", &text[..end]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_is_shown_as_what_it_is() {
        assert_eq!(spelled_out("\u{430}pple.example"), "[U+0430]pple.example");
        assert_eq!(abridged(&"ü".repeat(3000)).chars().count(), SHOWN_CHARS_MAX + 1);
    }

    #[test]
    fn the_host_is_the_one_that_a_browser_goes_to() {
        for (url, expected) in [
            ("https://example.org", "example.org"),
            ("https://example.org:8443/x@y", "example.org"),
            ("https://bank.example@evil.example/", "evil.example"),
            ("https://evil.example\\@bank.example/", "evil.example"),
            ("http://[2001:db8::1]:80/", "[2001:db8::1]"),
            ("http://[2001:db8::1]", "[2001:db8::1]"),
            ("https://evil.example?@bank.example", "evil.example"),
        ] {
            assert_eq!(host(url), expected, "{url}");
        }
        assert!(may_be_homograph("аpple.example") && may_be_homograph("www.xn--pple-43d.example"));
        assert!(!may_be_homograph("apple.example"));
    }
}
