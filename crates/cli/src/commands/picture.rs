//! `tortalk picture`

use serde_json::json;
use tortalk_client::files::{self, FileError};
use tortalk_client::session::{Reach, Session};
use tortalk_media::Worker;
use tortalk_node::control::protocol::Request;

use crate::args::Picture;
use crate::context::Context;
use crate::exit::{Exit, Failure};
use crate::items;

pub(crate) async fn picture(context: &Context, args: Picture) -> Result<(), Failure> {
    let prepare = |path: &std::path::Path| {
        let data = tokio::task::block_in_place(|| files::avatar_data(&Worker::new(), path));
        data.map_err(|error| match error {
            FileError::Picture(error) => {
                Failure::new(Exit::Data, format!("{}: {error}", path.display()))
            }
            error => error.into(),
        })
    };
    let data = args.file.as_deref().map(prepare).transpose()?.unwrap_or_default();
    let set = async |session: &Session| {
        items::request(session, Request::SetAvatar { group: args.group, data }).await?;
        Ok(session.is_running())
    };
    let (is_running, out) = (context.with_node(Reach::Profile, set).await?, context.out);
    if out.is_json() {
        return out.object(&json!({ "picture": !args.remove }));
    }
    out.line(if args.remove { "Removed the picture" } else { "Set the picture" })?;
    if !is_running {
        out.line("torTalk is not running: others see the change after `tortalk run`")?;
    }
    Ok(())
}
