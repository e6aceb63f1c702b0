//! The files that may be handed to another program (ATT-28).
//!
//! The content decides, because the sender chooses the name and the media type. Programs, web
//! pages, SVG and playlists are missing from the list: they run code or contact other hosts.

use memchr::memmem;

/// The first bytes of a file that [`identify`] needs. A song's cover precedes its first frame.
pub const START_BYTES: usize = 512 * 1024;

/// The group of a file's type.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Category {
    /// A picture.
    Picture,
    /// A video.
    Video,
    /// A sound.
    Audio,
    /// A text or an office document.
    Document,
    /// An archive, which is never opened.
    Archive,
}

/// A type that may be opened.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct FileType {
    /// Its group.
    pub category: Category,
    /// The extension that the opened copy must have, without a dot.
    pub extension: &'static str,
    /// Its media type.
    pub media_type: &'static str,
}

const TYPES: &[(Category, &str, &str)] = &[
    (Category::Picture, "jpg", "image/jpeg"),
    (Category::Picture, "png", "image/png"),
    (Category::Picture, "gif", "image/gif"),
    (Category::Picture, "webp", "image/webp"),
    (Category::Video, "mp4", "video/mp4"),
    (Category::Video, "mov", "video/quicktime"),
    (Category::Video, "3gp", "video/3gpp"),
    (Category::Video, "webm", "video/webm"),
    (Category::Video, "mkv", "video/x-matroska"),
    (Category::Video, "avi", "video/x-msvideo"),
    (Category::Audio, "mp3", "audio/mpeg"),
    (Category::Audio, "m4a", "audio/mp4"),
    (Category::Audio, "ogg", "audio/ogg"),
    (Category::Audio, "flac", "audio/flac"),
    (Category::Audio, "wav", "audio/wav"),
    (Category::Document, "pdf", "application/pdf"),
    (Category::Document, "txt", "text/plain"),
    (Category::Document, "odt", "application/vnd.oasis.opendocument.text"),
    (Category::Document, "ods", "application/vnd.oasis.opendocument.spreadsheet"),
    (Category::Document, "odp", "application/vnd.oasis.opendocument.presentation"),
    (
        Category::Document,
        "docx",
        "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
    ),
    (
        Category::Document,
        "xlsx",
        "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
    ),
    (
        Category::Document,
        "pptx",
        "application/vnd.openxmlformats-officedocument.presentationml.presentation",
    ),
];

impl Category {
    /// Returns the group that a name claims. It chooses an icon, and permits nothing.
    pub fn of_name(name: &str) -> Option<Self> {
        let extension = name.rsplit_once('.')?.1.to_ascii_lowercase();
        Some(match &*extension {
            "jpeg" | "heic" | "avif" | "tif" | "tiff" => Self::Picture,
            "m4v" | "flv" | "mpg" | "wmv" => Self::Video,
            "opus" | "oga" | "aac" => Self::Audio,
            "md" | "csv" | "log" | "doc" | "xls" | "ppt" | "rtf" | "epub" => Self::Document,
            "zip" | "tar" | "gz" | "xz" | "zst" | "bz2" | "7z" | "rar" => Self::Archive,
            other => FileType::of_extension(other)?.category,
        })
    }
}

impl FileType {
    /// Returns the name for an opened copy, from which a system derives this type and no other.
    pub fn name_for(&self, name: &str) -> String {
        let name = crate::name::sanitize(name);
        let stem = name.rsplit_once('.').map_or(&*name, |(stem, _)| stem);
        // Some openers pass the path through a shell, and some types are matched by a whole name.
        let plain = |c: char| if c.is_alphanumeric() || c == '-' { c } else { '_' };
        format!("{}.{}", String::from_iter(stem.chars().map(plain)), self.extension)
    }

    fn of_extension(wanted: &str) -> Option<Self> {
        let &(category, extension, media_type) = TYPES.iter().find(|one| one.1 == wanted)?;
        Some(Self { category, extension, media_type })
    }
}

