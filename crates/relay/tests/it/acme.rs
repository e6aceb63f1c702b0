//! `run --domain` against pebble, which really checks each challenge.

use std::fs;
use std::io::Write as _;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};

use rustix::process::{Pid, Signal, kill_process};
use tonic::transport::{Certificate, ClientTlsConfig, Endpoint};

use crate::access::info;
use crate::https::{Program, connect, get, reserve_address};
use crate::process::{succeeds, text};
use crate::support::{Client, eventually};
use pebble::Pebble;

mod mock;
mod pebble;
mod renewal;

const NAME: &str = "relay.test";
const DATA: &str = ".local/share/tortalk-relay";
const NINETY_DAYS_S: u64 = 90 * 86_400;

/// Returns the response of a relay's metrics port.
fn ask(relay: &Program, path: &str) -> String {
    let mut stream = std::net::TcpStream::connect(relay.wait_for("metrics ")).expect("it listens");
    stream.write_all(format!("GET {path} HTTP/1.0\r\n\r\n").as_bytes()).expect("open");
    std::io::read_to_string(stream).expect("open")
}

async fn wait_for_state(relay: &Program, state: &str, is_failing: bool) {
    let failing = format!("\ntortalk_relay_certificate_failing {}\n", u8::from(is_failing));
    eventually(state, async || {
        ask(relay, "/readyz").ends_with(&format!("\n{state}\n"))
            && ask(relay, "/metrics").contains(&failing)
    })
    .await;
}

/// Returns the certificate that the relay presents, if it is valid for `name`.
async fn presented(ca: &Pebble, name: &str, root: &str) -> Option<Vec<u8>> {
    let stream = connect(ca.relay, name, root).await.ok()?;
    Some(stream.get_ref().1.peer_certificates()?[0].to_vec())
}

fn hang_up(relay: &Program) {
    kill_process(Pid::from_child(&relay.child), Signal::HUP).expect("our own process");
}

