//! The target as the sender of a file through a relay (`spec/attachments.md`, section 5).

use std::time::Duration;

use serde_json::json;

use super::{CURRENT_PROGRAM, Contact, SIZE};
use crate::cases::relaying::deposits_for;
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::mock_relay::{Call, MockRelay};
use crate::received::ReceivedMessage;
use crate::stack::body::{Body, kind};
use crate::stack::card::Card;
use crate::stack::crypto::{hash, public};
use crate::stack::file::{Manifest, blob_entry, code, pattern, relay_secret};
use crate::stack::v1::Msg;
use crate::stage::LinkOptions;
use crate::verdict::{CaseResult, Verdict, check};

/// Allows for the 10 s of ATT-37, and for a retry at the relay.
const UPLOAD_TIMEOUT: Duration = Duration::from_secs(30);

async fn uploaded(ctx: &mut Ctx) -> CaseResult {
    let relay = MockRelay::start(ctx, "relay-1").await?;
    relay.set_behaviour(|behaviour| behaviour.takes_blobs = true);
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let mut ada =
        Contact::with_features(ctx, 0, CURRENT_PROGRAM, LinkOptions::default(), 0).await?;
    let mut card = Card { features: CURRENT_PROGRAM.to_vec(), ..ada.person.card(1, ctx.now() + 1) };
    card.contact.iter_mut().for_each(|part| part.relays = vec![relay.entry()]);
    ada.send(ctx, kind::CARD, &card.signed(&ada.person.identity_seed)).await?;
    user.control.execute("file.send", json!({"identity": ada.identity(), "size": SIZE})).await?;
    let Body::File(manifest) = ada.receive_and_confirm(ctx, kind::FILE).await?.opened.body else {
        unreachable!("it has that type")
    };
    let Contact { person, link, .. } = ada;
    drop(link);

    let upload = |call: &Call| match call {
        Call::Upload(open, pieces) => Some((open.clone(), pieces.clone())),
        _ => None,
    };
    let (_, (open, mut entries)) = relay.first("no upload", UPLOAD_TIMEOUT, upload).await?;
    let (_, pieces) = Manifest::with_pieces(manifest.file_key, &pattern(SIZE));
    let secret = |purpose| relay_secret(&manifest.file_key, purpose, &relay.key());
    let is_right = open.mailbox == public(&person.contact_seed)
        && open.count as usize == pieces.len()
        && open.drop_hash == hash("blob-drop", &[&secret("file-drop")]);
    check(is_right, || "the blob has another mailbox, count or drop token".to_owned())?;
    entries.sort_by_key(|entry| entry.index);
    let expected =
        (0..).zip(&pieces).map(|(at, it)| (at, blob_entry(&secret("file-blob"), at, it)));
    check(entries.into_iter().map(|entry| (entry.index, entry.data)).eq(expected), || {
        "the blob's entries are not the encrypted pieces".to_owned()
    })?;

    let (deposited, key) = (deposits_for(public(&person.contact_seed)), person.sealing_key());
    let at_relay = |call: &Call| {
        let msg = Msg { envelope: deposited(call)?, ..Msg::default() };
        match ReceivedMessage::read(&msg, &key, &person.identity())?.opened.body {
            Body::FileReport(report) if report.code == code::AT_RELAY => Some(report),
            _ => None,
        }
    };
    let (_, report) = relay.first("no AT_RELAY", UPLOAD_TIMEOUT, at_relay).await?;
    let place = [relay.key(), hash("blob-id", &[&open.write_token])].concat();
    if report.file_id != manifest.file_id() || report.data != place {
        return Err(Verdict::Fail("AT_RELAY names another file, relay or blob".to_owned()));
    }
    Ok(())
}

#[rustfmt::skip] // a table
pub(crate) const SCRIPTS: &[Script] = &[
    script!("file.uploaded", "ATT-36",
        "Ada confirms a manifest and leaves. The encrypted pieces arrive at her relay, followed by \
         AT_RELAY with the blob's id.", uploaded).shim().slow().needs(&["relays"]),
];
