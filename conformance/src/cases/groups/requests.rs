//! Contact requests through a group (`spec/contacts.md`, sections 2 and 3).

use serde_json::json;

use super::{
    ADA, ADMIT, EVE, FAY, Group, REMOVE, link_eve, member_card_with, member_mailbox_seed, person,
    receive_until,
};
use crate::cases::relaying::RELAY_TIMEOUT;
use crate::cases::{Script, script};
use crate::control::hex;
use crate::ctx::Ctx;
use crate::mock_relay::{Call, MockRelay};
use crate::received::{ReceivedMessage, next};
use crate::stack::body::{contact_request, kind};
use crate::stack::bytes::{bytes16, join};
use crate::stack::card::Card;
use crate::stack::crypto::{keyed, label, public};
use crate::stack::frame::Frame;
use crate::stack::group::{Item, MemberAddress, ask};
use crate::stack::invite::Invite;
use crate::stack::proofs::stamp;
use crate::stack::relay::RelayEntry;
use crate::stack::v1::{Msg, RefusalReason};
use crate::stage::{send_expect_refused, send_expect_stored, settle, text_changed};
use crate::verdict::{CaseResult, check};

/// The `ext` item that says whether a member takes requests.
const TAKES_REQUESTS: u16 = 7;
const YES: Option<u8> = Some(1);

#[derive(Clone, Copy)]
enum Obstacle {
    /// A new card with this value of the item, or without it.
    Card(Option<u8>),
    Removal,
}

#[derive(Clone, Copy)]
enum Standing {
    Outsider,
    Invited,
    Removed,
}

impl Group {
    async fn send_eves_card(
        &mut self,
        ctx: &mut Ctx,
        seq: u64,
        relays: &[RelayEntry],
        takes_requests: Option<u8>,
    ) -> CaseResult {
        let item = |value| join(&[&TAKES_REQUESTS.to_be_bytes(), &bytes16(&[value])]);
        let ext = takes_requests.map(item).unwrap_or_default();
        self.send(ctx, &[member_card_with(ctx, EVE, seq, [0; 32], relays, &ext)]).await
    }

    /// Makes the user add Eve by her identity alone.
    async fn ask_eve(&mut self) -> CaseResult {
        let invite = Invite::Bare { identity: person(EVE).identity() }.text();
        let arguments = json!({"invite": invite, "text": "from the group"});
        self.user.control.execute("contacts.add", arguments).await.map(drop)
    }

    async fn expect_stuck(&mut self, is_shown: bool) -> CaseResult {
        let found = self.user.control.execute_for("requests.stuck", &person(EVE)).await?;
        check(found["shown"] == is_shown, || format!("the request is shown as stuck: {found}"))
    }

    /// Ada carries a request to the member mailbox, where it is either stored or refused.
    async fn bring_request(&mut self, ctx: &mut Ctx, who: usize, is_taken: bool) -> CaseResult {
        let user = self.ada.card.identity;
        let read = |item: &Item| MemberAddress::of(item).filter(|card| card.identity == user);
        self.send(ctx, &[ask()]).await?;
        let items = receive_until(&mut self.ada, |item| read(item).is_some()).await?;
        let member = items.iter().find_map(read).expect("it ended the wait");
        let sender = person(who);
        let body = contact_request(b"from the group", &sender.card_bytes(1, ctx.now()));
        let to = Card { sealing: vec![member.key], ..self.ada.card.clone() };
        let request = text_changed(ctx, &sender, &to, |draft| {
            draft.envelope.mailbox = member.mailbox;
            draft.set_unchained(kind::CONTACT_REQUEST, body);
        })?;
        let link = &mut self.ada.link;
        if is_taken {
            send_expect_stored(link, &request.parcel, 2).await?;
        } else {
            send_expect_refused(link, &request.parcel, RefusalReason::NotForMe).await?;
        }
        let is_shown = self.user.control.requests().await?.contains(&hex(&sender.identity()));
        check(is_shown == is_taken, || format!("the request is shown: {is_shown}"))
    }
}

fn is_request(message: &ReceivedMessage) -> bool {
    message.opened.signed.body_type == kind::CONTACT_REQUEST
}

async fn deposited(ctx: &mut Ctx) -> CaseResult {
    let (mut group, relay) = (Group::joined(ctx).await?, MockRelay::start(ctx, "hers").await?);
    group.add(ctx, EVE).await?;
    group.send_eves_card(ctx, 1, &[relay.entry()], YES).await?;
    group.ask_eve().await?;
    let eve = person(EVE);
    let (key, identity) = (eve.sealing_key(), eve.identity());
    let read = |call: &Call| {
        let Call::Deposit { request, .. } = call else { return None };
        let (stamp, envelope) = (request.stamp.clone(), request.envelope.clone());
        ReceivedMessage::read(&Msg { ttl: 0, stamp, envelope }, &key, &identity).filter(is_request)
    };
    let (_, request) = relay.first("no request is deposited", RELAY_TIMEOUT, read).await?;
    check(request.envelope.mailbox == public(&member_mailbox_seed(EVE)), || {
        "the request is not for her member mailbox".to_owned()
    })?;
    let deposit_key = keyed(&eve.read_key, &[&label("member-deposit")]);
    check(request.msg.stamp == stamp(&deposit_key, &request.parcel().id), || {
        "the request lacks the stamp of her member mailbox".to_owned()
    })
}

