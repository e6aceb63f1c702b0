//! Bridges and pluggable transports.
//!
//! Lines use the syntax of Tor's `Bridge` and `ClientTransportPlugin`. They are validated first,
//! because Tor rejects its configuration on a bad line and reports that only in its log.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use super::program::{Programs, is_program};

pub(crate) mod pasted;

/// Maximum bridges. More bring no benefit.
const BRIDGES_MAX: usize = 64;
/// Maximum line length. Snowflake's lines are the longest, at about 500 bytes.
const LINE_BYTES_MAX: usize = 2000;
/// The length of an obfs4 certificate: 52 bytes in unpadded base64.
const CERT_LETTERS: usize = 70;

/// An invalid bridge configuration. The message includes the remedy.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub(crate) enum BridgeError {
    /// An invalid bridge line.
    #[error("bridge {number} cannot be used: {why}")]
    Bridge {
        /// Counted from 1.
        number: usize,
        /// The cause.
        why: String,
    },
    /// An invalid transport line.
    #[error("transport {number} cannot be used: {why}")]
    Transport {
        /// Counted from 1.
        number: usize,
        /// The cause.
        why: String,
    },
    /// Too many bridges.
    #[error("too many bridges ({0}, limit {BRIDGES_MAX}): remove some")]
    TooMany(usize),
    /// A transport's binary is not installed.
    #[error("no program found for the transport {name}")]
    NoProgram {
        /// The transport.
        name: String,
    },
}

/// An invalid bridge line, with the cause and the remedy.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("this bridge cannot be used: {0}")]
pub struct BadBridge(String);

/// Validates an entry of `tor.bridges`: one bridge line, or a text in which
/// [`find_bridges`](pasted::find_bridges) finds some.
///
/// # Errors
///
/// If the line is invalid. Does not check that its transport is installed.
pub fn check_bridge(line: &str) -> Result<(), BadBridge> {
    lines_of(line).map(drop).map_err(BadBridge)
}

/// A validated bridge configuration for a private Tor.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Bridges {
    /// In the syntax of Tor's `Bridge` option.
    pub(crate) lines: Vec<String>,
    /// The transports and their providers.
    pub(crate) transports: Vec<Transport>,
}

/// A pluggable transport.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Transport {
    /// A name such as `obfs4`, or several separated by commas.
    pub(crate) names: String,
    /// The binary that Tor starts, or an existing listener.
    pub(crate) provider: TransportProvider,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum TransportProvider {
    /// A binary and its arguments.
    Program(PathBuf, String),
    /// An already running proxy, such as `socks5 127.0.0.1:1234`.
    Port(String),
}

impl Bridges {
    /// Validates the configured lines and locates the binaries they need.
    pub(crate) fn new(
        bridges: &[String],
        transports: &[String],
        programs: &Programs,
    ) -> Result<Self, BridgeError> {
        let mut found = Self::default();
        for (at, line) in transports.iter().enumerate() {
            let transport = transport(line);
            found
                .transports
                .push(transport.map_err(|why| BridgeError::Transport { number: at + 1, why })?);
        }
        let mut lines = Vec::new();
        for (at, entry) in bridges.iter().enumerate() {
            lines.extend(
                lines_of(entry).map_err(|why| BridgeError::Bridge { number: at + 1, why })?,
            );
        }
        if lines.len() > BRIDGES_MAX {
            return Err(BridgeError::TooMany(lines.len()));
        }
        for line in &lines {
            found.lines.push(line.clone());
            if let Some(name) =
                bridge(line).ok().flatten().filter(|name| !found.has_transport(name))
            {
                let program = programs
                    .transport(name)
                    .ok_or_else(|| BridgeError::NoProgram { name: name.to_owned() })?;
                let way = TransportProvider::Program(program, String::new());
                found.transports.push(Transport { names: name.to_owned(), provider: way });
            }
        }
        let gone = found.transports.iter().find(|transport| match &transport.provider {
            TransportProvider::Program(path, _) => !is_program(path),
            TransportProvider::Port(_) => false,
        });
        match gone {
            Some(gone) => Err(BridgeError::NoProgram { name: gone.names.clone() }),
            None => Ok(found),
        }
    }

