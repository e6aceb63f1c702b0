//! Restoring a backup. The profile is built and checked in a working folder, and then installed.
//!
//! Into a directory without a profile, it is installed as [`crate::create`] does it: under the
//! marker `creating`, with the identity last. An existing profile is replaced by two renames of
//! directories, so a crash between them leaves it intact under its new name. On Windows its
//! files are moved instead.

use std::fs;
use std::io::{self, Read, Write as _};
use std::path::{Path, PathBuf};

use tortalk_model::IdentityKey;
use tortalk_settings::{Change, SETTINGS_FILE, SetError, Settings, Value};
use tortalk_sqlite::{DirLock, LOCK_FILE, SqliteError, consolidate};
use tortalk_store::{Store, StoreError};

use super::attached::Part;
use super::reader::Unpacked;
use super::scratch::{RESTORE_FOLDER, Scratch};
use super::{
    ASIDE_SUFFIX, BackupError, BackupKey, BackupReader, Existing, FormatError, Observer, Outbox,
    Step, Summary, Unsent, find_lost_files, report,
};
use crate::entropy::OsEntropy;
use crate::files::{self, Created};
use crate::identity_file::{self, IdentityFile, Protection};
use crate::key_files::KeyFiles;
use crate::owner::Owner;
use crate::{
    CREATING_FILE, CreateError, FileError, KeySet, OpenError, Passphrase, Profile, STORE_FILE,
    attachments, create, key_change, key_files, notes, recovery,
};

/// The recorded location of a restored profile. It matches no real one, so the next node start
/// asks contacts to resend what is missing.
pub(super) const RESTORED_LOCATION: &[u8] = b"restored";

/// The result of a restore.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Restored {
    /// The backup.
    pub summary: Summary,
    /// The new path of the profile, or of the settings file, that was in the directory.
    pub aside: Option<PathBuf>,
    /// True if the restored profile has a passphrase.
    pub has_passphrase: bool,
    /// True if the backup had `identity.path` or `storage.path` set. Both are reset.
    pub paths_reset: bool,
    /// True if Safety was off in the backup, and is on because the replaced settings had it on or
    /// could not be read.
    pub safety_kept: bool,
    /// True if the replaced profile had succeeded the backup's identity, which contacts therefore
    /// refuse. That needs [`Existing::Force`].
    pub is_identity_replaced: bool,
    /// The messages and files that the restored profile will send.
    pub unsent: Vec<Unsent>,
}

/// Checks that [`BackupReader::restore`] may use `dir`. A client calls this before it asks for the
/// passphrase. Returns true if a profile, intact or damaged, would be moved aside.
///
/// # Errors
///
/// If the directory has unrelated files, or a profile that is to be kept.
pub fn check_destination(dir: &Path, existing: Existing) -> Result<bool, BackupError> {
    let has_remains = !dir.join(CREATING_FILE).exists()
        && [key_files::FOLDER, STORE_FILE].iter().any(|name| dir.join(name).exists());
    if !crate::exists(dir) && !has_remains {
        return create::refuse_other_folders(dir).map(|()| false).map_err(|error| match error {
            CreateError::File(error) => error.into(),
            _ => BackupError::NotEmpty { dir: dir.to_owned() },
        });
    }
    match existing {
        Existing::Keep => Err(BackupError::ProfileExists { dir: dir.to_owned() }),
        Existing::Replace | Existing::Force => Ok(true),
    }
}

/// Returns the name that a profile's folder had before a restore moved it aside to `name`, or
/// `None` if a restore does not give such names.
pub fn name_before_restore(name: &str) -> Option<&str> {
    let (before, rest) = name.rsplit_once(ASIDE_SUFFIX)?;
    let is_numbered = rest.strip_prefix('-').is_some_and(|number| number.parse::<u64>().is_ok());
    (rest.is_empty() || is_numbered).then_some(before)
}

