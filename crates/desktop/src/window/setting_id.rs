//! Identifiers for the individual settings, used for search and to locate errors.

use eframe::egui::{Context, Id};

use crate::state::Page;

/// A setting.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum SettingId {
    /// The user's display name.
    Name,
    /// The user's devices.
    Devices,
    /// The user's visibility.
    Visible,
    /// Replacing the invite.
    NewInvite,
    /// Store-and-forward for others.
    Carry,
    /// Read receipts.
    ReadReceipts,
    /// Contact requests from the members of groups.
    MemberRequests,
    /// Blocked contacts.
    Blocked,
    /// The colour theme.
    Theme,
    /// Animations.
    Animations,
    /// The zoom factor.
    Size,
    /// The language.
    Language,
    /// The 12-hour or 24-hour clock.
    Clock,
    /// The level of detail in notifications.
    Notifications,
    /// Starting at login.
    Autostart,
    /// Running in the background.
    Background,
    /// Automatic downloads.
    AutoDownload,
    /// The space that files take.
    Storage,
    /// The limit for one group's messages.
    GroupStorage,
    /// The limit for the messages of all groups.
    TotalGroupStorage,
    /// The passphrase.
    Passphrase,
    /// The system's key store.
    KeyStore,
    /// The idle lock.
    AutoLock,
    /// Making a backup.
    Backup,
    /// Restoring a backup.
    Restore,
    /// The recovery code.
    Recovery,
    /// Replacing a stolen key.
    Stolen,
    /// Succeeding a lost device.
    Lost,
    /// Tor for people who are far away.
    Tor,
    /// Relays.
    Relays,
    /// Tor bridges, on the Safety page.
    Bridges,
    /// The advanced section.
    Advanced,
    /// The port.
    Port,
    /// The interfaces.
    Interfaces,
    /// Static peer addresses.
    Peers,
    /// Receipts for contact requests.
    RequestReceipts,
    /// The profile directory.
    Folder,
    /// The shortcut and the gesture that erase the profile.
    EraseAtOnce,
    /// Erasing the profile.
    Erase,
    /// The gateway for phones.
    Phones,
    /// Carrying for everyone, drives, and passing the program on.
    OffGrid,
    /// The consent to direct links, on a contact's page.
    DirectLink,
}

impl SettingId {
    /// All searchable settings.
    pub const ALL: &'static [Self] = &[
        Self::Name,
        Self::Devices,
        Self::Visible,
        Self::NewInvite,
        Self::Carry,
        Self::ReadReceipts,
        Self::MemberRequests,
        Self::Blocked,
        Self::Theme,
        Self::Animations,
        Self::Size,
        Self::Language,
        Self::Clock,
        Self::Notifications,
        Self::Autostart,
        Self::Background,
        Self::AutoDownload,
        Self::Storage,
        Self::GroupStorage,
        Self::TotalGroupStorage,
        Self::Passphrase,
        Self::KeyStore,
        Self::AutoLock,
        Self::Backup,
        Self::Restore,
        Self::Recovery,
        Self::Stolen,
        Self::Lost,
        Self::Tor,
        Self::Relays,
        Self::Phones,
        Self::OffGrid,
        Self::Bridges,
        Self::Advanced,
        Self::Port,
        Self::Interfaces,
        Self::Peers,
        Self::RequestReceipts,
        Self::Folder,
        Self::Erase,
        Self::EraseAtOnce,
    ];

    /// Returns the message id of its title.
    pub const fn title(self) -> &'static str {
        match self {
            Self::Name => "settings-name",
            Self::Devices => "devices-title",
            Self::Visible => "settings-visible",
            Self::NewInvite => "settings-invite",
            Self::Carry => "settings-carry",
            Self::ReadReceipts => "settings-read",
            Self::Blocked => "settings-blocked",
            Self::Theme => "settings-theme",
            Self::Animations => "settings-animations",
            Self::Size => "settings-size",
            Self::Language => "settings-language",
            Self::Clock => "settings-clock",
            Self::Notifications => "settings-notifications",
            Self::Autostart => "settings-autostart",
            Self::Background => "settings-background",
            Self::AutoDownload => "files-auto-download",
            Self::Storage => "files-storage",
            Self::MemberRequests => "group-member-requests",
            Self::GroupStorage => "group-storage",
            Self::TotalGroupStorage => "group-storage-total",
            Self::Passphrase => "settings-passphrase",
            Self::KeyStore => "protect-key-store",
            Self::AutoLock => "lock-auto",
            Self::Backup => "backup-title",
            Self::Restore => "backup-restore",
            Self::Recovery => "settings-recovery",
            Self::Stolen => "settings-stolen",
            Self::Lost => "settings-lost",
            Self::Tor => "routes-tor",
            Self::Relays => "settings-relays",
            Self::Phones => "phones-title",
            Self::OffGrid => "offgrid-title",
            Self::DirectLink => "direct-consent",
            Self::Bridges => "settings-bridges",
            Self::Advanced => "settings-advanced",
            Self::Port => "settings-port",
            Self::Interfaces => "settings-interfaces",
            Self::Peers => "settings-peers",
            Self::RequestReceipts => "settings-hello",
            Self::Folder => "settings-folder",
            Self::EraseAtOnce => "lock-erase",
            Self::Erase => "settings-erase",
        }
    }

    /// Returns the message id of its search keywords.
    pub const fn keywords(self) -> Option<&'static str> {
        Some(match self {
            Self::Devices => "devices-link",
            Self::Visible => "settings-visible-also",
            Self::Theme => "settings-theme-also",
            Self::Animations => "settings-animations-also",
            Self::Size => "settings-size-also",
            Self::Passphrase => "settings-passphrase-also",
            Self::Backup => "backup-also",
            Self::Recovery => "settings-recovery-also",
            Self::Relays => "settings-relays-also",
            Self::OffGrid => "offgrid-means",
            Self::Notifications => "settings-notifications-also",
            _ => return None,
        })
    }

    /// Returns the page that shows it.
    pub const fn page(self) -> Page {
        if matches!(self, Self::Bridges) { Page::Safety } else { Page::Settings }
    }

    /// Returns the section that must be expanded to show it.
    pub(super) fn parent_section(self) -> Option<Self> {
        match self {
            Self::Port | Self::Interfaces | Self::Peers | Self::RequestReceipts => {
                Some(Self::Advanced)
            }
            Self::Advanced | Self::Blocked | Self::Relays => Some(self),
            _ => None,
        }
    }

    /// True if errors are shown below the setting rather than at its field.
    pub(super) const fn shows_error_below(self) -> bool {
        !matches!(
            self,
            Self::Name | Self::Passphrase | Self::Relays | Self::Bridges | Self::Port | Self::Peers
        )
    }
}

/// Scrolls to a setting the next time the page is rendered.
pub fn open_at(ctx: &Context, part: SettingId) {
    ctx.data_mut(|data| data.insert_temp(scroll_target_id(), part));
}

pub(super) fn scroll_target_id() -> Id {
    Id::unique("tortalk setting")
}
