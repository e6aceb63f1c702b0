//! Sending manifests and reports (spec/attachments.md). The engine decides what to transfer.

use std::sync::Arc;

use tortalk_files::{FileKind, Manifest, Report, ReportState};
use tortalk_keys::card::{Card, CardKind};
use tortalk_model::limits::FEATURE_FILES;
use tortalk_model::limits::FEATURE_LARGE_PREVIEW;
use tortalk_model::limits::files::CAPTION_BYTES_MAX;
use tortalk_model::{IdentityKey, MonoMillis};
use tortalk_records::OutgoingMessage;
use tortalk_seal::{Body, Content, stored_fields};

use super::actions::Target;
use crate::input::LinkId;
use crate::mesh::{CommandResult, Mesh};
use crate::ready::{CommandError, Outcome};
use crate::step::Step;
use crate::store_read::Read;

/// The ways to exchange files with an accepted contact.
#[derive(Clone, Copy)]
#[non_exhaustive]
pub struct FilePeer<'a> {
    /// An open link to them.
    pub link: Option<LinkId>,
    /// Their contact card, once they have accepted us.
    pub card: Option<&'a Card>,
    /// Our contact card.
    pub own_card: Option<&'a Card>,
}

impl Mesh {
    /// Returns `None` unless the party is an accepted contact.
    pub fn file_peer(&self, party: &IdentityKey) -> Option<FilePeer<'_>> {
        self.contact_book.accepted(party).filter(|known| known.device_of.is_none())?;
        self.endpoint_file_peer(party)
    }

    /// Like [`Self::file_peer`], but also for a valid device of the user or of a contact.
    pub fn endpoint_file_peer(&self, party: &IdentityKey) -> Option<FilePeer<'_>> {
        let known = self.person_of(party).and_then(|_| self.contact_book.accepted(party))?;
        Some(FilePeer {
            link: self.links.open_ids_for(party).pop(),
            card: known.card.as_ref(),
            own_card: self.contact_book.own_card(CardKind::Contact),
        })
    }

    pub(crate) fn send_file<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        to: IdentityKey,
        mut manifest: Manifest,
    ) -> Result<CommandResult, R::Error> {
        if let Some(id) = manifest.reply_to {
            let target = Target::load(step, id)?.filter(|target| target.contact == to);
            let Some(target) = target else { return Ok(Err(CommandError::NoSuchMessage)) };
            manifest.reply_to = Some(target.wire_id());
        }
        self.choose_preview(&to, &mut manifest, step.now.mono);
        let (len, limit) = (manifest.caption.len(), CAPTION_BYTES_MAX);
        let too_long = CommandError::TextTooLong { len, limit };
        Ok(self.send_content(step, to, Body::File(Arc::new(manifest)), too_long))
    }

    /// Sends a readable version as the preview of a picture whose pieces have no route.
    // req: ATT-23
    fn choose_preview(&mut self, to: &IdentityKey, manifest: &mut Manifest, now: MonoMillis) {
        let mut large = core::mem::take(&mut manifest.large_preview);
        // A forwarded picture may have only the large one.
        if manifest.kind == FileKind::CARRIED_PICTURE {
            (manifest.kind, large) = (FileKind::PICTURE, core::mem::take(&mut manifest.preview));
        }
        let has_route = !self.links.open_ids_for(to).is_empty() || self.has_working_relay(to);
        if manifest.kind == FileKind::PICTURE
            && !large.is_empty()
            && manifest.contents.inline().is_none()
            && !has_route
            && self
                .contact_book
                .get(to)
                .is_some_and(|known| known.has_feature(FEATURE_LARGE_PREVIEW))
            && self.large_previews.take(now)
        {
            (manifest.kind, manifest.preview) = (FileKind::CARRIED_PICTURE, large);
        }
    }

    /// Tells a recipient who may have this deleted message that its file will not come.
    // req: ATT-25
    pub(super) fn withdraw_file<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        message: &OutgoingMessage,
        state: ReportState,
    ) {
        let content = stored_fields(&message.signed).and_then(|fields| fields.body.content());
        if let Some(Content::File(manifest)) = content
            && manifest.contents.inline().is_none()
            && self
                .file_peer(&message.contact)
                .and_then(|peer| peer.card)
                .is_some_and(|card| card.has_feature(FEATURE_FILES))
        {
            // Nothing follows it, and it must outrank reports that were dated by any clock.
            let report = Report::new(manifest.contents.file_id(), u64::MAX, state);
            self.compose(step, &message.contact, Body::FileReport(report));
        }
    }

    pub(crate) fn report_file<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        to: &IdentityKey,
        report: Report,
    ) -> CommandResult {
        self.check_recipient(to)?;
        self.compose(step, to, Body::FileReport(report));
        Ok(Outcome::Done)
    }
}
