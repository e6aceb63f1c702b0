//! Relay failures. The relay runs on Alice's host, as a child of this test binary.

use std::env;
use std::fs;
use std::io::{BufRead as _, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;

use tokio::runtime::Runtime;
use tortalk_keys::RelaySecret;
use tortalk_relay::authority_text::authority_of;
use tortalk_relay::env::{Clock, OsEntropy, SharedEntropy};
use tortalk_relay::rules::config::Config;
use tortalk_relay::server::{TlsFiles, bind, serve};
use tortalk_relay::service::{Environment, Relay};
use tortalk_relay::store::sqlite::SqliteBackend;

use super::lan::{Host, Lan};
use super::people::Person;
use super::table::first_line;
use crate::common::{ChildGuard, Home};

pub(crate) const ADDRESS: &str = "127.0.0.1:47470";
const URL: &str = "http://127.0.0.1:47470";
/// Environment variable that marks the relay process. Holds the number of its key.
const RELAY: &str = "TORTALK_TEST_IS_RELAY";
/// Environment variable with the directory of its certificate and key, if any.
const TLS: &str = "TORTALK_TEST_RELAY_TLS";
/// Environment variable with the address to listen on.
const LISTEN: &str = "TORTALK_TEST_RELAY_LISTEN";

/// Runs in the process that [`RelayProcess`] starts.
fn serve_forever(number: u8) {
    let folder = tempfile::tempdir().unwrap();
    let runtime = Runtime::new().unwrap();
    runtime.block_on(async {
        let listener = bind(env::var(LISTEN).unwrap().parse().unwrap()).await.unwrap();
        let address = listener.local_addr().unwrap();
        let backend = SqliteBackend::open(folder.path(), &mut OsEntropy).unwrap();
        let environment =
            Environment { clock: Clock::system(), entropy: SharedEntropy::new(OsEntropy) };
        let config = Config::new(vec![authority_of(address).unwrap()]);
        let secret = RelaySecret::from_seed([number; 32]);
        let (relay, _thread) = Relay::start(&backend, config, secret, environment).unwrap();
        let tls = env::var_os(TLS).map(|folder| {
            let read = |name| fs::read_to_string(Path::new(&folder).join(name)).unwrap();
            TlsFiles { certificate: read("chain.pem"), key: read("key.pem") }
        });
        println!("\nit serves");
        serve(relay, listener, tls, Duration::ZERO, std::future::pending()).await.unwrap();
    });
}

/// A relay process, stopped on drop.
pub(crate) struct RelayProcess {
    _child: ChildGuard,
}

impl RelayProcess {
    fn start(host: &Host, number: u8) -> Self {
        Self::start_with(host, number, None)
    }

    /// Starts the relay, optionally with the certificate in a directory.
    pub(crate) fn start_with(host: &Host, number: u8, tls: Option<&Path>) -> Self {
        Self::start_at(host, ADDRESS, number, tls)
    }

    /// Starts the relay on one of the host's addresses.
    pub(crate) fn start_at(host: &Host, address: &str, number: u8, tls: Option<&Path>) -> Self {
        let mut command = Command::new(env::current_exe().unwrap());
        command
            .args([
                "doctor::relays::relay_down_and_relay_key_changed",
                "--ignored",
                "--exact",
                "--nocapture",
            ])
            .env(LISTEN, address)
            .env(RELAY, number.to_string());
        if let Some(folder) = tls {
            command.env(TLS, folder);
        }
        let mut command = host.command(&command);
        let mut child = command.stdout(Stdio::piped()).spawn().unwrap();
        let mut lines = BufReader::new(child.stdout.take().unwrap()).lines().map_while(Result::ok);
        assert!(lines.any(|line| line == "it serves"));
        Self { _child: ChildGuard(child) }
    }
}

#[test]
#[ignore = "needs network namespaces"]
fn relay_down_and_relay_key_changed() {
    if let Ok(number) = env::var(RELAY) {
        return serve_forever(number.parse().unwrap());
    }
    let lan = Lan::new();
    let home = Home::new();
    let alice = Person::new(&home, &lan, "alice", 1);
    alice.settings(&format!("[[relays]]\nurl = \"{URL}\"\n"));
    let relay = RelayProcess::start(&alice.host, 1);
    let node = alice.start();
    node.event("relay_up");
    alice.is_healthy();

    drop(relay);
    node.event("relay_down");
    alice.wait_for_finding(&first_line("relay down", &[("url", URL)]));

    // At the same address, with another key.
    let relay = RelayProcess::start(&alice.host, 2);
    node.line("another key", |line| line["state"] == "other_key");
    alice.wait_for_finding(&first_line("relay key changed", &[("url", URL)]));

    drop(relay);
    let _relay = RelayProcess::start(&alice.host, 1);
    node.event("relay_up");
    alice.is_healthy();
}
