//! The freedesktop.org Secret Service. The same calls reach every desktop's store, so nothing
//! depends on the name of the desktop.

use std::collections::HashMap;

use secret_service::blocking::{Collection, Item, SecretService};
use secret_service::{EncryptionType, Error};
use tortalk_node::profile::SystemKeyId;
use zeroize::Zeroizing;

use super::{KeyStoreFault, Prompt, SERVICE};

pub(super) fn check(prompt: Prompt<'_>) -> Result<(), KeyStoreFault> {
    default_collection(&connect()?, prompt).map(drop)
}

pub(super) fn read(
    id: SystemKeyId,
    prompt: Prompt<'_>,
) -> Result<Zeroizing<String>, KeyStoreFault> {
    let service = connect()?;
    let item = find(&service, id, prompt)?;
    // Some stores ask the user at each access.
    prompt.inspect(|announce| announce());
    let secret = Zeroizing::new(item.get_secret()?);
    Ok(Zeroizing::new(String::from_utf8_lossy(&secret).into_owned()))
}

pub(super) fn create(
    id: SystemKeyId,
    value: &str,
    prompt: Prompt<'_>,
) -> Result<(), KeyStoreFault> {
    let (service, id) = (connect()?, id.to_string());
    let collection = default_collection(&service, prompt)?;
    prompt.inspect(|announce| announce());
    collection.create_item(SERVICE, attributes(&id), value.as_bytes(), false, "text/plain")?;
    Ok(())
}

pub(super) fn remove(id: SystemKeyId) -> Result<(), KeyStoreFault> {
    let service = connect()?;
    let item = find(&service, id, None)?;
    Ok(item.delete()?)
}

fn connect() -> Result<SecretService<'static>, Error> {
    SecretService::connect(EncryptionType::Dh)
}

fn attributes(id: &str) -> HashMap<&str, &str> {
    [("service", SERVICE), ("username", id)].into()
}

/// Returns the entry, unlocked.
fn find<'a>(
    service: &'a SecretService<'a>,
    id: SystemKeyId,
    prompt: Prompt<'_>,
) -> Result<Item<'a>, KeyStoreFault> {
    let id = id.to_string();
    let search = || service.search_items(attributes(&id));
    let mut found = search()?;
    if found.unlocked.is_empty() && found.locked.is_empty() {
        // A locked store may hide its entries, and must not pass for one that has lost the key.
        match service.get_default_collection() {
            Ok(collection) => unlock(&collection, prompt)?,
            Err(Error::NoResult) => {}
            Err(error) => return Err(error.into()),
        }
        found = search()?;
    }
    if let Some(item) = found.unlocked.pop() {
        return Ok(item);
    }
    let item = found.locked.pop().ok_or(KeyStoreFault::KeyMissing)?;
    prompt.ok_or(KeyStoreFault::Locked)?();
    item.unlock()?;
    item.ensure_unlocked()?;
    Ok(item)
}

/// Only the default collection will do. The session's would lose the key at logout.
fn default_collection<'a>(
    service: &'a SecretService<'a>,
    prompt: Prompt<'_>,
) -> Result<Collection<'a>, KeyStoreFault> {
    let collection = service.get_default_collection()?;
    let session = service.get_collection_by_alias("session");
    if session.is_ok_and(|session| session.collection_path == collection.collection_path) {
        return Err(KeyStoreFault::Unavailable);
    }
    unlock(&collection, prompt)?;
    Ok(collection)
}

fn unlock(collection: &Collection<'_>, prompt: Prompt<'_>) -> Result<(), KeyStoreFault> {
    if collection.is_locked()? {
        prompt.ok_or(KeyStoreFault::Locked)?();
        collection.unlock()?;
    }
    Ok(collection.ensure_unlocked()?)
}

impl From<Error> for KeyStoreFault {
    fn from(error: Error) -> Self {
        match error {
            Error::Locked | Error::Prompt => Self::Locked,
            _ => Self::Unavailable,
        }
    }
}
