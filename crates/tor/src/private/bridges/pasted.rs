//! Finds bridge lines in an email, a chat message, a web page or a JSON document.

use std::net::SocketAddr;

use super::{CERT_LETTERS, is_name};

/// Transports that are recognised even in a line without arguments, or with a capital letter.
const TRANSPORTS: [&str; 8] =
    ["obfs4", "webtunnel", "snowflake", "meek_lite", "meek", "conjure", "obfs3", "scramblesuit"];
/// Escapes of JSON, Markdown and HTML that occur in or between bridge lines.
const ESCAPES: [(&str, &str); 11] = [
    ("\\/", "/"),
    ("\\n", " "),
    ("\\r", " "),
    ("\\u0026", "&"),
    ("\\u002b", "+"),
    ("\\u002B", "+"),
    ("\\u003d", "="),
    ("\\_", "_"),
    ("&amp;", "&"),
    ("&gt;", ">"),
    ("&quot;", "\""),
];
/// The shortest hexadecimal word that is taken for a fingerprint, and then reported if it is cut.
const FINGERPRINT_LETTERS_MIN: usize = 8;

/// Returns the distinct bridge lines in `text`, in the syntax of Tor's `Bridge` option.
///
/// Lines may be quoted, wrapped, joined or surrounded by prose. Each is recognised by its address.
/// A line that was cut short is returned too, so that [`super::check_bridge`] can say what it
/// lacks. An address without transport and fingerprint counts only in a text without other words.
pub fn find_bridges(text: &str) -> Vec<String> {
    let text: String = text.chars().filter(|c| !is_invisible(*c)).collect();
    let text = ESCAPES.iter().fold(text, |text, (escape, plain)| text.replace(escape, plain));
    let words = text.split(|c: char| c.is_whitespace() || is_delimiter(c)).map(trim_punctuation);
    let words: Vec<&str> =
        words.filter(|word| !word.is_empty() && !word.eq_ignore_ascii_case("bridge")).collect();
    let has_only_addresses = words.iter().all(|word| is_address(word));
    let mut lines = Vec::new();
    for at in (0..words.len()).filter(|at| is_address(words[*at])) {
        let before = at.checked_sub(1).map(|before| words[before]);
        let line = line_at(before, words[at], &words[at + 1..]);
        if (line.contains(' ') || has_only_addresses) && !lines.contains(&line) {
            lines.push(line);
        }
    }
    lines
}

/// Builds the line around an address from the word before it and the words after it.
fn line_at(before: Option<&str>, address: &str, after: &[&str]) -> String {
    let mut after = after.iter().copied().peekable();
    let fingerprint = after.next_if(|word| is_fingerprint(word)).map(str::to_owned);
    let mut arguments = Vec::new();
    while let Some(word) = after.next_if(|word| is_argument(word)) {
        // A mail program may have broken the certificate across two lines.
        let missing = word.strip_prefix("cert=").map(|cert| CERT_LETTERS.checked_sub(cert.len()));
        let rest = after.next_if(|rest| missing == Some(Some(rest.len())) && !is_argument(rest));
        arguments.push(format!("{word}{}", rest.unwrap_or_default()));
    }
    let transport = before.and_then(|word| {
        let known = TRANSPORTS.into_iter().find(|known| known.eq_ignore_ascii_case(word));
        known.or_else(|| (is_name(word) && !arguments.is_empty()).then_some(word))
    });
    let start = transport.into_iter().chain([address]).map(str::to_owned);
    start.chain(fingerprint).chain(arguments).collect::<Vec<_>>().join(" ")
}

/// Removes brackets, bullets and the punctuation of a sentence, but not the bracket of an IPv6
/// address.
fn trim_punctuation(word: &str) -> &str {
    let word = word.trim_end_matches([',', ';', '.', '!', ')', ']', '}', '*', '\\', '،', '۔']);
    let bare = word.trim_start_matches(['(', '[', '{', '*', ',', '|']);
    let start = word.len() - bare.len();
    let bracketed = word[..start].strip_suffix('[').map(|before| &word[before.len()..]);
    bracketed.filter(|address| is_address(address)).unwrap_or(bare)
}

fn is_address(word: &str) -> bool {
    word.parse::<SocketAddr>().is_ok()
}

