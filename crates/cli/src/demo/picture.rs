//! Picture scenes: one picture travels over a link, and one waits at the relay.

use std::time::{Duration, Instant};

use tortalk_client::files::{self, Outgoing};
use tortalk_client::strings::files::size;
use tortalk_media::Worker;
use tortalk_node::control::protocol::{FileState, Request, Response};

use super::actor::{Actor, Problem, STEP_TIMEOUT};
use super::search::Needle;
use super::stage::{Narrator, ms};

/// With its grain, a picture of this size is too large to travel inside its message.
const WIDTH: u32 = 640;
const HEIGHT: u32 = 480;
const CAPTION: &str = "The view from the ferry, as promised";
/// The length of the excerpts that the relay's disk is searched for.
const EXCERPT_BYTES: usize = 32;

pub(super) struct DemoPicture {
    file: Outgoing,
    preview: Vec<u8>,
}

impl DemoPicture {
    /// Paints a grainy gradient, and prepares it in the worker process like a pasted picture.
    pub(super) fn paint() -> Result<Self, Problem> {
        let mut grain = std::process::id();
        let pixel = |index: u32| {
            grain = grain.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
            let shade = |base: u32, shift: u32| (base / 4 + (grain >> shift) % 64) as u8;
            [shade(index % WIDTH, 26), shade(index / WIDTH, 20), shade(HEIGHT, 14), u8::MAX]
        };
        let pixels: Vec<u8> = (0..WIDTH * HEIGHT).flat_map(pixel).collect();
        let picture = Worker::new().prepare_rgba(WIDTH, HEIGHT, &pixels);
        let picture = picture.map_err(|error| format!("cannot prepare a picture: {error}"))?;
        Ok(Self { preview: picture.preview.clone(), file: Outgoing::picture(picture) })
    }

    /// Returns its name, its caption and excerpts of its content and its preview.
    pub(super) fn needles(&self) -> Vec<Needle> {
        let mut needles = vec![
            Needle::new("the picture's name", self.file.name().as_bytes()),
            Needle::new("the picture's caption", CAPTION.as_bytes()),
        ];
        for (what, bytes) in [("the picture", self.content()), ("its preview", &self.preview)] {
            let excerpts = bytes.as_chunks::<EXCERPT_BYTES>().0.iter();
            // The first quarter is left out, because headers are not specific to this picture.
            let step = (excerpts.len() / 4).max(1);
            let excerpts = excerpts.skip(step).step_by(step);
            needles.extend(excerpts.map(|excerpt| Needle::new(what, excerpt)));
        }
        needles
    }

    pub(super) async fn over_link(
        &self,
        stage: Narrator,
        alice: &mut Actor,
        bob: &mut Actor,
    ) -> Result<(), Problem> {
        stage.scene("Alice sends a picture")?;
        let started = Instant::now();
        let id = self.send(alice, bob.name).await?;
        self.receive(stage, bob, &id).await?;
        wait_for_file(alice, &id, FileState::Complete).await?;
        stage.step(&format!("alice: bob has confirmed it, {} after sending", ms(started.elapsed())))
    }

    /// Leaves the picture at the relay, and stops Alice. Returns its message id.
    pub(super) async fn deposit(
        &self,
        stage: Narrator,
        alice: &mut Actor,
        to: &str,
    ) -> Result<String, Problem> {
        let id = self.send(alice, to).await?;
        stage.step("alice: looks for bob for 10 s before she uploads it")?;
        wait_for_file(alice, &id, FileState::AtRelay).await?;
        alice.wait_until_nothing_waits().await?;
        alice.stop().await?;
        stage.step("alice: the picture is at the relay")?;
        Ok(id)
    }

    /// Waits until the recipient has the picture, and compares it with the original.
    pub(super) async fn receive(
        &self,
        stage: Narrator,
        recipient: &Actor,
        id: &str,
    ) -> Result<(), Problem> {
        wait_for_file(recipient, id, FileState::Complete).await?;
        let (name, content) = (recipient.name, self.content());
        let received = files::read(recipient.session()?, id, content.len()).await;
        if received.map_err(|error| format!("{name}: {error}"))? != content {
            return Err(format!("{name} received a different picture"));
        }
        stage
            .step(&format!("{name}: received all {} of the picture intact", size(self.file.size())))
    }

    async fn send(&self, sender: &Actor, to: &str) -> Result<String, Problem> {
        let queued = files::send(sender.session()?, to, &self.file, CAPTION, None).await;
        Ok(queued.map_err(|error| format!("{}: {error}", sender.name))?.message_id)
    }

    fn content(&self) -> &[u8] {
        self.file.content().unwrap_or_default()
    }
}

async fn wait_for_file(actor: &Actor, id: &str, wanted: FileState) -> Result<(), Problem> {
    let deadline = Instant::now() + 2 * STEP_TIMEOUT;
    while Instant::now() < deadline {
        // The request fails until the message has arrived.
        let response = actor.session()?.request(Request::Item { id: id.to_owned() }).await;
        if let Ok(Response::Item { item }) = response
            && item.file.is_some_and(|file| file.state == wanted)
        {
            return Ok(());
        }
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
    Err(format!("{} timed out waiting for the picture", actor.name))
}
