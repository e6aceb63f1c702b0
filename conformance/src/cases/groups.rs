//! Groups (`spec/groups.md`).
//!
//! This module has the fixture. A case is `unsupported` for a target whose contact card lacks
//! feature bit 1.

pub(super) mod accepting;
pub(super) mod avatars;
pub(super) mod cards;
pub(super) mod daily_keys;
pub(super) mod delivery;
pub(super) mod devices;
pub(super) mod events;
pub(super) mod files;
pub(super) mod histories;
pub(super) mod invitations;
pub(super) mod joining;
pub(super) mod limits;
pub(super) mod organising;
pub(super) mod requests;
pub(super) mod serving;
pub(super) mod storage;
pub(super) mod whole_invitation;

use serde_json::{Value, json};

use super::fixtures::Contact;
use crate::control::{ControlledTarget, hex};
use crate::ctx::Ctx;
use crate::peer::Link;
use crate::people::{CONTACTS, Person};
use crate::stack::body::kind;
use crate::stack::bytes::{bytes8, bytes16, join};
use crate::stack::crypto::{public, sign};
use crate::stack::group::membership::{
    ADMIT, CREATE, DEMOTE, HANDOVER, JOIN, PROMOTE, REMOVE, SET,
};
use crate::stack::group::{CARD, Event, Item, ask, is_listed, packet, read_items};
use crate::stack::relay::RelayEntry;
use crate::stack::seal::Signed;
use crate::stage::{LinkOptions, send_initial_frames, settle};
use crate::verdict::{CaseResult, Verdict, check};

const ADA: usize = 0;
const BEN: usize = 1;
const CYR: usize = 2;
/// Eve and Fay are not contacts of the target.
const EVE: usize = 3;
const FAY: usize = 4;

/// The packets within which an expected item has to arrive.
const PACKETS_MAX: usize = 32;
const PACKET_BYTES_MAX: usize = 65_320;

/// A group of Ada's, as she sees it, and her link to the target.
struct Group {
    user: ControlledTarget,
    ada: Contact,
    id: [u8; 32],
    /// The past of the next event.
    heads: Vec<[u8; 32]>,
    counters: [u64; 5],
}

impl Group {
    /// Starts a target and links Ada to it, without creating a group.
    async fn start(ctx: &mut Ctx) -> Result<Self, Verdict> {
        Self::start_with(ctx, &json!({})).await
    }

    async fn start_with(ctx: &mut Ctx, settings: &Value) -> Result<Self, Verdict> {
        let user = ctx.own_controlled_target(settings).await?;
        Ok(Self::on(user, link(ctx, ADA).await?))
    }

    const fn on(user: ControlledTarget, ada: Contact) -> Self {
        Self { user, ada, id: [0; 32], heads: Vec::new(), counters: [0; 5] }
    }

    /// Starts a group with Ada, Ben and the target's user as members.
    async fn joined(ctx: &mut Ctx) -> Result<Self, Verdict> {
        Self::joined_with(ctx, &json!({})).await
    }

    async fn joined_with(ctx: &mut Ctx, settings: &Value) -> Result<Self, Verdict> {
        let mut group = Self::start_with(ctx, settings).await?;
        let invitation = group.create(ctx);
        group.send(ctx, &invitation).await?;
        group.accept().await?;
        group.add(ctx, BEN).await?;
        Ok(group)
    }

    /// Creates a new group, and returns the events that invite the user.
    fn create(&mut self, ctx: &mut Ctx) -> [Item; 2] {
        (self.id, self.heads) = ([0; 32], Vec::new());
        let (first, user) = (self.control(ctx, ADA, CREATE, b"Hikers"), self.ada.card.identity);
        self.id = first.hash();
        [first.item(), self.control(ctx, ADA, ADMIT, &user).item()]
    }

    async fn accept(&mut self) -> CaseResult {
        self.user.control.execute("group.accept", json!({"group": hex(&self.id)})).await.map(drop)
    }

    async fn add(&mut self, ctx: &mut Ctx, who: usize) -> CaseResult {
        self.change(ctx, ADA, ADMIT, who).await?;
        let join = self.control(ctx, who, JOIN, &[]);
        self.send(ctx, &[join.item()]).await
    }