/// Returns the type of a file that may be opened, given its first [`START_BYTES`].
// req: ATT-28
pub fn identify(start: &[u8]) -> Option<FileType> {
    let starts = |magic: &[u8]| start.starts_with(magic);
    FileType::of_extension(match start.as_chunks::<4>().0 {
        _ if starts(b"%PDF-") => "pdf",
        _ if starts(b"\xff\xd8\xff") => "jpg",
        _ if starts(b"\x89PNG\r\n\x1a\n") => "png",
        _ if starts(b"GIF87a") || starts(b"GIF89a") => "gif",
        _ if starts(b"OggS\0") => "ogg",
        _ if starts(b"fLaC") => "flac",
        _ if starts(b"PK\x03\x04") => office_document(start)?,
        _ if starts(b"\x1a\x45\xdf\xa3") => matroska(&start[..start.len().min(64)])?,
        [[b'R', b'I', b'F', b'F'], _, kind, ..] => match kind {
            b"WEBP" => "webp",
            b"WAVE" => "wav",
            b"AVI " => "avi",
            _ => return None,
        },
        [_, [b'f', b't', b'y', b'p'], brand, ..] => iso_media(brand, start)?,
        _ if is_mp3(start) => "mp3",
        _ if is_plain_text(start) => "txt",
        _ => return None,
    })
}

fn contains(bytes: &[u8], part: &[u8]) -> bool {
    memmem::find(bytes, part).is_some()
}

fn matroska(header: &[u8]) -> Option<&'static str> {
    [(&b"webm"[..], "webm"), (b"matroska", "mkv")]
        .into_iter()
        .find_map(|(name, extension)| contains(header, name).then_some(extension))
}

fn iso_media(brand: &[u8; 4], start: &[u8]) -> Option<&'static str> {
    // A QuickTime reference movie is a playlist.
    if contains(start, b"rmra") && contains(start, b"rdrf") {
        return None;
    }
    Some(match brand {
        b"M4A " | b"M4B " => "m4a",
        b"qt  " => "mov",
        [b'3', b'g', ..] => "3gp",
        [b'i', b's', b'o', _] | [b'm', b'p', b'4', _] | [b'M', b'4', b'V', _] => "mp4",
        b"avc1" | b"dash" | b"mmp4" | b"MSNV" | b"XAVC" => "mp4",
        _ => return None,
    })
}

/// A player skips an ID3 tag and probes what follows, so that has to be a frame.
fn is_mp3(start: &[u8]) -> bool {
    let tag_bytes = match start {
        [b'I', b'D', b'3', _, _, _, size @ ..] if size.len() >= 4 => {
            10 + size[..4].iter().fold(0, |len, byte| len << 7 | usize::from(byte & 0x7f))
        }
        _ => 0,
    };
    // The second byte of a frame of layer III, in each version of MPEG.
    matches!(start.get(tag_bytes..), Some([0xff, 0xe2 | 0xe3 | 0xf2 | 0xf3 | 0xfa | 0xfb, ..]))
}

fn office_document(zip: &[u8]) -> Option<&'static str> {
    let names = Vec::from_iter(memmem::find_iter(zip, b"PK\x03\x04").filter_map(|at| {
        let len = u16::from_le_bytes(*zip.get(at + 26..)?.first_chunk()?);
        zip.get(at + 30..at + 30 + usize::from(len))
    }));
    let has = |start: &str| names.iter().any(|name| name.starts_with(start.as_bytes()));
    if has("Basic/") || has("Scripts/") || names.iter().any(|name| contains(name, b"vbaProject")) {
        return None;
    }
    // OpenDocument stores its media type, uncompressed, as the first entry.
    if let Some(stated) = zip.get(30..).and_then(|entry| entry.strip_prefix(b"mimetype")) {
        return ["odt", "ods", "odp"].into_iter().find(|extension| {
            FileType::of_extension(extension)
                .is_some_and(|one| stated.starts_with(one.media_type.as_bytes()))
        });
    }
    let folders = [("word/", "docx"), ("xl/", "xlsx"), ("ppt/", "pptx")];
    folders.into_iter().find_map(|(folder, extension)| has(folder).then_some(extension))
}

