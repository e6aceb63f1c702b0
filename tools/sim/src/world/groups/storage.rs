//! The limits on the space that a group takes.

use tortalk_api::protocol::{Request, Response};

use crate::Violation;
use crate::world::World;

impl World {
    pub(super) fn limit_storage(&mut self, user: usize, kib: [u64; 2]) -> Result<(), Violation> {
        let settings = &mut self.devices[user].group_settings;
        [settings.storage_bytes_max, settings.total_storage_bytes_max] = kib.map(|kib| kib << 10);
        self.wake(user)
    }

    pub(super) fn check_notice(
        &mut self,
        user: usize,
        expected: Option<&str>,
    ) -> Result<(), Violation> {
        let notices = match self.call(user, Request::ChatView { who: self.group_selector() })? {
            Some(Response::ChatView(view)) => view.notices,
            _ => Vec::new(),
        };
        self.check_equal(user, notices.first().map(|notice| &*notice.text.id), expected)
    }
}
