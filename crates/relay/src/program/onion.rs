//! The relay's onion service: runs its Tor and announces it to the operator and to clients.

use std::path::Path;

use tokio::sync::watch;
use tortalk_keys::relay::{Authority, RelayHost};
use tortalk_model::RelayKey;
use tortalk_tor::service::ServiceState;
use tortalk_tor::state::{Missing, StallReason, State, TorInstance};
use tortalk_tor::{PersistentService, Tor, install, onion_name};

use super::{Failure, print_line};
use crate::server::OnionListener;
use crate::service::Relay;

/// The relay's subdirectory for the service key, Tor's own files, and the sockets between Tor and
/// the relay.
pub(super) const FOLDER: &str = "tor";
/// The service's virtual port. Tor uses long-lived circuits for streams to this port.
const PORT: u16 = 8443;

/// Starts a Tor for the relay in this directory. Returns it and the listener for its clients.
///
/// # Errors
///
/// The reason that it cannot start, with the remedy.
pub(super) async fn start(folder: &Path) -> Result<(Tor, OnionListener), Failure> {
    let folder = folder.join(FOLDER);
    let bound = OnionListener::bind(&folder).await;
    let (listener, target) =
        bound.map_err(|error| format!("cannot listen in {}: {error}", folder.display()))?;
    let kept = Some(PersistentService { port: PORT, target });
    let tor = Tor::start(tortalk_tor::Options { folder, kept, ..Default::default() });
    let mut state = tor.state();
    let known = state.wait_for(|state| !matches!(state, State::Looking)).await?.clone();
    if let State::Missing(missing) = known {
        return Err(format!("onion service unavailable: {}", describe_missing(&missing)).into());
    }
    Ok((tor, listener))
}

/// Announces the service to clients and on stdout as soon as it is reachable.
pub(super) async fn announce(
    mut service: watch::Receiver<ServiceState>,
    relay: Relay,
    key: RelayKey,
) {
    let up = service.wait_for(|service| matches!(service, ServiceState::Up { .. })).await;
    let Ok(&ServiceState::Up { public }) = up.as_deref() else { return };
    let own = Authority::new(RelayHost::Onion(public), PORT).expect("any key, and a port");
    relay.add_authority(own);
    // req: RLY-76
    relay.advertise_onion(public, PORT);
    let name = onion_name::of_key(&public);
    let lines = format!(
        "listening {name}:{PORT}\n\n[[relays]]\nurl = \"http://{name}:{PORT}\"\nkey = \"{key}\"\n"
    );
    if let Err(error) = print_line(&lines) {
        tracing::warn!(%error, "cannot print the onion service's address");
    }
}

/// Logs changes of Tor's state until Tor exits.
pub(super) async fn log(mut state: watch::Receiver<State>) {
    let mut said = String::new();
    loop {
        let words = describe_state(&state.borrow_and_update());
        if words != said {
            tracing::info!("{words}");
            said = words;
        }
        if state.changed().await.is_err() {
            return;
        }
    }
}

fn describe_state(state: &State) -> String {
    match state {
        State::Starting { held_up: Some(held_up), .. } => {
            format!("Tor is not making progress: {}", describe_obstacle(held_up))
        }
        // On systems where only the system's Tor has network access, such as Whonix.
        State::Working { which: TorInstance::Running { .. } } => {
            "the system's Tor is running, but this relay cannot create an onion service with it: \
             add one to its torrc, and pass the address with --authority"
                .into()
        }
        State::Working { .. } => "Tor is ready".into(),
        State::Missing(missing) => format!("Tor is unavailable: {}", describe_missing(missing)),
        State::Off => "Tor has exited".into(),
        _ => "Tor is starting".into(),
    }
}

