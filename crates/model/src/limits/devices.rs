//! The limits of linked devices (spec/devices.md).

use core::time::Duration;

/// The linked devices of one person.
pub const LINKED_DEVICES_MAX: usize = 3;
/// The time for which a linking code is valid.
pub const LINK_CODE_LIFE: Duration = Duration::from_secs(600);
/// The wrong entries of the six digits that end a linking.
pub const LINK_TRIES_MAX: u8 = 3;
/// The devices that may ask with one linking code.
pub const LINK_CANDIDATES_MAX: usize = 4;
/// The time for which a device certificate is valid.
pub const CERTIFICATE_LIFE: Duration = Duration::from_secs(28 * 24 * 3600);
/// The age at which a main device renews a certificate.
pub const CERTIFICATE_RENEWAL: Duration = Duration::from_secs(7 * 24 * 3600);
/// The messages of the history that a new device gets.
pub const LINKED_HISTORY_MESSAGES: usize = 5_000;
/// The unconfirmed bytes to one device, with [`DEVICE_MESSAGE_COST`] added for each message.
pub const DEVICE_WINDOW_BYTES: usize = 2 * 1024 * 1024;
/// The bytes that a device message counts besides its items.
pub const DEVICE_MESSAGE_COST: usize = 2_048;
/// The bytes of the items in one device message.
pub const DEVICE_ITEMS_BYTES_MAX: usize = 48_000;
/// The parts of one item.
pub const ITEM_PARTS_MAX: usize = 16;
/// The commands of one linked device that wait for the main device.
pub const WAITING_COMMANDS_MAX: usize = 32;
