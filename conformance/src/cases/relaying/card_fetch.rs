//! Fetching contacts' cards from drops (`spec/relaying.md`, section 5; `spec/relay.md`, section 6).
//! An accepted card shows in the target's next `Hello`.

use serde_json::json;

use super::{RELAY_TIMEOUT, start_with_relays};
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::mock_relay::{Call, MockRelay};
use crate::people::Person;
use crate::session::Session;
use crate::stack::card::Card;
use crate::stack::crypto::{label, public, xaead_seal};
use crate::stack::drop;
use crate::stack::envelope::HOUR_MS;
use crate::stack::frame::Frame;
use crate::stack::relay::sign_drop;
use crate::stack::v1::GetCardResponse;
use crate::stage::{
    LinkOptions, connect_contact, connect_contact_with_card, on_link_end, send_expect_stored, text,
    wait_and_ack_receipt,
};
use crate::verdict::{CaseResult, Verdict, check};

/// The defect of a drop.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum DropDefect {
    /// It holds another person's card.
    Identity,
    /// It holds the intro card.
    Kind,
    /// Its sequence number is higher than the card's.
    Sequence,
    /// Another mailbox signed it.
    Signature,
    /// It is sealed under another read key.
    ReadKey,
    /// Its blob has the wrong layout.
    Layout,
    /// Its blob has the wrong length.
    Length,
    /// Its padding is not zero.
    Padding,
    /// Its card is dated three days ahead.
    Ahead,
}

/// Returns a drop with this card for `owner`'s contact mailbox.
fn drop_of(
    ctx: &mut Ctx,
    owner: &Person,
    card: &[u8],
    seq: u64,
    fault: Option<DropDefect>,
) -> GetCardResponse {
    let mailbox = public(&owner.contact_seed);
    let is = |this| fault == Some(this);
    let read_key = if is(DropDefect::ReadKey) { [7; 32] } else { owner.read_key };
    let seq = if is(DropDefect::Sequence) { seq + 5 } else { seq };
    let nonce = ctx.fresh.array();
    let mut blob = drop::seal(&read_key, &nonce, &mailbox, seq, card);
    if is(DropDefect::Padding) || is(DropDefect::Length) {
        let mut plain = (card.len() as u16).to_be_bytes().to_vec();
        plain.extend_from_slice(card);
        plain.resize(blob.len() - 41 + usize::from(is(DropDefect::Length)), 0);
        if is(DropDefect::Padding) {
            plain.iter_mut().last().into_iter().for_each(|byte| *byte = 1);
        }
        let aad = [label("card-drop").as_slice(), &mailbox, &seq.to_be_bytes()].concat();
        let sealed = xaead_seal(&read_key, &nonce, &aad, &plain);
        blob = [&[1], nonce.as_slice(), &sealed].concat();
    }
    if is(DropDefect::Layout) {
        blob[0] = 2;
    }
    let signer = if is(DropDefect::Signature) { owner.intro_seed } else { owner.contact_seed };
    let signature = sign_drop(&signer, &mailbox, seq, &blob).to_vec();
    GetCardResponse { seq, blob, signature }
}

/// Returns the sequence number of the contact card that the target reports holding for `person`.
pub(crate) async fn held_card_seq(ctx: &mut Ctx, person: &Person) -> Result<u64, Verdict> {
    let mut link = ctx.link(person).await?;
    let hello = link.expect(|frame| match frame {
        Frame::Hello(hello) => Some(hello.your_card_seq),
        _ => None,
    });
    hello.await.map_err(on_link_end("no Hello"))
}

/// Returns a card whose key expires in three days, which makes the target look for a newer one.
fn expiring_card(ctx: &Ctx, person: &Person, relay: &MockRelay) -> (u64, LinkOptions) {
    let start = start_with_relays(ctx, person, &[relay]);
    let bytes = start.card.clone().unwrap_or_default();
    let mut card = Card::read(&bytes).expect("our own card");
    card.sealing[0].not_after = card.seq + 3 * 24 * HOUR_MS;
    (card.seq, LinkOptions { card: Some(card.signed(&person.identity_seed)), ..start })
}

