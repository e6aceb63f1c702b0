use std::env;
use std::net::TcpStream;
use std::time::{Duration, Instant};

use super::*;

/// Environment variable that selects the role of a re-executed test binary.
const INSIDE: &str = "TORTALK_TEST_INSIDE";

/// Reruns a test in a subprocess, and returns whether it passed and its output.
fn rerun_in_subprocess(test: &str, settings: &[(&str, &str)]) -> (bool, String) {
    let mut program = Command::new(env::current_exe().expect("this test program"));
    program.args(["--exact", &format!("tor_network::tests::{test}"), "--nocapture"]);
    program.arg("--include-ignored");
    program.env(INSIDE, "1").env_remove("CARGO").envs(settings.iter().copied());
    let output = program.output().expect("it runs");
    let said = [output.stdout, output.stderr].concat();
    (output.status.success(), String::from_utf8_lossy(&said).into_owned())
}

/// Returns true if a process was started with a file under `folder`.
fn is_in_use(folder: &str) -> bool {
    let processes = fs::read_dir("/proc").expect("processes").flatten();
    processes
        .filter_map(|process| fs::read(process.path().join("cmdline")).ok())
        .any(|line| String::from_utf8_lossy(&line).contains(folder))
}

#[test]
#[ignore = "slow: a Tor network"]
fn all_that_one_cargo_runs_have_one_network_and_it_ends_with_cargo() {
    const NAME: &str = "all_that_one_cargo_runs_have_one_network_and_it_ends_with_cargo";
    const FOUND: &str = "the network is in ";
    match env::var(INSIDE).as_deref() {
        // Act as a test binary.
        Ok("test") => {
            let network = TorNetwork::shared();
            let begun =
                fs::metadata(network.join_file()).expect("a file").modified().expect("a time");
            println!("{FOUND}{}\nsince {begun:?}", network.folder().display());
            assert_network_works(network);
        }
        // Act as cargo, running two test binaries.
        Ok(_) => {
            let run = || rerun_in_subprocess(NAME, &[(INSIDE, "test"), ("CARGO", "cargo")]);
            let [(passed, first), (passed_too, second)] = [run(), run()];
            assert!(passed && passed_too, "{first}{second}");
            let found = |said: &str| {
                said.split_once(FOUND)
                    .map(|(_, found)| found.lines().take(2).map(str::to_owned).collect::<Vec<_>>())
            };
            assert_eq!(found(&first), found(&second));
            println!("{first}");
        }
        Err(_) => {
            let (passed, said) = rerun_in_subprocess(NAME, &[]);
            assert!(passed, "{said}");
            let (_, folder) = said.split_once(FOUND).expect("a network");
            let folder = folder.lines().next().expect("a path");
            let deadline = Instant::now() + Duration::from_secs(30);
            while Path::new(folder).exists() || is_in_use(folder) {
                assert!(Instant::now() < deadline, "{folder} is left behind");
                thread::sleep(Duration::from_millis(50));
            }
        }
    }
}

/// Waits for a new consensus. The first one predates all traffic, so it shows no effect of it.
fn next_consensus(network: &TorNetwork) -> String {
    let path = network.folder().join("nodes/auth0/data/cached-consensus");
    let read = || fs::read_to_string(&path).expect("a consensus");
    let (current, deadline) = (read(), Instant::now() + Duration::from_secs(120));
    while read() == current {
        assert!(Instant::now() < deadline, "no new consensus");
        thread::sleep(Duration::from_millis(200));
    }
    read()
}

fn assert_network_works(network: &TorNetwork) {
    assert!(is_in_use(&network.folder().display().to_string()));
    let established = network.open_control().command("GETINFO status/circuit-established");
    assert_eq!(established, ["status/circuit-established=1", "OK"]);
    let consensus = next_consensus(network);
    let weights = consensus.lines().filter(|line| line.starts_with("w Bandwidth=0 "));
    assert_eq!(weights.count(), 5, "unequal weights stall onion services: {consensus}");
    let stable = consensus.lines().filter(|line| line.starts_with("s ") && line.contains("Stable"));
    assert_eq!(stable.count(), 5, "rendezvous circuits need every relay");
    assert!(fs::read_to_string(network.join_file()).expect("a file").contains("DirAuthority "));
    let mut echo = TcpStream::connect(network.echo()).expect("it listens");
    echo.write_all(b"torTalk").expect("it reads");
    let mut answer = [0; 7];
    echo.read_exact(&mut answer).expect("it answers");
    assert_eq!(&answer, b"torTalk");
    // Through Tor, any reply other than a connection failure will do.
    let mut socks = TcpStream::connect(network.socks()).expect("it listens");
    let (host, port) = network.onion();
    let name = u8::try_from(host.len()).expect("a name of Tor's");
    let request = [&[5, 1, 0, 5, 1, 0, 3, name], host.as_bytes(), &port.to_be_bytes()].concat();
    socks.write_all(&request).expect("it reads");
    let mut answer = [0; 12];
    socks.read_exact(&mut answer).expect("it answers");
    assert_eq!(&answer[..4], &[5, 0, 5, 0]);
}

#[test]
fn a_missing_tor_fails_the_test() {
    const NAME: &str = "a_missing_tor_fails_the_test";
    if env::var_os(INSIDE).is_some() {
        TorNetwork::shared();
        return;
    }
    let settings = [("TORNET_TOR", "no-such-tor"), ("NEXTEST_TEST_GROUP", "tor")];
    let (passed, said) = rerun_in_subprocess(NAME, &settings);
    assert!(!passed && said.contains("no-such-tor is missing: install it"), "{said}");
}
