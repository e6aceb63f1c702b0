//! The rules for outgoing files that every transfer service shares.

use core::ops::Range;
use tortalk_model::{MonoMillis, RelayKey};

use data_encoding::BASE64;
use tortalk_api::protocol::{self, ErrorKind, FileMedia, RequestError};
use tortalk_files::location::Findings;
use tortalk_files::{Contents, FileKey, FileKind, Manifest, ReportState, name};
use tortalk_model::UnixMillis;
use tortalk_model::limits::files::{CAPTION_BYTES_MAX, INLINE_BYTES_MAX};
use tortalk_records::StorageName;

use super::FileJob;
use super::Recipient;
use super::budget::DailyBudget;

/// A larger preview would not fit beside inline content, which needs none.
const INLINE_PREVIEW_BYTES_MAX: usize = 1024;

/// The lifetime that is requested for a blob. A relay may grant less.
const BLOB_LIFETIME: core::time::Duration = core::time::Duration::from_secs(14 * 24 * 3600);

/// Returns the expiry to request for a blob. An exact time would show the relay our clock's error.
// req: BLB-29
pub const fn blob_expiry(now: UnixMillis) -> UnixMillis {
    now.saturating_add(BLOB_LIFETIME).ceil_to_hour()
}

/// Returns the findings to apply to a file that is to be sent without its location.
///
/// # Errors
/// If the file could not be read, or some of its location data would remain.
pub fn location_edits(found: Option<Findings>) -> Result<Findings, RequestError> {
    let found = found.ok_or_else(|| {
        RequestError::new(ErrorKind::FileFailed, "the file was not sent: it cannot be read")
    })?;
    if !found.is_removable() {
        let message = "the file was not sent: it may contain location data that cannot be removed";
        return Err(RequestError::new(ErrorKind::LocationRemains, message));
    }
    Ok(found)
}

/// Builds and validates a manifest whose contents are still empty.
///
/// # Errors
/// If the caption is too long or `media` is invalid.
pub fn draft_manifest(
    name: &str,
    caption: String,
    media: FileMedia,
) -> Result<Manifest, RequestError> {
    if caption.len() > CAPTION_BYTES_MAX {
        let (len, limit) = (caption.len(), CAPTION_BYTES_MAX);
        let message = format!("the caption has {len} bytes, and the limit is {limit}: shorten it");
        return Err(RequestError::new(ErrorKind::TextTooLong, message));
    }
    let bad_request = |message: String| RequestError::new(ErrorKind::BadRequest, message);
    let empty = Contents::with_inline(FileKey::from_bytes([0; 32]), Vec::new());
    let mut manifest =
        Manifest::new(name::sanitize(name), empty.expect("nothing is within the limit"));
    if !media.album.is_empty() {
        manifest.name = name::in_album(&media.album, &manifest.name).ok_or_else(|| {
            bad_request("`album` is not 16 lower-case hexadecimal digits".to_owned())
        })?;
    }
    manifest.kind = match media.kind {
        protocol::FileKind::Picture => FileKind::PICTURE,
        protocol::FileKind::Animation => FileKind::ANIMATION,
        protocol::FileKind::Voice => FileKind::VOICE,
        _ => FileKind::FILE,
    };
    (manifest.width, manifest.height) = (media.width, media.height);
    (manifest.duration_ms, manifest.media_type) = (media.duration_ms, media.media_type);
    let preview = BASE64.decode(media.preview.as_bytes());
    manifest.preview = preview.map_err(|_| bad_request("`preview` is not base64".to_owned()))?;
    let large = BASE64.decode(media.large_preview.as_bytes()).ok();
    manifest.large_preview = large
        .filter(|bytes| bytes.len() <= INLINE_BYTES_MAX)
        .ok_or_else(|| bad_request("`large_preview` is not base64 of at most 56 KiB".to_owned()))?;
    manifest.caption = caption;
    manifest.to_bytes().map_err(|error| bad_request(format!("`media` is invalid: {error}")))?;
    Ok(manifest)
}

/// Drafts the manifest of a file that is forwarded.
pub fn forwarded_manifest(original: &Manifest) -> Manifest {
    let mut draft = original.clone();
    // The id of its album would link the copy to the original.
    draft.name = name::sanitize(&draft.name);
    draft
}

