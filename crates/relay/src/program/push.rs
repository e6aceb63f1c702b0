//! The options of Web Push.

use clap::Args;
use clap::builder::BoolishValueParser;
use tortalk_keys::relay::{Authority, RelayHost};

use super::Failure;
use super::storage::Store;
use crate::push::{DEFAULT_HOSTS, Push, PushHost, PushStore, Sender, Tokens, Worker};
use crate::service::Relay;
use crate::store::Backend as _;
use crate::store::sqlite::SqlitePushStore;

/// Domains that are reserved for local networks, or commonly used in them.
const LOCAL_DOMAINS: [&str; 14] = [
    "alt",
    "arpa",
    "corp",
    "fritz.box",
    "home",
    "internal",
    "intranet",
    "invalid",
    "lan",
    "local",
    "localdomain",
    "localhost",
    "private",
    "test",
];

/// The URL by which a relay names itself to push services, if it has a public one.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Subject(Option<String>);

#[derive(Debug, Args)]
#[command(next_help_heading = "Notifications")]
pub(super) struct PushOptions {
    /// Send no notifications to the web app
    #[arg(long, value_parser = BoolishValueParser::new())]
    #[arg(env = "TORTALK_RELAY_NO_PUSH", hide_env_values = true)]
    no_push: bool,
    /// Push service that the relay may call, in place of those of the browsers' vendors; repeatable
    #[arg(long, value_name = "HOST", value_delimiter = ',')]
    #[arg(env = "TORTALK_RELAY_PUSH_HOST", hide_env_values = true)]
    push_host: Vec<PushHost>,
}

impl PushOptions {
    /// Adds Web Push. A failure is only logged, because messages do not depend on it.
    pub(super) fn enable(&self, relay: &Relay, store: &Store, subject: Option<Subject>) {
        let Some(subject) = subject.filter(|_| !self.no_push) else { return };
        match self.start(relay, store, subject) {
            Ok(push) => relay.enable_push(push),
            Err(error) => tracing::error!("notifications are off: {error}"),
        }
    }

    fn start(&self, relay: &Relay, store: &Store, subject: Subject) -> Result<Push, Failure> {
        let defaults = DEFAULT_HOSTS.map(|host| host.parse().expect("a valid entry"));
        let hosts = if self.push_host.is_empty() { &defaults[..] } else { &self.push_host };
        let store: Box<dyn PushStore> = match store {
            Store::Sqlite(backend) => Box::new(SqlitePushStore::open(backend)?),
            Store::Postgres(backend) => Box::new(backend.reader()?),
        };
        let (senders, tokens) = (Sender::for_hosts(hosts)?, Tokens::new(subject.0));
        Ok(Push::start(Worker::new(
            store,
            senders,
            tokens,
            relay.clock().clone(),
            relay.metrics(),
        ))?)
    }
}

/// Returns `None` for an onion service without a public name, because a push would reveal its
/// address.
// req: PSH-05, PSH-08
pub(super) fn subject(authorities: &[Authority], starts_tor: bool) -> Option<Subject> {
    let is_onion = |authority: &Authority| matches!(authority.host(), RelayHost::Onion(_));
    let has_onion = starts_tor || authorities.iter().any(is_onion);
    let url = authorities.iter().find_map(|authority| match authority.host() {
        RelayHost::Name(name) if !is_public(name) => None,
        RelayHost::Name(name) if name.contains(':') => Some(format!("https://[{name}]")),
        RelayHost::Name(name) => Some(format!("https://{name}")),
        RelayHost::Onion(_) => None,
    });
    (url.is_some() || !has_onion).then_some(Subject(url))
}

fn is_public(host: &str) -> bool {
    let is_in = |domain: &&str| format!(".{host}").ends_with(&format!(".{domain}"));
    let is_public_name = |_| host.contains('.') && !LOCAL_DOMAINS.iter().any(is_in);
    host.parse().map_or_else(is_public_name, crate::push::is_public)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::authority_text::parse_authority;

    // req: PSH-08
    #[test]
    fn an_onion_service_pushes_only_if_it_has_a_public_name() {
        let mut all = ["127.0.0.1:8443", "localhost:1", "10.0.0.2:1", "pi.lan:1", "pi.home.arpa:1"]
            .map(|it| parse_authority(it).unwrap())
            .to_vec();
        assert_eq!([subject(&[], true), subject(&all, true)], [None, None]);
        let key = *tortalk_keys::MailboxSecret::from_seed([1; 32]).public().as_bytes();
        all.push(Authority::new(RelayHost::Onion(key), 80).unwrap());
        assert_eq!(subject(&all, false), None);
        all.push(parse_authority("relay.example:443").unwrap());
        assert_eq!(subject(&all, true), Some(Subject(Some("https://relay.example".to_owned()))));
    }

    // req: PSH-05
    #[test]
    fn the_subject_is_never_a_local_name() {
        let local = ["nas", "pi.local", "pi.lan", "a.home.arpa", "pi.fritz.box", "192.168.1.2"];
        let mut all = local.map(|host| parse_authority(&format!("{host}:443")).unwrap()).to_vec();
        assert_eq!(subject(&all, false), Some(Subject(None)));
        all.push(parse_authority("lan.example:8443").unwrap());
        assert_eq!(subject(&all, false), Some(Subject(Some("https://lan.example".to_owned()))));
    }
}