    /// Returns the transport whose binary is named in a warning from Tor.
    pub(crate) fn named_in(&self, warning: &str) -> Option<&str> {
        let named = self.transports.iter().find(|transport| match &transport.provider {
            TransportProvider::Program(path, _) => warning.contains(&*path.to_string_lossy()),
            TransportProvider::Port(_) => false,
        });
        named.map(|transport| transport.names.as_str())
    }

    fn has_transport(&self, name: &str) -> bool {
        self.transports.iter().any(|known| known.names.split(',').any(|known| known == name))
    }
}

/// Returns the validated lines in an entry of the settings. A valid line is used as it is.
fn lines_of(entry: &str) -> Result<Vec<String>, String> {
    // Users often paste the line with its `Bridge` keyword.
    let line = strip_keyword(entry);
    let (strict, found) = (bridge(entry), pasted::find_bridges(entry));
    let Err(why) = strict else {
        // Tor's syntax also takes the punctuation after a last argument as part of its value.
        let is_better = !found.is_empty() && line.ends_with([',', '`', '"', '\'']);
        let is_better = is_better && found.iter().all(|line| bridge(line).is_ok());
        return Ok(if is_better { found } else { vec![line.to_owned()] });
    };
    match found.iter().find_map(|found| bridge(found).err()) {
        None if !found.is_empty() => Ok(found),
        // Without anything in front of the line, the first error is the more exact one.
        Some(inner) if !line.starts_with(&found[0]) || found.len() > 1 => Err(inner),
        _ => Err(why),
    }
}

fn strip_keyword(line: &str) -> &str {
    let line = line.trim();
    match line.split_once(' ') {
        Some((word, rest)) if word.eq_ignore_ascii_case("bridge") => rest.trim_start(),
        _ => line,
    }
}

/// Parses a bridge line and returns the transport it needs, if any.
fn bridge(line: &str) -> Result<Option<&str>, String> {
    let line = check_single_line(strip_keyword(line))?;
    let mut words = line.split_ascii_whitespace().peekable();
    let name = words.next_if(|word| is_name(word));
    let address = words.next().ok_or("it has no address; copy the whole line")?;
    if address.parse::<SocketAddr>().map_or(true, |address| address.port() == 0) {
        return Err(format!("{address:?} is not an address with a port, such as 192.0.2.1:443"));
    }
    let print = words.next_if(|word| !word.contains('='));
    if let Some(print) = print
        && (print.len() != 40 || !print.bytes().all(|byte| byte.is_ascii_hexdigit()))
    {
        return Err(format!("{print:?} is not a fingerprint of 40 hexadecimal digits"));
    }
    let mut arguments = Vec::new();
    for word in words {
        let argument = word.split_once('=').ok_or_else(|| {
            format!("{word:?} is not an argument such as iat-mode=0; copy the whole line")
        })?;
        arguments.push(argument);
    }
    let value = |name| arguments.iter().find(|(known, _)| *known == name).map(|(_, value)| *value);
    match name {
        Some("obfs4") => {
            let cert = value("cert").ok_or("cert= is missing; copy the whole line")?;
            let is_letter = |byte: u8| byte.is_ascii_alphanumeric() || b"+/".contains(&byte);
            if cert.len() != CERT_LETTERS || !cert.bytes().all(is_letter) {
                return Err(format!(
                    "its cert has {} characters instead of {CERT_LETTERS}; copy the whole line",
                    cert.len()
                ));
            }
            if !matches!(value("iat-mode"), Some("0" | "1" | "2")) {
                return Err("iat-mode= must be 0, 1 or 2; copy the whole line".into());
            }
        }
        Some("snowflake") if print.is_none() && value("fingerprint").is_none() => {
            return Err("its fingerprint is missing; copy the whole line".into());
        }
        None if !arguments.is_empty() => {
            return Err("it has arguments but no transport name, such as obfs4".into());
        }
        _ => {}
    }
    Ok(name)
}

