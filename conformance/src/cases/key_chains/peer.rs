//! A contact who exchanges capsules with the target.

use crate::cases::fixtures::Contact;
use crate::ctx::Ctx;
use crate::session::MessageDraft;
use crate::stack::body::{Body, kind, timed, timer};
use crate::stack::bytes::join;
use crate::stack::capsule::{self, CHAINED, Capsule, LAYOUT, PLAIN, SLOT_LEN, STALE};
use crate::stack::crypto::{aead_seal, sign, x25519, x25519_public};
use crate::stack::envelope::Envelope;
use crate::stack::frame::Frame;
use crate::stack::seal::{self, Signed};
use crate::stack::v1::AckResult;
use crate::stage::{LinkOptions, Parcel, answer, on_link_end, require_due, send_expect_stored};
use crate::verdict::{CaseResult, Verdict};

pub(super) const FEATURE: usize = 15;
/// Feature bits 5, 8 and 15.
pub(super) const WITH_KEY_CHAINS: &[u8] = &[0x20, 0x81];
pub(super) const LIFETIME_S: u32 = 3600;

/// A chain to the target: its share and its first key.
pub(super) type Chain = ([u8; 32], [u8; 32]);

pub(super) struct Peer {
    pub(super) contact: Contact,
    /// The number of the prekey in our capsules. Its secret repeats that byte.
    pub(super) number: u8,
}

impl Peer {
    pub(super) async fn link(ctx: &mut Ctx) -> Result<Self, Verdict> {
        let options = LinkOptions::default();
        let contact = Contact::with_features(ctx, 0, WITH_KEY_CHAINS, options, FEATURE).await?;
        Ok(Self { contact, number: 5 })
    }

    /// Seals a capsule. `signed_for` is the recipient that its signature covers.
    pub(super) fn seal_for(
        &self,
        ctx: &mut Ctx,
        mode: u8,
        payload: &[u8],
        signed_for: &[u8; 32],
    ) -> Result<Parcel, Verdict> {
        let Contact { person, card, .. } = &self.contact;
        let no_key = || Verdict::Fail("the target's card has no usable sealing key".to_owned());
        let draft =
            MessageDraft::new(person, card, ctx.now(), &mut ctx.fresh).ok_or_else(no_key)?;
        let (prekey, number) = (x25519_public(&[self.number; 32]), u64::from(self.number));
        let bytes =
            join(&[&[LAYOUT, mode], &person.identity(), &prekey, &number.to_be_bytes(), payload]);
        let signed = join(&[signed_for, &draft.envelope.header(), &bytes]);
        let signature = sign(&person.identity_seed, "sign/capsule", &[&signed]);
        let sealed =
            draft.seal(|plain| *plain = seal::plaintext(&draft.purge_key, &bytes, &signature));
        Ok(Parcel::of(sealed.map_err(|_| no_key())?, draft.purge_key))
    }

    pub(super) fn seal(&self, ctx: &mut Ctx, mode: u8, payload: &[u8]) -> Result<Parcel, Verdict> {
        self.seal_for(ctx, mode, payload, &self.contact.card.identity)
    }

    pub(super) async fn send(&mut self, ctx: &mut Ctx, mode: u8, payload: &[u8]) -> CaseResult {
        let parcel = self.seal(ctx, mode, payload)?;
        send_expect_stored(&mut self.contact.link, &parcel, 0).await
    }

    pub(super) fn text(&self, ctx: &mut Ctx) -> Result<Signed, Verdict> {
        Ok(self.contact.write(ctx, kind::TIMED, &timed(LIFETIME_S, kind::TEXT, b"brief"))?.signed)
    }

    /// Sends our prekey with a timer that changes nothing. Returns the capsule with the receipt.
    pub(super) async fn exchange_prekeys(&mut self, ctx: &mut Ctx) -> Result<Capsule, Verdict> {
        let signed = self.contact.write(ctx, kind::TIMER_STATE, &timer(0, 0))?.signed;
        self.send(ctx, PLAIN, &whole(&signed, &self.contact.person.identity_seed)).await?;
        self.expect_receipt(signed.message_id()).await
    }

