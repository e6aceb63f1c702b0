//! Lifecycle of a private Tor.

use std::io::{BufRead as _, BufReader};
use std::net::TcpListener;
use std::process::{Child, Command, Stdio};

use super::*;

/// A short reply timeout that a busy host still meets.
const REPLY: Duration = Duration::from_secs(5);
use crate::private::PrivateTor;
use crate::private::bridges::Bridges;
use crate::private::folder::Folder;
use crate::private::folder::FolderError;
use crate::state::Missing;

/// Environment variable with the Tor directory, set in the child test process that gets killed.
const VICTIM: &str = "TORTALK_TEST_TOR_FOLDER";

fn mode(path: &Path) -> u32 {
    path.metadata().expect("it is there").permissions().mode() & 0o777
}

// req: TOR-26, TOR-28
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn it_works_behind_ports_that_nobody_else_can_open() {
    let network = TorNetwork::shared();
    let place = TorDir::new(network);
    fs::set_permissions(place.folder(), fs::Permissions::from_mode(0o755)).expect("it is ours");
    let tor = place.start();
    until_working(&tor).await;
    let control = place.control().await;
    assert_eq!(control.info("status/circuit-established").await.as_deref(), Ok("1"));
    reaches_echo(&tor, network).await;
    assert_eq!(mode(&place.folder()), 0o700);
    for (kind, file) in [("socks", "socks"), ("control", "control")] {
        let listeners = control.info(&format!("net/listeners/{kind}")).await.expect("it tells");
        let socket = PortAddress::Unix(place.folder().join(file));
        assert_eq!(crate::session::listeners(&listeners), [socket]);
        assert_eq!(mode(&place.folder().join(file)), 0o600);
    }
    let pid = place.pid().await;
    tor.stop().await;
    assert!(!pid.is_there());
    assert_eq!(*tor.state().borrow(), State::Off);
    let refused = tor.connect(&tcp(network.echo()), &Credentials::generate()).await;
    assert_eq!(refused.expect_err("Tor is gone"), ConnectError::NoTor);
}

// req: TOR-28
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn a_folder_too_deep_for_sockets_gets_a_short_one() {
    let network = TorNetwork::shared();
    let place = TorDir::new(network);
    let deep = place.folder().join("deep".repeat(30));
    fs::create_dir(&deep).expect("the folder above is there");
    fs::write(deep.join("torrc.more"), network.torrc()).expect("the folder is there");
    let options = Options { folder: deep.clone(), ..Options::default() };
    let tor = Tor::start_with(options, system(), Timeouts::DEFAULT);
    reaches_echo(&tor, network).await;
    let TorEndpoints::Available { socks: PortAddress::Unix(socks), .. } =
        tor.0.endpoints.borrow().clone()
    else {
        panic!("it has a socket");
    };
    let short = socks.parent().expect("it is in a folder").to_owned();
    assert!(!short.starts_with(&deep));
    assert_eq!(mode(&short), 0o700);
    tor.stop().await;
    assert!(!short.exists());
}

// req: TOR-29
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn two_never_start_tor_in_one_folder() {
    let network = TorNetwork::shared();
    let place = TorDir::new(network);
    let first = place.start();
    until_working(&first).await;
    let pid = place.pid().await;
    let second = place.start();
    until(&second, |state| *state == State::Missing(Missing::FolderInUse)).await;
    reaches_echo(&first, network).await;
    assert_eq!(place.pid().await, pid);
    drop(first);
    until_working(&second).await;
    assert_ne!(place.pid().await, pid);
}

/// The control port file is read as soon as it exists.
// req: TOR-30
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn stale_files_of_an_earlier_tor_are_ignored() {
    let network = TorNetwork::shared();
    let place = TorDir::new(network);
    let stranger = TcpListener::bind("127.0.0.1:0").expect("a free port");
    stranger.set_nonblocking(true).expect("it is ours");
    let port = format!("PORT={}\n", stranger.local_addr().expect("it is bound"));
    fs::write(place.folder().join("control-port"), port).expect("the folder is there");
    fs::create_dir(place.folder().join("data")).expect("the folder is there");
    fs::write(place.folder().join("data/control_auth_cookie"), [7; 32]).expect("as above");
    let tor = place.start_with(System { ports: Ports::Loopback, ..system() }, Timeouts::DEFAULT);
    until_working(&tor).await;
    assert!(stranger.accept().is_err(), "somebody else was taken for Tor");
}

