//! Which messages get a key of their own, and which lose it (spec/key-chains.md, section 3).

use tortalk_model::message_id::message_id;
use tortalk_model::{IdentityKey, MessageId, Nonce};
use tortalk_records::{KeyChainWrite, OutgoingMessage, Protection, Read};
use tortalk_seal::key_chain::SendingChain;
use tortalk_seal::{Body, BodyKind, BodyType, DeviceBody, stored_fields};

use super::resigning::EXAMINED_MAX;
use crate::Mesh;
use crate::delivery::RetryCause;
use crate::step::Step;

/// Maximum unconfirmed messages that one resend request unchains. Stale notices cover the rest.
const UNCHAINED_MAX: usize = 1024;

/// The condition under which a message takes a key from its chain.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Chaining {
    Never,
    /// A prekey is ready, and a stale notice would come back soon.
    OnFastRoute,
    /// A prekey is ready.
    IfReady,
    /// It waits for a prekey.
    Always,
}

impl Mesh {
    /// Returns the rule for a new message whose target, if it has one, is not known.
    pub(super) fn chaining_for(&self, to: &IdentityKey, body: &Body) -> Chaining {
        use BodyKind::{Delete, Edit, File, Reaction, Reply, Text, Timed};
        let has = |flag| matches!(body, Body::Device(body) if body.has(flag));
        match body.body_type().kind() {
            // req: DEV-25
            _ if has(DeviceBody::TIMED) => Chaining::Always,
            _ if has(DeviceBody::CONTENT) => Chaining::OnFastRoute,
            Timed => Chaining::Always,
            Reaction | Edit | Delete if self.messages.timers.was_ever_set(to) => Chaining::Always,
            Text | Reply | File | Reaction | Edit | Delete => Chaining::OnFastRoute,
            _ => Chaining::Never,
        }
    }

    /// Returns the rule for a stored message with this protection.
    pub(super) fn chaining_of<R: Read>(
        &self,
        step: &Step<'_, R>,
        message: &OutgoingMessage,
        protection: Protection,
    ) -> Result<Chaining, R::Error> {
        Ok(match protection {
            Protection::Chain if self.concerns_timed(step, message)? => Chaining::Always,
            Protection::Chain => Chaining::OnFastRoute,
            _ => Chaining::Never,
        })
    }

    /// Returns true if a link or relays carry envelopes in both directions. A relay counts until it
    /// has failed, because a contact's relay is only connected once there is something to deposit.
    // req: KCH-21
    pub(super) fn has_fast_route(&self, to: &IdentityKey) -> bool {
        !self.links.open_ids_for(to).is_empty()
            || (self.has_working_relay(to) && self.has_working_own_relay())
    }

    /// Returns true for a disappearing message, or an edit of or a chained reaction to one.
    // req: ACT-24
    pub(super) fn disappears<R: Read>(
        &self,
        step: &Step<'_, R>,
        message: &OutgoingMessage,
    ) -> Result<bool, R::Error> {
        let is_exempt = match message.body_type {
            BodyType::DELETE => true,
            BodyType::REACTION => step.protection(&message.message_id)?.0 != Protection::Chain,
            _ => false,
        };
        Ok(!is_exempt && self.concerns_timed(step, message)?)
    }

    /// Records that a message leaves with the seal alone, which then also holds for the text that
    /// an edit shows.
    // req: KCH-20
    pub(super) fn store_unchained<R: Read>(
        &self,
        step: &mut Step<'_, R>,
        (id, to): (MessageId, &IdentityKey),
        body: &Body,
        protection: Protection,
    ) {
        let targets = match body {
            Body::Edit { nonce, .. } => self.own_ids(to, nonce),
            _ => Vec::new(),
        };
        for id in [id].into_iter().chain(targets) {
            step.write(KeyChainWrite::Protect(id, protection, None).into());
        }
    }