async fn takes_none(ctx: &mut Ctx, value: u8) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    group.add(ctx, EVE).await?;
    group.send_eves_card(ctx, 1, &[], Some(value)).await?;
    let (eve, mut link) = (person(EVE), link_eve(ctx).await?);
    group.ask_eve().await?;
    settle(&mut link).await?;
    let (key, identity) = (eve.sealing_key(), eve.identity());
    let has_request = |frame: &Frame| match frame {
        Frame::Msg(msg) => {
            ReceivedMessage::read(msg, &key, &identity).is_some_and(|m| is_request(&m))
        }
        _ => false,
    };
    check(!link.skipped_frames.iter().any(has_request), || "she gets a request".to_owned())?;
    group.send_eves_card(ctx, 2, &[], YES).await?;
    next(&mut link, &eve, &key, "her new card brings no request", is_request).await.map(drop)
}

async fn stuck(ctx: &mut Ctx, obstacle: Obstacle) -> CaseResult {
    let (mut group, relay) = (Group::joined(ctx).await?, MockRelay::start(ctx, "hers").await?);
    group.add(ctx, EVE).await?;
    group.send_eves_card(ctx, 1, &[relay.entry()], YES).await?;
    group.ask_eve().await?;
    group.expect_stuck(false).await?;
    match obstacle {
        Obstacle::Card(value) => group.send_eves_card(ctx, 2, &[relay.entry()], value).await?,
        Obstacle::Removal => drop(group.change(ctx, ADA, REMOVE, EVE).await?),
    }
    group.expect_stuck(true).await
}

async fn turned_off(ctx: &mut Ctx) -> CaseResult {
    for is_on in [false, true] {
        let mut group = Group::joined_with(ctx, &json!({"member_requests": is_on})).await?;
        group.add(ctx, EVE).await?;
        group.bring_request(ctx, EVE, is_on).await?;
    }
    Ok(())
}

async fn no_fellow(ctx: &mut Ctx, standing: Standing) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    group.add(ctx, EVE).await?;
    match standing {
        Standing::Outsider => {}
        Standing::Invited => drop(group.change(ctx, ADA, ADMIT, FAY).await?),
        Standing::Removed => {
            group.add(ctx, FAY).await?;
            group.change(ctx, ADA, REMOVE, FAY).await?;
        }
    }
    group.bring_request(ctx, FAY, false).await?;
    group.bring_request(ctx, EVE, true).await
}

#[rustfmt::skip]
pub(crate) const SCRIPTS: &[Script] = &[
    script!("relays.ask-member", "REQ-60",
        "The user adds a fellow member. The request reaches the relay of her member card, for its \
         key and mailbox and with its stamp.",
        deposited).shim(),
    script!("ask.member-takes-none", "REQ-61",
        "The user adds a linked fellow member who takes no requests. She gets one only once her \
         card allows it.",
        takes_none, 0).shim(),
    script!("ask.member-takes-other", "REQ-61",
        "The same with the value 2 in her card, which also means no.",
        takes_none, 2).shim(),
    script!("relays.stuck-refused", "REQ-63",
        "A fellow member stops taking requests before she has the user's. The user is told.",
        stuck, Obstacle::Card(Some(0))).shim(),
    script!("relays.stuck-older", "REQ-63",
        "Her new card is that of an older program, and she is not linked. The user is told.",
        stuck, Obstacle::Card(None)).shim(),
    script!("relays.stuck-removed", "REQ-63",
        "She is removed from the group before she has the user's request. The user is told.",
        stuck, Obstacle::Removal).shim(),
    script!("request.through-group-off", "REQ-64",
        "A fellow member's request for the member mailbox. NOT_FOR_ME if the user takes none.",
        turned_off).shim(),
    script!("request.of-outsider", "REQ-65",
        "Requests of a stranger and a fellow member for the member mailbox. NOT_FOR_ME, STORED.",
        no_fellow, Standing::Outsider).shim(),
    script!("request.of-invitee", "REQ-65",
        "A request for the member mailbox from an invitee who has not joined. NOT_FOR_ME.",
        no_fellow, Standing::Invited).shim(),
    script!("request.of-removed", "REQ-65",
        "The same with a removed member.",
        no_fellow, Standing::Removed).shim(),
];
