//! A relay's announcement of a new address (spec/relay.md, section 4.5).

use core::net::Ipv6Addr;

use tortalk_keys::relay::{Authority, RelayHost};
use tortalk_rpc::admission::Operator;

const HTTPS_PORT: u16 = 443;

/// Returns the https URL to which a relay says that it moves, if that concerns a user who knows the
/// relay as `known_as`. The announcement is not signed, so only the user may act on it.
pub fn new_address(operator: &Operator, known_as: &Authority) -> Option<String> {
    let url = operator.moved_to.as_ref()?;
    // req: RLY-98
    let new = parse(url)?;
    // req: RLY-99
    if new == *known_as || matches!(known_as.host(), RelayHost::Onion(_)) {
        return None;
    }
    Some(url.clone())
}

fn parse(url: &str) -> Option<Authority> {
    let rest = url.strip_prefix("https://")?;
    let (host, port) = match rest.rsplit_once(':').filter(|_| !rest.ends_with(']')) {
        Some((host, text)) => {
            let is_canonical = |port: &u16| *port != HTTPS_PORT && port.to_string() == text;
            (host, text.parse().ok().filter(is_canonical)?)
        }
        None => (rest, HTTPS_PORT),
    };
    let name = match host.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')) {
        Some(address) => address.parse::<Ipv6Addr>().ok().map(|_| address)?,
        None => (!host.contains(':')).then_some(host)?,
    };
    let name = RelayHost::Name(name.to_owned());
    Authority::new(name.clone(), port).ok().filter(|authority| *authority.host() == name)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn is_shown(url: &str, host: RelayHost, port: u16) -> bool {
        let mut operator = Operator::default();
        operator.moved_to = Some(url.to_owned());
        let known_as = Authority::new(host, port).expect("valid");
        new_address(&operator, &known_as).is_some_and(|shown| shown == url)
    }

    fn name(host: &str) -> RelayHost {
        RelayHost::Name(host.to_owned())
    }

    // req: RLY-98
    #[test]
    fn only_a_plain_https_address_is_shown() {
        for url in ["https://new.example", "https://192.0.2.7:8443", "https://[2001:db8::1]"] {
            assert!(is_shown(url, name("old.example"), 443), "{url}");
        }
        for url in [
            "new.example",
            "http://new.example",
            "javascript:alert(1)",
            "https://",
            "https://new.example/",
            "https://new.example#code",
            "https://old.example@new.example",
            "https://new.example; reboot",
            "https://NEW.example",
            "https://n\u{435}w.example",
            "https://new.example:0",
            "https://new.example:443",
            "https://new.example:+8443",
            "https://2001:db8::1:8443",
            "https://[new.example]",
            "https://new.onion",
        ] {
            assert!(!is_shown(url, name("old.example"), 443), "{url}");
        }
    }

    // req: RLY-99
    #[test]
    fn only_users_of_another_host_name_or_port_are_told() {
        assert!(is_shown("https://new.example", name("new.example"), 8443));
        assert!(!is_shown("https://new.example", name("new.example"), 443));
        assert!(!is_shown("https://[::1]:8443", name("::1"), 8443));
        assert!(!is_shown("https://new.example", RelayHost::Onion([7; 32]), 8443));
    }
}