fn describe_obstacle(held_up: &StallReason) -> String {
    match held_up {
        StallReason::Clock { seconds_ahead: Some(seconds) } => {
            let way = if *seconds < 0 { "behind" } else { "ahead" };
            format!("the system clock is {} s {way}", seconds.unsigned_abs())
        }
        StallReason::Clock { .. } => "the system clock is wrong".into(),
        StallReason::NoNetwork => "this host has no route to the internet".into(),
        StallReason::Blocked => {
            "no Tor relay is reachable; if the network blocks Tor, add bridges to tor/torrc.more"
                .into()
        }
        StallReason::Transport { name } => match install::transport(name) {
            Some(command) => {
                format!("the {name} transport program is missing or failing: {command}")
            }
            None => format!("the {name} transport program is missing or failing"),
        },
        StallReason::Stalled { said } => format!("its last message was {said:?}"),
        _ => "it gave no reason".into(),
    }
}

fn describe_missing(missing: &Missing) -> String {
    match missing {
        Missing::NotInstalled => match install::tor() {
            Some(command) => format!("Tor is not installed: {command}"),
            None => format!("Tor is not installed: download it from {}", install::TOR_PAGE),
        },
        Missing::DoesNotStart { said } => format!("tor failed to start: {said}"),
        Missing::SystemTorNotRunning => {
            "the system's Tor is not running, and this system allows no other (TOR_SKIP_LAUNCH=1)"
                .into()
        }
        Missing::FolderInUse => "another process is using the relay's tor directory".into(),
        Missing::Settings { said } => said.clone(),
        Missing::TooOld { version } => {
            format!("Tor {version} is too old: get 0.4.6 or later from {}", install::TOR_PAGE)
        }
        _ => "tor cannot be used".into(),
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use tokio::time::timeout;
    use tonic::Request;
    use tortalk_keys::RelaySecret;
    use tortalk_rpc::v1::relay_service_server::RelayService as _;
    use tortalk_rpc::{AuthorityBytes, InfoQuestion};
    use tortalk_testkit::Seeded;

    use super::*;
    use crate::env::{Clock, SharedEntropy};
    use crate::rules::config::Config;
    use crate::service::Environment;
    use crate::store::sqlite::SqliteBackend;

    // req: RLY-76
    #[tokio::test(start_paused = true)]
    async fn the_service_is_named_once_others_can_find_it() {
        let at = Authority::new(RelayHost::Name("relay.example".into()), 1).expect("valid");
        let secret = RelaySecret::from_seed([1; 32]);
        let key = secret.public();
        let entropy = SharedEntropy::new(Seeded::new(1));
        let environment = Environment { clock: Clock::system(), entropy };
        let folder = tempfile::tempdir().expect("a folder");
        let backend = SqliteBackend::open(folder.path(), &mut Seeded::new(2)).expect("a new one");
        let config = Config::new(vec![at.clone()]);
        let (relay, _thread) = Relay::start(&backend, config, secret, environment).expect("empty");
        let named = async || {
            let authority = AuthorityBytes::try_from(at.to_bytes()).expect("a short one");
            let question = InfoQuestion { nonce: [1; 32], authority };
            let answer = relay.get_info(Request::new(question.into())).await.expect("its own");
            answer.into_inner().onion
        };
        let (service, now) = watch::channel(ServiceState::Announcing);
        let mut naming = tokio::spawn(announce(now, relay.clone(), key));
        let early = timeout(Duration::from_secs(3600), &mut naming).await;
        assert!(early.is_err() && named().await.is_empty());
        service.send_replace(ServiceState::Up { public: [8; 32] });
        naming.await.expect("no panic");
        assert_eq!(named().await, [8; 32]);
    }

    #[test]
    fn every_status_is_one_line() {
        let stalled = StallReason::Stalled { said: "x".into() };
        let clock = |seconds_ahead| StallReason::Clock { seconds_ahead };
        let held_up = [
            clock(Some(-7200)),
            clock(None),
            StallReason::NoNetwork,
            StallReason::Blocked,
            StallReason::Transport { name: "obfs4".into() },
            stalled,
        ];
        for held_up in held_up {
            let line = describe_state(&State::Starting { percent: 5, held_up: Some(held_up) });
            assert!(
                line.starts_with("Tor is not making progress: ") && !line.contains('\n'),
                "{line}"
            );
        }
        assert_eq!(describe_obstacle(&clock(Some(-7200))), "the system clock is 7200 s behind");
    }
}
