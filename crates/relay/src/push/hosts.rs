//! The allow-list. Anybody can register a mailbox, and must not make the relay call other servers.

use std::str::FromStr;

pub(crate) use tortalk_model::address::is_public;
use url::Url;

/// The services of Chrome, Chromium and Chrome's previews, Safari, Firefox and Edge.
// req: PSH-23
pub(crate) const DEFAULT_HOSTS: [&str; 5] = [
    "fcm.googleapis.com",
    "jmt17.google.com",
    "*.push.apple.com",
    "updates.push.services.mozilla.com",
    "*.notify.windows.com",
];

/// An entry of the allow-list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct PushHost {
    name: String,
    port: Option<u16>,
    is_wildcard: bool,
}

impl PushHost {
    // req: PSH-03
    pub(super) fn permits(&self, endpoint: &Url) -> bool {
        let rest = endpoint.host_str().and_then(|host| host.strip_suffix(&self.name));
        rest.is_some_and(|rest| match self.is_wildcard {
            true => rest.len() > 1 && rest.ends_with('.'),
            false => rest.is_empty(),
        }) && endpoint.port() == self.port
            && is_plain_https(endpoint)
    }

    /// True for a single host that the operator has named.
    pub(super) fn may_be_private(&self) -> bool {
        !self.is_wildcard && !DEFAULT_HOSTS.contains(&self.name.as_str())
    }
}

impl FromStr for PushHost {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let text = text.trim().trim_start_matches("https://");
        let parent = text.strip_prefix("*.");
        let url = Url::parse(&format!("https://{}", parent.unwrap_or(text))).ok();
        let url =
            url.filter(|url| is_plain_https(url) && url.path() == "/" && url.query().is_none());
        let host = url.and_then(|url| {
            let name = url.host_str().filter(|name| !name.contains('*'))?.to_owned();
            Some(Self { name, port: url.port(), is_wildcard: parent.is_some() })
        });
        host.ok_or("expected an https host, like push.example, push.example:8443 or *.push.example")
    }
}

impl std::fmt::Display for PushHost {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}{}", if self.is_wildcard { "*." } else { "" }, self.name)
    }
}

fn is_plain_https(url: &Url) -> bool {
    url.scheme() == "https" && url.username().is_empty() && url.password().is_none()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn permits(hosts: &[&str], endpoint: &str) -> bool {
        let endpoint = Url::parse(endpoint).unwrap();
        hosts.iter().any(|host| host.parse::<PushHost>().unwrap().permits(&endpoint))
    }

    // req: PSH-03, PSH-23
    #[test]
    fn hosts_match_on_label_boundaries_with_scheme_and_port() {
        for endpoint in [
            "https://FCM.googleapis.com:443/a",
            "https://jmt17.google.com/fcm/send/a",
            "https://a.b.push.apple.com/?c",
        ] {
            assert!(permits(&DEFAULT_HOSTS, endpoint), "{endpoint}");
        }
        for endpoint in [
            "http://fcm.googleapis.com/",
            "https://fcm.googleapis.com:8443/",
            "https://www.google.com/fcm/send/a",
            "https://x.fcm.googleapis.com/",
            "https://fcm.googleapis.com.example/",
            "https://fcm.googleapis.com@other.example/",
            "https://other.example\\@fcm.googleapis.com/",
            "https://user@fcm.googleapis.com/",
            "https://otherpush.apple.com/",
            "https://push.apple.com/",
        ] {
            assert!(!permits(&DEFAULT_HOSTS, endpoint), "{endpoint}");
        }
        assert!(permits(&[" https://Push.example:8443/"], "https://push.example:8443/a?up=1"));
        for wrong in ["", "*", "http://push.example", "push.example/topic", "a.*.example"] {
            assert!(wrong.parse::<PushHost>().is_err(), "{wrong}");
        }
    }

    // req: PSH-03
    #[test]
    fn only_an_operators_single_host_may_be_private() {
        let may = |host: &str| host.parse::<PushHost>().unwrap().may_be_private();
        assert!(
            may("push.example") && !may("*.push.example") && !DEFAULT_HOSTS.into_iter().any(may)
        );
        for address in
            ["127.0.0.1", "169.254.1.1", "::1", "fd00::1", "::ffff:10.0.0.1", "64:ff9b::a00:1"]
        {
            assert!(!is_public(address.parse().unwrap()), "{address}");
        }
        for address in ["17.0.0.1", "2a00::1", "64:ff9b::1100:1"] {
            assert!(is_public(address.parse().unwrap()), "{address}");
        }
    }
}
