//! A change of the host's network, with a private and with a shared Tor.

use super::*;
use crate::state::StallReason;

async fn open_stream(tor: &Tor, network: &TorNetwork) -> Stream {
    let stream = tor.connect(&tcp(network.echo()), &Credentials::generate()).await;
    stream.expect("the exit leads here")
}

fn has_no_network(tor: &Tor) -> bool {
    matches!(*tor.state().borrow(), State::Starting { held_up: Some(StallReason::NoNetwork), .. })
}

// req: TOR-67, TOR-68
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn a_private_tor_drops_its_connections_and_rests_without_a_network() {
    let network = TorNetwork::shared();
    let place = TorDir::new(network);
    let tor = place.start();
    until_working(&tor).await;
    let pid = place.pid().await;
    let mut old = open_stream(&tor, network).await;
    tor.network_changed(NetworkState::Online).await;
    let read = time::timeout(LONG, old.read(&mut [0])).await.expect("Tor closes the stream");
    assert_eq!(read.unwrap_or(0), 0);
    reaches_echo(&tor, network).await;

    tor.network_changed(NetworkState::Offline).await;
    until(&tor, |state| matches!(state, State::Starting { .. })).await;
    assert!(has_no_network(&tor), "{tor:?}");
    // The lookup is answered after the retry, which must leave the network disabled.
    tor.retry_now();
    assert!(!tor.is_service_found().await);
    let setting = place.control().await.command("GETCONF DisableNetwork".to_owned()).await;
    assert_eq!(setting.expect("Tor answers").last(), "DisableNetwork=1");

    tor.network_changed(NetworkState::Online).await;
    until_working(&tor).await;
    reaches_echo(&tor, network).await;
    assert_eq!(place.pid().await, pid);
}

// req: TOR-68
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn a_shared_tor_keeps_its_streams_and_has_to_prove_itself_again() {
    let network = TorNetwork::shared();
    let (socks, control) = (PortAddress::Tcp(network.socks()), PortAddress::Tcp(network.control()));
    let options = Options { socks: Some(socks), control: Some(control), ..Options::default() };
    let tor = Tor::start_with(options, system(), Timeouts::DEFAULT);
    let works = |state: &State| matches!(state, State::Working { .. });
    until(&tor, works).await;
    let of_another_user = open_stream(&tor, network).await;
    tor.network_changed(NetworkState::Offline).await;
    until(&tor, |state| !works(state)).await;
    assert!(has_no_network(&tor), "{tor:?}");
    tor.network_changed(NetworkState::Online).await;
    until(&tor, |state| matches!(state, State::Starting { held_up: None, .. })).await;
    echoes(of_another_user).await;
    reaches_echo(&tor, network).await;
    until(&tor, works).await;
}
