//! Registers a mailbox under the operator's limits and admission rules.

use tortalk_model::MailboxKey;

use super::{Batch, CARD_BYTES, Registered};
use crate::rules::limit::Limit;
use crate::rules::origin::Origin;
use crate::rules::quota::DepositKey;
use crate::store::StoreError;

/// A verified proof of ownership.
pub(crate) struct Proof {
    pub(crate) mailbox: MailboxKey,
    pub(crate) deposit_key: Option<DepositKey>,
    pub(crate) origin: Origin,
    /// Applies if the mailbox is new: the limit that refuses it, or the invite code that it uses.
    pub(crate) permit: Result<Option<[u8; 32]>, Limit>,
}

/// The outcome of a proof.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Admitted {
    pub(crate) registered: Registered,
    /// The reason for [`Registered::NoPlace`].
    pub(crate) limit: Option<Limit>,
    /// The proof's number ([`Group::claim`](crate::store::Group::claim)).
    pub(crate) claim: u64,
}

impl Batch<'_> {
    /// Renews or registers a mailbox. An existing one is served regardless of the limits.
    pub(crate) fn admit(&mut self, proof: &Proof) -> Result<Admitted, StoreError> {
        let Proof { mailbox, deposit_key, origin, .. } = proof;
        let is_new = self.find(mailbox)?.is_none();
        if is_new && let Some(limit) = self.limit_on_new_mailbox(proof)? {
            self.limits.push(limit);
            return Ok(Admitted { registered: Registered::NoPlace, limit: Some(limit), claim: 0 });
        }
        let registered = self.register(mailbox, deposit_key.clone())?;
        self.record_origin(mailbox, *origin)?;
        let claim = self.find(mailbox)?.map_or(Ok(0), |id| self.group.claim(id))?;
        Ok(Admitted { registered, limit: None, claim })
    }

    /// Returns the limit that refuses a new mailbox. Its invite code is used only if there is none.
    fn limit_on_new_mailbox(&mut self, proof: &Proof) -> Result<Option<Limit>, StoreError> {
        Ok(Some(match proof.permit {
            Err(limit) => limit,
            Ok(_) if self.totals.mailboxes >= self.quotas.mailboxes => Limit::Mailboxes,
            Ok(_) if !self.room.has(CARD_BYTES) => Limit::Disk,
            Ok(_) if !self.has_slot_for(proof.origin) => Limit::MailboxesPerSource,
            // req: RLY-89
            Ok(Some(code)) if !self.group.use_invite(&code)? => Limit::InviteInvalid,
            Ok(_) => return Ok(None),
        }))
    }
}
