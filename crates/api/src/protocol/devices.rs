//! The user's devices.

use core::fmt;

use serde::{Deserialize, Serialize};

use super::{Notice, Text};

/// The user's devices as this one knows them, and the state of a linking.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct DevicesView {
    /// This device's role.
    pub role: DeviceRole,
    /// The main device, and then the linked ones.
    pub devices: Vec<DeviceLine>,
    /// The code that a main device shows, until it is used, cancelled or 10 minutes old.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub offer: Option<DeviceOffer>,
    /// The six digits that a device shows while its role is `linking`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub digits: Option<String>,
    /// The reason why this device cannot show a code now.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cannot_link: Option<Text>,
    /// True if this profile is empty, so that it can become a linked device.
    pub can_be_linked: bool,
    /// What does not work, or waits for another device.
    pub notices: Vec<Notice>,
}

/// A device's place among those of its user.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum DeviceRole {
    /// It holds the identity key, whether or not it has linked devices.
    #[default]
    Main,
    /// It has asked to be linked, and shows its digits.
    Linking,
    /// It is linked.
    Linked,
    /// It was linked, and can only be read and erased.
    Unlinked,
    /// A role unknown to this version.
    #[serde(other)]
    Other,
}

/// One of the user's devices.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct DeviceLine {
    /// Its key, in hex.
    pub id: String,
    /// Its name, which is empty for the main device and may be for others.
    pub name: String,
    /// The name to show.
    pub label: Text,
    /// True if it holds the identity key.
    pub is_main: bool,
    /// True for the device that answers.
    pub is_this: bool,
    /// True if it is a web page.
    pub is_page: bool,
    /// When it was linked, in milliseconds since 1970.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub linked_at: Option<u64>,
    /// When it was last heard from, to the minute.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub synced_at: Option<u64>,
    /// The number of changes that it has not confirmed.
    pub waiting: u64,
    /// True if this device can unlink it.
    pub can_unlink: bool,
}

/// An open linking code.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct DeviceOffer {
    /// The text to show as a QR code. It is a web link if a relay serves the web app.
    pub link: String,
    /// The same as `mesh-link:…`.
    pub code: String,
    /// Its end, in milliseconds since 1970.
    pub expires_at: u64,
    /// The names of the devices that have asked with it. The digits can be entered once there is
    /// one.
    pub asking: Vec<String>,
    /// The entries of the digits that are left.
    pub tries_left: u8,
}

impl fmt::Debug for DeviceOffer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "DeviceOffer({} asking)", self.asking.len())
    }
}

impl DevicesView {
    /// Returns true if the user has another device, which repeats what is deleted on this one.
    pub fn has_others(&self) -> bool {
        self.devices.iter().any(|device| !device.is_this)
    }
}
