//! Handlers for relay connection events and responses.

use tortalk_keys::card::{Card, CardKind};
use tortalk_model::{IdentityKey, MailboxKey, RelayKey};

use crate::mesh::Mesh;
use crate::packets::PacketNews;
use crate::relay_io::{CardDrop, CardPutResult, RelayDown, RelayInput};
use crate::relays::{Registration, RelayRefusal};
use crate::step::Step;
use crate::store_read::Read;

impl Mesh {
    /// Handles a relay response or connection state change.
    pub(crate) fn on_relay_input<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        input: RelayInput,
    ) -> Result<(), R::Error> {
        self.relays.mark_changed();
        match input {
            RelayInput::Up { relay, now, epoch, through_tor } => {
                self.on_relay_up(step, relay, (epoch, now), through_tor)?;
            }
            RelayInput::Anew { relay, now, epoch } => {
                if self.on_relay_epoch_changed(step, relay, epoch, now)? {
                    self.packets.is_mailbox_lost = true;
                    self.contact_flow.send_card_to_all(step);
                }
            }
            RelayInput::Down { relay, why } => {
                if why == RelayDown::OtherKey {
                    self.on_relay_replaced(step, relay)?;
                }
                self.relays.on_relay_down(step, relay, why);
                self.reroute_packets(step.now, |_| true);
                self.report_delayed_packets(step.now);
                // Carriers take that relay's place.
                self.carrying.rescan_offers();
                self.carrying.drops.rescan();
            }
            RelayInput::Challenged { relay, mailbox, challenge, authority } => {
                self.prove_to_relay(step, relay, mailbox, &challenge, &authority);
            }
            RelayInput::PullOpened { relay, mailbox, registered_until: _ } => {
                self.on_pull_opened(step, relay, mailbox)?;
            }
            RelayInput::Pulled { relay, mailbox, seq, envelope } => {
                if let Some(envelope) = self.relays.on_pulled(relay, mailbox, seq, envelope) {
                    let fate = self.process_pulled(step, relay, &envelope)?;
                    self.keep_unopened(step, relay, &envelope, fate);
                }
            }
            RelayInput::PullEnded { relay, mailbox, why } => {
                if let Some(lived) = self.relays.on_pull_ended(step, relay, mailbox, why) {
                    self.contact_flow.on_stream_taken_over(step, lived);
                }
            }
            RelayInput::Stored { relay, receipt } => {
                self.on_stored_at_relay(step, relay, &receipt)?;
            }
            RelayInput::Refused { relay, envelope_id, reason, retry_after_s, now } => {
                let refusal = RelayRefusal { reason, retry_after_s, now };
                self.on_refused_by_relay(step, relay, envelope_id, refusal)?;
            }
            RelayInput::Unanswered { relay, envelope_id } => {
                self.relays.on_deposit_timeout(step, relay, &envelope_id);
            }
            RelayInput::CardPut { relay, mailbox, result } => {
                self.on_card_put(step, relay, mailbox, result);
            }
            RelayInput::CardFound { relay, mailbox, drop } => {
                self.receive_member_drop(relay, mailbox, drop.as_ref());
                if let Some((card, owner)) = self.on_card_found(relay, mailbox, drop, step.now.mono)
                {
                    self.on_fetched_card(step, card, owner)?;
                }
            }
        }
        Ok(())
    }

    /// Handles the contents of a drop, in case a group has asked for it.
    pub(super) fn receive_member_drop(
        &mut self,
        relay: RelayKey,
        mailbox: MailboxKey,
        drop: Option<&CardDrop>,
    ) {
        self.relays.on_member_drop_read(relay, mailbox);
        if let Some(card) = drop.and_then(|drop| self.open_member_drop(mailbox, drop)) {
            self.packets.news.push(PacketNews::Card(Box::new(card)));
        }
        let admin = drop.and_then(|drop| self.open_admin_drop(mailbox, drop));
        self.packets.news.extend(admin.map(PacketNews::LinkChanged));
    }

    fn on_pull_opened<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
        mailbox: MailboxKey,
    ) -> Result<(), R::Error> {
        let Registration { is_first, is_restored: is_back } =
            self.mailbox_registered(step, relay, mailbox);
        if is_first {
            self.refresh_own_cards(step);
            self.send_deferred_requests(step)?;
        }
        // Contacts found no mailbox of ours there and would otherwise retry late.
        // req: RLC-29
        if is_back {
            self.packets.is_mailbox_lost = true;
            self.contact_flow.send_card_to_all(step);
        }
        Ok(())
    }

    /// Handles the result of uploading a card.
    fn on_card_put<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
        mailbox: MailboxKey,
        result: CardPutResult,
    ) {
        if self.is_member_mailbox(&mailbox) {
            // An earlier copy of this profile has put a card there, which ours has to outrank.
            if let (CardPutResult::Old { seq }, Some((own, _))) =
                (result, &self.contact_book.members.own)
                && seq > own.seq
            {
                self.relays.fetch_member_card(own, step.now.mono);
            }
            return;
        }
        let is_for_contacts = mailbox == self.keyring.contact_mailbox.public();
        if result == CardPutResult::Stored && is_for_contacts {
            self.on_card_published(step);
            self.on_card_stored();
        }
        let is_forwarding =
            self.predecessors.iter().any(|earlier| earlier.contact_mailbox.public() == mailbox);
        // req: RLC-39
        if result == CardPutResult::Stored && is_forwarding {
            self.relays.on_forwarding_card_stored();
        }
        if let CardPutResult::Old { seq } = result
            && self.relays.has_newer_own_card(relay, mailbox, seq, step.now.mono)
        {
            let kind = if is_for_contacts { CardKind::Contact } else { CardKind::Intro };
            self.on_own_card_reported(step, kind, seq);
        }
    }

    /// Handles a card fetched from a drop of `owner`, a contact's present or earlier identity.
    pub(super) fn on_fetched_card<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        card: Card,
        owner: IdentityKey,
    ) -> Result<(), R::Error> {
        self.apply_card_statements(step, &card)?;
        let contact = card.identity();
        // Only the owner's mailbox key can have put a successor's card there.
        // req: REQ-58
        if contact != owner && card.predecessors().iter().any(|earlier| earlier.identity == owner) {
            self.disown(step, owner, &card)?;
        }
        match card.kind() {
            CardKind::Contact => self.handle_fetched_contact_card(step, card)?,
            CardKind::Intro => self.handle_fetched_intro_card(step, card)?,
        }
        // A carrier's copy may be older than the drop, so it counts only if the relays have failed.
        // req: REQ-51
        if !self.has_working_relay(&owner) {
            self.mark_checked(step, &owner);
        }
        Ok(())
    }
}
