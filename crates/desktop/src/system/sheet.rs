//! The recovery sheet as a text file and as a printable page. Both are in English, like the sheet
//! of the command line: the PDF fonts cover only Latin letters.

use std::fs::OpenOptions;
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};

use zeroize::Zeroizing;

use super::pdf::{Font, HEIGHT, Page};
use super::private_file;

const TITLE: &str = "torTalk recovery sheet";
const ADVICE: [&str; 3] = [
    "If your device is lost or your key is stolen, this code proves",
    "your identity to your contacts. Anyone who has it can take over",
    "your identity, so keep it away from the device.",
];
/// Numbered file names that are tried before giving up.
const NAMES_MAX: usize = 100;

/// Returns the sheet as plain text.
pub fn text(code: &str, address: &str) -> Zeroizing<String> {
    let advice = ADVICE.join("\n");
    Zeroizing::new(format!("{TITLE}\n\nRecovery code:\n{code}\n\nInvite:\n{address}\n\n{advice}\n"))
}

/// Returns the sheet as a PDF file.
pub fn pdf(code: &str, address: &str) -> Vec<u8> {
    let mut page = Page::default();
    page.text(Font::Bold, 24, 56, HEIGHT - 90, TITLE);
    for (line, row) in text(code, address).lines().skip(1).zip(0..) {
        page.text(Font::Mono, 11, 56, HEIGHT - 110 - 18 * row, line);
    }
    page.finish()
}

/// Writes `text` to a file that only its owner can read, replacing an existing one.
///
/// # Errors
/// When the file cannot be written.
pub fn save(text: &str, path: &Path) -> io::Result<()> {
    write(text, path, OpenOptions::new().create(true).truncate(true))
}

/// Like [`save`], under the first unused name in `folder`: an older sheet may still be the valid
/// one.
///
/// # Errors
/// When the file cannot be written.
pub fn save_new(text: &str, folder: &Path, stem: &str) -> io::Result<PathBuf> {
    for number in 1..=NAMES_MAX {
        let suffix = if number == 1 { String::new() } else { format!(" {number}") };
        let path = folder.join(format!("{stem}{suffix}.txt"));
        match write(text, &path, OpenOptions::new().create_new(true)) {
            Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {}
            result => return result.map(|()| path),
        }
    }
    Err(io::ErrorKind::AlreadyExists.into())
}

fn write(text: &str, path: &Path, options: &mut OpenOptions) -> io::Result<()> {
    let mut file = private_file::open(path, options)?;
    // A file that is replaced keeps its mode. A drive without modes refuses this.
    #[cfg(unix)]
    let _unsupported = file.set_permissions(std::os::unix::fs::PermissionsExt::from_mode(0o600));
    file.write_all(text.as_bytes())?;
    file.sync_all()
}

#[cfg(all(test, unix))]
mod tests {
    use std::fs::{self, Permissions};
    use std::os::unix::fs::PermissionsExt as _;

    #[test]
    fn a_sheet_that_replaces_a_file_is_private() {
        let file = tempfile::NamedTempFile::new().expect("a file");
        fs::set_permissions(&file, Permissions::from_mode(0o644)).expect("it is ours");
        super::save("sheet", file.path()).expect("it is writable");
        assert_eq!(fs::metadata(&file).expect("it exists").permissions().mode() & 0o777, 0o600);
    }
}
