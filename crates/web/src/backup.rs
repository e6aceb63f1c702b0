//! Backups in the format of the desktop app (docs/reference/backup-format.md).

use std::io::{self, Read};
use std::path::Path;

use tortalk_profile::backup::{
    BackupError, BackupReader, FormatError, LostFile, Outbox, Part, ProfileParts, Unsent,
    find_lost_files, mark_as_restored,
};
use tortalk_profile::{Argon2Cost, Passphrase};
use tortalk_records::{SEALED_PIECE_BYTES, StorageName};

use crate::records::{DATABASE, Damaged};
use crate::settings::SettingsFile;
use crate::{Failure, Page, ProfileState, Write};

/// The temporary file from which the disappearing messages are deleted.
const SNAPSHOT: &str = "snapshot.sqlite";

/// Returns an attachment's length and its encrypted pieces in order, if it has any.
pub type OpenAttachment<'a> = dyn Fn(StorageName) -> Option<(u64, Box<dyn Read + 'a>)> + 'a;

impl Page {
    /// Writes a backup of the unlocked profile.
    ///
    /// # Errors
    /// `backup_failed`, `backup_passphrase` if it is empty, or `damaged`.
    pub fn back_up(
        &self,
        passphrase: String,
        open: &OpenAttachment<'_>,
        output: impl io::Write,
    ) -> Result<(), Failure> {
        self.back_up_checked(passphrase, open, output).map(drop)
    }

    /// Like [`Self::back_up`], and returns the attachments that are missing or damaged.
    ///
    /// # Errors
    /// As [`Self::back_up`].
    pub fn back_up_checked(
        &self,
        passphrase: String,
        open: &OpenAttachment<'_>,
        output: impl io::Write,
    ) -> Result<Vec<LostFile>, Failure> {
        let passphrase = nonempty(passphrase)?;
        let mut parts = ProfileParts::default();
        parts.has_passphrase = self.records.profile_state() == ProfileState::Protected;
        for name in self.records.names_in("") {
            if name.contains('.') {
                parts.files.extend(self.records.get(&name)?.map(|bytes| (name, bytes)));
            }
        }
        let snapshot = self.snapshot(open);
        self.records.truncate_file(SNAPSHOT, 0);
        let Snapshot { database, names, lost } = snapshot?;
        let attachment = |name| open(name).map(|(length, content)| (name, length, content));
        parts.attachments = names.into_iter().filter_map(attachment).collect();
        parts.database = database;
        let protection = (&passphrase, Argon2Cost::DEFAULT);
        parts.write(output, protection, self.io.now().wall).map(|()| lost).map_err(failure)
    }

    /// Returns the attachments that are missing or damaged.
    ///
    /// # Errors
    /// `damaged`.
    pub fn lost_files(&self, open: &OpenAttachment<'_>) -> Result<Vec<LostFile>, Failure> {
        let snapshot = self.snapshot(open);
        self.records.truncate_file(SNAPSHOT, 0);
        Ok(snapshot?.lost)
    }

    /// Restores a backup into an empty browser, and starts the profile. A page has no Tor, so a
    /// profile with Safety on needs `without_tor`, which switches Safety off.
    ///
    /// # Errors
    /// `needs_tor`, `exists`, `damaged`, or a kind that begins with `backup_`.
    pub fn restore(
        &mut self,
        source: impl Read,
        passphrase: String,
        without_tor: bool,
    ) -> Result<(), Failure> {
        self.restore_reviewed(source, passphrase, without_tor, &Outbox::Send)
    }