fn transport(line: &str) -> Result<Transport, String> {
    let line = check_single_line(line.trim())?;
    let mut words = line.splitn(3, ' ');
    let (names, kind, rest) = (words.next(), words.next(), words.next());
    let names = names.filter(|names| names.split(',').all(is_name));
    let names = names.ok_or("it does not begin with a name, such as obfs4")?.to_owned();
    let rest = rest.map_or("", str::trim);
    let way = match kind {
        Some("exec") => {
            let (program, arguments) = rest.split_once(' ').unwrap_or((rest, ""));
            if !Path::new(program).is_absolute() {
                return Err(format!("{program:?} is not an absolute path to a program"));
            }
            TransportProvider::Program(program.into(), arguments.trim().to_owned())
        }
        Some("socks4" | "socks5") if rest.parse::<SocketAddr>().is_ok() => {
            TransportProvider::Port(format!("{} {rest}", kind.unwrap_or_default()))
        }
        _ => return Err(format!("{names} must be followed by \"exec\" and a program")),
    };
    Ok(Transport { names, provider: way })
}

/// Checks that Tor will read the text as a single line.
fn check_single_line(line: &str) -> Result<&str, String> {
    if line.len() > LINE_BYTES_MAX {
        return Err(format!("it is too long ({} characters); copy a single line", line.len()));
    }
    match line.chars().find(|letter| !(' '..='~').contains(letter)) {
        Some(letter) => Err(format!("it contains the invalid character {letter:?}")),
        None => Ok(line),
    }
}

fn is_name(word: &str) -> bool {
    word.starts_with(|letter: char| letter.is_ascii_alphabetic() || letter == '_')
        && word.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_')
}

#[cfg(test)]
mod tests {
    use super::*;

    const CERT: &str = "ssH+9rP8dG2NLDN2XuFw63hIO/9MNNinLmxQDpVa+7kTOa9/m+tGWT1SmSYpQ9uTBGa6Hw";
    const PRINT: &str = "0123456789ABCDEF0123456789abcdef01234567";

    /// Returns the test binary's path, as a stand-in for any transport.
    fn this() -> String {
        std::env::current_exe().expect("tests are a program").display().to_string()
    }

    fn read(bridges: &[&str], transports: &[&str]) -> Result<Bridges, BridgeError> {
        let [bridges, transports] =
            [bridges, transports].map(|lines| lines.iter().map(|line| (*line).into()).collect());
        let (bridges, transports): (Vec<_>, Vec<_>) = (bridges, transports);
        Bridges::new(&bridges, &transports, &Programs::default())
    }

    #[test]
    fn lines_as_people_get_them_are_taken() {
        let obfs4 = format!("obfs4 192.0.2.1:443 {PRINT} cert={CERT} iat-mode=0");
        let snowflake = format!(
            "snowflake 192.0.2.3:80 {PRINT} fingerprint={PRINT} url=https://snowflake.example/ \
             fronts=www.example,b.example ice=stun:stun.example:3478,stun:b.example:3478 \
             utls-imitate=hellorandomizedalpn"
        );
        let plain = format!("[2001:db8::1]:9001 {PRINT}");
        let pasted = format!("  Bridge {obfs4} ");
        let transport = format!("obfs4,snowflake exec {} -log x", this());
        let found = read(&[&obfs4, &snowflake, &plain, &pasted], &[&transport]);
        let found = found.expect("all are good");
        assert_eq!(found.lines, [&obfs4, &snowflake, &plain, &obfs4].map(String::as_str));
        let warning = format!("Managed proxy \"{}\" terminated", this());
        assert_eq!(found.named_in(&warning), Some("obfs4,snowflake"));
        assert_eq!(found.named_in("Managed proxy \"/other\" terminated"), None);
        let port = read(&[&obfs4], &["obfs4 socks5 127.0.0.1:1080"]).expect("it runs already");
        assert_eq!(
            port.transports[0].provider,
            TransportProvider::Port("socks5 127.0.0.1:1080".into())
        );
    }

