//! Store-and-forward scene: a mutual contact carries messages for an offline recipient.

use tortalk_node::control::protocol::DeliveryState;

use super::actor::{Actor, Problem};
use super::stage::{Narrator, Sent, arrived_once, compare, send};

/// Number of messages that the carrier takes.
const CARRIED: usize = 12;

/// Alice and Bob are never online at the same time; Carol meets both.
pub(super) async fn play(
    stage: Narrator,
    alice: &mut Actor,
    bob: &mut Actor,
    carol: &mut Actor,
    sent: &mut Vec<Sent>,
) -> Result<(), Problem> {
    stage.scene("Carol joins and becomes a contact of Alice and Bob")?;
    carol.start().await?;
    stage.introduce(carol, alice).await?;
    stage.introduce(carol, bob).await?;
    carol.wait_for_card_of(alice.name).await?;
    carol.wait_for_card_of(bob.name).await?;
    alice.wait_for_card_of(carol.name).await?;
    bob.wait_for_card_of(carol.name).await?;

    stage
        .scene("Bob goes offline; Alice sends messages, which Carol carries; Alice goes offline")?;
    bob.stop().await?;
    let first = sent.len();
    for number in 0..CARRIED {
        let text = format!("Carried by Carol, number {number} of {CARRIED}");
        send(alice, bob.name, text, sent).await?;
    }
    let ours: Vec<String> = sent[first..].iter().map(|sent| sent.message_id.clone()).collect();
    alice.wait_for_states(&ours, DeliveryState::Handed).await?;
    stage.step(&format!("alice: carol is carrying {CARRIED} messages"))?;
    carol.kill().await?;
    stage.step("carol: kill -9")?;
    carol.start().await?;
    alice.kill().await?;
    stage.step("alice: kill -9")?;

    stage.scene("Bob comes back online and connects only to Carol")?;
    bob.start().await?;
    bob.wait_for_stored(alice.name, CARRIED, |text| text.starts_with("Carried by Carol")).await?;
    let there = bob.history(alice.name).await?;
    for sent in &sent[first..] {
        arrived_once(bob, &there, &sent.text)?;
    }
    stage.step(&format!("bob: received {CARRIED} messages from alice, who is offline"))?;

    stage.scene("Bob goes offline; Alice comes back and gets his receipts from Carol")?;
    bob.wait_until_nothing_waits().await?;
    bob.stop().await?;
    alice.start().await?;
    alice.wait_for_states(&ours, DeliveryState::Delivered).await?;
    stage.step(&format!("alice: receipts confirm {CARRIED} messages on bob's device"))?;
    bob.start().await?;
    compare(stage, alice, bob, sent).await
}
