//! Reading and writing images on the clipboard.

use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

use arboard::{Clipboard, ImageData};

use super::ReadError;
use crate::system::{Picture, Unsupported};

/// A picture on the clipboard.
pub(super) enum Copied {
    /// The bytes of a picture file.
    #[cfg(target_os = "linux")]
    Encoded(Vec<u8>),
    #[cfg(not(target_os = "linux"))]
    Pixels(tortalk_qr::Gray),
    File(PathBuf),
}

/// Kept alive because on most desktops clipboard content lives only as long as its owner.
static CLIPBOARD: Mutex<Option<Clipboard>> = Mutex::new(None);

fn with_clipboard<T>(
    work: impl FnOnce(&mut Clipboard) -> Result<T, arboard::Error>,
) -> Result<T, arboard::Error> {
    let mut kept = CLIPBOARD.lock().unwrap_or_else(PoisonError::into_inner);
    let clipboard = match &mut *kept {
        Some(clipboard) => clipboard,
        none => none.insert(Clipboard::new()?),
    };
    work(clipboard)
}

pub(super) fn copy(picture: Picture) -> Result<(), Unsupported> {
    let [width, height] = picture.size;
    let data = ImageData { width, height, bytes: picture.rgba.into() };
    with_clipboard(|clipboard| clipboard.set_image(data)).map_err(|error| {
        tracing::debug!(%error, "could not copy the image to the clipboard");
        Unsupported
    })
}

/// Returns the clipboard's image, or else its first file.
pub(super) fn read() -> Result<Copied, ReadError> {
    if let Some(image) = image() {
        return Ok(image);
    }
    let file = files().into_iter().next();
    let text = || file_of(&with_clipboard(Clipboard::get_text).ok()?);
    file.or_else(text).map(Copied::File).ok_or(ReadError::NothingCopied)
}

pub(super) fn files() -> Vec<PathBuf> {
    #[cfg(target_os = "linux")]
    if let Some(paths) = x11_files() {
        return paths;
    }
    let paths = with_clipboard(|clipboard| clipboard.get().file_list()).unwrap_or_default();
    // arboard leaves the host of `file://localhost/…` in the path.
    let without_host = |path: PathBuf| match path.strip_prefix("localhost") {
        Ok(rest) => Path::new("/").join(rest),
        Err(_) => path,
    };
    paths.into_iter().map(without_host).collect()
}

/// Never asks arboard, which knows only PNG and would decode it in this process. A Wayland
/// compositor without a data-control protocol still shares its clipboard through Xwayland.
#[cfg(target_os = "linux")]
fn image() -> Option<Copied> {
    crate::system::wayland_clipboard::image().or_else(x11_image).map(Copied::Encoded)
}

#[cfg(not(target_os = "linux"))]
fn image() -> Option<Copied> {
    let image = with_clipboard(Clipboard::get_image).ok()?;
    Some(Copied::Pixels(tortalk_qr::Gray::of_rgba([image.width, image.height], &image.bytes)))
}

#[cfg(target_os = "linux")]
fn x11_image() -> Option<Vec<u8>> {
    let clipboard = crate::system::selection::Selection::clipboard().ok()?;
    let format = clipboard.image_format(&clipboard.formats().ok()?)?;
    Some(clipboard.read(format, tortalk_media::INPUT_BYTES_MAX).unwrap_or_default())
}

/// Reads the list without arboard, which leaves out the names that are not UTF-8.
#[cfg(target_os = "linux")]
fn x11_files() -> Option<Vec<PathBuf>> {
    const FORMAT: &str = "text/uri-list";
    const BYTES_MAX: usize = 16 << 20;
    let is_x11 = std::env::var_os("WAYLAND_DISPLAY").is_none();
    let clipboard = is_x11.then(crate::system::selection::Selection::clipboard)?.ok()?;
    clipboard.formats().ok()?.contains(&clipboard.atom(FORMAT).ok()?).then_some(())?;
    let list = String::from_utf8(clipboard.read(FORMAT, BYTES_MAX).ok()?).ok()?;
    Some(list.lines().filter(|uri| uri.starts_with("file://")).filter_map(file_of).collect())
}