fn stored(home: &Path, name: &str) -> PathBuf {
    let mut folders = fs::read_dir(home.join(DATA).join("acme")).expect("created");
    folders.next().expect("one CA").expect("readable").path().join(name)
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs pebble"]
async fn a_domain_is_enough_and_a_restart_needs_no_order() {
    let (home, mut ca) = (tempfile::tempdir().expect("a folder"), Pebble::new());
    let (home, root) = (home.path(), ca.start(NINETY_DAYS_S, true).await);
    let mut command = ca.relay(home, "https://Relay.Test./");
    let relay = Program::start(command.args(["--acme-email", "admin@relay.test"]));
    assert_eq!(relay.wait_for("link "), "https://relay.test");
    relay.wait_for("you accept the terms");
    relay.wait_for("█▀");
    wait_for_state(&relay, "ready", false).await;
    let page = get(connect(ca.relay, NAME, &root).await.expect("trusted"), NAME, "/").await;
    assert_eq!(page, "the page");
    let tls = ClientTlsConfig::new().ca_certificate(Certificate::from_pem(&root)).domain_name(NAME);
    let endpoint = Endpoint::from_shared(format!("https://{}", ca.relay)).expect("a URI");
    let channel = endpoint.tls_config(tls).expect("valid").connect().await.expect("trusted");
    info(&mut Client::new(channel), "relay.test:443").await;
    assert!(!relay.output().contains("--acme-email"), "{}", relay.output());
    let mode =
        |name| fs::metadata(stored(home, name)).expect("stored").permissions().mode() & 0o777;
    let files = [".", "account.pem", "certificate.pem", "state.json"];
    assert_eq!(files.map(mode), [0o700, 0o600, 0o600, 0o600]);
    let (first, key) = (presented(&ca, NAME, &root).await, succeeds(&home.join(DATA), &["key"]));
    drop(relay);

    let relay = Program::start(&mut ca.relay(home, NAME));
    relay.wait_for("link ");
    hang_up(&relay);
    relay.wait_for("not due for renewal");
    assert_eq!(presented(&ca, NAME, &root).await, first);
    assert_eq!(succeeds(&home.join(DATA), &["key"]), key);
    assert_eq!(ca.log().matches("Added order").count(), 1);
    drop(relay);

    // Another name needs another certificate, and so does a damaged file, but no other account.
    let relay = Program::start(&mut ca.relay(home, "relay.test,Bücher.test"));
    relay.wait_for("obtained a certificate");
    assert!(presented(&ca, "xn--bcher-kva.test", &root).await.is_some());
    drop(relay);
    fs::write(stored(home, "certificate.pem"), "").expect("our own file");
    let relay = Program::start(ca.relay(home, NAME).arg("--no-web"));
    relay.wait_for("is damaged");
    relay.wait_for("Users add it as a relay");
    assert_ne!(get(connect(ca.relay, NAME, &root).await.expect("trusted"), NAME, "/").await, page);
    assert_eq!(ca.log().matches("accounts in memory").count(), 1, "{}", ca.log());
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: needs pebble, and waits for a certificate of 9 s to expire"]
async fn a_certificate_is_renewed_and_an_unreachable_ca_is_reported() {
    let (home, mut ca) = (tempfile::tempdir().expect("a folder"), Pebble::new());
    let relay = Program::start(&mut ca.relay(home.path(), NAME));
    assert!(relay.wait_for("cannot reach the CA").contains("Connection refused"));
    wait_for_state(&relay, "no_certificate", true).await;
    assert!(!relay.output().contains("link "));

    let root = ca.start(9, true).await;
    let mut seen = std::collections::BTreeSet::new();
    eventually("a second certificate", async || {
        seen.extend(presented(&ca, NAME, &root).await);
        seen.len() == 2
    })
    .await;
    wait_for_state(&relay, "ready", false).await;
    ca.stop();
    wait_for_state(&relay, "no_certificate", true).await;
    assert_eq!(relay.output().matches("link ").count(), 1);
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs pebble"]
async fn a_failed_order_names_its_cause_and_waits() {
    let (home, mut ca) = (tempfile::tempdir().expect("a folder"), Pebble::new());
    let failure = |command: &mut std::process::Command| {
        Program::start(command).wait_for("cannot obtain a certificate: ")
    };
    ca.start(NINETY_DAYS_S, false).await;
    let unknown_name = failure(&mut ca.relay(home.path(), NAME));
    assert!(unknown_name.contains("resolve") && unknown_name.contains("DNS"), "{unknown_name}");
    let other_ca = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/tls/ca.pem");
    let untrusted = failure(ca.relay(home.path(), NAME).args(["--acme-ca", other_ca]));
    assert!(untrusted.contains("--acme-ca"), "{untrusted}");

    ca.stop();
    ca.start(NINETY_DAYS_S, true).await;
    let elsewhere = format!("--listen={}", reserve_address());
    let closed = failure(ca.relay(home.path(), NAME).arg(elsewhere));
    assert!(closed.contains("Failed to connect") && closed.contains("port 443"), "{closed}");
    let wait = closed.split("Next attempt in ").nth(1).and_then(|rest| rest.split(' ').next());
    assert!(wait.and_then(|wait| wait.parse().ok()) >= Some(120), "{closed}");
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: needs pebble, and waits for a renewal"]
async fn a_lapsed_name_is_reported_while_the_others_renew() {
    let (home, mut ca) = (tempfile::tempdir().expect("a folder"), Pebble::new());
    let root = ca.start(18, false).await;
    ca.add_name(NAME);
    let relay = Program::start(&mut ca.relay(home.path(), "lapsed.test,relay.test"));
    assert!(relay.wait_for("leaving lapsed.test out of the certificate").contains("DNS"));
    let mut seen = std::collections::BTreeSet::new();
    eventually("a second certificate", async || {
        seen.extend(presented(&ca, NAME, &root).await);
        seen.len() == 2
    })
    .await;
    wait_for_state(&relay, "ready", true).await;
    assert!(!relay.output().contains("link "), "the link has the lapsed name");

    ca.add_name("lapsed.test");
    hang_up(&relay);
    assert_eq!(relay.wait_for("link "), "https://lapsed.test");
    assert!(presented(&ca, "lapsed.test", &root).await.is_some());
    wait_for_state(&relay, "ready", false).await;
}

#[test]
fn a_check_connects_to_nothing_and_refuses_contradictions() {
    let (home, ca) = (tempfile::tempdir().expect("a folder"), Pebble::new());
    let (data, api) =
        (home.path().join(DATA), std::net::TcpListener::bind(ca.api()).expect("free"));
    let check = |more: &[&str]| {
        let output = ca.relay(home.path(), NAME).arg("--check-config").args(more).output();
        let output = output.expect("it starts");
        (output.status.code(), [text(&output.stdout), text(&output.stderr)].concat())
    };
    let (code, shown) = check(&[]);
    assert!(code == Some(0) && shown.contains(&format!("{} (default)", data.display())), "{shown}");
    assert!(!data.exists(), "a check writes nothing");
    for (more, expected, error) in [
        (&["--tls-cert=a", "--tls-key=b"][..], 1, "either --domain"),
        (&["--trusted-proxy=127.0.0.1", "--proxy-header=Forwarded"], 1, "ends TLS"),
        (&["--acme-ca=missing.pem"], 1, "missing.pem"),
        (&["--acme-email=nobody"], 2, "one email address"),
        (&["--authority=other.test:443"], 0, "the certificate will lack"),
    ] {
        let (code, shown) = check(more);
        assert!(code == Some(expected) && shown.contains(error), "{more:?}: {shown}");
    }
    api.set_nonblocking(true).expect("a socket");
    assert!(api.accept().is_err());

    // A relay that has lost its key must not get another one unasked.
    fs::create_dir_all(&data).expect("our own folder");
    fs::write(data.join("relay.sqlite"), "").expect("our own folder");
    Program::start(&mut ca.relay(home.path(), NAME)).wait_for("no relay key found");
    assert!(!data.join("relay.key").exists());
}
