//! The operator's commands on a relay's data: status, backups and migration.

use std::fs::{self, File, OpenOptions};
use std::io;
use std::path::Path;

use tortalk_model::RelayKey;
use tortalk_sqlite::DirLock;

use super::served::Served;
use super::storage::{LiveStores, SQLITE, Store};
use super::{Failure, StoreOptions, host, print_line};
use crate::blobs::{BlobBackend, copy_blobs};
use crate::env::{Clock, OsEntropy};
use crate::key_file::{self, KEY_FILE, KeyFileError};
use crate::store::Totals;
use crate::store::admin::{Admin, Summary, verify as verify_store};
use crate::store::sqlite::{STORE_FILE, SqliteBackend};

mod partial;

use partial::PartialBackup;

/// The name of the configuration file in a data directory.
pub const CONFIG_FILE: &str = "relay.toml";
/// Its name in a backup, where its `store` would point the commands away from the backup.
const SAVED_CONFIG_FILE: &str = "relay.toml.saved";
/// The files that make a relay's identity. The first is required.
const IDENTITY_FILES: [&str; 4] = [
    KEY_FILE,
    "tor/onion/hs_ed25519_secret_key",
    "tor/onion/hs_ed25519_public_key",
    "tor/onion/hostname",
];
/// Marks a backup, and holds its public key, because the key file has no checksum.
const BACKUP_FILE: &str = "backup.pub";

/// Prints the totals, and the certificate that the relay serves or has served last.
///
/// # Errors
///
/// A one-line description of the failure, here and in the other commands.
pub fn status(folder: &Path, options: &StoreOptions) -> Result<(), Failure> {
    let store = open_existing(folder, options)?;
    let totals = store.as_ref().map(Store::totals).transpose()?;
    let (Totals { mailboxes, bytes, .. }, waiting) = totals.unwrap_or_default();
    let used = store.as_ref().map(Store::used_bytes).transpose()?.flatten().unwrap_or(0);
    let lines =
        format!("mailboxes {mailboxes}\nwaiting {waiting}\nbytes {bytes}\nstore-bytes {used}");
    print_line(&lines)?;
    let Some(certificate) = Served::read(folder).certificate else { return Ok(()) };
    let now = Clock::system().now().wall;
    print_line(&certificate.lines(now))?;
    if let Some(defect) = certificate.out_of_date(now) {
        tracing::warn!("the certificate {defect}, so clients refuse it: see the relay's log");
    }
    Ok(())
}

/// Reads the whole store and checks every waiting envelope.
///
/// # Errors
///
/// Also if anything is damaged.
pub fn verify(folder: &Path, options: &StoreOptions) -> Result<(), Failure> {
    // The environment may name the live store, which is not what a backup's owner asks about.
    let is_in_use = folder.join(CONFIG_FILE).exists() || LiveStores::read(folder)?.is_recorded();
    let summary = if folder.join(BACKUP_FILE).exists() && !is_in_use {
        verify_store(&open_backup(folder)?.1)?
    } else {
        verify_store(open_required(folder, options)?.admin())?
    };
    print_summary(&summary)?;
    if !summary.is_intact() {
        let advice = "stop the relay and run `tortalk-relay restored`, which drops them";
        return Err(format!("{}: {advice}", describe_damage(&summary)).into());
    }
    let local = existing_sqlite(folder).filter(|_| options.store == SQLITE);
    if local.map_or(Ok(false), |backend| backend.lacks_commits())? {
        let advice =
            "stop the relay and run `tortalk-relay restored`, so that senders upload again";
        return Err(
            format!("the journal is damaged or outdated, and lacks commits: {advice}").into()
        );
    }
    Ok(print_line("ok")?)
}