    /// Signs an operation on a person, which Ada delivers.
    async fn change(
        &mut self,
        ctx: &mut Ctx,
        author: usize,
        op: u8,
        who: usize,
    ) -> Result<Event, Verdict> {
        let event = self.control(ctx, author, op, &person(who).identity());
        self.send(ctx, &[event.item()]).await.map(|()| event)
    }

    /// Sets a field as Ada.
    async fn set(&mut self, ctx: &mut Ctx, field: u8, value: &[u8]) -> CaseResult {
        let event = self.control(ctx, ADA, SET, &join(&[&[field], value]));
        self.send(ctx, &[event.item()]).await
    }

    /// Writes and delivers a text of Ada's.
    async fn say(&mut self, ctx: &mut Ctx) -> Result<Event, Verdict> {
        let event = self.text(ctx, ADA);
        self.send(ctx, &[event.item()]).await.map(|()| event)
    }

    fn control(&mut self, ctx: &mut Ctx, author: usize, op: u8, arguments: &[u8]) -> Event {
        let event = self.sign(ctx, author, 0, kind::GROUP, &join(&[&[op], arguments]));
        if op != JOIN {
            self.heads = vec![event.hash()];
        }
        event
    }

    fn text(&mut self, ctx: &mut Ctx, author: usize) -> Event {
        self.content(ctx, author, kind::TEXT, b"hello")
    }

    fn content(&mut self, ctx: &mut Ctx, author: usize, body_type: u16, body: &[u8]) -> Event {
        self.counters[author] += 1;
        self.sign(ctx, author, self.counters[author], body_type, &join(&[&[0; 32], body]))
    }

    fn sign(
        &self,
        ctx: &mut Ctx,
        author: usize,
        counter: u64,
        body_type: u16,
        body: &[u8],
    ) -> Event {
        let author = person(author);
        let signed = Signed {
            layout: 1,
            audience_kind: 1,
            audience: self.id,
            sender: author.identity(),
            device_id: [0; 8],
            nonce: ctx.fresh.array(),
            sent_at: ctx.now(),
            chain_id: [u8::from(counter > 0); 8],
            counter,
            body_type,
            body: join(&[&[self.heads.len() as u8], self.heads.as_flattened(), body]),
        };
        Event::sign(&author.identity_seed, signed)
    }

    async fn send(&mut self, ctx: &mut Ctx, items: &[Item]) -> CaseResult {
        self.ada.send(ctx, kind::GROUP, &packet(&self.id, items)).await.map(drop)
    }

    /// Sends items in as few packets as they fit into.
    async fn send_in_packets(&mut self, ctx: &mut Ctx, mut items: Vec<Item>) -> CaseResult {
        while !items.is_empty() {
            let mut length = self.id.len();
            let fitting = items.iter().take_while(|item| {
                length += 3 + item.1.len();
                length <= PACKET_BYTES_MAX
            });
            let rest = items.split_off(fitting.count().max(1));
            self.send(ctx, &core::mem::replace(&mut items, rest)).await?;
        }
        Ok(())
    }

    /// Returns a full status of the target that is newer than everything sent so far.
    async fn full_status(&mut self, ctx: &mut Ctx) -> Result<Item, Verdict> {
        let marker = self.control(ctx, ADA, SET, &[0]);
        self.send(ctx, &[marker.item(), ask()]).await?;
        let is_answer = |item: &Item| item.1.first() != Some(&1) && is_listed(item, &marker);
        let items = receive_until(&mut self.ada, is_answer).await?;
        Ok(items.into_iter().find(is_answer).expect("it ended the wait"))
    }

    /// Returns the roles of the admitted people as the user sees them, by identity.
    async fn roles(&mut self) -> Result<Value, Verdict> {
        Ok(self.user.control.execute("groups", json!({})).await?[hex(&self.id)].take())
    }

    /// Asks for everything as `reader`, and returns what arrives up to the packet with `last`.
    async fn fetch(
        &self,
        ctx: &mut Ctx,
        reader: &mut Contact,
        last: &Event,
    ) -> Result<Vec<Item>, Verdict> {
        reader.send(ctx, kind::GROUP, &packet(&self.id, &[ask()])).await?;
        receive_until(reader, |item| *item == last.item()).await
    }

