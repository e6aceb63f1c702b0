//! Sets the picture of the user or of a group.

use std::sync::Arc;

use data_encoding::BASE64;
use tortalk_client::session::Session;
use tortalk_media::Worker;
use tortalk_node::control::protocol::Request;

use super::{BackendLoop, send_request};
use crate::notice_text::NoticeText;
use crate::picture::Frames;
use crate::state::{BackendEvent, NoticeScope, PersonId};

impl BackendLoop {
    pub(super) fn start_setting_avatar(&mut self, of: PersonId, square: Frames) {
        let Some(open) = &mut self.open else { return };
        let (session, sender) = (Arc::clone(&open.session), self.sender.clone());
        let worker = self.config.worker.clone();
        open.tasks.spawn(async move {
            if let Err(error) = set(&session, worker, &of, square).await {
                sender.send(BackendEvent::Failed(NoticeScope::App, error));
            }
        });
    }
}

async fn set(
    session: &Session,
    worker: Worker,
    of: &PersonId,
    square: Frames,
) -> Result<(), NoticeText> {
    let jpeg = tokio::task::spawn_blocking(move || encode(&worker, &square)).await.ok().flatten();
    let data = BASE64.encode(&jpeg.ok_or(NoticeText::Message("files-undecodable"))?);
    let group = (!of.is_note_to_self()).then(|| of.selector());
    send_request(session, Request::SetAvatar { group, data }).await?;
    Ok(())
}

fn encode(worker: &Worker, square: &Frames) -> Option<Vec<u8>> {
    let (pixels, _) = square.0.first()?;
    // JPEG has no transparency, so the premultiplied colours go on white.
    let opaque = pixels.pixels().iter().flat_map(|dot| {
        let on_white = |value: u8| value.saturating_add(u8::MAX - dot.a());
        [on_white(dot.r()), on_white(dot.g()), on_white(dot.b()), u8::MAX]
    });
    let side = u32::try_from(pixels.width()).ok()?;
    Some(worker.prepare_rgba(side, side, &Vec::from_iter(opaque)).ok()?.preview)
}
