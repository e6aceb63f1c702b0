//! `tortalk demo`: real processes exchange messages and are killed, and nothing is lost.
//!
//! The demo is an end-to-end check of the product. It starts this binary for three users, plus a
//! relay, in temporary directories on loopback. It drives them through their public control
//! sockets, and finally compares what was acknowledged with what is stored.

mod actor;
mod blind;
mod carried;
mod group;
mod lan;
mod picture;
mod relay_process;
mod relayed;
mod search;
mod stage;

use crate::args::DemoArgs;
use crate::context::Context;
use crate::exit::Failure;
use crate::output::Style;
use actor::{Actor, Problem};
use picture::DemoPicture;
use relay_process::Relay;
use stage::Narrator;

/// Runs the demo. Any failed check is an error.
pub(crate) async fn run(context: &Context, args: &DemoArgs) -> Result<(), Failure> {
    play(Narrator { out: context.out }, args).await.map_err(Failure::environment)
}

async fn play(stage: Narrator, args: &DemoArgs) -> Result<(), Problem> {
    let folder = tempfile::tempdir()
        .map_err(|error| format!("cannot create a temporary folder: {error}"))?;
    let folder = folder.path();
    let mut alice = Actor::new("alice", folder).await?;
    let mut bob = Actor::new("bob", folder).await?;
    let mut sent = Vec::new();
    let picture = DemoPicture::paint()?;
    if args.lan {
        lan::play(stage, &mut alice, &mut bob, &mut sent).await?;
        picture.over_link(stage, &mut alice, &mut bob).await?;
        alice.stop().await?;
    } else {
        // Report a missing relay binary before running any scene.
        let mut relay = Relay::new(folder).await?;
        lan::play(stage, &mut alice, &mut bob, &mut sent).await?;
        picture.over_link(stage, &mut alice, &mut bob).await?;
        let mut carol = Actor::new("carol", folder).await?;
        carried::play(stage, &mut alice, &mut bob, &mut carol, &mut sent).await?;
        group::play(stage, &mut alice, &mut bob, &mut carol).await?;
        carol.stop().await?;
        relayed::play(stage, &mut alice, &mut bob, &mut relay, &mut sent).await?;
        carol.start().await?;
        let people = &mut [&mut alice, &mut bob, &mut carol];
        let secrets = blind::Secrets::collect(people, &picture).await?;
        carol.stop().await?;
        // A relay erases what has been fetched, so both must still wait there during the search.
        stage.scene("Bob goes offline; Alice sends a text and the picture, and goes offline")?;
        bob.stop().await?;
        relayed::leave_text(&mut alice, bob.name, &mut sent).await?;
        let id = picture.deposit(stage, &mut alice, bob.name).await?;
        blind::play(stage, &mut relay, secrets, &sent).await?;
        stage.scene("The relay restarts, and Bob fetches both")?;
        relay.start().await?;
        bob.start().await?;
        bob.wait_for_stored(alice.name, 1, |text| text == relayed::LEFT_TEXT).await?;
        picture.receive(stage, &bob, &id).await?;
    }
    bob.stop().await?;
    let line = "OK: no messages lost, no duplicates, no delivery state without evidence";
    stage.print(&format!("\n{}", stage.out.paint(Style::Good, line)))
}
