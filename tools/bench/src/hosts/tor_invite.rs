//! First contact by a Tor invite, with the packets of both hosts captured.

use std::time::{Duration, Instant};

use serde_json::json;

use super::Host;
use super::capture::{Capture, OutgoingPackets};
use super::safety::TOR_TIMEOUT;
use super::tor::{TorTestbed, wait_tor_working};
use crate::Problem;

/// Long enough for a Tor to start and to send its first packets.
const OBSERVATION_TIME: Duration = Duration::from_secs(4);

/// Returns the packets of the inviter, who has Safety on. Fails if the other host sends anything to
/// Tor before its user has agreed.
// req: TOR-54
pub(super) fn run(
    stage: &TorTestbed<'_>,
    inviting: &Host,
    invited: &Host,
) -> Result<OutgoingPackets, Problem> {
    let [mut own, mut theirs] = [Capture::start(inviting)?, Capture::start(invited)?];
    let mut alice =
        stage.run(&stage.profile("inviting", "[server]\nsafety_mode = true\n")?, inviting)?;
    let mut bob = stage.run(&stage.profile("invited", "")?, invited)?;
    let invite = alice.request(json!({"do": "open_invite"}))?;
    bob.request(json!({"do": "add", "address": invite["address"], "name": "Alice"}))?;
    bob.request(json!({"do": "send", "to": "Alice", "text": "hello"}))?;
    if bob.request(json!({"do": "open_invite"})).is_ok() {
        return Err("a Tor invite was opened without consent".to_owned());
    }
    wait_tor_working(&mut alice)?;
    std::thread::sleep(OBSERVATION_TIME);
    let before = theirs.collect()?;
    stage.log(&format!("a pasted Tor invite, before consent: {} packets to Tor", before.to_tor));
    // The beacons show that the capture works.
    if before.to_tor > 0 || before.elsewhere.is_empty() {
        return Err("Tor was used before consent, or nothing was captured".to_owned());
    }

    bob.request(json!({"do": "set", "key": "tor.far_contacts", "value": true}))?;
    wait_tor_working(&mut bob)?;
    let ready = Instant::now();
    alice.wait_within(TOR_TIMEOUT, "the request", |line| line["event"] == "contact_request")?;
    let asked = ready.elapsed();
    alice.request(
        json!({"do": "accept", "who": bob.request(json!({"do": "status"}))?["identity"]}),
    )?;
    alice.wait_within(TOR_TIMEOUT, "the text", |line| line["event"] == "received")?;
    stage.log(&format!("after Tor was ready: request {asked:.1?}, text {:.1?}", ready.elapsed()));
    alice.stop()?;
    bob.stop()?;
    own.collect()
}