fn is_fingerprint(word: &str) -> bool {
    // One of the right length with a wrong letter is reported, not dropped.
    word.len() >= FINGERPRINT_LETTERS_MIN && word.bytes().all(|byte| byte.is_ascii_hexdigit())
        || word.len() == 40 && word.bytes().all(|byte| byte.is_ascii_alphanumeric())
}

fn is_argument(word: &str) -> bool {
    word.split_once('=').is_some_and(|(key, _)| is_name(&key.replace('-', "_")))
}

/// True for quotation marks, including the `>` of an email, and for full-width punctuation.
const fn is_delimiter(character: char) -> bool {
    matches!(character,
        '"' | '\'' | '`' | '<' | '>' | '«' | '»' | '\u{2018}'..='\u{201f}'
        | '\u{3001}'..='\u{3011}' | '\u{ff01}'..='\u{ff0f}' | '\u{ff1a}'..='\u{ff1f}')
}

/// True for soft hyphens, zero-width characters, direction marks and the byte-order mark.
const fn is_invisible(character: char) -> bool {
    matches!(character,
        '\u{ad}' | '\u{61c}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}'
        | '\u{2060}'..='\u{2069}' | '\u{feff}')
}

#[cfg(test)]
mod tests {
    use super::*;

    const OBFS4: &str = "obfs4 192.0.2.1:443 0123456789ABCDEF0123456789ABCDEF01234567 \
        cert=ssH+9rP8dG2NLDN2XuFw63hIO/9MNNinLmxQDpVa+7kTOa9/m+tGWT1SmSYpQ9uTBGa6Hw iat-mode=0";
    const MEEK: &str = "meek_lite 192.0.2.20:80 url=https://meek.example/ front=www.example \
        utls=HelloRandomizedALPN";
    const WEBTUNNEL: &str = "webtunnel [2001:db8::7]:443 A5A1B2C3D4E5F60718293A4B5C6D7E8F90A1B2C3 \
        url=https://a.example/b ver=0.0.1";
    const PLAIN: &str = "[2001:db8::9]:9001 B5A1B2C3D4E5F60718293A4B5C6D7E8F90A1B2C3";

    #[test]
    fn lines_are_found_as_they_are_sent() {
        let all = [PLAIN, OBFS4, MEEK, WEBTUNNEL];
        let each = |wrap: fn(&str) -> String| all.map(wrap).join("\n");
        let json = format!("[\"{}\"]", all.join("\",\""));
        for text in [
            all.join(" "),
            each(|line| format!("Bridge {line}\r")),
            each(|line| format!("> > {line}")),
            each(|line| format!(">{}", line.replace(' ', "\n>"))),
            each(|line| format!("`{line}`")),
            each(|line| format!("1. \u{200e}“{line}”\u{200f},")),
            each(|line| format!("<p>{}</p>", line.replace(' ', "\u{a0}"))),
            each(|line| format!("网桥：{line}。")),
            each(|line| line.replace('_', "\\_").replace("obfs4", "Obfs4")),
            each(|line| line.replace("MNNin", "MN\n> Nin")),
            format!("```\n{}\n```", all.join("\n")),
            format!("[{}]", all.join(", ")),
            json.replace('"', "'"),
            format!("{{\"bridge_strings\":{},\"source\":\"bridgedb\"}}", json.replace('/', "\\/")),
            format!(
                "Here are your bridges\n{}. See https://bridges.example/?transport=obfs4 or use \
                 the proxy 127.0.0.1:9050 instead. Again: {OBFS4} thanks",
                all.join("\n")
            ),
            json,
        ] {
            assert_eq!(find_bridges(&text), all, "{text}");
        }
        all.into_iter().for_each(|line| assert_eq!(crate::check_bridge(line), Ok(())));
    }

    #[test]
    fn prose_is_not_a_bridge_and_a_cut_line_is_kept_for_its_error() {
        for none in ["", "obfs4", "https://bridges.torproject.org", "192.0.2.7", "at 192.0.2.7:80"]
        {
            assert!(find_bridges(none).is_empty(), "{none}");
        }
        assert_eq!(find_bridges("> 192.0.2.7:443"), ["192.0.2.7:443"]);
        for cut in [&OBFS4[..19], &OBFS4[..30], &OBFS4[..100]] {
            assert_eq!(find_bridges(&format!("`{cut}` is mine")), [cut]);
            assert!(crate::check_bridge(cut).is_err(), "{cut}");
        }
    }
}