/// Copies the identity, the configuration and a snapshot of the store into the new directory `to`,
/// which is a complete data directory without attachments.
///
/// # Errors
///
/// If `to` exists. A failed backup leaves nothing behind, and the next one removes the remains of
/// one that was killed.
pub fn backup(folder: &Path, options: &StoreOptions, to: &Path) -> Result<(), Failure> {
    let store = open_required(folder, options)?;
    if to.exists() {
        return Err(format!("{}: already exists: choose a new directory", to.display()).into());
    }
    let partial = PartialBackup::create(to, key_file::read(folder)?.public())?;
    copy_identity(folder, partial.path())?;
    let summary = SqliteBackend::unopened(partial.path()).import(store.admin())?;
    copy_private(&folder.join(CONFIG_FILE), &partial.path().join(SAVED_CONFIG_FILE))?;
    fs::rename(partial.path(), to)
        .and_then(|()| sync_parent(to))
        .map_err(|error| at(to, &error))?;
    if summary.mailboxes == 0 {
        tracing::warn!("the backup has no mailboxes: check `store` if the relay has users");
    }
    print_copy(&summary)
}

/// Replaces the store with a backup, under a new epoch. A new data directory also gets the backup's
/// identity.
///
/// # Errors
///
/// If the backup is damaged or another relay's, or if the relay runs. Nothing is changed then.
pub fn restore(folder: &Path, options: &StoreOptions, from: &Path) -> Result<(), Failure> {
    let (key, source) = open_backup(from)?;
    let found =
        verify_store(&source).map_err(|error| format!("the backup is unusable: {error}"))?;
    if !found.is_intact() {
        return Err(format!("the backup is unusable: {}", describe_damage(&found)).into());
    }
    match key_file::read(folder) {
        Ok(own) if own.public() == key => {}
        Ok(_) => return Err("the backup is of another relay: restore it to a new directory".into()),
        Err(KeyFileError::Missing { .. }) => {
            // A trial restore must not overwrite the live store that the environment names.
            if options.store != SQLITE
                && options.open(&options.store, folder, key)?.totals()?.0.mailboxes > 0
            {
                let advice = "to replace them, restore to a directory that has the relay's key; \
                              for a trial, add `--store sqlite`";
                return Err(format!("the database already has mailboxes: {advice}").into());
            }
            copy_identity(from, folder)?;
        }
        Err(error) => return Err(error.into()),
    }
    let _lock = DirLock::acquire(folder)?;
    let mut live = LiveStores::read(folder)?;
    live.check_kind(&options.store)?;
    let target = open_target(folder, options, &options.store, key)?;
    // A retired database is refused before the import puts it back into use.
    live.set_store(&options.store, &target)?;
    // The old store may be missing or damaged, which is a reason to restore it.
    let has_data = options.store != SQLITE || existing_sqlite(folder).is_some();
    let invites = has_data.then(|| target.admin().invites().ok()).flatten().unwrap_or_default();
    print_copy(&target.admin().import(&source)?)?;
    for invite in invites.iter().filter(|invite| invite.is_revoked) {
        target.admin().revoke_invite(&invite.hash)?;
    }
    live.write()?;
    host::return_to_owner(folder)?;
    let saved = from.join(SAVED_CONFIG_FILE);
    if saved.exists() && !folder.join(CONFIG_FILE).exists() {
        let saved = saved.display();
        tracing::warn!("there is no {CONFIG_FILE}, so the defaults apply: the old one is {saved}");
    }
    Ok(print_line("new epoch")?)
}

/// Checks a store that was put back by other means, drops what is damaged, and starts a new epoch.
///
/// # Errors
///
/// If the database is missing, empty or unreadable.
// req: RLY-69
pub fn restored(folder: &Path, options: &StoreOptions) -> Result<(), Failure> {
    let key = key_file::read(folder)?.public();
    let _lock = DirLock::acquire(folder)?;
    let mut live = LiveStores::read(folder)?;
    // The data may have been put back into another database than the recorded one.
    let store = match options.store.as_str() {
        SQLITE => open_required(folder, options)?,
        url => options.open(url, folder, key)?,
    };
    if let (Store::Postgres(backend), false) = (&store, live.is_recorded()) {
        backend.check_unused().and_then(|()| backend.set_retired(false))?;
    }
    live.set_store(&options.store, &store)?;
    let found = verify_store(store.admin())?;
    match &store {
        Store::Sqlite(backend) if !found.is_intact() => print_copy(&backend.import(backend)?)?,
        Store::Sqlite(backend) => {
            backend.renew_epoch(&mut OsEntropy)?;
        }
        Store::Postgres(_) if !found.is_intact() => {
            let advice = "`tortalk-relay backup` and `restore` drop them";
            return Err(format!("{}: {advice}", describe_damage(&found)).into());
        }
        Store::Postgres(backend) => backend.check_unused().and_then(|()| backend.renew_epoch())?,
    }
    live.write()?;
    host::return_to_owner(folder)?;
    Ok(print_line("new epoch")?)
}

