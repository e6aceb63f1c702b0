//! Handlers for relay connection events and responses.

use tortalk_keys::card::{Card, CardKind};
use tortalk_model::{MailboxKey, RelayKey};

use crate::mesh::Mesh;
use crate::people::CardSource;
use crate::read::Read;
use crate::relay::{CardPutResult, RelayInput};
use crate::relays::{Refusal, Registration};
use crate::step::Step;

impl Mesh {
    /// Handles a relay response or connection state change.
    pub(crate) fn relay_input<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        input: RelayInput,
    ) -> Result<(), R::Error> {
        self.relays.look_again();
        match input {
            RelayInput::Up { relay, now, epoch, through_tor } => {
                self.relay_up(step, relay, (epoch, now), through_tor)?;
            }
            RelayInput::Anew { relay, now, epoch } => {
                if self.relay_begins_anew(step, relay, epoch, now)? {
                    self.relations.send_card_to_all(step);
                }
            }
            RelayInput::Down { relay, why } => self.relays.relay_down(step, relay, why),
            RelayInput::Challenged { relay, mailbox, challenge, authority } => {
                self.prove_to_relay(step, relay, mailbox, &challenge, &authority);
            }
            RelayInput::PullOpened { relay, mailbox, registered_until: _ } => {
                self.pull_opened(step, relay, mailbox);
            }
            RelayInput::Pulled { relay, mailbox, seq, envelope } => {
                if let Some(envelope) = self.relays.fetched(relay, mailbox, seq, envelope) {
                    let fate = self.take_in_fetched(step, relay, &envelope)?;
                    self.keep_unopened(step, relay, &envelope, fate);
                }
            }
            RelayInput::PullEnded { relay, mailbox, why } => {
                if let Some(lived) = self.relays.fetching_ended(step, relay, mailbox, why) {
                    self.relations.taken_over(step, lived);
                }
            }
            RelayInput::Stored { relay, receipt } => {
                self.stored_at_relay(step, relay, &receipt)?;
            }
            RelayInput::Refused { relay, envelope_id, reason, retry_after_s, now } => {
                let refusal = Refusal { reason, retry_after_s, now };
                self.refused_by_relay(step, relay, envelope_id, refusal)?;
            }
            RelayInput::Unanswered { relay, envelope_id } => {
                self.relays.unanswered_by_relay(step, relay, &envelope_id);
            }
            RelayInput::CardPut { relay, mailbox, result } => {
                self.own_card_put(step, relay, mailbox, result);
            }
            RelayInput::CardFound { relay, mailbox, drop } => {
                if let Some(card) = self.card_found(relay, mailbox, drop, step.now.mono) {
                    self.dropped_card(step, card)?;
                }
            }
        }
        Ok(())
    }

    fn pull_opened<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
        mailbox: MailboxKey,
    ) {
        let Registration { is_first, is_back } = self.mailbox_registered(step, relay, mailbox);
        if is_first {
            self.refresh_own_cards(step);
            self.ask_who_waits(step);
        }
        // Contacts found no mailbox of ours there and would otherwise retry late.
        // req: RLC-29
        if is_back {
            self.relations.send_card_to_all(step);
        }
    }

    /// Handles the result of uploading a card.
    fn own_card_put<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
        mailbox: MailboxKey,
        result: CardPutResult,
    ) {
        let is_for_contacts = mailbox == self.keyring.contact_mailbox.public();
        if result == CardPutResult::Stored && is_for_contacts {
            self.card_is_out(step);
        }
        if let CardPutResult::Old { seq } = result
            && self.relays.has_newer_own_card(relay, mailbox, seq, step.now.mono)
        {
            let kind = if is_for_contacts { CardKind::Contact } else { CardKind::Intro };
            self.own_card_seen(step, kind, seq);
        }
    }

    /// Handles a contact's card fetched from their drop.
    fn dropped_card<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        card: Card,
    ) -> Result<(), R::Error> {
        self.follow(step, &card)?;
        let contact = card.identity();
        match card.kind() {
            CardKind::Contact => self.take_contact_card(step, &contact, card, CardSource::Passed),
            CardKind::Intro => self.take_intro_card(step, &contact, card, CardSource::Passed),
        }
        Ok(())
    }
}
