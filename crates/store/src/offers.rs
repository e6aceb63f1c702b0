//! Files that outlive their messages (ATT-24).
//!
//! When a delivered message leaves this device before its file has arrived, the file passes to an
//! *offer*: a hidden message whose manifest has no name, caption or preview. An offer is never
//! sent. It has a timer, so it expires and stays out of backups like a disappearing message.

use core::time::Duration;
use std::sync::Arc;

use tortalk_files::{Manifest, Role};
use tortalk_keys::IdentitySecret;
use tortalk_model::{ChainId, DeviceId, Nonce, entropy};
use tortalk_records::{Evidence, FileStatus, OutgoingMessage};
use tortalk_seal::{Body, BodyType, Draft, SignedMessage};

use crate::evidence::Proofs;
use crate::messages::MessageRow;
use crate::{Direction, Store, StoreError, timers};

/// How long after the delivery of its message a file is offered. A relay keeps it as long.
const OFFERED_FOR: Duration = Duration::from_secs(14 * 24 * 3600);

impl Store {
    /// Moves the file of a visible message that is being deleted to an offer, if it is under way.
    // req: ATT-24
    pub(crate) fn keep_offering(&mut self, row: &MessageRow) -> Result<(), StoreError> {
        let Some(mut file) = self.db.stored_file(row)? else { return Ok(()) };
        let is_sent_here = row.direction == Direction::Outgoing && file.record.role == Role::Sender;
        if !is_sent_here || file.is_cancelled || !file.record.is_pending() {
            return Ok(());
        }
        let original = self.db.outgoing_of(row, Proofs::Omitted)?;
        let receipt = original.evidence.iter().find_map(|evidence| match evidence {
            Evidence::Receipt { at, .. } => Some((*at, evidence.clone())),
            _ => None,
        });
        let Some((mut at, receipt)) = receipt else { return Ok(()) };
        if file.record.status != FileStatus::Active {
            // The user could not resume it, so it expires at once, which tells the recipient.
            (at, file.record.status) = (at.saturating_sub(OFFERED_FOR), FileStatus::Paused);
        }
        let draft = Draft {
            audience: file.party,
            device_id: DeviceId::from_bytes([0; 8]),
            nonce: Nonce::from_bytes(entropy::array(&mut *self.entropy)),
            sent_at: at,
            chain_id: ChainId::from_bytes([0; 8]),
            counter: 0,
            body: Body::File(Arc::new(Manifest::new(
                String::new(),
                file.manifest.contents.clone(),
            ))),
        };
        // An outgoing row holds signed bytes, but no one verifies these.
        let signer = IdentitySecret::from_seed(entropy::array(&mut *self.entropy));
        let signed = SignedMessage::sign(&signer, draft).expect("it is shorter than the original");
        let offer = OutgoingMessage {
            message_id: signed.message_id(),
            signed: signed.bytes().to_vec(),
            signature: *signed.signature().as_bytes(),
            body_type: BodyType::FILE,
            counter: 0,
            text: String::new(),
            envelope_id: None,
            next_try: None,
            evidence: vec![receipt],
            ..original
        };
        // The new row takes over the pieces, as any message with the same manifest does.
        let offer = self.put_hidden(row.conversation, &offer)?;
        self.db.execute(timers::INSERT, (offer, OFFERED_FOR.as_secs() as i64, None::<i64>))?;
        self.start_timer_of(offer, at)?;
        self.update_attachment(offer, &file.record)
    }

    /// Deletes the message in this row if it is an offer. Its transfer has ended.
    pub(crate) fn end_offer(&mut self, row: i64) -> Result<(), StoreError> {
        match self.db.message_with_file(row)? {
            Some(offer) if !offer.is_shown() => self.delete_message_row(&offer),
            _ => Ok(()),
        }
    }
}