impl<R: Read> BackupReader<R> {
    /// Restores the backup into `dir`, completely or not at all. Nothing that is there is deleted.
    ///
    /// The profile gets a new profile key, and `passphrase`. Without one, it gets the backup's
    /// passphrase if it had a passphrase before, or if the profile that it replaces has one.
    ///
    /// [`Existing::Replace`] refuses to replace a successor of the backup's identity. That is
    /// detected if the existing profile has no passphrase, or opens with the one from
    /// [`Self::with_existing_passphrase`], with `passphrase` or with the backup's.
    ///
    /// # Errors
    ///
    /// See [`BackupError`].
    pub fn restore(
        mut self,
        key: &BackupKey,
        (dir, existing): (&Path, Existing),
        passphrase: Option<&Passphrase>,
        observer: Observer<'_>,
    ) -> Result<Restored, BackupError> {
        check_destination(dir, existing)?;
        let folder = files::private_folder(dir)?;
        let lock = DirLock::acquire(dir)?;
        // Check again, because another process may have won the race for the lock.
        let restored = check_destination(dir, existing).and_then(|is_occupied| {
            let scratch = Scratch::for_restore(dir)?;
            let known = self.existing_passphrase.take();
            let needs_review = self.outbox == Outbox::Review;
            let mut restored = self.build(key, (scratch.path(), dir), passphrase, observer)?;
            let candidates = [known.as_ref(), passphrase, Some(&key.passphrase)];
            restored.is_identity_replaced = is_occupied
                && former_identities(dir, &candidates).contains(&restored.summary.identity);
            if restored.is_identity_replaced && existing != Existing::Force {
                return Err(BackupError::IdentityReplaced);
            }
            if needs_review && !restored.unsent.is_empty() {
                return Err(BackupError::Unreviewed(restored.unsent));
            }
            let installed =
                if is_occupied { swap(dir).map(Some) } else { install(scratch.path(), dir) };
            restored.aside = installed.map_err(|error| BackupError::unwritable(dir, &error))?;
            Ok(restored)
        });
        if restored.is_err() && folder == Created::Now {
            files::remove_quietly(&dir.join(LOCK_FILE));
            // Windows may keep the name of an open file.
            drop(lock);
            create::remove_folder(dir);
        }
        restored
    }

    /// Builds the complete profile in `staged`, for installation in `dir`.
    fn build(
        self,
        key: &BackupKey,
        (staged, dir): (&Path, &Path),
        passphrase: Option<&Passphrase>,
        observer: Observer<'_>,
    ) -> Result<Restored, BackupError> {
        let unwritable = |error: io::Error| BackupError::unwritable(dir, &error);
        let (backup, cost) = (self.path.clone(), self.cost());
        let mut unpacker = Unpacker { staged, file: None };
        let mut write = |part: Part<'_>| unpacker.write(part).map_err(unwritable);
        let outbox = self.outbox.clone();
        let Unpacked { contents, keys, mut summary } =
            self.unpack(key, Step::Restoring, observer, &mut write)?;
        unpacker.close_file().map_err(unwritable)?;

        report(observer, Step::Checking, 0, summary.bytes)?;
        let unsent = prepare_database(staged, &keys, &outbox, &mut summary)
            .map_err(|error| store_error(error, &backup, dir))?;
        for (name, bytes) in contents.files.iter().filter(|(name, _)| *name != identity_file::NAME)
        {
            if let Some((folder, _)) = name.split_once('/') {
                files::private_folder(&staged.join(folder))?;
            }
            let path = staged.join(name);
            let written = files::write_new(&path, bytes);
            written.and_then(|()| files::sync_folder_of(&path)).map_err(unwritable)?;
        }
        let (paths_reset, safety_kept) =
            adapt_settings(staged, dir).map_err(|error| match error {
                SetError::Unwritable { .. } => {
                    FileError::Unwritable { path: dir.to_owned(), fault: SqliteError::Io }.into()
                }
                _ => FormatError::Damaged.at(&backup),
            })?;
        let is_locked = |file: IdentityFile| file.unlock(None).is_err();
        let needs_one = summary.had_passphrase || existing_identity(dir).is_some_and(is_locked);
        let passphrase = passphrase.or_else(|| needs_one.then_some(&key.passphrase));
        let has_passphrase = passphrase.is_some();
        let protection = Protection::new(passphrase, cost, &mut OsEntropy);
        let identity = IdentityFile::new(&keys.key, &keys.secrets, &protection, &mut OsEntropy);
        let path = staged.join(identity_file::NAME);
        let written = files::write_new(&path, &identity.to_bytes());
        written.and_then(|()| files::sync_folder_of(&path)).map_err(unwritable)?;
        change_profile_key(staged, keys, protection).map_err(|error| match error {
            OpenError::Store(error) => store_error(error, &backup, dir),
            OpenError::File(FileError::Unwritable { fault, .. }) => {
                FileError::Unwritable { path: dir.to_owned(), fault }.into()
            }
            error => error.into(),
        })?;
        // The last chance to cancel.
        report(observer, Step::Checking, 0, summary.bytes)?;
        Ok(Restored {
            summary,
            aside: None,
            has_passphrase,
            paths_reset,
            safety_kept,
            is_identity_replaced: false,
            unsent,
        })
    }
}

