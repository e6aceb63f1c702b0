//! `tortalk safety new-circuits`

use std::time::Duration;

use super::mock_tor::{MockTor, ONION};
use crate::common::Home;

#[test]
fn tor_counts_as_in_use_for_an_onion_relay_with_safety_off() {
    let home = Home::new();
    let (tor, alice) = (MockTor::start(home.path(), Duration::ZERO), home.profile("alice"));
    let off = tor.settings().replace("safety_mode = true", "");
    alice.settings(&format!("{off}url = \"http://{ONION}\"\n"));
    let node = alice.start();
    node.event("relay_up");
    let shown = alice.run(&["safety", "new-circuits"]).ok().stdout;
    assert_eq!(shown, "Connections will use new Tor circuits from now on\n");
}
