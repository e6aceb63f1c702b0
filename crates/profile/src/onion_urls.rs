//! Validation of the onion addresses in the settings.

use tortalk_keys::onion_name;
use tortalk_settings::{RelayUrl, Settings};

use crate::error::MisspeltOnion;

/// Rejects settings with a misspelt onion address, so that the user does not wait for a relay that
/// cannot exist.
///
/// # Errors
///
/// The first misspelt address.
pub fn check_onions(settings: &Settings) -> Result<(), MisspeltOnion> {
    let is_misspelt = |url: &RelayUrl| {
        url.at.host.ends_with(".onion") && onion_name::to_key(&url.at.host).is_none()
    };
    let mut urls = settings.all_relays().into_iter().map(|relay| relay.url);
    let misspelt = urls.find(is_misspelt);
    misspelt.map_or(Ok(()), |url| Err(MisspeltOnion { url: url.to_string() }))
}
