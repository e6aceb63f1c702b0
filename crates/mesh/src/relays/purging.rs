//! Purging delivered envelopes from relays.

use core::time::Duration;

use tortalk_model::limits::relay::PURGE_KEYS_MAX;
use tortalk_model::{MailboxKey, MessageId, MonoMillis, PurgeKey, RelayKey};

use super::Relays;
use crate::relay_io::RelayAction;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::Evidence;

/// Batching interval for purges. Each call costs the relay a search, and its per-address rate limit
/// is shared with other clients and our own streams.
const PURGE_EVERY: Duration = Duration::from_secs(2);

impl Relays {
    /// Purges the envelopes with these keys from their mailboxes, if the relay is connected.
    pub(crate) fn queue_purges(&mut self, relay: &RelayKey, keys: &[(MailboxKey, PurgeKey)]) {
        if let Some(relay) = self.up(relay) {
            relay.purges.extend_from_slice(keys);
            self.changed = true;
        }
    }

    /// Queues a purge of a confirmed message's envelope at each relay that holds it and is up. A
    /// lost purge only wastes relay storage until expiry.
    pub(crate) fn queue_relay_purges<R: Read>(
        &mut self,
        step: &Step<'_, R>,
        message_id: &MessageId,
    ) -> Result<(), R::Error> {
        if self.known.values().all(|relay| relay.up.is_none()) {
            return Ok(());
        }
        let Some(message) = step.outgoing(message_id)? else { return Ok(()) };
        let Some(envelope_id) = message.envelope_id else { return Ok(()) };
        // Read the state from before this step, which deletes the envelope.
        let Some(held) = step.store.envelope(&envelope_id)? else { return Ok(()) };
        let mailbox = held.envelope.header().mailbox;
        let Some(purge_key) = held.purge_key else { return Ok(()) };
        for evidence in &message.evidence {
            let Evidence::AtRelay { relay, .. } = evidence else { continue };
            let Some(relay) = self.up(relay) else { continue };
            relay.purges.push((mailbox, purge_key.clone()));
            self.changed = true;
        }
        Ok(())
    }

    // req: RLC-20
    pub(super) fn purge_at_relays<R: Read>(&mut self, step: &mut Step<'_, R>) {
        let now = step.now.mono;
        let mut wake = MonoMillis(u64::MAX);
        for (key, relay) in &mut self.known {
            if relay.up.is_none() {
                relay.purges.clear();
            }
            if relay.purges.is_empty() {
                continue;
            }
            // req: RLC-26
            if now < relay.purge_from {
                wake = wake.min(relay.purge_from);
                continue;
            }
            relay.purge_from = now + PURGE_EVERY;
            let purges = core::mem::take(&mut relay.purges);
            for keys in purges.chunks(PURGE_KEYS_MAX) {
                let (relay, keys) = (*key, keys.to_vec());
                step.ready.relays.push(RelayAction::Purge { relay, keys });
            }
        }
        self.wake(wake);
    }
}
