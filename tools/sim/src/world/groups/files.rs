//! The files of a group.

use tortalk_api::protocol::{FileState, Response};
use tortalk_engine::EngineInput;
use tortalk_engine::files::FileInput;
use tortalk_files::{Contents, FileKey, Manifest, Role};
use tortalk_model::limits::files::PIECE_BYTES;
use tortalk_records::Attachment;

use crate::Violation;
use crate::device::{PendingCommand, Pieces};
use crate::world::World;

impl World {
    /// Sends a file as the transfer service does, unless the user may not write.
    pub(super) fn attach(
        &mut self,
        user: usize,
        chunks: u64,
    ) -> Result<Option<Response>, Violation> {
        let post = tortalk_groups::Post::Text(String::new(), None);
        let Some(group) = self.group_at(user).filter(|group| group.check_post(&post, None).is_ok())
        else {
            return Ok(None);
        };
        let (to, key) = (group.id(), FileKey::generate(&mut self.net));
        let contents = match chunks {
            0 => Contents::with_inline(key, vec![7; 100]),
            _ => Contents::with_pages(key, chunks * PIECE_BYTES as u64, vec![[7; 32]]),
        }
        .expect("one page covers the file");
        let record =
            Attachment::generate(Role::Sender, contents.layout(), chunks == 0, &mut self.net);
        self.devices[user]
            .attachments
            .insert(record.name, Pieces::new(contents.file_id(), record.layout.pieces()));
        let file = Box::new((Manifest::new("file".to_owned(), contents), record));
        self.devices[user].submit_input(PendingCommand::Awaited, |responder| {
            EngineInput::File(FileInput::Send(to, file, responder))
        });
        self.wake(user)?;
        let response = self.life.response.take().and_then(Result::ok);
        if let Some(Response::Queued(queued)) = &response {
            self.group.last_files.insert(user, queued.message_id.clone());
        }
        Ok(response)
    }

    pub(super) fn check_file(
        &mut self,
        user: usize,
        author: usize,
        expected: FileState,
    ) -> Result<(), Violation> {
        let items = self.items_at(user)?;
        let found = self.group.last_files.get(&author).and_then(|id| items.get(id)?.file.as_ref());
        self.check_equal(user, found.map(|file| file.state), Some(expected))
    }
}
