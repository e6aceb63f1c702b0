//! Tells the user which messages have a key of their own (spec/key-chains.md).

use tortalk_api::protocol::{Notice, ProtectionKind, ProtectionLine, Severity, Text, TimelineItem};
use tortalk_model::IdentityKey;
use tortalk_records::{Contact, Protection};
use tortalk_store::TimelineEntry;

use crate::{Driver, Engine};

/// Returns the protection of an item that shows its delivery.
// req: KCH-20
fn protection_line(item: &TimelineItem, entry: &TimelineEntry) -> Option<ProtectionLine> {
    item.view().delivery.as_ref()?;
    let in_group = entry.annotations.group.as_ref().map(|_| Protection::Seal);
    let (kind, id) = match entry.protection.or(in_group)? {
        Protection::Chain => (ProtectionKind::OwnKey, "view-protection-own-key"),
        Protection::TooLarge => (ProtectionKind::TooLarge, "view-protection-too-large"),
        Protection::OldProgram => (ProtectionKind::OldProgram, "view-protection-old-program"),
        _ => (ProtectionKind::SealingKey, "view-protection-sealing-key"),
    };
    let mut line = ProtectionLine::default();
    (line.kind, line.label) = (kind, Text::new(id).with("name", &*item.message.name));
    Some(line)
}

impl<D: Driver> Engine<D> {
    // req: GKY-16
    pub(crate) fn protection_of(
        &self,
        item: &TimelineItem,
        entry: &TimelineEntry,
    ) -> Option<ProtectionLine> {
        let mut line = protection_line(item, entry)?;
        if self.had_only_daily_keys(entry) {
            (line.kind, line.label) =
                (ProtectionKind::DailyKey, Text::new("view-protection-daily-key"));
        }
        // Only with a timer does a copy or a record always wait for a key of its own.
        if matches!(line.kind, ProtectionKind::OwnKey | ProtectionKind::DailyKey)
            && entry.timer.is_none()
            && self.has_copies(&entry.message.contact)
        {
            (line.kind, line.label) =
                (ProtectionKind::SealingKey, Text::new("view-protection-sealing-key"));
        }
        Some(line)
    }

    /// Returns true if the messages of a chat also travel to or from a linked device.
    fn has_copies(&self, party: &IdentityKey) -> bool {
        let members = self.core.groups.get(party).into_iter().flat_map(|it| &it.state().members);
        !self.own_devices().is_empty()
            || members.chain([party]).any(|person| !self.member_endpoints(person).is_empty())
    }

    pub(super) fn protection_notice(&self, contact: &Contact) -> Option<Notice> {
        let text = || Text::new("view-no-key-chains").with("name", &*contact.name);
        let is_lacking = self.core.mesh.lacks_key_chains(&contact.identity);
        is_lacking.then(|| Notice::new(Severity::Neutral, text()))
    }
}
