//! Verifies the contents of stored attachments.

use std::io::Read;

use tortalk_files::PieceCipher;
use tortalk_model::MessageId;
use tortalk_records::{SEALED_PIECE_BYTES, StorageName};
use tortalk_store::{Store, StoreError};

/// An attachment that the database lists as stored, but that is missing or damaged.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct LostFile {
    /// Its message.
    pub message_id: MessageId,
    /// Its name, made safe for display.
    pub name: String,
}

/// Decrypts every complete attachment of a profile, and returns those that fail. `open` returns an
/// attachment's encrypted pieces in order.
///
/// # Errors
/// If the store cannot be read.
pub fn find_lost_files<R: Read>(
    store: &Store,
    mut open: impl FnMut(StorageName) -> Option<R>,
) -> Result<Vec<LostFile>, StoreError> {
    let mut lost = Vec::new();
    for name in store.file_names()? {
        let Some(file) = store.file(name)? else { continue };
        let record = &file.record;
        if record.is_inline || !record.is_readable() || record.path.is_some() {
            continue;
        }
        let cipher = PieceCipher::new(file.manifest.contents.key().storage_key(&record.salt));
        let is_intact = open(name).is_some_and(|mut content| {
            (0..record.layout.pieces()).all(|index| {
                let mut piece = vec![0; SEALED_PIECE_BYTES];
                content.read_exact(&mut piece).is_ok() && cipher.open(index, piece).is_some()
            })
        });
        if !is_intact {
            lost.push(LostFile {
                message_id: file.message_id,
                name: tortalk_files::name::sanitize(&file.manifest.name),
            });
        }
    }
    Ok(lost)
}

/// Lists files in one line, each with the start of its message's id.
pub fn list_lost_files(files: &[LostFile]) -> String {
    let named =
        files.iter().map(|file| format!("{} ({:.8})", file.name, file.message_id.to_string()));
    named.collect::<Vec<_>>().join(", ")
}