/// The destination of [`migrate`].
#[derive(Debug, clap::Args)]
#[non_exhaustive]
pub struct Migration {
    /// The new store for mailboxes: sqlite, or a postgres:// URL
    #[arg(long, value_name = "STORE", required_unless_present = "to_blobs")]
    to: Option<String>,
    /// The new store for attachments: disk, or s3://BUCKET/PREFIX
    #[arg(long, value_name = "STORE")]
    to_blobs: Option<String>,
    /// Overwrite the mailboxes that the new store already has
    #[arg(long)]
    replace: bool,
}

/// Copies a stopped relay's data to other stores. The old ones keep their data, but are
/// refused from then on.
///
/// # Errors
///
/// If a relay runs on either store, or if the new one has mailboxes that may not be replaced.
pub fn migrate(folder: &Path, options: &StoreOptions, to: &Migration) -> Result<(), Failure> {
    let key = key_file::read(folder)?.public();
    let _lock = DirLock::acquire(folder)?;
    let new_store = to.to.as_ref().filter(|store| **store != options.store);
    let new_blobs = to.to_blobs.as_ref().filter(|blobs| **blobs != options.blobs);
    if new_store.is_none() && new_blobs.is_none() {
        return Err(
            "the old and the new store are the same: --store and --blobs name the old".into()
        );
    }
    let mut live = LiveStores::read(folder)?;
    new_blobs.iter().try_for_each(|_| live.check_blobs(&options.blobs))?;
    let blobs = new_blobs.map(|blobs| options.blob_storage(blobs, folder)).transpose()?;
    // A missing bucket must be found before any mailbox is overwritten.
    blobs.iter().try_for_each(BlobBackend::check)?;
    let source = open_required(folder, options)?;
    if let Store::Postgres(source) = &source {
        source.check_unused()?;
    }
    if let Some(name) = new_store {
        let target = open_target(folder, options, name, key)?;
        let has_data = name != SQLITE || existing_sqlite(folder).is_some();
        if !to.replace && has_data && verify_store(target.admin())?.mailboxes > 0 {
            return Err("the new store already has mailboxes: --replace overwrites them".into());
        }
        print_copy(&target.admin().import(source.admin())?)?;
        live.set_store(name, &target)?;
    }
    let copy = |target| {
        let copied = copy_blobs(&options.blob_storage(&options.blobs, folder)?, &target)?;
        print_line(&format!("attachments {}", copied.count))?;
        Ok::<_, Failure>(copied.check_complete()?)
    };
    let copied = blobs.map_or(Ok(()), copy);
    if let (Some(blobs), Ok(())) = (new_blobs, &copied) {
        live.move_blobs(&options.blobs, blobs);
    }
    live.write()?;
    host::return_to_owner(folder)?;
    // The data directories of the other processes know nothing of the move.
    if let (Store::Postgres(source), Some(_)) = (&source, new_store) {
        source.set_retired(true)?;
    }
    copied?;
    Ok(print_line("copied: now set `store` and `blobs` to the new stores, and start the relay")?)
}

/// Opens a backup, or a stopped relay's directory, and returns its key and store.
fn open_backup(folder: &Path) -> Result<(RelayKey, SqliteBackend), Failure> {
    let key = match key_file::read(folder) {
        Err(KeyFileError::Missing { .. }) => {
            return Err(format!("{}: not a backup: it has no {KEY_FILE}", folder.display()).into());
        }
        key => key?.public(),
    };
    let path = folder.join(BACKUP_FILE);
    match fs::read(&path) {
        Ok(text) if text.trim_ascii() == key.to_string().as_bytes() => {}
        Ok(_) => return Err(format!("the backup is unusable: {KEY_FILE} is damaged").into()),
        Err(error) if error.kind() == io::ErrorKind::NotFound => {}
        Err(error) => return Err(at(&path, &error).into()),
    }
    LiveStores::read(folder)?.check_kind(SQLITE)?;
    Ok((key, existing_sqlite(folder).ok_or_else(|| no_database(folder))?))
}

