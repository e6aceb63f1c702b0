//! Reads a passphrase from a file or the terminal, never from an argument.

use std::fs::File;
use std::io::{self, BufRead as _, BufReader, IsTerminal as _, Read as _};
use std::path::Path;

use tortalk_node::Encoding;
use tortalk_node::profile::Passphrase;

use crate::exit::{Exit, Failure};

/// Maximum length of the first line.
const LINE_BYTES_MAX: u64 = 4096;

/// The byte-order mark that some editors prepend.
const BOM: char = '\u{feff}';

/// Reads a new passphrase from the first line of a file. `-` is stdin, the rest of which is left
/// for other readers.
pub(crate) fn from_file(path: &Path) -> Result<Passphrase, Failure> {
    read(path).map(|(passphrase, _)| passphrase)
}

/// Reads the passphrase of an existing profile, like [`from_file`]. If it starts with a byte-order
/// mark, also returns the variant that includes it, because versions up to 0.1.0 treated the mark
/// as a character.
pub(crate) fn read(path: &Path) -> Result<(Passphrase, Option<Passphrase>), Failure> {
    let line = if path == Path::new("-") {
        first_line(io::stdin().lock())
    } else {
        File::open(path).and_then(|file| first_line(BufReader::new(file)))
    };
    let line = line.map_err(|error| {
        let path = path.display();
        fail(format!("{path}: cannot read the passphrase ({error}): check the file"))
    })?;
    let (line, marked) = strip_bom(line);
    Ok((checked(line)?, marked.and_then(Passphrase::new)))
}

/// Prompts for a passphrase on the terminal.
pub(crate) fn ask(prompt: &str) -> Result<Passphrase, Failure> {
    if !is_interactive() {
        return Err(fail(
            "no terminal to prompt for the passphrase: provide it with --passphrase-file",
        ));
    }
    let typed = rpassword::prompt_password(format!("{prompt}: "));
    checked(typed.map_err(|error| {
        fail(format!(
            "cannot prompt for the passphrase ({error}): provide it with --passphrase-file"
        ))
    })?)
}

/// Prompts twice for a new passphrase.
pub(crate) fn ask_for_new() -> Result<Passphrase, Failure> {
    let new = ask_twice("New passphrase")?;
    if new.is_weak() {
        crate::output::warn("this passphrase is easy to guess: several unrelated words are safer");
    }
    Ok(new)
}

/// Prompts for a new passphrase, and then for its confirmation.
pub(crate) fn ask_twice(prompt: &str) -> Result<Passphrase, Failure> {
    if !is_interactive() {
        return ask("");
    }
    let failed = |error: io::Error| {
        fail(format!("cannot prompt for the passphrase ({error}): provide it in a file"))
    };
    let first = rpassword::prompt_password(format!("{prompt}: ")).map_err(failed)?;
    let second = rpassword::prompt_password("Confirm passphrase: ").map_err(failed)?;
    if first != second {
        return Err(fail("the passphrases do not match: try again"));
    }
    checked(first)
}

/// True if there is a terminal to prompt on.
pub(crate) fn is_interactive() -> bool {
    io::stdin().is_terminal() || io::stderr().is_terminal()
}

fn strip_bom(mut line: String) -> (String, Option<String>) {
    if !line.starts_with(BOM) {
        return (line, None);
    }
    let marked = line.clone();
    line.remove(0);
    (line, Some(marked))
}

fn first_line(mut reader: impl io::BufRead) -> io::Result<String> {
    let no_text = || io::Error::new(io::ErrorKind::InvalidData, "not valid UTF-8");
    let mut bytes = Vec::with_capacity(LINE_BYTES_MAX as usize);
    if matches!(reader.fill_buf()?, [0xff, 0xfe, ..] | [0xfe, 0xff, ..]) {
        // In UTF-16, one byte of a character can look like a newline.
        reader.take(LINE_BYTES_MAX).read_to_end(&mut bytes)?;
        let (mut text, _) = Encoding::read(&bytes).map_err(|_| no_text())?;
        text.truncate(text.lines().next().map_or(0, str::len));
        return Ok(text);
    }
    reader.take(LINE_BYTES_MAX).read_until(b'\n', &mut bytes)?;
    let mut line = String::from_utf8(bytes).map_err(|_| no_text())?;
    line.truncate(line.trim_end_matches(['\r', '\n']).len());
    Ok(line)
}

fn checked(text: String) -> Result<Passphrase, Failure> {
    Passphrase::new(text).ok_or_else(|| fail("the passphrase must not be empty: enter another one"))
}

fn fail(line: impl AsRef<str>) -> Failure {
    Failure::new(Exit::Passphrase, line)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_line_counts_without_its_end() {
        let line = |bytes: &[u8]| first_line(bytes).ok();
        assert_eq!(line(b"a b \nrest"), Some("a b ".to_owned()));
        assert_eq!(line(b"a\r\n"), Some("a".to_owned()));
        assert_eq!(line(b"a"), Some("a".to_owned()));
        assert_eq!(line(b""), Some(String::new()));
        assert_eq!(line(&[0xff, b'\n']), None);
        // UTF-16, as Windows editors save it. `Ċ` contains a newline byte.
        assert_eq!(line(b"\xff\xfea\0\x0a\x01\r\0\n\0b\0"), Some("aĊ".to_owned()));
    }

    #[test]
    fn a_bom_is_stripped_but_kept_as_a_fallback() {
        assert_eq!(strip_bom("horse".into()), ("horse".into(), None));
        let marked = "\u{feff}horse".to_owned();
        assert_eq!(strip_bom(marked.clone()), ("horse".into(), Some(marked)));
    }
}
