//! The table of keys, from which the structs, their defaults and the parser are generated.

use std::path::PathBuf;

use crate::document::{Document, Schema};
use crate::syntax::{self, ToValue as _};
use crate::{
    AllSettings, HostPort, InviteCode, RelayUrl, TorPort, TrustedNetwork, UplinkDial, Value,
    Visibility,
};

/// The time at which a change through a running node takes effect.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Applies {
    /// In the running node.
    Immediately,
    /// Immediately if no Tor is in use, and otherwise at the next start.
    TorIdle,
    /// At the next start.
    Restart,
    /// Never, because the user has to stop the node and move the file that the key names.
    ByHand,
}

macro_rules! keys {
    ($(
        [$section:ident]
        $($(#[$doc:meta])* struct $name:ident {$(
            $(#[$key_doc:meta])*
            $key:ident: $type:ty = $default:expr, $applies:ident, $syntax:ident;
        )*})?
        $(extra {$(
            $(#[$x_doc:meta])*
            $x_key:ident: $x_type:ty = $x_default:expr, $x_applies:ident, $x_syntax:ident;
        )*})?
    )*) => {
        $($(
            $(#[$doc])*
            #[derive(Debug, Clone, PartialEq, Eq)]
            pub struct $name {
                $($(#[$key_doc])* pub $key: $type,)*
            }

            impl Default for $name {
                fn default() -> Self {
                    Self { $($key: $default,)* }
                }
            }
        )?)*

        /// The settings that [`crate::Settings`] has no fields for, because its layout is public
        /// and fixed.
        #[derive(Debug, Clone, PartialEq, Eq)]
        #[non_exhaustive]
        pub struct ExtraSettings {
            $($($($(#[$x_doc])* pub $x_key: $x_type,)*)?)*
            /// `invite` under `[[relays]]`: the relays that have an invite code.
            pub invite_codes: Vec<(RelayUrl, InviteCode)>,
        }

        impl Default for ExtraSettings {
            fn default() -> Self {
                Self { $($($($x_key: $x_default,)*)?)* invite_codes: Vec::new() }
            }
        }

        pub(crate) const SCHEMA: Schema = &[$(
            (stringify!($section), &[$($(stringify!($key),)*)? $($(stringify!($x_key),)*)?]),
        )*];

        impl Applies {
            /// Returns `None` for an unknown key.
            pub fn of(section: &str, key: &str) -> Option<Self> {
                match (section, key) {
                    $(
                        $($((stringify!($section), stringify!($key)) => Some(Self::$applies),)*)?
                        $($(
                            (stringify!($section), stringify!($x_key)) => Some(Self::$x_applies),
                        )*)?
                    )*
                    _ => None,
                }
            }
        }

        impl AllSettings {
            /// Lists each key, such as `network.mdns`, with its value, or `None` if it is unset.
            /// The entries of `[[relays]]` are not keys.
            pub fn values(&self) -> Vec<(&'static str, Option<Value>)> {
                vec![$(
                    $($((keys!(@name $section $key), self.base.$section.$key.to_value()),)*)?
                    $($((keys!(@name $section $x_key), self.extra.$x_key.to_value()),)*)?
                )*]
            }

            /// Reads the keys that the file has.
            pub(crate) fn read_keys(&mut self, file: &mut Document<'_>) {$(
                let section = stringify!($section);
                $($(
                    let place = &mut self.base.$section.$key;
                    syntax::$syntax.read_into(place, file, section, stringify!($key));
                )*)?
                $($(
                    let place = &mut self.extra.$x_key;
                    syntax::$x_syntax.read_into(place, file, section, stringify!($x_key));
                )*)?
            )*}
        }
    };
    (@name $section:ident $key:ident) => {
        concat!(stringify!($section), ".", stringify!($key))
    };
}

// A row is `key: type = default, Applies, syntax`. The structs are released and cannot gain fields,
// so a new key goes under `extra`, and becomes a field of `ExtraSettings`.
keys! {
    [identity]
    /// `[identity]`: the identity file.
    struct Identity {
        /// The identity file's path. [`crate::Settings::parse`] leaves it relative to the profile
        /// directory, and [`crate::Settings::load`] joins it to that directory.
        path: PathBuf = "identity.bin".into(), ByHand, PATH;
    }

    [storage]
    /// `[storage]`: the message database.
    struct Storage {
        /// The database's path, resolved like [`Identity::path`].
        path: PathBuf = "store.sqlite".into(), ByHand, PATH;
    }

    [network]
    /// `[network]`: links and local discovery.
    struct Network {
        /// The port for links. `None` means 45454, or any free port if that is taken. It is an
        /// error if an explicit port is taken.
        tcp_port: Option<u16> = None, Restart, PORT;
        /// The interfaces to use. `None`: all but tunnels, containers and bridges.
        interfaces: Option<Vec<String>> = None, Restart, INTERFACES;
        /// True to send and receive hello beacons.
        beacons: bool = true, Restart, FLAG;
        /// True to use mDNS.
        mdns: bool = true, Restart, FLAG;
        /// The node's visibility.
        visibility: Visibility = Visibility::Everyone, Immediately, VISIBILITY;
        /// Static peers to link with in addition to discovered ones.
        peers: Vec<HostPort> = Vec::new(), Immediately, PEERS;
        /// True to store and forward envelopes for others.
        carry: bool = true, Immediately, FLAG;
        /// Networks that may be used with Safety on; at most [`crate::TRUSTED_MAX`].
        trusted: Vec<TrustedNetwork> = Vec::new(), Restart, TRUSTED;
    }
    extra {
        /// `carry_for_everyone` under `[network]`: exchange wrappers with strangers nearby.
        carry_for_everyone: bool = false, Immediately, FLAG;
        /// `through_neighbours` under `[network]`: reach relays through a neighbour's internet.
        through_neighbours: bool = false, Immediately, FLAG;
        /// `stun` under `[network]`: STUN servers to ask besides those of the user's relays.
        stun: Vec<HostPort> = Vec::new(), Immediately, STUN;
    }

    [uplink]
    extra {
        /// `share_internet` under `[uplink]`: take neighbours' messages to relays and back.
        share_internet: bool = false, Immediately, FLAG;
        /// `dial` under `[uplink]`: which relays are dialled for them, and how.
        dial: UplinkDial = UplinkDial::Tor, Immediately, DIAL;
        /// `listed_relays` under `[uplink]`: the relays of [`UplinkDial::Listed`].
        listed_relays: Vec<HostPort> = Vec::new(), Immediately, RELAY_HOSTS;
        /// `daily_mb` under `[uplink]`: the limit for that traffic, in millions of bytes.
        daily_mb: u32 = 100, Immediately, MEGABYTES;
    }

    [server]
    /// `[server]`: the relay and the route to it.
    struct Server {
        /// A relay URL: `http` or `https`, host and port, with no path. Equivalent to a
        /// `[[relays]]` entry with only `url`.
        url: Option<String> = None, Immediately, URL;
        /// True to send all traffic that leaves the local network through Tor.
        safety_mode: bool = false, Immediately, FLAG;
        /// Tor's SOCKS port. If `None`, a private Tor is started or a running one is detected.
        tor_socks: Option<TorPort> = None, TorIdle, SOCKS;
    }

    [tor]
    /// `[tor]`: settings for networks that block Tor, and for a Tor on another host.
    struct Tor {
        /// The control port of the Tor that `tor_socks` names.
        control: Option<TorPort> = None, TorIdle, CONTROL;
        /// The address to which that Tor forwards links, if it is on another host.
        listen: Option<HostPort> = None, Restart, LISTEN;
        /// Bridges, in the syntax of Tor's `Bridge` option.
        bridges: Vec<String> = Vec::new(), TorIdle, BRIDGES;
        /// Their pluggable transports, in the syntax of Tor's `ClientTransportPlugin` option.
        transports: Vec<String> = Vec::new(), TorIdle, TRANSPORTS;
    }
    extra {
        /// `save_data` under `[tor]`: keep no idle links over Tor, and rely on a relay instead.
        save_data: bool = false, Immediately, FLAG;
        /// `far_contacts` under `[tor]`: use Tor for people who are far away, even with Safety off.
        /// `None` until the user has been asked.
        far_contacts: Option<bool> = None, Immediately, CHOICE;
    }

    [user]
    /// `[user]`: the user's public details.
    struct User {
        /// The name in the user's card. `None` or empty means no name.
        username: Option<String> = None, Immediately, NAME;
    }

    [messages]
    /// `[messages]`: receipts.
    struct Messages {
        /// True to send read receipts.
        read_receipts: bool = false, Immediately, FLAG;
        /// True to acknowledge a contact request before it is accepted or declined.
        request_receipts: bool = false, Immediately, FLAG;
    }

    [files]
    extra {
        /// `auto_download` under `[files]`: fetch contacts' small files without being asked.
        auto_download: bool = true, Immediately, FLAG;
    }

    [groups]
    extra {
        /// `member_requests` under `[groups]`: take contact requests that come through a group.
        member_requests: bool = true, Immediately, FLAG;
        /// `storage_mib` under `[groups]`: the limit for the stored messages of one group.
        storage_mib: u32 = 1024, Immediately, MEBIBYTES;
        /// `total_storage_mib` under `[groups]`: the same for all groups together.
        total_storage_mib: u32 = 4096, Immediately, MEBIBYTES;
    }
}
