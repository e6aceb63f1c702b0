//! Processing of the answers that relays send through neighbours (spec/errands.md, section 3).
//!
//! Only the relay has the reply key, so an answer counts as its word, and an uplink's as nothing.

use tortalk_errands::Answer;
use tortalk_keys::card::CardKind;
use tortalk_keys::relay_proof::receipt::{self, ReceiptClaim};
use tortalk_model::Envelope;
use tortalk_seal::wrapping::ReadKey;
use tortalk_seal::{Body, Unsealed};

use crate::packets::PacketNews;
use crate::pool::{Task, Topic};
use crate::relay_io::{CardDrop, StorageReceipt};
use crate::step::Step;
use crate::{Mesh, Read, Write};

impl Mesh {
    // req: ERD-18
    pub(super) fn receive_answer<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        answer: Answer,
        key: &ReadKey,
    ) -> Result<(), R::Error> {
        let now = step.now.mono;
        let Some((task, contact)) = self.on_answer(key, now) else { return Ok(()) };
        let relay = task.relay;
        match (task.topic, answer) {
            (Topic::Fetch(mailbox), Answer::Envelope(envelope)) => {
                // The pool repeats it at every start, and each repetition would cause a receipt.
                if envelope.header().mailbox == mailbox && !step.seen(&envelope.id())? {
                    if let Some(news) = self.open_early_packet(&envelope)
                        && self.postpone_answer(envelope.id(), key, now)
                    {
                        // It may hold that admission itself.
                        self.packets.news.extend(news);
                        return Ok(());
                    }
                    let fate = self.process_pulled(step, relay, &envelope)?;
                    self.keep_unopened(step, relay, &envelope, fate);
                }
                self.inbox_of(&task).into_iter().for_each(|it| it.on_envelope(envelope.id(), now));
            }
            (Topic::Fetch(_), Answer::Registered { drop_seq }) => {
                self.receive_registration(step, task, drop_seq)?;
            }
            (Topic::Deposit(asked), Answer::Stored { id, time, store_until, signature }) => {
                let claim = ReceiptClaim { time, store_until, ids: &[id] };
                // req: RLY-26
                if id != asked || receipt::verify(&relay, &claim, &signature).is_err() {
                    return Ok(());
                }
                let Some(deposit) = self.relays.finish_stranded_deposit(&id, &relay) else {
                    return Ok(());
                };
                let signature = *signature.as_bytes();
                step.write(Write::LeftAtRelay(id));
                let word = StorageReceipt { time, store_until, ids: vec![id], signature };
                self.record_stored_at_relay(step, (relay, &word), deposit, id)?;
            }
            (Topic::Get(mailbox), Answer::Drop(drop)) => {
                let drop = CardDrop { seq: drop.seq, blob: drop.blob, signature: drop.signature };
                self.receive_member_drop(relay, mailbox, Some(&drop));
                let card =
                    contact.and_then(|it| self.open_drop_of((&it, mailbox), &drop, step.now));
                if let Some((card, owner)) = card {
                    self.on_fetched_card(step, card, owner)?;
                }
            }
            _ => {}
        }
        Ok(())
    }

    /// Opens a group's packet from somebody who is not known as a member. The group discards such a
    /// packet unless it has their admission, which a pool may bring second. So it is read twice.
    fn open_early_packet(&self, envelope: &Envelope) -> Option<[PacketNews; 2]> {
        let fellows = Some(&self.contact_book.members.fellows).filter(|all| !all.is_empty())?;
        let Ok(Unsealed::Message(opened)) = self.open(envelope) else { return None };
        let (sender, Body::Group(packet)) = (opened.sender(), opened.body()) else { return None };
        let is_early = !fellows.contains(&sender) && !self.contact_book.is_blocked(&sender);
        is_early.then(|| {
            [PacketNews::Dated(opened.sent_at()), PacketNews::Received(sender, packet.clone())]
        })
    }

    fn receive_registration<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        task: Task,
        drop_seq: u64,
    ) -> Result<(), R::Error> {
        let Topic::Fetch(mailbox) = task.topic else { return Ok(()) };
        let now = step.now.mono;
        let is_first = self.inbox_of(&task).is_some_and(|it| it.on_registration(drop_seq, now));
        if self.record_registration(step, task.relay, mailbox) {
            self.refresh_own_cards(step);
            self.send_deferred_requests(step)?;
        }
        let is_for_contacts = mailbox == self.keyring.contact_mailbox.public();
        match self.own_drop_seq(mailbox).filter(|_| is_for_contacts) {
            Some(own) if drop_seq == own => {
                self.on_card_published(step);
                self.on_card_stored();
            }
            // req: RLC-30
            Some(own) if drop_seq > own && is_first => {
                self.on_own_card_reported(step, CardKind::Contact, drop_seq);
            }
            _ => {}
        }
        Ok(())
    }
}