async fn read(ctx: &mut Ctx, fault: DropDefect) -> CaseResult {
    let relay = MockRelay::start(ctx, "relay-1").await?;
    let _target = ctx.own_target(&json!({})).await?;
    let (ada, ben, cyr) = (Person::contact(0), Person::contact(1), Person::contact(2));
    let (seq, adas) = expiring_card(ctx, &ada, &relay);
    let (_, cyrs) = expiring_card(ctx, &cyr, &relay);
    // Later than all of their earlier cards.
    let newer = seq + 600_000;
    let mut other_key = ada.clone();
    other_key.sealing_seed = ctx.fresh.array();
    let wrong = match fault {
        DropDefect::Identity => ben.card_bytes(1, newer),
        DropDefect::Kind => other_key.card_bytes(0, newer),
        _ => ada.card_bytes(1, newer),
    };
    let far = newer + 3 * 24 * HOUR_MS;
    let faulty = match fault {
        DropDefect::Ahead => {
            // Its key is valid now, so that the date is its only defect.
            let card = Card { seq: far, ..ada.card(1, newer) }.signed(&ada.identity_seed);
            drop_of(ctx, &ada, &card, far, Some(fault))
        }
        _ => drop_of(ctx, &ada, &wrong, newer, Some(fault)),
    };
    relay.drop_card(&public(&ada.contact_seed), faulty);
    let good = drop_of(ctx, &cyr, &cyr.card_bytes(1, newer), newer, None);
    relay.drop_card(&public(&cyr.contact_seed), good);
    let link = connect_contact(ctx, &ada, &adas).await?;
    let reads = |person: &Person| {
        let mailbox = public(&person.contact_seed).to_vec();
        move |call: &Call| matches!(call, Call::GetCard(of) if *of == mailbox).then_some(())
    };
    relay.first("her drop is not read", RELAY_TIMEOUT, reads(&ada)).await?;
    let _other = connect_contact(ctx, &cyr, &cyrs).await?;
    relay.first("his drop is not read", RELAY_TIMEOUT, reads(&cyr)).await?;
    std::mem::drop(link);
    // The valid control, which is fetched later, is accepted.
    let until = std::time::Instant::now() + ctx.deadline;
    while held_card_seq(ctx, &cyr).await? != newer {
        if std::time::Instant::now() > until {
            return Err(Verdict::Inconclusive("a valid card in a drop is not accepted".to_owned()));
        }
    }
    let (of_ada, of_ben) = (held_card_seq(ctx, &ada).await?, held_card_seq(ctx, &ben).await?);
    check(of_ada == seq && of_ben != newer, || {
        format!("{fault:?}: the card is accepted (hers is {of_ada}, previously {seq})")
    })?;
    // Her receipts are still sealed to the key she presented.
    let (mut link, card) = connect_contact_with_card(
        ctx,
        &ada,
        &LinkOptions { card: adas.card, ..LinkOptions::default() },
    )
    .await?;
    let text = text(ctx, &ada, &card)?;
    send_expect_stored(&mut link, &text.parcel, 0).await?;
    wait_and_ack_receipt(&mut link, &ada, &text).await?;
    Session::open(ctx, ben).await.map(|_| ())
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("relays.read-identity", "RLC-19",
        "Ben's card is in Ada's drop, and a valid one is in Cyr's. Only Cyr's is accepted.",
        read, DropDefect::Identity).managed(),
    script!("relays.read-kind", "RLC-19",
        "Ada's intro card is in her contact drop. It is not accepted; Cyr's valid card is.",
        read, DropDefect::Kind).managed(),
    script!("relays.read-sequence", "RLC-19",
        "Ada's drop has a larger sequence than the card in it. It is not accepted; Cyr's is.",
        read, DropDefect::Sequence).managed(),
    script!("relays.read-ahead", "IDN-46",
        "Ada's drop has a card of hers that is dated three days ahead. It is not accepted; Cyr's \
         is.",
        read, DropDefect::Ahead).managed(),
    script!("relays.read-signature", "RLY-04",
        "Another mailbox has signed Ada's drop. It is not accepted; Cyr's is.",
        read, DropDefect::Signature).managed(),
    script!("relays.read-key", "RLY-52",
        "Ada's drop does not open under her read key. It is not accepted; Cyr's is.",
        read, DropDefect::ReadKey).managed(),
    script!("relays.read-layout", "RLY-54",
        "The blob has layout 2. It is not accepted; Cyr's is.", read, DropDefect::Layout).managed(),
    script!("relays.read-length", "RLY-54",
        "The blob has a trailing byte. It is not accepted; Cyr's is.",
        read, DropDefect::Length).managed(),
    script!("relays.read-padding", "RLY-54",
        "The last byte of padding is 1. It is not accepted; Cyr's is.",
        read, DropDefect::Padding).managed(),
];