    pub(super) fn start_chain(&self, ctx: &mut Ctx, prekey: [u8; 32]) -> Chain {
        let secret = ctx.fresh.array();
        self.chain_from(&x25519(&secret, &prekey), x25519_public(&secret), prekey)
    }

    pub(super) fn chain_from(&self, shared: &[u8; 32], share: [u8; 32], prekey: [u8; 32]) -> Chain {
        let Contact { person, card, .. } = &self.contact;
        (share, capsule::first_key(shared, [share, prekey, person.identity(), card.identity]))
    }

    /// Returns the payload whose slot announces one message, and whose ciphertext has the other.
    pub(super) fn encrypt(
        &self,
        (share, first): Chain,
        index: u32,
        [announced, inside]: [&Signed; 2],
    ) -> Vec<u8> {
        let slot = capsule::slot(announced, &share, index);
        let plain = whole(inside, &self.contact.person.identity_seed);
        join(&[
            &slot,
            &aead_seal(&capsule::message_key(first, index, &slot), &[0; 12], &[], &plain),
        ])
    }

    /// Sends a new text, which must be confirmed. Returns its payload and the receipt's capsule.
    pub(super) async fn expect_opened(
        &mut self,
        ctx: &mut Ctx,
        chain: Chain,
        index: u32,
    ) -> Result<(Vec<u8>, Capsule), Verdict> {
        let text = self.text(ctx)?;
        let payload = self.encrypt(chain, index, [&text; 2]);
        self.send(ctx, CHAINED, &payload).await?;
        Ok((payload, self.expect_receipt(text.message_id()).await?))
    }

    /// Sends a new text, which must be reported as stale.
    pub(super) async fn expect_stale(
        &mut self,
        ctx: &mut Ctx,
        chain: Chain,
        index: u32,
    ) -> CaseResult {
        let payload = self.encrypt(chain, index, [&self.text(ctx)?; 2]);
        self.send(ctx, CHAINED, &payload).await?;
        let names_it = |found: &Capsule| {
            found.mode == STALE && found.payload.chunks(SLOT_LEN).any(|it| payload.starts_with(it))
        };
        self.take("no stale notice arrives", names_it).await.map(drop)
    }

    pub(super) async fn expect_receipt(&mut self, id: [u8; 32]) -> Result<Capsule, Verdict> {
        let confirms = |found: &Capsule| {
            matches!(found.check(&found.payload).map(|opened| opened.body),
                Ok(Body::Receipt(entries)) if entries.iter().any(|entry| entry.message_id == id))
        };
        self.take("no receipt arrives in a capsule", confirms).await
    }

    /// Waits for the chained message with this id, without acknowledging it.
    pub(super) async fn expect_chained(
        &mut self,
        id: [u8; 32],
    ) -> Result<(Capsule, Parcel), Verdict> {
        let is_it = |found: &Capsule| found.mode == CHAINED && found.payload.starts_with(&id);
        self.wait("the message does not arrive chained", is_it).await
    }

    async fn take(
        &mut self,
        missing: &str,
        fits: impl Fn(&Capsule) -> bool,
    ) -> Result<Capsule, Verdict> {
        let (capsule, parcel) = self.wait(missing, fits).await?;
        answer(&mut self.contact.link, &parcel, AckResult::Stored).await;
        Ok(capsule)
    }

    async fn wait(
        &mut self,
        missing: &str,
        fits: impl Fn(&Capsule) -> bool,
    ) -> Result<(Capsule, Parcel), Verdict> {
        let Contact { person, link, .. } = &mut self.contact;
        let (key, me) = (person.sealing_key(), person.identity());
        let found = link.expect(|frame| {
            let Frame::Msg(msg) = frame else { return None };
            let capsule = Capsule::open(&Envelope::read(&msg.envelope).ok()?, &key, &me).ok()?;
            fits(&capsule).then(|| (capsule, Parcel::of(msg.envelope.clone(), [0; 32])))
        });
        let found = found.await.map_err(on_link_end(missing));
        require_due(link, found).await
    }
}

/// Returns the signed bytes and their signature.
pub(super) fn whole(signed: &Signed, seed: &[u8; 32]) -> Vec<u8> {
    join(&[&signed.bytes(), &seal::sign_message(seed, &signed.bytes())])
}
