//! Lays out the zip archive in which a folder is sent.
//!
//! The archive is the files with headers between them. Only the headers are kept, and the files
//! that the caller asks to compress. The crate never opens a file.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::io::{self, BufReader, Read, Seek, SeekFrom, Write};
use std::rc::Rc;

use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

const READ_BYTES: u64 = 1 << 20;

/// Returns true if a file or folder of this name is sent only on request.
pub fn is_hidden(name: &str) -> bool {
    name.starts_with('.')
        || ["Thumbs.db", "desktop.ini"].iter().any(|own| own.eq_ignore_ascii_case(name))
}

/// A stretch of an archive.
pub enum Part {
    /// Headers and compressed files.
    Bytes(Vec<u8>),
    /// The content of a file, by the order in which they were added.
    File(usize),
}

/// Builds an archive. Its entries have no dates, which would show the sender's time zone.
pub struct Packer {
    zip: ZipWriter<Recorder>,
    layout: Rc<RefCell<Layout>>,
    files: usize,
}

#[derive(Default)]
struct Layout {
    parts: BTreeMap<u64, Part>,
    position: u64,
    end: u64,
    is_in_file: bool,
}

struct Recorder(Rc<RefCell<Layout>>);

impl Default for Packer {
    fn default() -> Self {
        let layout = Rc::default();
        Self { zip: ZipWriter::new(Recorder(Rc::clone(&layout))), layout, files: 0 }
    }
}

impl Packer {
    /// Adds a folder. Paths are relative, with `/` between their names.
    ///
    /// # Errors
    /// If the path is taken or has a backslash.
    pub fn add_folder(&mut self, path: &str) -> io::Result<()> {
        Ok(self.zip.add_directory(path, options(path)?)?)
    }

    /// Adds a file, and reads it for its checksum.
    ///
    /// # Errors
    /// As for a folder, and if `size` bytes cannot be read.
    pub fn add_file(
        &mut self,
        path: &str,
        size: u64,
        is_executable: bool,
        content: impl Read,
    ) -> io::Result<()> {
        self.zip.start_file(path, file_options(path, size, is_executable)?)?;
        self.files += 1;
        if size == 0 {
            return Ok(());
        }
        let start = self.layout.borrow().position;
        self.layout.borrow_mut().is_in_file = true;
        let mut content =
            BufReader::with_capacity(size.min(READ_BYTES) as usize, content.take(size));
        let copied = io::copy(&mut content, &mut self.zip);
        let mut layout = self.layout.borrow_mut();
        layout.is_in_file = false;
        if copied? != size || layout.position != start + size {
            return Err(io::ErrorKind::UnexpectedEof.into());
        }
        layout.parts.insert(start, Part::File(self.files - 1));
        Ok(())
    }

    /// Adds a file and keeps it in memory, compressed. Equal content gives equal bytes.
    ///
    /// # Errors
    /// As for [`Self::add_file`].
    pub fn add_compressed_file(
        &mut self,
        path: &str,
        size: u64,
        is_executable: bool,
        content: impl Read,
    ) -> io::Result<()> {
        let options = file_options(path, size, is_executable)?
            .compression_method(CompressionMethod::Deflated)
            .compression_level(Some(flate2::Compression::default().level().into()));
        self.zip.start_file(path, options)?;
        self.files += 1;
        // The compressor's output may depend on the sizes of the writes, so they are fixed.
        let (mut content, mut chunk) = (content.take(size), Vec::new());
        while content.by_ref().take(READ_BYTES).read_to_end(&mut chunk)? > 0 {
            self.zip.write_all(&chunk)?;
            chunk.clear();
        }
        if content.limit() > 0 {
            return Err(io::ErrorKind::UnexpectedEof.into());
        }
        Ok(())
    }

    /// Returns the parts by their offsets. The last is [`Part::Bytes`].
    ///
    /// # Errors
    /// If the entries exceed a limit of the format.
    pub fn finish(self) -> io::Result<BTreeMap<u64, Part>> {
        self.zip.finish()?;
        Ok(self.layout.take().parts)
    }
}

fn options(path: &str) -> io::Result<SimpleFileOptions> {
    // Windows would read it as the end of a folder's name.
    if path.contains('\\') {
        return Err(io::Error::other("a name in a zip cannot have a backslash: rename it"));
    }
    Ok(SimpleFileOptions::DEFAULT.compression_method(CompressionMethod::Stored))
}

fn file_options(path: &str, size: u64, is_executable: bool) -> io::Result<SimpleFileOptions> {
    let permissions = if is_executable { 0o755 } else { 0o644 };
    Ok(options(path)?.large_file(size >= u32::MAX.into()).unix_permissions(permissions))
}

impl Write for Recorder {
    fn write(&mut self, new: &[u8]) -> io::Result<usize> {
        let Layout { parts, position, end, is_in_file } = &mut *self.0.borrow_mut();
        match parts.range_mut(..=*position).next_back() {
            _ if *is_in_file => {}
            // The writer returns to a header to fill in the checksum.
            Some((start, Part::Bytes(bytes))) if *position - start <= bytes.len() as u64 => {
                let mut cursor = io::Cursor::new(bytes);
                cursor.set_position(*position - start);
                cursor.write_all(new)?;
            }
            _ => drop(parts.insert(*position, Part::Bytes(new.to_vec()))),
        }
        *position += new.len() as u64;
        *end = (*end).max(*position);
        Ok(new.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl Seek for Recorder {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        let mut layout = self.0.borrow_mut();
        layout.position = match to {
            SeekFrom::Start(offset) => offset,
            SeekFrom::End(offset) => layout.end.saturating_add_signed(offset),
            SeekFrom::Current(offset) => layout.position.saturating_add_signed(offset),
        };
        Ok(layout.position)
    }
}
