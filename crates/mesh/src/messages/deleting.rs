//! Deleting messages and conversations (spec/actions.md, section 4).

use tortalk_files::ReportState;
use tortalk_model::limits::CANCELLED_COUNTERS_MAX;
use tortalk_model::{ChainId, IdentityKey, MessageId};
use tortalk_records::Placement;
use tortalk_seal::{Body, BodyKind, BodyType, stored_fields};

use super::MessageAction;
use super::actions::Target;
use crate::delivery::DeliveryState;
use crate::mesh::{CommandResult, Mesh};
use crate::ready::{CommandError, Outcome};
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{OutgoingMessage, Write};

impl Mesh {
    /// Deletes a message on this device.
    pub(crate) fn delete_for_me<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: MessageId,
    ) -> Result<CommandResult, R::Error> {
        let Some(target) = Target::load(step, id)? else {
            return Ok(Err(CommandError::NoSuchMessage));
        };
        if let Err(error) = target.check(self, MessageAction::Delete) {
            return Ok(Err(error));
        }
        if let Some(message) = target.ours.filter(is_under_way) {
            self.take_back(step, &message)?;
            self.withdraw_file(step, &message, ReportState::Cancelled);
            self.announce_cancellation(step, message);
        }
        self.erase(step, id)?;
        Ok(Ok(Outcome::Done))
    }

    /// Deletes a message that is not under way, and stops our reactions and edits to it.
    // req: ACT-12
    pub(super) fn erase<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: MessageId,
    ) -> Result<(), R::Error> {
        self.withdraw_actions(step, &id, |body_type| !outlives_deletion(body_type))?;
        step.write(Write::DeleteMessage(id));
        Ok(())
    }

    /// Stops our reactions and edits to a cancelled message. They stay stored, so that the user
    /// sees that they were not delivered.
    // req: ACT-12
    pub(super) fn cancel_actions<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        target: &MessageId,
    ) -> Result<(), R::Error> {
        for id in step.store.own_actions_on(target)? {
            if let Some(action) = step.outgoing(&id)?
                && !outlives_deletion(action.body_type)
            {
                self.take_back(step, &action)?;
            }
        }
        Ok(())
    }

    pub(crate) fn delete_for_everyone<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: MessageId,
    ) -> Result<CommandResult, R::Error> {
        let Some(target) = Target::load(step, id)? else {
            return Ok(Err(CommandError::NoSuchMessage));
        };
        let allowed = target.check(self, MessageAction::DeleteForEveryone);
        let (message, nonce) = match allowed.and_then(|()| target.changeable(step.now.wall)) {
            Ok(found) => found,
            Err(error) => return Ok(Err(error)),
        };
        // req: ACT-12
        self.take_back(step, message)?;
        self.withdraw_actions(step, &id, |_| true)?;
        let (chain_id, counter) =
            self.current_position(message).unwrap_or((ChainId::from_bytes([0; 8]), 0));
        self.send_action(step, &target, Body::Delete { nonce, chain_id, counter });
        Ok(Ok(Outcome::Done))
    }

    /// Deletes a conversation's messages on this device, and changes its placement if one is given.
    pub(crate) fn clear_conversation<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: IdentityKey,
        placement: Option<Placement>,
    ) -> Result<CommandResult, R::Error> {
        let mut counters = Vec::new();
        for id in step.store.unfinished(Some(&contact))? {
            // req: ACT-12
            if let Some(message) = step.outgoing(&id)?
                && !outlives_deletion(message.body_type)
            {
                self.take_back(step, &message)?;
                self.withdraw_file(step, &message, ReportState::Cancelled);
                counters.extend(self.current_position(&message).map(|(_, counter)| counter));
            }
        }
        for counters in counters.chunks(CANCELLED_COUNTERS_MAX) {
            self.send_cancellation(step, &contact, counters.to_vec());
        }
        step.write(Write::ClearConversation(contact));
        if let Some(placement) = placement {
            step.write(Write::SetPlacement { contact, placement });
        }
        Ok(Ok(Outcome::Done))
    }

    /// Cancels a message if it is under way, and has relays and carriers purge its envelope.
    pub(super) fn take_back<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        message: &OutgoingMessage,
    ) -> Result<(), R::Error> {
        if is_under_way(message) {
            self.relays.queue_relay_purges(step, &message.message_id)?;
            self.cancel_delivery(step, message)?;
        }
        Ok(())
    }

    /// Returns a message's chain and counter if it is in our current chain. Naming an earlier chain
    /// could make the recipient take that for a new one.
    fn current_position(&self, message: &OutgoingMessage) -> Option<(ChainId, u64)> {
        let chain_id = stored_fields(&message.signed)?.chain_id;
        let current = self.contact_book.get(&message.contact)?.contact.chain_id;
        (chain_id == current && message.counter != 0).then_some((chain_id, message.counter))
    }
}

fn is_under_way(message: &OutgoingMessage) -> bool {
    !DeliveryState::of(message).is_final()
}

/// Returns true if a message of this type is delivered whatever the user deletes, because the
/// contact's node would otherwise disagree with ours.
const fn outlives_deletion(body_type: BodyType) -> bool {
    use BodyKind as Kind;
    match body_type.kind() {
        Kind::Text
        | Kind::Reply
        | Kind::File
        | Kind::Timed
        | Kind::Call
        | Kind::Reaction
        | Kind::Edit
        | Kind::Signal
        | Kind::Group
        | Kind::Unknown => false,
        Kind::Delete
        | Kind::TimerChange
        | Kind::TimerState
        | Kind::FileReport
        | Kind::Avatar
        | Kind::Device
        | Kind::Receipt
        | Kind::ContactRequest
        | Kind::ContactAccept
        | Kind::Card
        | Kind::ResendRequest
        | Kind::Cancellation => true,
    }
}