/// Writes the attachments and the database into the staged profile.
struct Unpacker<'a> {
    staged: &'a Path,
    file: Option<(PathBuf, fs::File)>,
}

impl Unpacker<'_> {
    fn write(&mut self, part: Part<'_>) -> io::Result<()> {
        let path = match part {
            Part::Bytes(bytes) => {
                return self.file.iter_mut().try_for_each(|(_, file)| file.write_all(bytes));
            }
            Part::Database => self.staged.join(STORE_FILE),
            Part::Attachment(name) => {
                attachments::create_folder(self.staged)?;
                attachments::path(self.staged, name)
            }
        };
        self.close_file()?;
        let file = files::create_private(&path)?;
        self.file = Some((path, file));
        Ok(())
    }

    fn close_file(&mut self) -> io::Result<()> {
        let Some((path, file)) = self.file.take() else { return Ok(()) };
        file.sync_all()?;
        files::sync_folder_of(&path)
    }
}

/// Returns the identities that the profile in `dir` has succeeded; none if it is too damaged to
/// tell or opens with none of the passphrases.
fn former_identities(dir: &Path, passphrases: &[Option<&Passphrase>]) -> Vec<IdentityKey> {
    let read = || {
        let file = existing_identity(dir)?;
        let (key, _) = passphrases.iter().find_map(|passphrase| file.unlock(*passphrase).ok())?;
        let (own, _) = recovery::read(&KeyFiles::in_profile(dir), &key).ok()?;
        Some(own.earlier.iter().map(|statement| statement.identity).collect())
    };
    read().unwrap_or_default()
}

/// Returns the identity file of the profile in `dir`, if it is intact.
fn existing_identity(dir: &Path) -> Option<IdentityFile> {
    let settings = Settings::load(&dir.join(SETTINGS_FILE));
    let path = settings.map_or_else(|_| dir.join(identity_file::NAME), |found| found.identity.path);
    IdentityFile::parse(&files::read(&path, identity_file::BYTES_MAX).ok()??).ok()
}

/// Re-encrypts the staged profile. The backup's profile key may be known to someone whom a later
/// change of passphrase or key was meant to lock out.
fn change_profile_key(
    staged: &Path,
    keys: KeySet,
    protection: Protection,
) -> Result<(), OpenError> {
    let files = KeyFiles::in_profile(staged);
    key_change::mark_due(&files, &keys.key, &mut OsEntropy)?;
    let mut profile = Profile {
        dir: staged.to_owned(),
        settings: Settings::load(&staged.join(SETTINGS_FILE))?,
        protection: protection.into(),
        keys: KeySet::load(files, keys.key, keys.secrets)?,
        _lock: None,
    };
    // A damaged row or a full disk only postpones the change, so that the backup stays usable.
    profile.change_key_if_due()
}

/// Checks and migrates the database, and makes the next node start treat it as an outdated copy.
/// Adds the lost attachments to `summary`, and returns what is left to send.
fn prepare_database(
    staged: &Path,
    keys: &KeySet,
    outbox: &Outbox,
    summary: &mut Summary,
) -> Result<Vec<Unsent>, StoreError> {
    let path = &staged.join(STORE_FILE);
    let mut store = Store::open(path, keys.key.clone(), Box::new(OsEntropy))?;
    super::mark_as_restored(&mut store)?;
    // A damaged row must not make the rest of the backup unusable.
    let open = |name| fs::File::open(attachments::path(staged, name)).ok();
    summary.lost = find_lost_files(&store, open).or_else(empty_if_damaged)?;
    summary.is_of_linked_device = matches!(Owner::read(&store, summary.identity), Ok(Some(_)));
    let unsent = match outbox {
        Outbox::SendOnly(_) => outbox.apply(&mut store, summary.created)?,
        _ => outbox.apply(&mut store, summary.created).or_else(empty_if_damaged)?,
    };
    drop(store);
    consolidate(path)?;
    Ok(unsent)
}