    /// Gives up the keys of the unconfirmed messages without a timer to a contact who may have lost
    /// their store. Waiting for their stale notices would cost another round trip.
    // req: KCH-24
    pub(super) fn unchain_unconfirmed<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
    ) -> Result<(), R::Error> {
        for id in step.store.oldest_unfinished(contact, UNCHAINED_MAX)? {
            if step.protection(&id)?.1.is_some()
                && let Some(message) = step.outgoing(&id)?
                && !self.concerns_timed(step, &message)?
                && let Some(fields) = stored_fields(&message.signed)
            {
                self.store_unchained(step, (id, contact), &fields.body, Protection::Seal);
                self.messages.queue_messages(vec![id], RetryCause::Downgraded);
            }
        }
        Ok(())
    }

    /// Reseals an unconfirmed accept to a contact who may have lost its key. Without our card, they
    /// cannot ask for it.
    pub(super) fn reseal_accept<R: Read>(
        &mut self,
        step: &Step<'_, R>,
        contact: &IdentityKey,
    ) -> Result<(), R::Error> {
        for id in step.store.oldest_unfinished(contact, UNCHAINED_MAX)? {
            if step.outgoing(&id)?.is_some_and(|it| it.body_type == BodyType::CONTACT_ACCEPT) {
                self.messages.queue_messages(vec![id], RetryCause::NewStore);
            }
        }
        Ok(())
    }

    /// Erases our chain to a contact who may be unable to open it, because one side runs from an
    /// older copy. With a timer, waiting for a prekey would cost as much as a stale notice.
    // req: KCH-25
    pub(crate) fn abandon_chain<R: Read>(&mut self, step: &mut Step<'_, R>, to: &IdentityKey) {
        let has_timer = self.has_timer(to);
        let known = self.contact_book.get_mut(to);
        if let Some(known) = known.filter(|it| !has_timer && it.key_chains.sending.is_ready()) {
            known.key_chains.sending = SendingChain::default();
            known.store_key_chains(step);
        }
    }

    /// Returns true for a disappearing message or an action on one. If the target is gone, any
    /// timer that the conversation has had counts.
    fn concerns_timed<R: Read>(
        &self,
        step: &Step<'_, R>,
        message: &OutgoingMessage,
    ) -> Result<bool, R::Error> {
        let targets = match stored_fields(&message.signed).map(|fields| fields.body) {
            Some(Body::Edit { nonce, .. } | Body::Delete { nonce, .. }) => {
                self.own_ids(&message.contact, &nonce)
            }
            Some(Body::Reaction { target, .. }) => match step.incoming(&target)? {
                Some(theirs) => return Ok(theirs.body.lifetime().is_some()),
                None => vec![Self::local_id(step, &message.contact, target)?],
            },
            Some(Body::Device(body)) => return Ok(body.has(DeviceBody::TIMED)),
            _ => return Ok(message.body_type == BodyType::TIMED),
        };
        for id in targets {
            // The marker of a deleted message does not tell whether it had a timer.
            if let Some(target) = step.outgoing(&id)?.filter(|it| !it.signed.is_empty()) {
                return Ok(target.body_type == BodyType::TIMED);
            }
        }
        Ok(self.messages.timers.was_ever_set(&message.contact))
    }

    /// Returns the id under which our message is stored, which differs from the one on the wire if
    /// it was signed again.
    fn local_id<R: Read>(
        step: &Step<'_, R>,
        to: &IdentityKey,
        on_wire: MessageId,
    ) -> Result<MessageId, R::Error> {
        if step.outgoing(&on_wire)?.is_none() {
            for id in step.store.latest_written(to, EXAMINED_MAX)? {
                let fields = step.outgoing(&id)?.and_then(|it| stored_fields(&it.signed));
                if fields.is_some_and(|it| message_id(&it.sender, to, &it.nonce) == on_wire) {
                    return Ok(id);
                }
            }
        }
        Ok(on_wire)
    }

    /// Returns the ids under which our message with this nonce can be stored, by the identities
    /// with which it was written. A card lacks those from before a lost device, so the tombstones
    /// are tried instead.
    fn own_ids(&self, to: &IdentityKey, nonce: &Nonce) -> Vec<MessageId> {
        let contacts = self.contact_book.all().map(|known| &known.contact);
        let ended = contacts.filter(|contact| contact.recovery.ended.is_some());
        let theirs = Vec::from_iter(ended.map(|contact| contact.identity).chain([*to]));
        let ours = self.keyring.recovery.earlier.iter().map(|one| one.identity).chain([self.me()]);
        ours.flat_map(|from| theirs.iter().map(move |to| message_id(&from, to, nonce))).collect()
    }
}
