//! The user's invite, and the cards of invites and of links to groups.

use tortalk_api::protocol::{
    CardAction, GroupAction, InviteReach, InviteView, LinkCard, RelayLine, RelayState, TorConsent,
};

use super::hikers::{GROUP, Hikers};
use super::*;

fn invite_of(bench: &mut Bench) -> InviteView {
    match bench.ask(Request::Invite { tor: false }) {
        Ok(Response::Invite(view)) => *view,
        other => panic!("{other:?}"),
    }
}

fn with_onion_keys() -> Bench {
    let mut bench = Bench::new();
    let onion =
        tortalk_keys::relay::OnionAddress { public: [9; 32], port: 1, client_auth: [9; 32] };
    bench.engine.run_batch_with(Some(EngineInput::Mesh(Input::OnionUp(onion)))).unwrap();
    bench
}

/// Returns the card that a user sees for a text in their notes.
fn card_of(bench: &mut Bench, text: &str) -> Option<LinkCard> {
    let sent = bench.ask(Request::Send { to: "@self".into(), text: format!("Look: {text}") });
    let Ok(Response::Queued(queued)) = sent else { panic!("{sent:?}") };
    let spans = bench.fetch(&queued.message_id).view.unwrap().spans;
    spans.into_iter().find_map(|span| span.card).map(|card| *card)
}

#[test]
fn an_invite_without_a_relay_says_that_it_works_only_nearby_or_nowhere() {
    let mut bench = Bench::new();
    let near = invite_of(&mut bench);
    assert_eq!((near.reach, near.line.id.as_str()), (InviteReach::Nearby, "view-invite-near"));
    assert!(near.can_reach_further && near.tor_invite.is_none() && near.link == near.address);
    bench.ask(Request::Visibility { value: tortalk_api::protocol::Visible::Contacts }).unwrap();
    assert_eq!(invite_of(&mut bench).line.id, "view-invite-nowhere");
}

#[test]
fn the_card_of_an_invite_names_its_owner_and_opens_a_known_chat() {
    let mut hikers = Hikers::new(&["Alice", "Bob", "Carol"]);
    let mut invites = Vec::from_iter(hikers.users.iter_mut().map(|user| invite_of(user).address));
    invites.push(format!("https://relay.example/#{}", invite_of(&mut Bench::new()).address));
    let cards = invites.iter().map(|text| card_of(&mut hikers.users[1], text).unwrap());
    let cards = Vec::from_iter(cards.map(|card| (card.title.id, card.name, card.action)));
    let expected = [
        ("view-card-name", "Alice", CardAction::OpenChat),
        ("view-card-own", "Bob", CardAction::Other),
        ("view-card-name", "~Carol", CardAction::AddContact),
        ("view-card-unknown", "", CardAction::AddContact),
    ];
    assert_eq!(cards, expected.map(|(id, name, action)| (id.into(), name.into(), action)));
    let cut_short = &invites[0][..invites[0].len() - 9];
    assert_eq!(card_of(&mut hikers.users[1], cut_short), None);
}

#[test]
fn the_card_of_a_group_offers_to_join_until_its_link_expires() {
    let mut hikers = Hikers::new(&["Alice"]);
    hikers.change(0, GroupAction::Link, None);
    let Response::Group(group) = hikers.ask(0, Request::Group { group: GROUP.into() }) else {
        panic!("no group");
    };
    let (link, mut stranger) = (group.link.unwrap().address, Bench::new());
    let own = card_of(&mut hikers.users[0], &link).unwrap();
    assert_eq!((own.action, own.identity), (CardAction::OpenChat, group.identity));
    let card = card_of(&mut stranger, &link).unwrap();
    assert_eq!((card.action, card.name.as_str()), (CardAction::ViewGroup, "Hikers"));
    let listed = stranger.engine.chat_list().unwrap().remove(0).conversation.last.unwrap();
    assert_eq!(listed.view().spans[1].card.as_ref().unwrap().summary, card.summary);
    stranger.engine.driver.advance(Duration::from_secs(8 * 24 * 3600));
    let card = card_of(&mut stranger, &link).unwrap();
    assert_eq!((card.label.id.as_str(), card.button), ("view-card-group-expired", None));
}

#[test]
fn a_tor_invite_needs_consent_and_is_reused_until_its_last_day() {
    let mut bench = with_onion_keys();
    let open = |bench: &mut Bench| bench.engine.routes().unwrap().invites.len();
    bench.engine.driver.tor = TorConsent::Unasked;
    bench.ask(Request::Invite { tor: true }).unwrap();
    assert_eq!(open(&mut bench), 0);

    bench.engine.driver.tor = TorConsent::On;
    let first = invite_of(&mut bench);
    assert!(first.tor_invite.is_some() && !first.can_reach_further);
    assert_eq!(first.reach, InviteReach::TorStarting, "its service is not published");
    bench.engine.driver.advance(Duration::from_secs(5 * 24 * 3600));
    assert_eq!(invite_of(&mut bench).address, first.address);
    bench.engine.driver.advance(Duration::from_secs(25 * 3600));
    assert_ne!(invite_of(&mut bench).address, first.address);
    assert_eq!(open(&mut bench), 2);
}

#[test]
fn a_relay_takes_the_place_of_tor_unless_the_user_asks() {
    let mut bench = with_onion_keys();
    let (url, state) = ("https://relay.example".to_owned(), RelayState::Unreachable);
    bench.engine.driver.own_relays = vec![RelayLine { url, state, reason: None, adopted: false }];
    bench.engine.driver.tor = TorConsent::On;
    let plain = invite_of(&mut bench);
    assert_eq!((plain.reach, plain.tor_invite), (InviteReach::RelayDown, None));
    let Ok(Response::Invite(asked)) = bench.ask(Request::Invite { tor: true }) else { panic!() };
    assert!(asked.tor_invite.is_some());
    assert_eq!(invite_of(&mut bench).address, plain.address);
}
