//! The forms in which the keys' values are written, and their conversion back to a [`Value`].

use std::path::PathBuf;

use toml::de::DeValue;

use crate::document::{
    Document, flag, integer, lines, list, nearest, optional, or_none, text, word,
};
use crate::networks::trusted;
use crate::values::{interface, path, peer, server_url, tor_line, tor_port, tor_socks, username};
use crate::{
    Hint, HostPort, RelayUrl, TRUSTED_MAX, TorPort, TrustedNetwork, UplinkDial, Value, Visibility,
};

/// Maximum entries in a list.
pub(crate) const LIST_MAX: usize = 64;

pub(crate) struct Syntax<T> {
    /// The valid values, as an error message describes them.
    allowed: &'static str,
    read: fn(&DeValue<'_>) -> Result<T, Hint>,
}

impl<T> Syntax<T> {
    /// Replaces `place` if the file has a valid value. An invalid one is recorded in `file`.
    pub(crate) fn read_into(
        &self,
        place: &mut T,
        file: &mut Document<'_>,
        section: &'static str,
        key: &'static str,
    ) {
        if let Some(value) = file.read(section, key, self.allowed, self.read) {
            *place = value;
        }
    }
}

pub(crate) const FLAG: Syntax<bool> = Syntax { allowed: "true or false", read: flag };
pub(crate) const CHOICE: Syntax<Option<bool>> =
    Syntax { allowed: FLAG.allowed, read: |value| flag(value).map(Some) };
pub(crate) const PATH: Syntax<PathBuf> = Syntax {
    allowed: "an absolute path or one relative to the profile folder (`~` is not expanded)",
    read: |value| text(value, path),
};
pub(crate) const PORT: Syntax<Option<u16>> = Syntax {
    allowed: "a whole number from 1024 to 65535",
    read: |value| integer(value, 1024..65_536).map(|port| u16::try_from(port).ok()),
};
pub(crate) const MEBIBYTES: Syntax<u32> = Syntax {
    allowed: "a whole number of MiB from 1 to 1048576",
    read: |value| u32::try_from(integer(value, 1..1_048_577)?).or(Err(Hint::None)),
};
pub(crate) const MEGABYTES: Syntax<u32> = Syntax {
    allowed: "a whole number of MB from 1 to 100000",
    read: |value| u32::try_from(integer(value, 1..100_001)?).or(Err(Hint::None)),
};
pub(crate) const DIAL: Syntax<UplinkDial> = Syntax {
    allowed: "\"tor\", \"listed\" or \"any\"",
    read: |value| word(value, |text| one_of(&DIALS, text)),
};
pub(crate) const RELAY_HOSTS: Syntax<Vec<HostPort>> = Syntax {
    allowed: "a list of host:port such as [\"relay.example:443\"]",
    read: |value| or_none(value, |value| list(value, LIST_MAX, relay_host)),
};
pub(crate) const INTERFACES: Syntax<Option<Vec<String>>> = Syntax {
    allowed: "a list of names such as [\"wlan0\", \"lo\"]",
    read: |value| list(value, LIST_MAX, interface).map(Some),
};
pub(crate) const VISIBILITY: Syntax<Visibility> = Syntax {
    allowed: "\"everyone\", \"contacts\" or \"nobody\"",
    read: |value| word(value, |text| one_of(&VISIBILITIES, text)),
};
pub(crate) const PEERS: Syntax<Vec<HostPort>> = Syntax {
    allowed: "a list of host:port such as [\"192.168.1.7:45454\"]",
    read: |value| or_none(value, |value| list(value, LIST_MAX, peer)),
};
pub(crate) const STUN: Syntax<Vec<HostPort>> = Syntax {
    allowed: "a list of at most 4 host:port such as [\"stun.example:3478\"]",
    read: |value| or_none(value, |value| list(value, 4, peer)),
};
pub(crate) const TRUSTED: Syntax<Vec<TrustedNetwork>> = Syntax {
    allowed: "a list of interfaces with their router's MAC address, such as \
              [\"wlan0 00:11:22:33:44:55\"]",
    read: |value| or_none(value, |value| list(value, TRUSTED_MAX, trusted)),
};
pub(crate) const URL: Syntax<Option<String>> = Syntax {
    allowed: "an address such as \"https://relay.example:8443\"",
    read: |value| optional(value, server_url),
};
pub(crate) const SOCKS: Syntax<Option<TorPort>> = Syntax {
    allowed: "an address such as \"socks5h://127.0.0.1:9050\"",
    read: |value| optional(value, tor_socks),
};
pub(crate) const CONTROL: Syntax<Option<TorPort>> = Syntax {
    allowed: "an address such as \"127.0.0.1:9051\" or \"unix:/run/tor/control\"",
    read: |value| optional(value, tor_port),
};
pub(crate) const LISTEN: Syntax<Option<HostPort>> = Syntax {
    allowed: "an address of this computer such as \"10.152.152.11:45455\"",
    read: |value| optional(value, peer),
};
pub(crate) const BRIDGES: Syntax<Vec<String>> = Syntax {
    allowed: "a list of lines such as [\"obfs4 192.0.2.7:443 FINGERPRINT cert=…\"]",
    read: |value| {
        // An entry may be a pasted text of several lines, which is searched for bridges later.
        let pasted = |text: &str| tor_line(&text.replace(['\r', '\n', '\t'], " "));
        or_none(value, |value| lines(value, LIST_MAX, pasted))
    },
};
pub(crate) const TRANSPORTS: Syntax<Vec<String>> = Syntax {
    allowed: "a list such as [\"obfs4 exec /usr/bin/obfs4proxy\"]",
    read: |value| or_none(value, |value| lines(value, LIST_MAX, tor_line)),
};
pub(crate) const NAME: Syntax<Option<String>> = Syntax {
    allowed: "a name of at most 64 bytes without control characters",
    read: |value| text(value, username).map(Some),
};

const VISIBILITIES: [(&str, Visibility); 3] = [
    ("everyone", Visibility::Everyone),
    ("contacts", Visibility::Contacts),
    ("nobody", Visibility::Nobody),
];

const DIALS: [(&str, UplinkDial); 3] =
    [("tor", UplinkDial::Tor), ("listed", UplinkDial::Listed), ("any", UplinkDial::Any)];

fn one_of<T: Copy>(words: &[(&'static str, T)], text: &str) -> Result<T, Hint> {
    let text = text.to_lowercase();
    let known = words.iter().find(|(name, _)| *name == text);
    known.map(|(_, value)| *value).ok_or_else(|| {
        nearest(&text, words.iter().map(|(name, _)| *name))
            .map_or(Hint::None, |near| Hint::DidYouMean(near.to_owned()))
    })
}

/// People copy a relay's address with its scheme, or leave out the usual port.
fn relay_host(text: &str) -> Result<HostPort, Hint> {
    let text = text.trim();
    let url = if text.contains("://") { text.to_owned() } else { format!("https://{text}") };
    url.parse::<RelayUrl>().map(|url| url.at).or(Err(Hint::None))
}

/// Converts a parsed value to one that parses to it again. `None` means unset.
pub(crate) trait ToValue {
    fn to_value(&self) -> Option<Value>;
}

macro_rules! to_value {
    ($($($type:ty),+: |$this:ident| $value:expr;)*) => {$($(
        impl ToValue for $type {
            fn to_value(&self) -> Option<Value> {
                let $this = self;
                Some($value)
            }
        }
    )+)*};
}

to_value! {
    bool: |flag| Value::Flag(*flag);
    u16, u32: |number| Value::Number((*number).into());
    String, HostPort, TorPort: |text| Value::Text(text.to_string());
    PathBuf: |path| Value::Text(path.display().to_string());
}

impl ToValue for Visibility {
    fn to_value(&self) -> Option<Value> {
        let (name, _) = VISIBILITIES.iter().find(|(_, visibility)| visibility == self)?;
        Some(Value::Text((*name).to_owned()))
    }
}

impl ToValue for UplinkDial {
    fn to_value(&self) -> Option<Value> {
        let (name, _) = DIALS.iter().find(|(_, dial)| dial == self)?;
        Some(Value::Text((*name).to_owned()))
    }
}

impl<T: ToString> ToValue for Vec<T> {
    fn to_value(&self) -> Option<Value> {
        Some(Value::List(self.iter().map(ToString::to_string).collect()))
    }
}

impl<T: ToValue> ToValue for Option<T> {
    fn to_value(&self) -> Option<Value> {
        self.as_ref()?.to_value()
    }
}
