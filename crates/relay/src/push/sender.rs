//! Sends one push (RFC 8030).

use std::time::Duration;

use tortalk_model::UnixMillis;
use ureq::Agent;
use ureq::config::Config;
use ureq::http::Uri;
use ureq::unversioned::resolver::{DefaultResolver, ResolvedSocketAddrs, Resolver};
use ureq::unversioned::transport::{DefaultConnector, NextTimeout};

use super::hosts::{PushHost, is_public};
use super::retry_after;
use super::subscription::Subscription;
use crate::trust::agent_config;

pub(super) const TIMEOUT: Duration = Duration::from_secs(10);
/// Maximum requests at once to one entry of the allow-list.
pub(super) const REQUESTS_MAX: usize = 32;
/// The wait after throttling without `Retry-After`, as Google asks.
const THROTTLED_WAIT: Duration = Duration::from_mins(1);

pub(super) enum Outcome {
    Sent,
    /// The subscription has ended.
    Gone,
    /// The status with which the service would refuse the same request again.
    Refused(u16),
    /// The reason, which never quotes the endpoint, and the least time until the next attempt.
    Failed(String, Duration),
}

/// The client for one entry of the allow-list.
#[derive(Clone)]
pub(crate) struct Sender {
    pub(super) host: PushHost,
    agent: Agent,
}

impl Sender {
    pub(crate) fn for_hosts(hosts: &[PushHost]) -> Result<Vec<Self>, String> {
        let config = agent_config(None)?.timeout_global(Some(TIMEOUT));
        let config = config
            .max_idle_connections(REQUESTS_MAX)
            .max_idle_connections_per_host(REQUESTS_MAX)
            .build();
        let sender = |host: &PushHost| {
            let agent = match host.may_be_private() {
                true => Agent::new_with_config(config.clone()),
                false => Agent::with_parts(config.clone(), DefaultConnector::new(), PublicResolver),
            };
            Self { host: host.clone(), agent }
        };
        Ok(hosts.iter().map(sender).collect())
    }

    // req: PSH-05
    pub(super) fn send(
        &self,
        subscription: &Subscription,
        authorization: Option<String>,
        now: UnixMillis,
    ) -> Outcome {
        let Some(authorization) = authorization else {
            return Outcome::Failed("cannot sign".to_owned(), Duration::ZERO);
        };
        let request = self.agent.post(subscription.endpoint.as_str());
        let request = request
            .header("Authorization", authorization)
            .header("Content-Encoding", "aes128gcm")
            .header("Content-Type", "application/octet-stream")
            .header("TTL", "86400")
            .header("Urgency", "high")
            .header("Topic", "news");
        let response = match request.send(&subscription.payload[..]) {
            Ok(response) => response,
            Err(error) => return Outcome::Failed(describe(&error), Duration::ZERO),
        };
        let status = response.status().as_u16();
        let default_wait = match status {
            200..=299 => return Outcome::Sent,
            // req: PSH-07
            404 | 410 => return Outcome::Gone,
            // Microsoft's service throttles with 406.
            406 | 429 => THROTTLED_WAIT,
            408 | 500.. => Duration::ZERO,
            // req: PSH-16
            _ => return Outcome::Refused(status),
        };
        let wait = retry_after(response.headers(), now).unwrap_or(default_wait);
        Outcome::Failed(format!("status {status}"), wait)
    }
}

fn describe(error: &ureq::Error) -> String {
    match error {
        ureq::Error::Timeout(_) => "no answer".to_owned(),
        ureq::Error::HostNotFound => "its name has no public address".to_owned(),
        ureq::Error::Io(error) => error.to_string(),
        _ => "the connection failed".to_owned(),
    }
}

/// Filters the addresses that are dialled, so that a name cannot change after a check.
#[derive(Debug)]
struct PublicResolver;

impl Resolver for PublicResolver {
    fn resolve(
        &self,
        uri: &Uri,
        config: &Config,
        timeout: NextTimeout,
    ) -> Result<ResolvedSocketAddrs, ureq::Error> {
        let (all, mut public) =
            (DefaultResolver::default().resolve(uri, config, timeout)?, self.empty());
        all.iter()
            .filter(|address| is_public(address.ip()))
            .for_each(|address| public.push(*address));
        if public.is_empty() { Err(ureq::Error::HostNotFound) } else { Ok(public) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    // req: PSH-03
    #[test]
    fn a_name_that_leads_to_loopback_is_not_dialled() {
        let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let url = format!("https://localhost:{}/", listener.local_addr().unwrap().port());
        let senders = Sender::for_hosts(&["*.push.example".parse().unwrap()]).unwrap();
        assert!(matches!(senders[0].agent.post(url).send_empty(), Err(ureq::Error::HostNotFound)));
    }
}