/// The port changes whenever Tor's network is disabled and enabled.
// req: TOR-33
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn a_port_that_moves_is_found_again() {
    let network = TorNetwork::shared();
    let place = TorDir::new(network);
    let tor = place.start_with(System { ports: Ports::Loopback, ..system() }, Timeouts::DEFAULT);
    reaches_echo(&tor, network).await;
    let TorEndpoints::Available { socks: before, control: Some(control) } =
        tor.0.endpoints.borrow().clone()
    else {
        panic!("it has ports");
    };
    // Occupy the old port, so that Tor picks another.
    control.command("SETCONF DisableNetwork=1".to_owned()).await.expect("a private Tor does so");
    let PortAddress::Tcp(address) = &before else { panic!("on loopback") };
    let _taken = TcpListener::bind(address).expect("Tor has left it");
    control.command("SETCONF DisableNetwork=0".to_owned()).await.expect("a private Tor does so");
    let mut way = tor.0.endpoints.clone();
    let moved = way
        .wait_for(|way| matches!(way, TorEndpoints::Available { socks, .. } if *socks != before));
    drop(time::timeout(LONG, moved).await.expect("it is asked again").expect("it lives"));
    reaches_echo(&tor, network).await;
}

// req: TOR-31
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn it_ends_with_the_last_handle() {
    let network = TorNetwork::shared();
    let place = TorDir::new(network);
    let tor = place.start();
    until_working(&tor).await;
    let pid = place.pid().await;
    let other = tor.clone();
    drop(tor);
    reaches_echo(&other, network).await;
    drop(other);
    pid.gone(Duration::from_secs(5)).await;
}

/// Runs in the child test process that gets killed.
async fn victim(folder: PathBuf) {
    let is_early = folder.join("early").exists();
    let _tor = if is_early {
        let programs = Programs::of_system();
        let folder = Folder::acquire(&folder, Ports::Unix).expect("nobody else has it");
        let program = programs.tor().expect("the network has one");
        let started = PrivateTor::start(&program, folder, &mut Bridges::default(), None);
        (Some(started.expect("it starts")), None)
    } else {
        let options = Options { folder, ..Options::default() };
        let times = Timeouts { reply: REPLY, ..Timeouts::DEFAULT };
        let tor = Tor::start_with(options, system(), times);
        until_working(&tor).await;
        (None, Some(tor))
    };
    println!("victim is ready");
    std::future::pending::<()>().await;
}

fn victim_of(place: &TorDir) -> Child {
    let program = std::env::current_exe().expect("tests are a program");
    let name = concat!(module_path!(), "::it_ends_when_this_program_is_killed");
    let name = name.split_once("::").expect("with its crate").1;
    let mut child = Command::new(program)
        .args(["--exact", name, "--ignored", "--nocapture"])
        .env(VICTIM, place.folder())
        .stdout(Stdio::piped())
        .spawn()
        .expect("this program can be started");
    let output = BufReader::new(child.stdout.take().expect("piped"));
    let mut lines = output.lines().map_while(Result::ok);
    assert!(lines.any(|line| line.contains("victim is ready")), "it ended");
    child
}

// req: TOR-31
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn it_ends_when_this_program_is_killed() {
    if let Some(folder) = std::env::var_os(VICTIM) {
        return victim(folder.into()).await;
    }
    let network = TorNetwork::shared();
    let place = TorDir::new(network);
    let mut child = victim_of(&place);
    let pid = place.pid().await;
    child.kill().expect("it is ours");
    child.wait().expect("it is ours");
    pid.gone(Duration::from_secs(5)).await;
}

/// Until ownership is taken, Tor checks for its owner process every 15 s.
// req: TOR-31
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn it_ends_when_this_program_is_killed_at_its_start() {
    let network = TorNetwork::shared();
    let place = TorDir::new(network);
    fs::write(place.folder().join("early"), "").expect("the folder is there");
    let mut child = victim_of(&place);
    eventually(LONG, "Tor listens", async || place.folder().join("control").exists()).await;
    let pid = place.pid().await;
    child.kill().expect("it is ours");
    child.wait().expect("it is ours");
    assert!(pid.is_there());
    pid.gone(Duration::from_secs(20)).await;
}

#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn the_tor_of_a_killed_program_is_waited_for() {
    let network = TorNetwork::shared();
    let place = TorDir::new(network);
    fs::write(place.folder().join("early"), "").expect("the folder is there");
    let mut child = victim_of(&place);
    eventually(LONG, "Tor is ready", async || {
        place.folder().join("data/control_auth_cookie").exists()
    })
    .await;
    let orphan = place.pid().await;
    child.kill().expect("it is ours");
    child.wait().expect("it is ours");
    let acquired = Folder::acquire(&place.folder(), Ports::Unix);
    assert!(matches!(acquired, Err(FolderError::Orphaned(_))), "{acquired:?}");

    let tor = place.start();
    until_working(&tor).await;
    assert!(!orphan.is_there());
    reaches_echo(&tor, network).await;
}

/// Waits for the old process to end and for the next one to work.
async fn until_restarted(tor: &Tor, ended: impl Future<Output = ()>) {
    // The state can still be that of the old process for a moment after it has ended.
    let is_down = |state: &State| !matches!(state, State::Working { .. });
    tokio::join!(ended, until(tor, is_down));
    until_working(tor).await;
}