fn empty_if_damaged<T>(error: StoreError) -> Result<Vec<T>, StoreError> {
    if error.is_damage() { Ok(Vec::new()) } else { Err(error) }
}

fn store_error(error: StoreError, backup: &Path, dir: &Path) -> BackupError {
    use tortalk_sqlite::OpenError as DatabaseError;
    match error {
        StoreError::Open(DatabaseError::Newer { .. }) => FormatError::Newer.at(backup),
        StoreError::Fault(fault) | StoreError::Open(DatabaseError::Fault { fault, .. })
            if fault != SqliteError::Damaged =>
        {
            FileError::Unwritable { path: dir.to_owned(), fault }.into()
        }
        _ => FormatError::Damaged.at(backup),
    }
}

/// Points the staged settings at the restored files, keeps the bridges of the settings in `dir`,
/// and keeps Safety on if those have it on or cannot be read. Returns `(paths_reset, safety_kept)`
/// of [`Restored`].
fn adapt_settings(staged: &Path, dir: &Path) -> Result<(bool, bool), SetError> {
    let file = staged.join(SETTINGS_FILE);
    let settings = Settings::load(&file)?;
    let mut paths_reset = false;
    for (section, path, name) in [
        ("identity", &settings.identity.path, identity_file::NAME),
        ("storage", &settings.storage.path, STORE_FILE),
    ] {
        if *path != staged.join(name) {
            let reset = Change::Reset { section: section.to_owned(), key: "path".to_owned() };
            // A key cannot be removed from an inline table, but its value can be changed.
            let set = |_| tortalk_settings::set(&file, section, "path", &Value::Text(name.into()));
            reset.write(&file).or_else(set)?;
            paths_reset = true;
        }
    }
    // Damaged or lost settings may have had it on, and a connection without Tor cannot be undone.
    let has_profile =
        [SETTINGS_FILE, identity_file::NAME, STORE_FILE].iter().any(|name| dir.join(name).exists());
    let old = Settings::load(&dir.join(SETTINGS_FILE));
    // Without them, Tor would show itself to a network from which the user has hidden it since.
    if let Some(bridges) = old.as_ref().ok().map(|old| &old.tor.bridges)
        && !bridges.is_empty()
    {
        tortalk_settings::set(&file, "tor", "bridges", &Value::List(bridges.clone()))?;
    }
    let was_on = old.map_or(has_profile, |old| old.server.safety_mode);
    let safety_kept = was_on && !settings.server.safety_mode;
    if safety_kept {
        tortalk_settings::set(&file, "server", "safety_mode", &Value::Flag(true))?;
    }
    Ok((paths_reset, safety_kept))
}

/// Moves the staged files into a directory that has no profile. Returns the new path of the
/// settings file that was there, if it differs from the restored one.
fn install(staged: &Path, dir: &Path) -> io::Result<Option<PathBuf>> {
    let (marker, settings) = (dir.join(CREATING_FILE), dir.join(SETTINGS_FILE));
    files::write_new(&marker, b"")?;
    files::sync_folder_of(&marker)?;
    create::remove_unfinished(dir);
    let differs = settings.exists()
        && fs::read(&settings).ok() != Some(fs::read(staged.join(SETTINGS_FILE))?);
    let aside = differs.then(|| unused_aside_name(&settings));
    let mut moves: Vec<_> = aside.iter().map(|aside| (settings.clone(), aside.clone())).collect();
    let folders = [key_files::FOLDER, notes::FOLDER, attachments::FOLDER];
    for name in [SETTINGS_FILE, STORE_FILE].into_iter().chain(folders).chain([identity_file::NAME])
    {
        let is_in_place = name == SETTINGS_FILE && settings.exists() && !differs;
        if staged.join(name).exists() && !is_in_place {
            moves.push((staged.join(name), dir.join(name)));
        }
    }
    let moved = rename_all(&moves);
    files::remove_quietly(&marker);
    moved.map(|()| aside)
}