    /// Checks whether the target's answer to an ask lists this content.
    async fn expect_confirmed(&mut self, ctx: &mut Ctx, event: &Event, is_so: bool) -> CaseResult {
        let found = is_listed(&self.full_status(ctx).await?, event);
        check(found == is_so, || format!("the content is confirmed: {found}"))
    }

    /// Checks a person's role as the user sees it. `None` also stands for an unknown group.
    async fn expect_role(&mut self, who: usize, role: Option<&str>) -> CaseResult {
        let (groups, who) = (self.user.control.execute("groups", json!({})).await?, person(who));
        let found = groups[hex(&self.id)][hex(&who.identity())].as_str();
        check(found == role, || format!("{} is shown as {found:?}, not as {role:?}", who.name))
    }

    async fn shown(&mut self, event: &Event) -> Result<Option<Value>, Verdict> {
        super::actions::shown(&mut self.user.control, event.signed.message_id()).await
    }

    async fn expect_shown(&mut self, event: &Event, is_shown: bool) -> CaseResult {
        let found = self.shown(event).await?;
        check(found.is_some() == is_shown, || format!("the text is shown as {found:?}"))
    }
}

fn person(who: usize) -> Person {
    match who {
        EVE => Person::published("eve"),
        FAY => Person::published("fay"),
        _ => Person::published(CONTACTS[who]),
    }
}

/// Links as Eve, who shows her intro card.
async fn link_eve(ctx: &mut Ctx) -> Result<Box<Link>, Verdict> {
    let eve = person(EVE);
    let mut link = ctx.link(&eve).await?;
    let start = LinkOptions { card: Some(eve.card_bytes(0, ctx.now())), ..LinkOptions::default() };
    send_initial_frames(ctx, &mut link, &eve, &start).await;
    settle(&mut link).await.map(|()| link)
}

/// Links as a contact whose program has groups and message actions.
async fn link(ctx: &mut Ctx, who: usize) -> Result<Contact, Verdict> {
    Contact::with_features(ctx, who, &[0x22, 0x01], LinkOptions::default(), 1).await
}

async fn receive_until(
    reader: &mut Contact,
    is_last: impl Fn(&Item) -> bool,
) -> Result<Vec<Item>, Verdict> {
    let mut items = Vec::new();
    for _ in 0..PACKETS_MAX {
        let body = reader.receive(kind::GROUP).await?.opened.signed.body;
        items.extend(read_items(&body).map_err(|error| Verdict::Fail(error.why.to_owned()))?);
        if items.iter().any(&is_last) {
            return Ok(items);
        }
    }
    Err(Verdict::Fail("the expected item does not arrive".to_owned()))
}

fn member_card(ctx: &Ctx, who: usize, seq: u64, recovery_hash: [u8; 32]) -> Item {
    member_card_with(ctx, who, seq, recovery_hash, &[], &[])
}

const fn member_mailbox_seed(who: usize) -> [u8; 32] {
    [who as u8; 32]
}

fn member_card_with(
    ctx: &Ctx,
    who: usize,
    seq: u64,
    recovery_hash: [u8; 32],
    relays: &[RelayEntry],
    ext: &[u8],
) -> Item {
    let (person, mailbox_seed) = (person(who), member_mailbox_seed(who));
    let key = person.card(1, ctx.now()).sealing.remove(0);
    let signed = join(&[
        &[1],
        &person.identity(),
        &seq.to_be_bytes(),
        &public(&mailbox_seed),
        &bytes8(person.name.as_bytes()),
        &key.device_id,
        &key.not_before.to_be_bytes(),
        &key.not_after.to_be_bytes(),
        &key.public,
        &person.read_key,
        &[relays.len() as u8],
        &Vec::from_iter(relays.iter().flat_map(RelayEntry::bytes)),
        &recovery_hash,
        &bytes16(ext),
    ]);
    let ownership = sign(&mailbox_seed, "sign/member-mailbox", &[&signed]);
    (
        CARD,
        join(&[&signed, &ownership, &sign(&person.identity_seed, "sign/member-card", &[&signed])]),
    )
}