    /// Like [`Self::restore`], with a choice about undelivered messages.
    ///
    /// # Errors
    /// Also `unreviewed`, whose message is a JSON list of them.
    pub fn restore_reviewed(
        &mut self,
        source: impl Read,
        passphrase: String,
        without_tor: bool,
        outbox: &Outbox,
    ) -> Result<(), Failure> {
        self.build_profile(|page| {
            let reader = BackupReader::new(source, Path::new("backup")).map_err(failure)?;
            let passphrase = nonempty(passphrase)?;
            let key = reader.unlock(&passphrase).map_err(failure)?;
            page.records.protect(None)?;
            let mut unpacker = Unpacker { page, attachment: None, buffer: Vec::new(), written: 0 };
            let read = reader.read_parts(&key, &mut |part| unpacker.write(part));
            let (files, summary) = read.map_err(failure)?;
            for (name, bytes) in files {
                page.records.put(&name, Some(&bytes)).map_err(Failure::damaged)?;
            }
            let mut settings = SettingsFile::load(&page.records)?;
            // req: WEB-15
            if settings.values.server.safety_mode && !without_tor {
                return Err(Failure::new("needs_tor", "this profile has Safety on"));
            }
            settings.turn_safety_off().map_err(Failure::damaged)?;
            let (_, mut store) = page.open_store(DATABASE)?;
            mark_as_restored(&mut store).map_err(Failure::damaged)?;
            let unsent = outbox.apply(&mut store, summary.created).map_err(Failure::damaged)?;
            drop(store);
            if *outbox == Outbox::Review && !unsent.is_empty() {
                let line = |one: Unsent| {
                    serde_json::json!([one.message_id.to_string(), one.to, one.summary])
                };
                return Err(Failure::new(
                    "unreviewed",
                    serde_json::Value::from_iter(unsent.into_iter().map(line)),
                ));
            }
            if summary.had_passphrase {
                page.records.protect(Some(&passphrase))?;
            }
            Ok(())
        })
    }

    fn snapshot(&self, open: &OpenAttachment<'_>) -> Result<Snapshot, Failure> {
        let read = |file| {
            let mut bytes = vec![0; self.records.file_size(file) as usize];
            self.records.read_file(file, 0, &mut bytes).then_some(bytes).ok_or(Damaged)
        };
        self.records.write_file(SNAPSHOT, 0, &read(DATABASE)?);
        let (_, mut store) = self.open_store(SNAPSHOT)?;
        let names = store.delete_timed_messages().and_then(|()| store.file_names());
        let lost = find_lost_files(&store, |name| Some(open(name)?.1)).map_err(Failure::damaged)?;
        drop(store);
        Ok(Snapshot { database: read(SNAPSHOT)?, names: names.map_err(Failure::damaged)?, lost })
    }
}

/// The database without its disappearing messages, and the attachments that it names.
struct Snapshot {
    database: Vec<u8>,
    names: Vec<StorageName>,
    lost: Vec<LostFile>,
}

/// Cuts attachments into pieces, and writes the database.
struct Unpacker<'a> {
    page: &'a Page,
    /// `None` for the database.
    attachment: Option<StorageName>,
    buffer: Vec<u8>,
    /// The pieces of the attachment, or the bytes of the database.
    written: u64,
}

impl Unpacker<'_> {
    fn write(&mut self, part: Part<'_>) {
        match (part, self.attachment) {
            (Part::Bytes(bytes), Some(name)) => {
                self.buffer.extend_from_slice(bytes);
                while self.buffer.len() >= SEALED_PIECE_BYTES {
                    let piece = self.buffer.drain(..SEALED_PIECE_BYTES).collect();
                    self.page.io.write(Write::Piece(name, self.written as u32, piece));
                    self.written += 1;
                }
            }
            (Part::Bytes(bytes), None) => {
                self.page.records.write_file(DATABASE, self.written, bytes);
                self.written += bytes.len() as u64;
            }
            (next, _) => {
                self.attachment = if let Part::Attachment(name) = next { Some(name) } else { None };
                (self.buffer, self.written) = (Vec::new(), 0);
            }
        }
    }
}

fn nonempty(text: String) -> Result<Passphrase, Failure> {
    Passphrase::new(text)
        .ok_or_else(|| Failure::new("backup_passphrase", "the passphrase is empty"))
}

fn failure(error: BackupError) -> Failure {
    let kind = match &error {
        BackupError::Format { fault, .. } => match fault {
            FormatError::WrongPassphrase => "backup_passphrase",
            FormatError::NotBackup | FormatError::Archive => "backup_foreign",
            FormatError::Newer => "backup_newer",
            FormatError::Truncated => "backup_truncated",
            _ => "backup_damaged",
        },
        _ => "backup_failed",
    };
    Failure::new(kind, error)
}
