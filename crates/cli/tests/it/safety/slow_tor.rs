//! Commands that start their own node, when Tor takes longer than a relay may.

use std::process::Stdio;
use std::time::Duration;

use super::mock_tor::{MockTor, ONION};
use crate::common::Home;

#[test]
#[ignore = "slow: each connection through Tor takes 11 s"]
fn relays_add_and_address_wait_for_the_relay_once_tor_is_ready() {
    let home = Home::new();
    let tor = MockTor::start(home.path(), Duration::from_secs(11));
    let url = format!("http://{ONION}");
    let with_relay = format!("{}url = \"{url}\"\n", tor.settings());
    let cases = [
        (tor.settings(), vec!["relays", "add", &url, "--json"]),
        (with_relay.clone(), vec!["address", "--json"]),
        // An onion relay uses Tor with Safety off, too.
        (with_relay.replace("safety_mode = true", ""), vec!["address", "--json"]),
    ];
    let mut children = Vec::new();
    for (number, (settings, arguments)) in cases.iter().enumerate() {
        let profile = home.profile(&format!("p{number}"));
        profile.settings(settings);
        let mut command = profile.command(arguments);
        children.push(command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap());
    }
    for (child, case) in children.into_iter().zip(&cases) {
        // The command has timeouts of its own.
        let output = child.wait_with_output().unwrap();
        assert_eq!(String::from_utf8_lossy(&output.stderr), "", "{case:?}");
        let invite: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
        assert_eq!(invite["relays"].as_array().map(Vec::len), Some(1), "{case:?}: {invite}");
    }
}