/// Some systems choose the program by content even for a name with `.txt`, so a text must not
/// resemble markup, a script, a playlist or a shortcut.
fn is_plain_text(start: &[u8]) -> bool {
    let text = match str::from_utf8(start) {
        Ok(text) => text,
        // The start of a long text can end inside a character.
        Err(error) if error.error_len().is_none() && start.len() >= START_BYTES => {
            str::from_utf8(&start[..error.valid_up_to()]).unwrap_or_default()
        }
        Err(_) => return false,
    };
    let lower = text.trim_start_matches('\u{feff}').trim_start().to_ascii_lowercase();
    let is_tag = |rest: &str| {
        let name = rest.trim_start_matches(|c: char| c.is_ascii_alphanumeric());
        rest.starts_with(['!', '?'])
            || rest.starts_with(|c: char| c.is_ascii_alphabetic())
                && name.starts_with(|c: char| c.is_ascii_whitespace() || c == '>' || c == '/')
    };
    let starts = ["#!", "%!", "{\\rtf", "@echo", "mz", "id3", "v=0", "ffconcat", "rtsp:", "mms:"];
    let parts = ["#extm3u", "#extinf", "[playlist]", "[desktop entry]", "[internetshortcut]"];
    // Some systems recognise markup by these alone, and a tag may have a namespace.
    let parts = [&parts[..], &["<svg", "<html", "xmlns"]].concat();
    !lower.is_empty()
        && !lower.contains(|c: char| c.is_control() && !matches!(c, '\t' | '\n' | '\r' | '\x0c'))
        && !starts.iter().any(|start| lower.starts_with(start))
        && !parts.iter().any(|part| lower.contains(part))
        && !lower.split('<').skip(1).any(is_tag)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn zip(entries: &[(&str, &str)]) -> Vec<u8> {
        let entry = |(name, data): &(&str, &str)| {
            let len = [name.len() as u8, 0, 0, 0];
            [b"PK\x03\x04", &[0; 22][..], &len, name.as_bytes(), data.as_bytes()].concat()
        };
        entries.iter().flat_map(entry).collect()
    }

    #[test]
    fn documents_audio_and_video_are_identified() {
        let odt = zip(&[("mimetype", "application/vnd.oasis.opendocument.text")]);
        let docx = zip(&[("[Content_Types].xml", ""), ("word/document.xml", "")]);
        for (start, extension) in [
            (&b"%PDF-1.7\n"[..], "pdf"),
            (b"\0\0\0\x18ftypisom\0\0\x02\0", "mp4"),
            (b"\0\0\0\x14ftypqt  \0\0\0\0", "mov"),
            (b"\0\0\0\x18ftypM4A \0\0\0\0", "m4a"),
            (b"\x1a\x45\xdf\xa3\x9f\x42\x82\x84webm", "webm"),
            (b"RIFF\0\0\0\0WAVEfmt ", "wav"),
            (b"ID3\x04\0\0\0\0\0\x02..\xff\xfb\x90", "mp3"),
            ("\u{feff}# Liste\r\nKäse < 3 €, <anna@example.org>".as_bytes(), "txt"),
            (&odt, "odt"),
            (&docx, "docx"),
        ] {
            assert_eq!(identify(start).map(|found| found.extension), Some(extension));
        }
    }

    // req: ATT-28
    #[test]
    fn programs_pages_and_playlists_are_never_opened() {
        let jar = zip(&[("META-INF/MANIFEST.MF", "")]);
        let epub = zip(&[("mimetype", "application/epub+zip")]);
        let docm = zip(&[("word/document.xml", ""), ("word/vbaProject.bin", "")]);
        for start in [
            &b"\x7fELF\x02\x01\x01\0"[..],
            b"MZ\x90\0",
            b"#!/bin/sh\nrm x",
            b"# note\n[Desktop Entry]\nExec=x",
            b"\xef\xbb\xbf <!DOCTYPE html>",
            b"Dear Bob, <script>x()</script>",
            b"\xff\xfe<\0h\0t\0m\0l\0>\0",
            b"<svg xmlns='http://www.w3.org/2000/svg'/>",
            b"<s:svg xmlns:s='http://www.w3.org/2000/svg'/>",
            b"#EXTM3U\nhttp://example.org/a.ts",
            b"[playlist]\nFile1=http://example.org/",
            b"ID3\x04\0\0\0\0\0\0#EXTM3U\n",
            b"\0\0\0\x14ftypqt  \0\0\0\0moovrmrarmdardrf",
            b"",
            &jar,
            &epub,
            &docm,
        ] {
            assert_eq!(identify(start), None, "{}", start.escape_ascii());
        }
    }

    // req: ATT-28
    #[test]
    fn a_copy_has_the_extension_of_its_content() {
        let pdf = identify(b"%PDF-1.4").expect("a PDF");
        for (sent, opened) in
            [("Köln 2.pdf", "Köln_2.pdf"), ("a.html", "a.pdf"), ("../$(x).exe.y", "__x__exe.pdf")]
        {
            assert_eq!(pdf.name_for(sent), opened);
        }
    }
}
