//! Invalid signals, and receipts for signals (`spec/nat.md`, section 2). They arrive on a link,
//! where the `Ack` shows the result.

use super::{NAT_FEATURES, Port, endpoint};
use crate::cases::fixtures::Contact;
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::stack::body::Body;
use crate::stack::body::kind::{SIGNAL, TEXT};
use crate::stack::nat::{Signal, kind};
use crate::stack::v1::RefusalReason;
use crate::stage::{LinkOptions, send_expect_refused};
use crate::verdict::{CaseResult, Verdict};

/// The offset of `count` in an Offer. The first candidate follows it.
const COUNT_AT: usize = 82;

async fn connect_ada(ctx: &mut Ctx) -> Result<Contact, Verdict> {
    Contact::with_features(ctx, 0, NAT_FEATURES, LinkOptions::default(), 9).await
}

/// Checks that a signal of this kind is stored, and refused after `damage`.
async fn refused(ctx: &mut Ctx, kind: u8, damage: fn(&mut Vec<u8>)) -> CaseResult {
    let (mut ada, port) = (connect_ada(ctx).await?, Port::open()?);
    let endpoint = (kind == kind::OFFER).then(|| endpoint(ctx, vec![port.address; 4]));
    let mut bytes = Signal { kind, session: ctx.fresh.array(), endpoint }.bytes();
    ada.send(ctx, SIGNAL, &bytes).await?;
    damage(&mut bytes);
    let invalid = ada.write(ctx, SIGNAL, &bytes)?;
    ada.link.note("the invalid signal");
    send_expect_refused(&mut ada.link, &invalid.text.parcel, RefusalReason::Malformed).await?;
    connect_ada(ctx).await?.send(ctx, TEXT, b"afterwards").await.map(drop)
}

fn add_candidate(offer: &mut Vec<u8>) {
    offer[COUNT_AT] += 1;
    offer.extend_from_within(offer.len() - 7..);
}

async fn no_receipt(ctx: &mut Ctx) -> CaseResult {
    let mut ada = connect_ada(ctx).await?;
    let request = Signal { kind: kind::REQUEST, session: ctx.fresh.array(), endpoint: None };
    let signal = ada.send(ctx, SIGNAL, &request.bytes()).await?;
    ada.expect_none(ctx, "a receipt for a signal", |found| {
        matches!(&found.opened.body, Body::Receipt(entries)
            if entries.iter().any(|entry| entry.message_id == signal.id()))
    })
    .await
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("signal.kind-5", "NAT-04",
        "A signal of kind 5 is refused as MALFORMED. A Ready is stored.",
        refused, kind::READY, |bytes| bytes[0] = 5),
    script!("signal.family-5", "NAT-04",
        "An Offer with a candidate of family 5 is refused as MALFORMED. Family 4 is stored.",
        refused, kind::OFFER, |bytes| bytes[COUNT_AT + 1] = 5),
    script!("signal.candidates-5", "NAT-04",
        "An Offer with five candidates is refused as MALFORMED. With four it is stored.",
        refused, kind::OFFER, add_candidate),
    script!("signal.no-receipt", "NAT-10",
        "A Request is acknowledged and gets no receipt. A later text gets one.", no_receipt),
];