#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn one_whose_socket_is_unlinked_is_started_again() {
    let network = TorNetwork::shared();
    let place = TorDir::new(network);
    let tor = place.start();
    until_working(&tor).await;
    let pid = place.pid().await;
    fs::remove_file(place.folder().join("socks")).expect("it listens there");
    tor.request(crate::supervisor::TorRequest::NotReached);
    until_restarted(&tor, pid.gone(LONG)).await;
    reaches_echo(&tor, network).await;
}

/// The user switches Tor off and on again.
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn one_that_is_ending_is_waited_for() {
    let network = TorNetwork::shared();
    let place = TorDir::new(network);
    let tor = place.start();
    until_working(&tor).await;
    let pid = place.pid().await;
    let next = place.start();
    let mut state = next.state();
    let shown = tokio::spawn(async move {
        let mut shown = vec![state.borrow_and_update().clone()];
        while !matches!(shown.last(), Some(State::Working { .. })) && state.changed().await.is_ok()
        {
            shown.push(state.borrow_and_update().clone());
        }
        shown
    });
    tor.stop().await;
    until_working(&next).await;
    assert_ne!(place.pid().await, pid);
    let shown = shown.await.expect("it only looks");
    assert!(!shown.iter().any(|state| matches!(state, State::Missing(_))), "{shown:?}");
}

// req: TOR-32
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn one_that_died_is_started_again() {
    let network = TorNetwork::shared();
    let place = TorDir::new(network);
    let tor = place.start();
    until_working(&tor).await;
    let pid = place.pid().await;
    pid.signal("-KILL");
    until(&tor, |state| !matches!(state, State::Working { .. })).await;
    until_working(&tor).await;
    assert_ne!(place.pid().await, pid);
    reaches_echo(&tor, network).await;
}

/// A hung Tor still accepts connections but never replies.
// req: TOR-32
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn one_that_hangs_is_ended_and_started_again() {
    let network = TorNetwork::shared();
    let place = TorDir::new(network);
    let times = Timeouts { reply: REPLY, ..Timeouts::DEFAULT };
    let tor = place.start_with(system(), times);
    until_working(&tor).await;
    let pid = place.pid().await;
    pid.signal("-STOP");
    until_restarted(&tor, pid.gone(Duration::from_secs(25))).await;
    reaches_echo(&tor, network).await;
}

// req: TOR-75
#[tokio::test]
async fn a_tor_that_is_too_old_for_the_configuration_is_named() {
    let place = TorDir::with("");
    let text = r#"[ "$1" = --version ] && echo 'Tor version 0.3.5.8.' && exit
        echo "[warn] Failed to parse/validate config: Unknown option 'Dormant'."; exit 1"#;
    let programs = script(&place.folder(), text);
    let tor = place.start_with(System { programs, ..system() }, Timeouts::DEFAULT);
    let state = until(&tor, |state| matches!(state, State::Missing(_))).await;
    assert_eq!(state, State::Missing(Missing::TooOld { version: "0.3.5.8".into() }));
}

// req: TOR-32
#[tokio::test]
async fn a_failing_start_is_retried_with_backoff() {
    let place = TorDir::with("");
    let programs = script(&place.folder(), "date +%s%N >> starts; echo '[warn] no luck'; exit 1");
    let [first, longest] = [100, 400].map(Duration::from_millis);
    let times = Timeouts { backoff: [first, longest], ..Timeouts::DEFAULT };
    let tor = place.start_with(System { programs, ..system() }, times);
    let starts = || -> Vec<u64> {
        let text = fs::read_to_string(place.folder().join("starts")).unwrap_or_default();
        text.lines().map(|line| line.parse().expect("nanoseconds")).collect()
    };
    eventually(LONG, "six starts", async || starts().len() >= 6).await;
    let waits: Vec<_> = starts().windows(2).map(|two| u128::from(two[1] - two[0])).collect();
    for (wait, least) in waits.iter().zip([100, 200, 400, 400, 400]) {
        assert!(*wait >= Duration::from_millis(least).as_nanos(), "{waits:?}");
    }
    let said = "no luck".to_owned();
    let why = State::Missing(Missing::DoesNotStart { said });
    until(&tor, |state| *state == why).await;
    assert_eq!(Timeouts::DEFAULT.backoff, [1, 60].map(Duration::from_secs));
}

/// Simulates a two-minute suspend: Tor and this process are stopped for longer than the reply
/// timeout.
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn a_machine_that_slept_goes_on_with_the_same_tor() {
    let network = TorNetwork::shared();
    let place = TorDir::new(network);
    let mut child = victim_of(&place);
    let program = Pid(child.id().to_string());
    let pid = place.pid().await;
    let control = place.control().await;
    for process in [&program, &pid] {
        process.signal("-STOP");
    }
    time::sleep(2 * REPLY).await;
    for process in [&program, &pid] {
        process.signal("-CONT");
    }
    // Longer than the timeout after which an unresponsive Tor is stopped.
    time::sleep(2 * REPLY).await;
    assert_eq!(control.info("process/pid").await.as_deref(), Ok(pid.0.as_str()));
    child.kill().expect("it is ours");
    child.wait().expect("it is ours");
}