    #[test]
    fn an_entry_may_be_the_text_that_the_lines_came_in() {
        let obfs4 = format!("obfs4 192.0.2.1:443 {PRINT} cert={CERT} iat-mode=0");
        let meek = "meek_lite 192.0.2.20:80 url=https://meek.example/ front=www.example";
        let entries = [
            format!("> {obfs4}"),
            format!("Your bridges: [\"{meek}\", \"{obfs4}\"] Good luck"),
            format!("{meek},"),
        ];
        let transport = "obfs4,meek_lite socks5 127.0.0.1:1080";
        let found = read(&entries.each_ref().map(String::as_str), &[transport]);
        assert_eq!(found.expect("all are good").lines, [&obfs4, meek, &obfs4, meek]);
        let cut = check_bridge(&format!("`{}`", &obfs4[..100])).map_err(|error| error.0);
        assert_eq!(
            cut,
            Err("its cert has 34 characters instead of 70; copy the whole line".into())
        );
    }

    #[test]
    fn a_bad_bridge_is_named_with_what_is_wrong() {
        let long = format!("192.0.2.1:443 {}", "a".repeat(LINE_BYTES_MAX));
        let cut = format!("obfs4 192.0.2.1:443 cert={} iat-mode=0", &CERT[..69]);
        for (line, why) in [
            ("", "it has no address"),
            ("obfs4", "it has no address"),
            ("obfs4 bridge.example:443 cert=a", "\"bridge.example:443\" is not an address"),
            ("192.0.2.1", "\"192.0.2.1\" is not an address"),
            ("192.0.2.1:0", "\"192.0.2.1:0\" is not an address"),
            ("192.0.2.1:443 ABCDEF", "\"ABCDEF\" is not a fingerprint"),
            ("192.0.2.1:443 cert=a", "it has arguments but no transport name"),
            ("obfs4 192.0.2.1:443 iat-mode=0", "cert= is missing"),
            (&cut, "its cert has 69 characters instead of 70"),
            (&format!("obfs4 192.0.2.1:443 cert={CERT}"), "iat-mode= must be"),
            (&format!("obfs4 192.0.2.1:443 {PRINT} cert={CERT} x"), "\"x\" is not an argument"),
            ("snowflake 192.0.2.3:80 url=https://a.example/", "its fingerprint is missing"),
            ("192.0.2.1:443\nUseBridges 0", "it contains the invalid character '\\n'"),
            (&long, "it is too long (2014 characters)"),
        ] {
            let Err(error) = read(&["192.0.2.9:443", line], &[]) else { panic!("{line} is taken") };
            let said = error.to_string();
            assert!(said.starts_with(&format!("bridge 2 cannot be used: {why}")), "{said}");
            assert!(!said.contains('\n'), "{said}");
        }
        let many = vec!["192.0.2.1:443"; BRIDGES_MAX + 1];
        assert_eq!(read(&many, &[]), Err(BridgeError::TooMany(BRIDGES_MAX + 1)));
    }

    #[test]
    fn a_bad_transport_is_named_with_what_is_wrong() {
        for (line, why) in [
            ("", "it does not begin with a name"),
            ("obfs4", "obfs4 must be followed by"),
            ("obfs4 exec obfs4proxy", "\"obfs4proxy\" is not an absolute path"),
            ("obfs4 socks5 here", "obfs4 must be followed by"),
        ] {
            let Err(error) = read(&[], &[line]) else { panic!("{line} is taken") };
            let said = error.to_string();
            assert!(said.starts_with(&format!("transport 1 cannot be used: {why}")), "{said}");
        }
        let gone = BridgeError::NoProgram { name: "obfs4".into() };
        assert_eq!(read(&[], &["obfs4 exec /nothing/there"]), Err(gone.clone()));
        let bridge = format!("obfs4 192.0.2.1:443 cert={CERT} iat-mode=0");
        assert_eq!(read(&[&bridge], &[]), Err(gone));
    }
}
