//! The newest card wins, regardless of the order, duplicates and channel of arrival.

use core::time::Duration;

use proptest::prelude::*;
use tortalk_keys::card::Card;
use tortalk_mesh::{Command, Input};
use tortalk_seal::Body;

use crate::puppet::{Harness, Puppet, as_frame};
use crate::test_node::START_MS;

const HOUR_MS: u64 = 3_600_000;

/// The channel by which a card arrives.
#[derive(Debug, Clone, Copy)]
enum Channel {
    /// From its owner on the link.
    Link,
    /// In a message from its owner.
    Message,
    /// As a file.
    File,
}

/// A card identified by the hour of its sequence. It may be older or newer than the initial card,
/// but not far enough ahead to be deferred (IDN-46).
#[derive(Debug, Clone, Copy)]
struct CardArrival {
    hour: u64,
    contact: bool,
    way: Channel,
}

fn any_arrival() -> impl Strategy<Value = CardArrival> {
    let way = prop::sample::select(vec![Channel::Link, Channel::Message, Channel::File]);
    (0..60_u64, prop::bool::weighted(0.7), way).prop_map(|(hour, contact, way)| CardArrival {
        hour,
        contact,
        way,
    })
}

/// Generates a list of cards and a shuffled copy with some duplicates.
fn orders() -> impl Strategy<Value = (Vec<CardArrival>, Vec<CardArrival>)> {
    prop::collection::vec(any_arrival(), 1..8).prop_flat_map(|cards| {
        let twice = prop::collection::vec(prop::sample::select(cards.clone()), 0..4);
        let shuffled = twice.prop_flat_map({
            let cards = cards.clone();
            move |twice| Just([&cards[..], &twice].concat()).prop_shuffle()
        });
        (Just(cards), shuffled)
    })
}

const fn seq(hour: u64) -> u64 {
    START_MS - 20 * HOUR_MS + hour * HOUR_MS
}

/// Returns the puppet's stored card after all of `cards` arrived, and again after a restart.
fn held(cards: &[CardArrival]) -> [Vec<u8>; 2] {
    let mut puppet = Puppet::new(1);
    let (mut stage, link) = Harness::with_contact(&puppet);
    for came in cards {
        let card = puppet.card(seq(came.hour), came.contact);
        match came.way {
            Channel::Message if came.contact => {
                let body = Body::Card { card: card.into_bytes() };
                let message = puppet.message(stage.person.identity(), body);
                let envelope = puppet.seal(&stage.person, &message);
                stage.hand_over(link, envelope.as_bytes());
            }
            Channel::File => {
                let import = Command::ImportCard { card: card.into_bytes(), name: String::new() };
                // Older cards and intro cards are rejected with an error.
                drop(stage.person.command(import, stage.now).0);
            }
            Channel::Link | Channel::Message => drop(stage.frame(link, as_frame(&card))),
        }
        // Stay within the limit of two cards per second and link.
        stage.wait(Duration::from_secs(1));
    }
    let of = |stage: &Harness| {
        let contact = stage.person.mesh.contact(&puppet.identity.public()).expect("a contact");
        contact.card.clone().expect("the first card at least")
    };
    let before = of(&stage);
    stage.person.restart();
    stage.feed(Input::Started);
    [before, of(&stage)]
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 24,
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    // req: IDN-45, IDN-47
    #[test]
    fn the_newest_card_counts_in_whatever_order_they_come((cards, shuffled) in orders()) {
        let [in_order, restarted] = held(&cards);
        prop_assert_eq!(&held(&shuffled), &[in_order.clone(), in_order.clone()]);
        prop_assert_eq!(&restarted, &in_order);
        let of_contact = cards.iter().filter(|came| came.contact).map(|came| seq(came.hour));
        let newest = of_contact.max().unwrap_or(0).max(START_MS);
        let card = Card::parse(&in_order).expect("a card of ours");
        prop_assert!(card.contact().is_some());
        prop_assert_eq!(card.seq(), newest);
    }
}
