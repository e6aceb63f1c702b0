//! LAN scene: two users on one network.

use tortalk_node::control::protocol::DeliveryState;

use std::time::Instant;

use super::actor::{Actor, Problem};
use super::stage::{Narrator, Sent, address, compare, ms, send, shows};

/// The conversation before any failure.
const TALK: [(&str, &str); 4] = [
    ("alice", "Hello Bob, is this thing on?"),
    ("bob", "It is. No server, no internet, no account."),
    ("alice", "And if your laptop dies while I write?"),
    ("bob", "Try it."),
];
/// Number of messages in flight when a process is killed.
const UNDER_WAY: usize = 25;

pub(super) async fn play(
    stage: Narrator,
    alice: &mut Actor,
    bob: &mut Actor,
    sent: &mut Vec<Sent>,
) -> Result<(), Problem> {
    stage.scene("Two processes start and discover each other by beacon")?;
    find_each_other(stage, alice, bob).await?;
    stage.scene("They exchange invites")?;
    show_invites(stage, alice, bob).await?;
    stage.introduce(alice, bob).await?;
    stage.scene("They chat")?;
    exchange_messages(stage, alice, bob, sent).await?;
    stage.scene("Bob's process is killed as soon as his receipt arrives")?;
    kill_after_a_receipt(stage, alice, bob, sent).await?;
    stage.scene("Bob's process is killed while messages are in transit")?;
    kill_recipient(stage, alice, bob, sent).await?;
    stage.scene("Alice's process is killed as soon as her message is saved to disk")?;
    kill_sender(stage, alice, bob, sent).await?;
    stage.scene("Comparing the delivery states with the stored messages")?;
    compare(stage, alice, bob, sent).await
}

async fn find_each_other(
    stage: Narrator,
    alice: &mut Actor,
    bob: &mut Actor,
) -> Result<(), Problem> {
    let started = alice.start().await?;
    stage.step(&format!("alice is ready after {}", ms(started)))?;
    let started = bob.start().await?;
    stage.step(&format!("bob is ready after {}", ms(started)))?;
    let linked = Instant::now();
    bob.wait_until_linked("alice").await?;
    alice.wait_until_linked("bob").await?;
    stage.step(&format!("they authenticated each other {} later", ms(linked.elapsed())))
}

async fn show_invites(stage: Narrator, alice: &mut Actor, bob: &mut Actor) -> Result<(), Problem> {
    let (of_alice, of_bob) = (address(alice).await?, address(bob).await?);
    let start = |address: &str| address.chars().take(48).collect::<String>();
    stage.step(&format!("alice: {}…", start(&of_alice.address)))?;
    stage.step(&format!("bob:   {}…", start(&of_bob.address)))
}

async fn exchange_messages(
    stage: Narrator,
    a: &mut Actor,
    b: &mut Actor,
    sent: &mut Vec<Sent>,
) -> Result<(), Problem> {
    for (from, text) in TALK {
        let (writer, reader) = if from == a.name { (&mut *a, &mut *b) } else { (&mut *b, &mut *a) };
        let written = Instant::now();
        let id = send(writer, reader.name, text.to_owned(), sent).await?;
        let kept = written.elapsed();
        writer.wait_for_state(&id, DeliveryState::Delivered).await?;
        let delivered = written.elapsed();
        if !reader.shown.iter().any(|shown| shown == text) {
            reader.wait_for("a message", |event| shows(event, text)).await?;
        }
        stage.step(&format!("{from}: {text}"))?;
        let (kept, there, to) = (ms(kept), ms(delivered), reader.name);
        stage
            .step(&format!("    on {from}'s disk after {kept}, on {to}'s device after {there}"))?;
    }
    Ok(())
}

/// A receipt means that the message is on the recipient's disk, so it must survive a kill.
async fn kill_after_a_receipt(
    stage: Narrator,
    alice: &mut Actor,
    bob: &mut Actor,
    sent: &mut Vec<Sent>,
) -> Result<(), Problem> {
    let text = "Your receipt says that this is on your disk.";
    let id = send(alice, bob.name, text.to_owned(), sent).await?;
    alice.wait_for_state(&id, DeliveryState::Delivered).await?;
    bob.kill().await?;
    stage.step("bob: kill -9")?;
    let started = bob.start().await?;
    stage.step(&format!("bob is back after {}", ms(started)))?;
    let there = bob.history(alice.name).await?;
    if !there.iter().any(|message| message.text.as_deref() == Some(text)) {
        return Err("a message with a receipt is missing from the recipient's history".to_owned());
    }
    stage.step("the acknowledged message survived")?;
    Ok(())
}

async fn kill_recipient(
    stage: Narrator,
    alice: &mut Actor,
    bob: &mut Actor,
    sent: &mut Vec<Sent>,
) -> Result<(), Problem> {
    let mut last = String::new();
    for number in 0..UNDER_WAY {
        let text = format!("sent during the crash: {number}");
        last = send(alice, bob.name, text, sent).await?;
        if number == UNDER_WAY / 2 {
            bob.kill().await?;
            stage.step(&format!("bob: kill -9 after {number} of {UNDER_WAY}"))?;
        }
    }
    let started = bob.start().await?;
    stage.step(&format!("bob is back after {}", ms(started)))?;
    alice.wait_for_state(&last, DeliveryState::Delivered).await?;
    stage.step("every message has a receipt")?;
    Ok(())
}

/// A text that the node has accepted is on the sender's disk.
async fn kill_sender(
    stage: Narrator,
    alice: &mut Actor,
    bob: &mut Actor,
    sent: &mut Vec<Sent>,
) -> Result<(), Problem> {
    let text = "A queued message survives a crash too.";
    let id = send(alice, bob.name, text.to_owned(), sent).await?;
    alice.kill().await?;
    stage.step("alice: kill -9")?;
    let started = alice.start().await?;
    stage.step(&format!("alice is back after {}", ms(started)))?;
    let kept = alice.history(bob.name).await?;
    let Some(message) = kept.iter().find(|message| message.message_id == id) else {
        return Err("a queued message is missing from the sender's history".to_owned());
    };
    if message.delivery_state() != Some(DeliveryState::Delivered) {
        alice.wait_for_state(&id, DeliveryState::Delivered).await?;
    }
    stage.step("the message was sent and acknowledged")?;
    Ok(())
}
