//! Processing of what wrappers hold, whether a pool or a bundle has brought them.

use tortalk_keys::card::Card;
use tortalk_model::{Envelope, IdentityKey};
use tortalk_seal::wrapping::{Contents, ReadKey, Unwrapped};
use tortalk_seal::{Body, Unsealed};
use tortalk_wire::Frame;

use super::requests::EnvelopeSource;
use crate::step::Step;
use crate::{LinkId, Mesh, Read};

impl Mesh {
    pub(crate) fn on_pool_frame<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        link: LinkId,
        frame: Frame,
    ) -> Result<(), R::Error> {
        let Frame::Pool(frame) = frame else { return Ok(()) };
        let unwrapped = self.exchange(step, link, frame);
        self.receive_unwrapped(step, unwrapped).map(drop)
    }

    /// A drive leaves before any relay could be asked, so its cards replace the drops.
    // req: REQ-51
    pub(crate) fn receive_bundled<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        all: Vec<Unwrapped>,
    ) -> Result<(), R::Error> {
        for owner in self.receive_unwrapped(step, all)? {
            self.mark_checked(step, &owner);
        }
        Ok(())
    }

    /// Returns the contacts whose cards were among the contents.
    pub(crate) fn receive_unwrapped<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        all: Vec<Unwrapped>,
    ) -> Result<Vec<IdentityKey>, R::Error> {
        let mut owners = Vec::new();
        for Unwrapped { contents, read_key, .. } in all {
            match contents {
                // A contact's key opens what others send to them, which is not ours to process.
                Contents::Envelope(envelope) if self.own_read_keys().contains(&read_key) => {
                    self.receive_wrapped_envelope(step, &envelope)?;
                }
                Contents::Card(card) => {
                    owners.extend(self.receive_wrapped_card(step, *card, &read_key)?);
                }
                Contents::Answer(answer) => self.receive_answer(step, answer, &read_key)?,
                _ => {}
            }
        }
        Ok(owners)
    }

    /// Nobody can be asked to retry. The origin gets no receipt for an envelope that is refused,
    /// and wraps it again.
    // req: WRP-04
    fn receive_wrapped_envelope<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        envelope: &Envelope,
    ) -> Result<(), R::Error> {
        let opened = match self.open(envelope) {
            Ok(Unsealed::Message(opened)) => opened,
            Ok(Unsealed::Capsule(capsule)) if self.contact_book.is_accepted(&capsule.sender) => {
                self.pool.record_wrapping_contact(capsule.sender);
                return self.receive_capsule(step, envelope, &capsule).map(drop);
            }
            _ => return Ok(()),
        };
        let (sender, is_new) = (opened.sender(), !step.seen(&envelope.id())?);
        match opened.body() {
            // It would be days old, and start an attempt that reveals our address.
            Body::Signal(_) => {}
            Body::Group(_) if is_new => self.receive_packet(step, envelope, &opened),
            Body::Group(_) => {}
            _ if self.contact_book.is_accepted(&sender) => {
                self.pool.record_wrapping_contact(sender);
                self.deliver_and_mark_seen(step, envelope, &opened)?;
            }
            _ if is_new => {
                self.handle_contact_request(step, EnvelopeSource::Wrapper, envelope, &opened)?;
            }
            _ => {}
        }
        Ok(())
    }

    /// Returns the card's owner, if that is a contact.
    fn receive_wrapped_card<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        card: Card,
        read_key: &ReadKey,
    ) -> Result<Option<IdentityKey>, R::Error> {
        let owner = card.identity();
        let is_of = |key, mailbox| {
            ReadKey::new(&key) == *read_key
                && card.contact_mailbox().unwrap_or_else(|| card.intro_mailbox()) == mailbox
        };
        let admin = self.contact_book.members.admins.get(&owner);
        if admin.is_some_and(|(link, _)| is_of(link.read_key, link.intro_mailbox)) {
            self.learn_admin_card(&card);
        }
        let drops = self.contact_book.accepted(&owner).map(|known| known.card_drops());
        // A contact card would pass for an acceptance, whoever had forwarded it.
        // req: WRP-06
        if !drops.iter().flatten().any(|drop| is_of(drop.read_key, drop.mailbox)) {
            return Ok(None);
        }
        self.record_answer_route(&owner);
        self.redate_own_cards(step, &card);
        self.on_fetched_card(step, card, owner)?;
        Ok(Some(owner))
    }
}