/// Opens the configured store, or returns `None` if the relay has never created its database.
fn open_existing(folder: &Path, options: &StoreOptions) -> Result<Option<Store>, Failure> {
    let key = key_file::read(folder)?.public();
    if options.store != SQLITE {
        return options.open_live(folder, key).map(Some);
    }
    LiveStores::read(folder)?.check_kind(SQLITE)?;
    host::release_reserve_if_full(folder);
    Ok(existing_sqlite(folder).map(Store::Sqlite))
}

fn open_required(folder: &Path, options: &StoreOptions) -> Result<Store, Failure> {
    Ok(open_existing(folder, options)?.ok_or_else(|| no_database(folder))?)
}

/// Opens a store that is about to be replaced, and so may be damaged.
fn open_target(
    folder: &Path,
    options: &StoreOptions,
    store: &str,
    key: RelayKey,
) -> Result<Store, Failure> {
    match store {
        SQLITE => Ok(Store::Sqlite(SqliteBackend::unopened(folder))),
        _ => options.open(store, folder, key),
    }
}

/// An empty file does not count, although SQLite would make a new database of it.
fn existing_sqlite(folder: &Path) -> Option<SqliteBackend> {
    let has_content = fs::metadata(folder.join(STORE_FILE)).is_ok_and(|file| file.len() > 0);
    SqliteBackend::existing(folder).filter(|_| has_content)
}

fn no_database(folder: &Path) -> String {
    format!("{}: the database is missing or empty", folder.join(STORE_FILE).display())
}

fn describe_damage(Summary { damaged, miscounted, .. }: &Summary) -> String {
    format!("{damaged} messages are damaged or missing, and {miscounted} mailboxes are miscounted")
}

fn print_summary(Summary { mailboxes, waiting, bytes, .. }: &Summary) -> io::Result<()> {
    print_line(&format!("mailboxes {mailboxes}\nwaiting {waiting}\nbytes {bytes}"))
}

fn print_copy(summary: &Summary) -> Result<(), Failure> {
    if summary.damaged > 0 {
        let count = summary.damaged;
        tracing::warn!("left out {count} damaged or missing messages, which senders upload again");
    }
    Ok(print_summary(summary)?)
}

fn copy_identity(from: &Path, to: &Path) -> Result<(), Failure> {
    // The key comes last, because it marks the directory as a relay's.
    IDENTITY_FILES.iter().rev().try_for_each(|name| copy_private(&from.join(name), &to.join(name)))
}

/// Durably copies a small file, if it exists, so that only its owner can read it.
fn copy_private(from: &Path, to: &Path) -> Result<(), Failure> {
    match fs::read(from).map(zeroize::Zeroizing::new) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        bytes => write_private(&bytes.map_err(|error| at(from, &error))?, to),
    }
}

pub(super) fn write_private(bytes: &[u8], to: &Path) -> Result<(), Failure> {
    let mut options = OpenOptions::new();
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    let mut write = || {
        to.parent().into_iter().try_for_each(key_file::make_folder)?;
        let mut file = options.write(true).create(true).truncate(true).open(to)?;
        io::Write::write_all(&mut file, bytes)?;
        file.sync_all().and_then(|()| sync_parent(to))
    };
    Ok(write().map_err(|error| at(to, &error))?)
}

pub(super) fn sync_parent(path: &Path) -> io::Result<()> {
    let parent = std::path::absolute(path)?.parent().map(Path::to_owned).filter(|_| cfg!(unix));
    parent.map_or(Ok(()), |parent| File::open(parent)?.sync_all())
}

fn at(path: &Path, error: &io::Error) -> String {
    format!("{}: {error}", path.display())
}
