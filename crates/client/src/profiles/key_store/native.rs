//! Windows' Credential Manager, whose entries DPAPI encrypts, and the user's keychain on macOS.

use keyring_core::api::CredentialStoreApi as _;
use keyring_core::{Entry, Error};
use tortalk_node::profile::SystemKeyId;
use zeroize::Zeroizing;

use super::{KeyStoreFault, Prompt, SERVICE};

pub(super) fn check(prompt: Prompt<'_>) -> Result<(), KeyStoreFault> {
    match entry("none", prompt)?.get_secret() {
        Ok(_) | Err(Error::NoEntry) => Ok(()),
        Err(error) => Err(fault(error)),
    }
}

pub(super) fn read(
    id: SystemKeyId,
    prompt: Prompt<'_>,
) -> Result<Zeroizing<String>, KeyStoreFault> {
    let secret = Zeroizing::new(entry(&id.to_string(), prompt)?.get_secret().map_err(fault)?);
    Ok(Zeroizing::new(String::from_utf8_lossy(&secret).into_owned()))
}

pub(super) fn create(
    id: SystemKeyId,
    value: &str,
    prompt: Prompt<'_>,
) -> Result<(), KeyStoreFault> {
    entry(&id.to_string(), prompt)?.set_secret(value.as_bytes()).map_err(fault)
}

pub(super) fn remove(id: SystemKeyId) -> Result<(), KeyStoreFault> {
    entry(&id.to_string(), None)?.delete_credential().map_err(fault)
}

fn entry(name: &str, prompt: Prompt<'_>) -> Result<Entry, KeyStoreFault> {
    // These stores do not say beforehand whether they will ask.
    prompt.inspect(|announce| announce());
    // By default the entry would roam to the account's other computers.
    #[cfg(windows)]
    let entry = windows_native_keyring_store::Store::new().and_then(|store| {
        let options = std::collections::HashMap::from([("persistence", "Local")]);
        store.build(SERVICE, name, Some(&options))
    });
    #[cfg(target_os = "macos")]
    let entry = apple_native_keyring_store::keychain::Store::new()
        .and_then(|store| store.build(SERVICE, name, None));
    entry.map_err(fault)
}

fn fault(error: Error) -> KeyStoreFault {
    match error {
        Error::NoEntry => KeyStoreFault::KeyMissing,
        _ => KeyStoreFault::Unavailable,
    }
}