/// Puts the contents into a drafted manifest.
pub fn complete_manifest(manifest: &mut Manifest, contents: Contents) {
    if let Some(inline) = contents.inline() {
        // A picture is its own preview, but a video needs its poster if there is room.
        let unused =
            if manifest.kind == FileKind::FILE { INLINE_BYTES_MAX - inline.len() } else { 0 };
        if manifest.preview.len() > INLINE_PREVIEW_BYTES_MAX + unused {
            manifest.preview.clear();
        }
    }
    manifest.contents = contents;
}

impl Recipient {
    /// Applies [`FileMedia::timer_s`].
    ///
    /// # Errors
    /// If the file was meant to disappear, and the chat has another timer now.
    pub fn expecting_timer(mut self, timer_s: Option<u32>) -> Result<Self, RequestError> {
        let current = self.lifetime;
        self.lifetime = timer_s.filter(|seconds| *seconds > 0).or(current);
        self.is_timer_stated = timer_s.is_some();
        self.check_timer(current).map(|()| self)
    }

    pub(super) fn check_timer(&self, current: Option<u32>) -> Result<(), RequestError> {
        if self.lifetime.is_none() || self.lifetime == current {
            return Ok(());
        }
        // A client that states no timer may predate the newer kind.
        let kind =
            if self.is_timer_stated { ErrorKind::TimerChanged } else { ErrorKind::FileFailed };
        let message = "the timer for disappearing messages has changed, so the file was not sent: \
                       check the timer, and send it again";
        Err(RequestError::new(kind, message))
    }

    /// Returns true, and charges the day's allowance, if a file travels inside its message.
    pub fn takes_inline(&self, size: u64, budget: &mut DailyBudget, now: MonoMillis) -> bool {
        // Members accept less per day than a contact does (GRP-19).
        let weight = if self.is_group { 4 } else { 1 };
        size <= self.inline_bytes && budget.take(self.party, size * weight, now)
    }
}

impl FileJob {
    /// Returns the name of the job in updates and inputs. It differs from the name of its file if
    /// it is one of several that send the file to linked devices.
    pub fn key(&self) -> StorageName {
        self.devices.key.unwrap_or(self.record.name)
    }

    /// Returns the token that writes the file's blob at a relay.
    pub fn write_token(&self, relay: &RelayKey) -> [u8; 32] {
        *self.contents.key().write_token(relay, &self.blob_salt())
    }

    /// Returns the token that deletes the file's blob at a relay.
    // req: GRP-23
    pub fn drop_token(&self, relay: &RelayKey) -> [u8; 32] {
        if let Some(withdrawn) = &self.withdrawn {
            return *withdrawn.0.drop_token;
        }
        let key = self.contents.key();
        // req: DEV-42
        *if self.record.is_in_group || self.record.is_shared {
            key.author_drop_token(relay, &self.blob_salt())
        } else {
            key.drop_token(relay)
        }
    }

    /// Returns the revision of the recipient's WANT, or 0 if its last report is none.
    pub fn want_revision(&self) -> u64 {
        let last = self.record.theirs.as_ref();
        last.filter(|last| matches!(last.state, ReportState::Want(_)))
            .map_or(0, |want| want.revision)
    }

    /// Returns true if an upload has answered the recipient's last report.
    pub fn is_uploaded(&self) -> bool {
        self.record.upload.is_some_and(|(answered, _)| answered >= self.want_revision())
    }

    /// Returns the pieces that the recipient lacks, as far as the sender knows.
    // req: ATT-20
    pub fn wanted_pieces(&self) -> Vec<Range<u32>> {
        let rest = self.record.held..self.record.layout.pieces();
        match self.record.their_state() {
            Some(ReportState::Want(ranges)) => ranges
                .iter()
                .map(|range| range.start.max(rest.start)..range.end.min(rest.end))
                .collect(),
            _ => vec![rest],
        }
    }

    /// The jobs for devices share one blob per relay, which outlasts any other of the file.
    fn blob_salt(&self) -> [u8; 32] {
        self.record.salt.map(|byte| if self.record.is_shared { !byte } else { byte })
    }
}
