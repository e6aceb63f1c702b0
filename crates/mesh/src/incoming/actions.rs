//! Received actions and timers (spec/actions.md).

use tortalk_model::MessageId;
use tortalk_model::limits::{WAITING_ACTION_BYTES_MAX, WAITING_ACTIONS_MAX};
use tortalk_model::message_id::message_id;
use tortalk_seal::{Body, SignedMessage};

use crate::mesh::Mesh;
use crate::ready::Event;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{IncomingMessage, Write};

impl Mesh {
    /// Returns false for an action that would have to wait for its target when too many do.
    pub(super) fn admit_action<R: Read>(
        &self,
        step: &mut Step<'_, R>,
        message: &SignedMessage,
    ) -> Result<bool, R::Error> {
        if !message.fields().body.body_type().properties().modifies {
            return Ok(true);
        }
        for target in self.targets_of(message) {
            if step.store.is_known(&target)? || step.incoming(&target)?.is_some() {
                return Ok(true);
            }
        }
        let (sender, size) =
            (message.fields().sender, message.fields().body.to_bytes().map_or(0, |b| b.len()));
        let added = step.waiting.get(&sender).copied().unwrap_or_default().plus(1, size as u64);
        let total = step.store.waiting_actions(&sender)?.plus(added.count, added.bytes);
        // req: ACT-07
        if total.count > WAITING_ACTIONS_MAX || total.bytes > WAITING_ACTION_BYTES_MAX {
            return Ok(false);
        }
        step.waiting.insert(sender, added);
        Ok(true)
    }

    /// Stores a new message, and applies it if it is an action or a timer.
    pub(super) fn store_message<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        message: &SignedMessage,
    ) {
        let (stored, properties) =
            (incoming(step, message), message.fields().body.body_type().properties());
        if !properties.modifies {
            step.write(Write::PutIncoming(Box::new(stored.clone())));
        }
        self.apply_body(step, message);
        if !properties.shown {
            return;
        }
        let earlier_ids = self.earlier_ids(&message.fields().sender, &message.fields().nonce);
        let message_id = stored.message_id;
        // If it was signed again, its sender may name it by any of them.
        // req: ACT-23
        for &alias in &earlier_ids {
            step.write(Write::PutAlias { message_id, alias });
        }
        if !earlier_ids.is_empty() {
            step.write(Write::AdoptActions { message_id, earlier_ids });
        }
        step.ready.events.push(Event::Received(Box::new(stored)));
    }

    /// Applies an action or a timer. Doing so again has no effect, except for a message that an
    /// earlier version stored without understanding it.
    // req: VER-03
    pub(super) fn apply_body<R: Read>(&mut self, step: &mut Step<'_, R>, message: &SignedMessage) {
        if let Body::TimerChange(timer) | Body::TimerState(timer) = &message.fields().body {
            let sender = message.fields().sender;
            let is_new = self.messages.timers.merge(step, sender, timer.capped(step.now.wall));
            // They may have written it before a restore, and lost it.
            // req: ACT-19
            if is_new
                && self.contact_book.get(&sender).is_some_and(|k| k.catch_up_sent_at.is_some())
            {
                self.send_timer_state(step, &sender);
            }
        } else if message.fields().body.body_type().properties().modifies {
            let action = Box::new(incoming(step, message));
            step.write(Write::PutAction { action, targets: self.targets_of(message) });
        }
    }

    /// Returns the ids that an action's target can have, with the current identities first.
    fn targets_of(&self, message: &SignedMessage) -> Vec<MessageId> {
        match &message.fields().body {
            Body::Reaction { target, .. } => vec![*target],
            // req: ACT-05
            Body::Edit { nonce, .. } | Body::Delete { nonce, .. } => {
                let current = message_id(&message.fields().sender, &self.person(), nonce);
                [current]
                    .into_iter()
                    .chain(self.earlier_ids(&message.fields().sender, nonce))
                    .collect()
            }
            _ => Vec::new(),
        }
    }
}

fn incoming<R: Read>(step: &Step<'_, R>, message: &SignedMessage) -> IncomingMessage {
    IncomingMessage {
        message_id: message.message_id(),
        contact: message.fields().sender,
        signed_hash: message.signed_hash(),
        sent_at: message.fields().sent_at,
        received_at: step.now.wall,
        chain_id: message.fields().chain_id,
        counter: message.fields().counter,
        body: message.fields().body.clone(),
        receipt_at: None,
        // A notice does not ask for the user's attention.
        read: matches!(&message.fields().body, Body::TimerChange(_)),
    }
}
