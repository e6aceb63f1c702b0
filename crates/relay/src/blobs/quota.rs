//! The limits of the blob service, and the accounting against them.

use std::collections::BTreeMap;
use std::time::Duration;

use tortalk_model::MailboxKey;
use tortalk_rpc::blobs::PIECES_MAX;

use crate::rules::config::Quotas;
use crate::rules::origin::{Origin, onion_share};

/// The content of a piece, in which the rules for envelope quotas are applied to blobs.
const CONTENT_BYTES: u64 = 64 * 1024;

/// The limits of the blob service (BLB-04, BLB-07, BLB-13, BLB-18). Sixteen pieces hold one MiB.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct BlobQuotas {
    /// Maximum pieces in one blob. With 0 the service is off, and stored blobs only expire.
    pub blob_pieces: u32,
    /// Maximum pieces per mailbox, once its quota has reached its full size.
    pub mailbox_pieces: u64,
    /// Maximum pieces in all blobs.
    pub total_pieces: u64,
    /// Maximum time for which a blob is stored.
    pub lifetime: Duration,
    /// The number of times that a blob's size may be downloaded.
    pub download_factor: u32,
}

impl Default for BlobQuotas {
    fn default() -> Self {
        Self {
            blob_pieces: 8_192,
            mailbox_pieces: 16_384,
            total_pieces: 262_144,
            lifetime: Duration::from_secs(14 * 24 * 3_600),
            download_factor: 256,
        }
    }
}

impl BlobQuotas {
    /// Returns the size of the largest blob that fits every limit, in pieces.
    pub(crate) fn largest_blob(&self) -> u32 {
        let quota = u32::try_from(self.mailbox_pieces.min(self.total_pieces));
        self.blob_pieces.min(PIECES_MAX).min(quota.unwrap_or(u32::MAX))
    }

    /// Converts to envelope quotas, whose rules for growth and fair shares apply here too.
    const fn in_bytes(&self) -> Quotas {
        Quotas {
            mailbox_bytes: self.mailbox_pieces.saturating_mul(CONTENT_BYTES),
            total_bytes: self.total_pieces.saturating_mul(CONTENT_BYTES),
            mailboxes: 0,
        }
    }
}

/// The quotas to which a blob is charged.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Account {
    pub(crate) mailbox: MailboxKey,
    /// The origin of the mailbox owner's last proof. Origins are never written to disk.
    pub(crate) origin: Option<Origin>,
}

/// The held pieces of all blobs, by account.
#[derive(Debug, Default)]
pub(super) struct Usage(BTreeMap<Pool, u64>);

/// A group of blobs that share a limit.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Pool {
    All,
    Mailbox(MailboxKey),
    Origin(Origin),
    Onion,
    UnknownOrigin,
}

impl Account {
    fn pools(&self) -> impl Iterator<Item = Pool> {
        let origin = self.origin.map_or(Pool::UnknownOrigin, Pool::Origin);
        let onion = matches!(self.origin, Some(Origin::Circuit(_))).then_some(Pool::Onion);
        [Pool::All, Pool::Mailbox(self.mailbox), origin].into_iter().chain(onion)
    }
}

impl Usage {
    /// True if `count` more pieces fit the quotas of a mailbox first registered `days` ago.
    // req: BLB-07
    pub(super) fn has_room(
        &self,
        account: &Account,
        days: u64,
        count: u32,
        quotas: &BlobQuotas,
    ) -> bool {
        let quotas = quotas.in_bytes();
        account.pools().all(|pool| {
            let limit = match pool {
                Pool::All | Pool::Origin(Origin::Shared) => quotas.total_bytes,
                Pool::Mailbox(_) => quotas.after_days(days).mailbox_bytes,
                Pool::Origin(_) => quotas.source_bytes(),
                // One mailbox can always use its quota, even on the smallest relay.
                Pool::Onion | Pool::UnknownOrigin => {
                    onion_share(quotas.total_bytes).max(quotas.mailbox_bytes)
                }
            };
            self.used(pool) + u64::from(count) <= limit / CONTENT_BYTES
        })
    }

    pub(super) fn charge(&mut self, account: &Account, count: u32) {
        for pool in account.pools().filter(|_| count > 0) {
            *self.0.entry(pool).or_default() += u64::from(count);
        }
    }

    pub(super) fn refund(&mut self, account: &Account, count: u32) {
        for pool in account.pools() {
            match self.used(pool).saturating_sub(count.into()) {
                0 => self.0.remove(&pool),
                left => self.0.insert(pool, left),
            };
        }
    }

    pub(super) fn total(&self) -> u64 {
        self.used(Pool::All)
    }

    fn used(&self, pool: Pool) -> u64 {
        self.0.get(&pool).copied().unwrap_or(0)
    }
}

#[cfg(test)]
mod tests {
    use std::net::IpAddr;

    use super::*;

    const QUOTAS: BlobQuotas = BlobQuotas {
        blob_pieces: 100,
        mailbox_pieces: 100,
        total_pieces: 1_600,
        lifetime: Duration::ZERO,
        download_factor: 1,
    };

    /// Fills one mailbox after another from the given origins, and returns the pieces accepted.
    fn fill(origin: impl Fn(u8) -> Option<Origin>) -> u64 {
        let mut usage = Usage::default();
        let account = |i| Account { mailbox: MailboxKey::from_bytes([i; 32]), origin: origin(i) };
        let mut charged = Vec::new();
        for account in (0..40).map(account) {
            if usage.has_room(&account, 100, 100, &QUOTAS) {
                usage.charge(&account, 100);
                charged.push(account);
            }
        }
        let total = usage.total();
        charged.iter().for_each(|account| usage.refund(account, 100));
        assert!(usage.0.is_empty());
        total
    }

    // req: BLB-07
    #[test]
    fn origins_share_the_total_as_for_envelopes() {
        let address = |i| Some(Origin::Address(IpAddr::from([192, 0, 2, i]).into()));
        let circuit =
            |i| Origin::from_line(format!("PROXY TCP6 ::{i} ::1 1 1\r\n").as_bytes()).ok();
        assert_eq!(fill(|_| address(1)), 200);
        assert_eq!(fill(address), 1_600);
        assert_eq!(fill(|_| circuit(1)), 200);
        assert_eq!(fill(circuit), 1_200);
        assert_eq!(fill(|_| None), 1_200);
        assert_eq!(fill(|_| Some(Origin::Shared)), 1_600);
    }

    // req: BLB-07
    #[test]
    fn a_mailbox_quota_grows_for_eight_days() {
        let account = Account { mailbox: MailboxKey::from_bytes([1; 32]), origin: None };
        let fits =
            |days, count| Usage::default().has_room(&account, days, count, &BlobQuotas::default());
        for (days, most) in [(0, 2_048), (3, 8_192), (7, 16_384), (99, 16_384)] {
            assert!(fits(days, most) && !fits(days, most + 1), "day {days}");
        }
    }
}