/// Moves the profile in `dir` aside and puts the staged one in its place. Returns its new path.
fn swap(dir: &Path) -> io::Result<PathBuf> {
    let resolved = dunce::canonicalize(dir)?;
    let aside = unused_aside_name(&resolved);
    if cfg!(windows) { swap_contents(&resolved, &aside) } else { swap_folders(&resolved, &aside) }?;
    // An absolute path into the directory would now name a file of the restored profile.
    let file = aside.join(SETTINGS_FILE);
    let Ok(old) = Settings::load(&file) else { return Ok(aside) };
    for (section, path) in [("identity", old.identity.path), ("storage", old.storage.path)] {
        let inside = path.strip_prefix(dir).or_else(|_| path.strip_prefix(&resolved));
        if let Some(relative) = inside.ok().and_then(Path::to_str)
            && let Err(error) =
                tortalk_settings::set(&file, section, "path", &Value::Text(relative.to_owned()))
        {
            tracing::warn!("the previous profile's {section}.path is out of date: {error}");
        }
    }
    Ok(aside)
}

fn swap_folders(dir: &Path, aside: &Path) -> io::Result<()> {
    rename_all(&[(dir.into(), aside.into()), (aside.join(RESTORE_FOLDER), dir.into())])?;
    // The desktop app's own files belong to the process that may be running in this directory.
    for name in files::names_in(aside).unwrap_or_default() {
        if name.starts_with(create::WINDOW_PREFIX) {
            let _recreated_at_next_start = fs::rename(aside.join(&name), dir.join(&name));
        }
    }
    Ok(())
}

/// Windows cannot rename a folder that has open files, and the locks are open. A crash here loses
/// nothing, but can leave the old profile's files divided between the two folders.
fn swap_contents(dir: &Path, aside: &Path) -> io::Result<()> {
    let stays = |name: &str| {
        [LOCK_FILE, RESTORE_FOLDER].contains(&name) || name.starts_with(create::WINDOW_PREFIX)
    };
    let names = fs::read_dir(dir)?.map(|entry| Ok(entry?.file_name()));
    let mut names = names.collect::<io::Result<Vec<_>>>()?;
    names.retain(|name| !name.to_str().is_some_and(stays));
    // Until the identity has moved, the folder counts as occupied, and nothing cleans it up.
    names.sort_by_key(|name| name == identity_file::NAME);
    let moves: Vec<_> = names.iter().map(|name| (dir.join(name), aside.join(name))).collect();
    fs::create_dir(aside)?;
    let moved = crate::access::restrict_folder(aside).and_then(|()| rename_all(&moves));
    let swapped = moved.and_then(|()| {
        install(&dir.join(RESTORE_FOLDER), dir).inspect_err(|_| undo_renames(&moves))
    });
    swapped.map(drop).inspect_err(|_| create::remove_folder(aside))
}

/// Performs durable renames in order. After a failure, the finished ones are undone.
fn rename_all(moves: &[(PathBuf, PathBuf)]) -> io::Result<()> {
    let mut done = 0;
    let moved = moves.iter().try_for_each(|(from, to)| {
        fs::rename(from, to)?;
        done += 1;
        files::sync_folder_of(to)
    });
    if moved.is_err() {
        undo_renames(&moves[..done]);
    }
    moved
}

fn undo_renames(moves: &[(PathBuf, PathBuf)]) {
    for (from, to) in moves.iter().rev() {
        if let Err(error) = fs::rename(to, from) {
            tracing::warn!(path = %to.display(), %error, "cannot undo a rename");
        }
    }
}

fn unused_aside_name(path: &Path) -> PathBuf {
    let numbered = (2_u64..).map(|number| format!("{ASIDE_SUFFIX}-{number}"));
    let names = std::iter::once(ASIDE_SUFFIX.to_owned()).chain(numbered);
    let mut paths = names.map(|suffix| files::with_suffix(path, &suffix));
    paths.find(|path| path.symlink_metadata().is_err()).expect("the names do not run out")
}
