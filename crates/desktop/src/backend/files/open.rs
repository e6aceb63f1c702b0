//! Writes the private copy of a file that another program is to show.

use std::{fs, io};

use tortalk_client::files;
use tortalk_node::control::protocol::{Request, Response};

use super::{JobContext, explain};
use crate::backend::send_request;
use crate::notice_text::NoticeText;
use crate::picture::Shared;
use crate::state::files::OpenedCopy;
use crate::system::private_folder::PrivateFolder;

/// Refuses content that may not be opened. With `must_ask` it then stops, and returns `None`.
// req: ATT-28
pub(super) async fn copy(
    job: &JobContext,
    id: &str,
    must_ask: bool,
) -> Result<Option<OpenedCopy>, NoticeText> {
    let found = files::identify(&job.session, id).await.map_err(explain)?;
    let found = found.ok_or(NoticeText::Message("files-open-refused"))?;
    if must_ask {
        return Ok(None);
    }
    let file = match send_request(&job.session, Request::Item { id: id.to_owned() }).await? {
        Response::Item { item } => item.file,
        _ => None,
    };
    let file = file.ok_or(NoticeText::Message("files-error-no-file"))?;
    let failed = |error: io::Error| NoticeText::detailed("files-error-file", error);
    let folder = PrivateFolder::create(Some(&job.dir), file.size).map_err(failed)?;
    let to = files::prepare_folder(folder.path()).map_err(explain)?;
    let name = Some(found.name_for(&file.name));
    let path = files::copy_to(&job.session, id, to, name).await.map_err(explain)?;
    // A program then refuses to save changes into a copy that is about to be deleted.
    let mut permissions = fs::metadata(&path).map_err(failed)?.permissions();
    permissions.set_readonly(true);
    #[cfg(unix)]
    std::os::unix::fs::PermissionsExt::set_mode(&mut permissions, 0o400);
    fs::set_permissions(&path, permissions).map_err(failed)?;
    Ok(Some(OpenedCopy { path, _folder: Shared::new(folder) }))
}
