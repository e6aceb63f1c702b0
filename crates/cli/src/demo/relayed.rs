//! Relay scene: messages for an offline recipient when no carrier is available.

use tortalk_node::control::protocol::DeliveryState;

use super::actor::{Actor, Problem};
use super::relay_process::Relay;
use super::stage::{Narrator, Sent, arrived_once, compare, send};

/// Number of messages deposited at the relay.
const DEPOSITED: usize = 24;
/// The text that waits at the relay while its files are searched.
pub(super) const LEFT_TEXT: &str = "Still at the relay, and nobody there can read it";

/// Alice and Bob are never online at the same time, and no mutual contact is online.
pub(super) async fn play(
    stage: Narrator,
    alice: &mut Actor,
    bob: &mut Actor,
    relay: &mut Relay,
    sent: &mut Vec<Sent>,
) -> Result<(), Problem> {
    stage.scene("A relay starts, and Alice and Bob begin using it")?;
    relay.start().await?;
    for person in [&mut *alice, &mut *bob] {
        person.stop().await?;
        person.add_settings(&relay.settings())?;
    }
    for person in [&mut *alice, &mut *bob] {
        person.start().await?;
    }
    alice.wait_for_relays_of(bob.name, 1).await?;
    bob.wait_for_relays_of(alice.name, 1).await?;
    // Their new cards for Carol, who is offline: each carries the other's.
    for person in [&mut *alice, &mut *bob] {
        person.wait_until_nothing_waits().await?;
    }
    stage.step("both have registered at the relay and told each other")?;

    stage.scene(
        "Bob goes offline; Alice sends messages; the relay is killed midway; Alice goes offline",
    )?;
    bob.stop().await?;
    let first = sent.len();
    for number in 0..DEPOSITED {
        let text = format!("At the blind relay, number {number} of {DEPOSITED}");
        send(alice, bob.name, text, sent).await?;
        if number == DEPOSITED / 2 {
            relay.kill().await?;
            stage.step(&format!("relay: kill -9 after {number} of {DEPOSITED}"))?;
            relay.start().await?;
        }
    }
    let ours: Vec<String> = sent[first..].iter().map(|sent| sent.message_id.clone()).collect();
    alice.wait_for_states(&ours, DeliveryState::AtRelay).await?;
    stage
        .step(&format!("alice: signed relay receipts confirm {DEPOSITED} messages at the relay"))?;
    alice.kill().await?;
    stage.step("alice: kill -9")?;

    stage.scene("Bob comes back, is killed while fetching, and restarts")?;
    bob.start().await?;
    let left = |text: &str| text.starts_with("At the blind relay");
    bob.wait_for_stored(alice.name, 1, left).await?;
    bob.kill().await?;
    stage.step("bob: kill -9 after the first message")?;
    bob.start().await?;
    bob.wait_for_stored(alice.name, DEPOSITED, left).await?;
    let there = bob.history(alice.name).await?;
    for sent in &sent[first..] {
        arrived_once(bob, &there, &sent.text)?;
    }
    stage.step(&format!("bob: received {DEPOSITED} messages from alice, who is offline"))?;
    bob.wait_until_nothing_waits().await?;
    bob.stop().await?;

    stage.scene("Alice comes back and fetches Bob's receipts")?;
    alice.start().await?;
    alice.wait_for_states(&ours, DeliveryState::Delivered).await?;
    stage.step(&format!("alice: {DEPOSITED} messages on bob's device"))?;
    bob.start().await?;
    compare(stage, alice, bob, sent).await
}

/// Leaves [`LEFT_TEXT`] at the relay for a recipient who is offline.
pub(super) async fn leave_text(
    alice: &mut Actor,
    to: &'static str,
    sent: &mut Vec<Sent>,
) -> Result<(), Problem> {
    let id = send(alice, to, LEFT_TEXT.to_owned(), sent).await?;
    alice.wait_for_states(&[id], DeliveryState::AtRelay).await
}
