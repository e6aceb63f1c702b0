//! A contact who exchanges messages of optional features with the target.

use crate::control::hex;
use crate::ctx::Ctx;
use crate::peer::Link;
use crate::people::Person;
use crate::received::{ReceivedMessage, confirm, next};
use crate::session::MessageDraft;
use crate::stack::body::{self, kind};
use crate::stack::card::Card;
use crate::stack::frame::Frame;
use crate::stack::seal::Signed;
use crate::stack::v1::AckResult;
use crate::stage::{
    LinkOptions, Text, answer, connect_contact_with_card, send_expect_stored, settle, text_changed,
    wait_and_ack_receipt,
};
use crate::verdict::{CaseResult, Verdict, check};

/// A contact with a link to the target.
pub(super) struct Contact {
    pub(super) person: Person,
    pub(super) link: Box<Link>,
    /// The target's contact card.
    pub(super) card: Card,
}

/// A sealed message from a contact.
pub(super) struct Message {
    pub(super) text: Text,
    pub(super) signed: Signed,
}

impl Message {
    pub(super) const fn id(&self) -> [u8; 32] {
        self.text.message_id
    }

    /// Returns the body that deletes it for everyone.
    pub(super) fn deletion(&self) -> Vec<u8> {
        body::deletion(self.signed.nonce, self.signed.chain_id, self.signed.counter)
    }
}

impl Contact {
    /// Links as the contact with this number, and waits until the target has read its card, which
    /// has these features. The case is `unsupported` unless the target's card has the bit `needed`.
    pub(super) async fn with_features(
        ctx: &mut Ctx,
        number: usize,
        features: &[u8],
        options: LinkOptions,
        needed: usize,
    ) -> Result<Self, Verdict> {
        let person = Person::contact(number);
        let own = Card { features: features.to_vec(), ..person.card(1, ctx.now()) };
        let options = LinkOptions { card: Some(own.signed(&person.identity_seed)), ..options };
        let (mut link, card) = connect_contact_with_card(ctx, &person, &options).await?;
        if card.features.get(needed / 8).is_none_or(|byte| byte >> (needed % 8) & 1 == 0) {
            let why = format!("the target's card lacks feature bit {needed}");
            return Err(Verdict::Unsupported(why));
        }
        settle(&mut link).await?;
        Ok(Self { person, link, card })
    }

    /// Seals a message without sending it. A visible body starts a new chain.
    pub(super) fn write(
        &self,
        ctx: &mut Ctx,
        body_type: u16,
        bytes: &[u8],
    ) -> Result<Message, Verdict> {
        self.write_changed(ctx, body_type, bytes, |_| {})
    }

    /// The same, after applying `change` to the fields.
    pub(super) fn write_changed(
        &self,
        ctx: &mut Ctx,
        body_type: u16,
        bytes: &[u8],
        change: impl FnOnce(&mut Signed),
    ) -> Result<Message, Verdict> {
        self.write_as(ctx, &self.person, body_type, bytes, change)
    }

    /// The same for another sender.
    pub(super) fn write_as(
        &self,
        ctx: &mut Ctx,
        sender: &Person,
        body_type: u16,
        bytes: &[u8],
        change: impl FnOnce(&mut Signed),
    ) -> Result<Message, Verdict> {
        let mut signed = None;
        let text = text_changed(ctx, sender, &self.card, |draft: &mut MessageDraft| {
            if body::visible(body_type) {
                (draft.signed.body_type, draft.signed.body) = (body_type, bytes.to_vec());
            } else {
                draft.set_unchained(body_type, bytes.to_vec());
            }
            change(&mut draft.signed);
            signed = Some(draft.signed.clone());
        })?;
        Ok(Message { text, signed: signed.expect("a sealed message had a draft") })
    }

    /// Seals a message into a new envelope.
    pub(super) fn reseal(&self, ctx: &mut Ctx, message: &Message) -> Result<Message, Verdict> {
        self.write_changed(ctx, kind::TEXT, &[], |signed| signed.clone_from(&message.signed))
    }

    /// Sends a message, which the target must store.
    pub(super) async fn deliver(&mut self, message: &Message) -> CaseResult {
        send_expect_stored(&mut self.link, &message.text.parcel, 0).await
    }

    /// Writes and delivers a message.
    pub(super) async fn send(
        &mut self,
        ctx: &mut Ctx,
        body_type: u16,
        bytes: &[u8],
    ) -> Result<Message, Verdict> {
        let message = self.write(ctx, body_type, bytes)?;
        self.deliver(&message).await?;
        Ok(message)
    }

    pub(super) async fn expect_receipt(&mut self, message: &Message) -> CaseResult {
        wait_and_ack_receipt(&mut self.link, &self.person, &message.text).await.map(drop)
    }

    /// Waits for the target's next message of this type and acknowledges it, without a receipt.
    pub(super) async fn receive(&mut self, body_type: u16) -> Result<ReceivedMessage, Verdict> {
        let missing = format!("no message of type {body_type:#06x} arrives");
        let fits = |found: &ReceivedMessage| found.opened.signed.body_type == body_type;
        let key = self.person.sealing_key();
        let found = next(&mut self.link, &self.person, &key, &missing, fits).await?;
        answer(&mut self.link, &found.parcel(), AckResult::Stored).await;
        Ok(found)
    }

    /// The same, with a receipt.
    pub(super) async fn receive_and_confirm(
        &mut self,
        ctx: &mut Ctx,
        body_type: u16,
    ) -> Result<ReceivedMessage, Verdict> {
        let found = self.receive(body_type).await?;
        self.confirm(ctx, &found).await?;
        Ok(found)
    }

    pub(super) async fn confirm(&mut self, ctx: &mut Ctx, message: &ReceivedMessage) -> CaseResult {
        confirm(ctx, &mut self.link, &self.person, &self.card, &[message.confirmation()]).await
    }

    /// Requests the target's current chain from this counter on, as after restoring a backup.
    pub(super) async fn request_resend(&mut self, ctx: &mut Ctx, from: u64) -> CaseResult {
        let request = body::resend_request([0; 8], from, u64::MAX);
        self.send(ctx, kind::RESEND_REQUEST, &request).await.map(drop)
    }

    /// Checks that the target has sent nothing that is `forbidden`, by the time that it confirms a
    /// new text.
    pub(super) async fn expect_none(
        &mut self,
        ctx: &mut Ctx,
        what: &str,
        forbidden: impl Fn(&ReceivedMessage) -> bool,
    ) -> CaseResult {
        let marker = self.send(ctx, kind::TEXT, b"marker").await?;
        let receipt = wait_and_ack_receipt(&mut self.link, &self.person, &marker.text).await?;
        settle(&mut self.link).await?;
        let skipped = self.link.skipped_frames.iter().filter_map(|frame| match frame {
            Frame::Msg(msg) => Some(msg),
            _ => None,
        });
        let (key, me) = (self.person.sealing_key(), self.person.identity());
        let mut sent = skipped.chain([&receipt.msg]);
        check(
            !sent.any(|msg| ReceivedMessage::read(msg, &key, &me).is_some_and(|m| forbidden(&m))),
            || format!("the target sends {what}"),
        )
    }

    /// Returns the `identity` argument of control requests about this contact.
    pub(super) fn identity(&self) -> String {
        hex(&self.person.identity())
    }
}
