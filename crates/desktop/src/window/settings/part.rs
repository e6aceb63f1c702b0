//! The single settings, by which they are found and told apart.

/// A setting.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Part {
    /// The own name.
    Name,
    /// Who may see me.
    Visible,
    /// Carrying for others.
    Carry,
    /// Telling that something was read.
    ReadReceipts,
    /// Who is blocked.
    Blocked,
    /// Light or dark.
    Theme,
    /// Whether things move on their way.
    Animations,
    /// The size of everything.
    Size,
    /// The language.
    Language,
    /// The 12-hour or 24-hour clock.
    Clock,
    /// What notifications show.
    Notifications,
    /// Starting with the computer.
    Autostart,
    /// Running on without a window.
    Background,
    /// The passphrase.
    Passphrase,
    /// The recovery code.
    Recovery,
    /// Somebody else has the key.
    Stolen,
    /// Another device is lost.
    Lost,
    /// Relays.
    Relays,
    /// Ways into Tor, on the page about Safety.
    Bridges,
    /// Everything that few people need.
    More,
    /// The port.
    Port,
    /// The interfaces.
    Interfaces,
    /// Addresses of people.
    Peers,
    /// Telling strangers that their hello came.
    RequestReceipts,
    /// Where the profile is.
    Folder,
}

impl Part {
    /// Those that can be looked for.
    pub const ALL: &'static [Self] = &[
        Self::Name,
        Self::Visible,
        Self::Carry,
        Self::ReadReceipts,
        Self::Blocked,
        Self::Theme,
        Self::Animations,
        Self::Size,
        Self::Language,
        Self::Clock,
        Self::Notifications,
        Self::Autostart,
        Self::Background,
        Self::Passphrase,
        Self::Recovery,
        Self::Stolen,
        Self::Lost,
        Self::Relays,
        Self::Port,
        Self::Interfaces,
        Self::Peers,
        Self::RequestReceipts,
        Self::Folder,
    ];

    /// The id of its name.
    pub const fn title(self) -> &'static str {
        match self {
            Self::Name => "settings-name",
            Self::Visible => "settings-visible",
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
            Self::Passphrase => "settings-passphrase",
            Self::Recovery => "settings-recovery",
            Self::Stolen => "settings-stolen",
            Self::Lost => "settings-lost",
            Self::Relays => "settings-relays",
            Self::Bridges => "settings-bridges",
            Self::More => "settings-advanced",
            Self::Port => "settings-port",
            Self::Interfaces => "settings-interfaces",
            Self::Peers => "settings-peers",
            Self::RequestReceipts => "settings-hello",
            Self::Folder => "settings-folder",
        }
    }

    /// The id of other words by which it is found.
    pub const fn also(self) -> Option<&'static str> {
        Some(match self {
            Self::Visible => "settings-visible-also",
            Self::Theme => "settings-theme-also",
            Self::Animations => "settings-animations-also",
            Self::Size => "settings-size-also",
            Self::Passphrase => "settings-passphrase-also",
            Self::Recovery => "settings-recovery-also",
            Self::Relays => "settings-relays-also",
            Self::Notifications => "settings-notifications-also",
            _ => return None,
        })
    }

    /// What has to be unfolded for it.
    pub(super) fn within(self) -> Option<Self> {
        match self {
            Self::Port | Self::Interfaces | Self::Peers | Self::RequestReceipts => Some(Self::More),
            Self::Blocked | Self::Relays => Some(self),
            _ => None,
        }
    }

    /// Whether what is wrong stands below it; else it stands at its field.
    pub(super) const fn says_what_is_wrong(self) -> bool {
        !matches!(
            self,
            Self::Name | Self::Passphrase | Self::Relays | Self::Bridges | Self::Port | Self::Peers
        )
    }
}