/// Returns the file that a copied path or URL names.
fn file_of(text: &str) -> Option<PathBuf> {
    let line = text.lines().next()?.trim();
    let path = match line.strip_prefix("file://") {
        Some(address) => percent_decode(&address[address.find('/')?..])?,
        None => line.into(),
    };
    path.is_absolute().then_some(path)
}

/// Percent-decodes a URL path.
fn percent_decode(address: &str) -> Option<PathBuf> {
    let mut bytes = Vec::with_capacity(address.len());
    let mut parts = address.split('%');
    bytes.extend(parts.next()?.bytes());
    for part in parts {
        let (digits, rest) = part.split_at_checked(2)?;
        bytes.push(u8::from_str_radix(digits, 16).ok()?);
        bytes.extend(rest.bytes());
    }
    #[cfg(unix)]
    let path = <std::ffi::OsString as std::os::unix::ffi::OsStringExt>::from_vec(bytes);
    #[cfg(not(unix))]
    let path = String::from_utf8(bytes).ok()?;
    Some(path.into())
}

#[cfg(test)]
mod tests {
    use std::process::{Command, Stdio};
    use std::time::{Duration, Instant};

    use super::*;
    use crate::system::qr::tests::scan_here;
    use crate::system::qr::{Code, save_now};
    use crate::system::test;

    fn read() -> Result<Vec<String>, ReadError> {
        Ok(match super::read()? {
            #[cfg(target_os = "linux")]
            Copied::Encoded(bytes) => scan_here(&bytes),
            #[cfg(not(target_os = "linux"))]
            Copied::Pixels(gray) => tortalk_qr::find(gray),
            Copied::File(path) => scan_here(&std::fs::read(path).expect("our own file")),
        })
    }

    #[test]
    fn a_copied_file_is_found_by_its_name() {
        let path = |text| file_of(text).and_then(|path| path.to_str().map(str::to_owned));
        assert_eq!(path("file:///tmp/a%20b.png\r\n").as_deref(), Some("/tmp/a b.png"));
        assert_eq!(path("file://here/tmp/%C3%BC.png").as_deref(), Some("/tmp/ü.png"));
        assert_eq!(path(" /tmp/a%20b.png").as_deref(), Some("/tmp/a%20b.png"));
        for other in ["", "hello", "file://", "file:///tmp/%", "a/b.png"] {
            assert_eq!(path(other), None, "{other}");
        }
    }

    #[test]
    #[ignore = "needs Xvfb and xclip"]
    fn pictures_and_files_can_be_copied() {
        if !test::has_display(concat!(module_path!(), "::pictures_and_files_can_be_copied")) {
            return;
        }
        assert_eq!(read(), Err(ReadError::NothingCopied));
        let code = |text| Code::new(text).expect("short").picture(4);
        copy(code("a picture")).expect("there is a clipboard");
        assert_eq!(read().as_deref(), Ok(&["a picture".to_owned()][..]));

        let dir = tempfile::tempdir().expect("a folder");
        let file = dir.path().join("a code.png");
        save_now(code("a file"), &file).expect("our own folder");
        let files = |clipboard: &mut Clipboard| clipboard.set().file_list(&[&file]);
        with_clipboard(files).expect("there is a clipboard");
        assert_eq!(read().as_deref(), Ok(&["a file".to_owned()][..]));
        let text = |clipboard: &mut Clipboard| clipboard.set_text(file.to_str().expect("letters"));
        with_clipboard(text).expect("there is a clipboard");
        assert_eq!(read().as_deref(), Ok(&["a file".to_owned()][..]));

        // An image copied by another process.
        save_now(code("from elsewhere"), &file).expect("our own folder");
        let mut other = Command::new("xclip");
        other.args(["-selection", "clipboard", "-t", "image/png", "-i"]).arg(&file);
        let copied = other.stdout(Stdio::null()).stderr(Stdio::null()).status();
        let copied = copied.expect("xclip is installed");
        assert!(copied.success());
        // xclip continues in the background, and the clipboard is empty until it responds.
        let deadline = Instant::now() + Duration::from_secs(30);
        let mut found = read();
        while found == Err(ReadError::NothingCopied) && Instant::now() < deadline {
            found = read();
        }
        assert_eq!(found.as_deref(), Ok(&["from elsewhere".to_owned()][..]));
    }
}
