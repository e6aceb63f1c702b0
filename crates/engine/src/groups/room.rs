//! The limits on the space that groups take on this device.
//!
//! Messages and received files are counted separately against the same limits, so that photos never
//! keep a text out.

use tortalk_api::protocol::{Notice, Severity, Text};
use tortalk_groups::Standing;
use tortalk_model::IdentityKey;
use tortalk_store::{GroupUsage, StoreError};

use crate::{Batch, Driver, Engine};

/// A group that has refused content accepts more once the limit divided by this is free. Otherwise
/// a member could have everything resent with each message that they delete.
const MARGIN_DIVISOR: u64 = 64;

/// A limit that is reached, with its bytes.
#[derive(Clone, Copy)]
pub(crate) enum Limit {
    Group(u64),
    Total(u64),
}

impl<D: Driver> Engine<D> {
    /// Says why a group accepts no messages, or fetches no files by itself.
    // req: GRP-66
    pub(crate) fn storage_notice(&self, group: &IdentityKey) -> Option<Notice> {
        self.core.groups.get(group).filter(|one| one.standing() == Standing::Member)?;
        let (severity, id, bytes) = match self.reached_message_limit(group).ok()? {
            Some(Limit::Group(bytes)) => (Severity::Warning, "view-group-storage-full", bytes),
            Some(Limit::Total(bytes)) => (Severity::Warning, "view-group-storage-total", bytes),
            None => {
                let held_back = self.transfers.smallest_held_back(group)?;
                let (Limit::Group(bytes) | Limit::Total(bytes)) =
                    self.exceeded_file_limit(group, held_back).ok()??;
                (Severity::Neutral, "view-group-files-full", bytes)
            }
        };
        Some(Notice::new(severity, Text::new(id).with("limit", bytes)))
    }

    /// Returns the limit that a further file of this many bytes would exceed.
    pub(crate) fn exceeded_file_limit(
        &self,
        group: &IdentityKey,
        bytes: u64,
    ) -> Result<Option<Limit>, StoreError> {
        let usage = self.core.store.group_file_usage(group)?;
        Ok(self.find_limit(usage, |used, limit| used + bytes > limit))
    }

    /// Returns true if a group accepts another member's content, and otherwise notes the refusal.
    pub(super) fn admit_content(
        &mut self,
        batch: &mut Batch<D>,
        group: &IdentityKey,
    ) -> Result<bool, StoreError> {
        // req: GRP-65
        if self.reached_message_limit(group)?.is_some() {
            let mut full = self.core.store.full_groups()?;
            if full.insert(*group) {
                self.begin(batch)?;
                self.core.store.put_full_groups(&full)?;
            }
            return Ok(false);
        }
        Ok(true)
    }

    /// Returns the groups that have refused content, and have room now.
    pub(super) fn groups_with_new_room(&self) -> Result<Vec<IdentityKey>, StoreError> {
        let mut found = Vec::new();
        for group in self.core.store.full_groups()? {
            if self.reached_message_limit(&group)?.is_none() {
                found.push(group);
            }
        }
        Ok(found)
    }

    /// Asks the members of those groups for what was refused.
    // req: GRP-66
    pub(super) fn use_new_room(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        for group in self.groups_with_new_room()? {
            let mut full = self.core.store.full_groups()?;
            full.remove(&group);
            self.begin(batch)?;
            self.core.store.put_full_groups(&full)?;
            self.core.groups.ask_for_refused(&group);
            self.views.invalidate_all();
        }
        Ok(())
    }

    fn reached_message_limit(&self, group: &IdentityKey) -> Result<Option<Limit>, StoreError> {
        let (store, settings) = (&self.core.store, self.driver.group_settings());
        let has_refused = store.full_groups()?.contains(group);
        let margin = |limit| if has_refused { limit / MARGIN_DIVISOR } else { 0 };
        let is_reached = |used, limit| used + margin(limit) >= limit;
        // Most databases are smaller than either limit, and their rows are then never counted.
        let lower = settings.storage_bytes_max.min(settings.total_storage_bytes_max);
        if !is_reached(store.database_bytes()?, lower) {
            return Ok(None);
        }
        Ok(self.find_limit(store.group_message_usage(group)?, is_reached))
    }

    fn find_limit(&self, usage: GroupUsage, is_over: impl Fn(u64, u64) -> bool) -> Option<Limit> {
        let settings = self.driver.group_settings();
        let (group, total) = (settings.storage_bytes_max, settings.total_storage_bytes_max);
        is_over(usage.group, group)
            .then_some(Limit::Group(group))
            .or_else(|| is_over(usage.total, total).then_some(Limit::Total(total)))
    }
}
