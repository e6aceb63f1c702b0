//! The vectors of permissions, limits and examples for groups.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use serde_json::{Value, json};

use super::{Input, hex};
use crate::stack::bytes::{Reader, join};
use crate::stack::crypto::{hash, public, valid_key};
use crate::stack::group::formats::{MemberCard, ParsedEvent, Status, read_name, require};
use crate::stack::group::membership::History;
use crate::stack::group::{CARD, EVENT, STATUS, chain_of, read_items, script};
use crate::stack::relay::RelayEntry;
use crate::stack::{StackResult, decode, rule};

/// The identities of the people in the vectors, by number.
static PEOPLE: LazyLock<[[u8; 32]; 256]> =
    LazyLock::new(|| core::array::from_fn(|number| public(&[number as u8; 32])));

pub(super) fn answer(input: &Input<'_>) -> StackResult<Value> {
    let bytes = input.with_zeros("bytes");
    match input.text("op") {
        "history" => history(&input.bytes("script")),
        "invitation" => invitation(&bytes),
        "link" => link(&bytes),
        "member-card" => member_card(&bytes),
        "packet" => packet(&bytes),
        "status" => status(&bytes),
        _ => Err(decode("no such op")),
    }
}

fn history(script: &[u8]) -> StackResult<Value> {
    let mut history = History::default();
    for step in script::expand(script, |one| PEOPLE[usize::from(one)], 1_800_000_000_000)? {
        history.accept(ParsedEvent::of(step.signed)?)?;
    }
    let state = history.state().ok_or_else(|| decode("an empty script"))?;
    let number = |key: &[u8; 32]| PEOPLE.iter().position(|one| one == key).map(|at| at as u8);
    let numbers = |set| {
        let mut numbers = Vec::from_iter(keys(&history, set).iter().filter_map(number));
        numbers.sort_unstable();
        hex(&numbers)
    };
    Ok(json!({
        "owner": number(&history.people[state.owner]),
        "admins": numbers(&state.admins),
        "admitted": numbers(&state.admitted),
        "members": numbers(&state.members),
        "name": String::from_utf8_lossy(state.name()),
        "description": state.description(),
        "content": hex(&ranges(&history.content)),
    }))
}

/// Encodes the ranges that a status has for this content.
fn ranges(content: &[ParsedEvent]) -> Vec<u8> {
    let slots = content.iter().map(|event| (chain_of(&event.signed), event.signed.counter as u32));
    let slots = Vec::from_iter(BTreeSet::from_iter(slots));
    let runs = slots.chunk_by(|one, next| one.0 == next.0 && one.1 + 1 == next.1);
    let entry = |run: &[([u8; 8], u32)]| {
        join(&[&run[0].0, &run[0].1.to_be_bytes(), &run[run.len() - 1].1.to_be_bytes()])
    };
    runs.flat_map(entry).collect()
}

fn keys(history: &History, set: &[bool]) -> BTreeSet<[u8; 32]> {
    history.people.iter().zip(set).filter(|(_, is_in)| **is_in).map(|(key, _)| *key).collect()
}

fn invitation(bytes: &[u8]) -> StackResult<Value> {
    let (group, items) = (Reader::new(bytes).array::<32>()?, read_items(bytes)?);
    let of_kind = |kind| items.iter().filter(move |item| item.0 == kind).map(|item| &item.1);
    let mut history = History::default();
    for event in of_kind(EVENT).filter_map(|bytes| ParsedEvent::read(bytes).ok()) {
        if event.group() == group {
            let _skipped_if_refused = history.accept(event);
        }
    }
    let invited = history.inviter_of(&PEOPLE[0]).zip(history.state());
    let (inviter, state) = invited.ok_or_else(|| rule("the recipient is not admitted"))?;
    let cards = of_kind(CARD).filter_map(|bytes| Some(MemberCard::read(bytes).ok()?.identity));
    let list = |keys: BTreeSet<[u8; 32]>| Vec::from_iter(keys.iter().map(|key| hex(key)));
    Ok(json!({
        "group": hex(&group),
        "name": String::from_utf8_lossy(state.name()),
        "inviter": hex(&inviter),
        "owner": hex(&history.people[state.owner]),
        "admins": list(keys(&history, &state.admins)),
        "admitted": list(keys(&history, &state.admitted)),
        "members": list(keys(&history, &state.members)),
        "cards": list(&keys(&history, &state.admitted) & &BTreeSet::from_iter(cards)),
    }))
}

/// Reads a link that names no onion service.
fn link(bytes: &[u8]) -> StackResult<Value> {
    let (body, sum) = bytes.split_last_chunk::<4>().ok_or_else(|| decode("no checksum"))?;
    let mut reader = Reader::new(body);
    require(hash("invite-sum", &[body])[..4] == *sum, "GRP-24: wrong checksum")?;
    require(reader.u8()? == 4 && bytes.len() <= 250, "GRP-24: invalid layout or length")?;
    valid_key(&reader.array()?)?;
    valid_key(&reader.array()?)?;
    reader.take(32)?;
    for _ in 0..Reader::bounded(reader.u8()?.into(), 2)? {
        RelayEntry::read_from(&mut reader)?.check_key()?;
    }
    let (group, token, hours) = (reader.take(32)?, reader.take(12)?, reader.u32()?);
    Ok(json!({
        "group": hex(group),
        "token": hex(token),
        "expires_at": u64::from(hours) * 3_600_000,
        "name": read_name(reader.rest()).unwrap_or_default(),
    }))
}

fn member_card(bytes: &[u8]) -> StackResult<Value> {
    let card = MemberCard::read(bytes)?;
    let relays = card.relays.iter().map(|RelayEntry { authority, .. }| {
        format!("{}:{}", String::from_utf8_lossy(&authority.address), authority.port)
    });
    Ok(json!({
        "identity": hex(&card.identity),
        "mailbox": hex(&card.mailbox),
        "name": card.name,
        "relays": Vec::from_iter(relays),
        "recovery_hash": hex(&card.recovery_hash),
    }))
}

/// Reads a packet that has only statuses.
fn packet(bytes: &[u8]) -> StackResult<Value> {
    let statuses = read_items(bytes)?.into_iter().filter(|item| item.0 == STATUS);
    let statuses = statuses.map(|item| Status::read(&item.1)).collect::<StackResult<Vec<_>>>()?;
    Ok(json!({"group": hex(&bytes[..32]), "items": statuses.len()}))
}

fn status(bytes: &[u8]) -> StackResult<Value> {
    let Status { kind, control, content, cards } = Status::read(bytes)?;
    let content = content.iter().map(|(chain, from, to)| format!("{} {from} {to}", hex(chain)));
    let cards = cards.iter().map(|(identity, seq)| format!("{} {seq}", hex(identity)));
    Ok(json!({
        "kind": kind,
        "control": Vec::from_iter(control.iter().map(|hash| hex(hash))),
        "content": Vec::from_iter(content),
        "cards": Vec::from_iter(cards),
    }))
}
