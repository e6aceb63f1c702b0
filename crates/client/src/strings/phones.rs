//! The descriptions of the gateway for phones.

use tortalk_node::control::protocol::PhonesState;

/// The warning to give before anybody relies on a phone's chats.
pub const ADDRESS_MAY_CHANGE: &str = "A browser keeps its chats for this address only. Before this \
    computer changes its network or address, ask everyone to save a backup in the page's settings.";

/// Returns what a gateway that is switched on waits for, with the remedy.
pub const fn obstacle(state: PhonesState) -> Option<&'static str> {
    Some(match state {
        PhonesState::Off | PhonesState::On => return None,
        PhonesState::NoNetwork => {
            "phones cannot join yet, because no usable interface has a local IPv4 address: \
             connect to a Wi-Fi, start a hotspot, or choose one with `tortalk phones --interface`"
        }
        PhonesState::OtherNetwork => {
            "phones cannot join, because this computer is on another network now: to let them \
             join here, run `tortalk phones` again"
        }
        PhonesState::Untrusted => {
            "phones cannot join yet, because Safety is on and this network is not trusted: \
             `tortalk safety trust INTERFACE`"
        }
        _ => {
            "phones cannot join yet, because the TCP ports 45480 to 45487 are in use: quit the \
             programs that use them"
        }
    })
}

/// Explains what to do after the address has changed.
pub fn address_changed(before: &str) -> String {
    format!(
        "phones last joined at {before}, and their chats stay with that address: back up in the \
         old tab and restore in the new one, or give this computer its old address again"
    )
}
