//! The formats of groups.

use tortalk_groups::{Event, Item, Packet};
use tortalk_keys::IdentitySecret;
use tortalk_keys::invite::GroupLink;
use tortalk_keys::join_request::JoinRequest;
use tortalk_keys::member_card::MemberCard;
use tortalk_model::hash::{label, labelled};

/// Checks that a packet and its items keep their meaning when they are encoded again.
pub fn group_packet(bytes: &[u8]) {
    link(bytes);
    let Ok(packet) = Packet::parse(bytes) else { return };
    let encoded = packet.to_bytes();
    assert!(encoded.len() <= bytes.len() && Packet::parse(&encoded).as_ref() == Ok(&packet));
    for item in &packet.items {
        match item {
            Item::Event(bytes) => event(bytes),
            Item::Card(bytes) => {
                if let Ok(card) = MemberCard::parse(bytes) {
                    assert!(
                        card.as_bytes() == bytes
                            && card.details.key.not_before < card.details.key.not_after
                    );
                }
            }
            Item::JoinRequest(bytes) => {
                assert!(JoinRequest::parse(bytes).ok().is_none_or(|one| one.to_bytes() == *bytes));
            }
            _ => {}
        }
    }
}

/// Reads the input as a link, with the checksum that a fuzzer would never find.
fn link(body: &[u8]) {
    let bytes = [body, &labelled(label::INVITE_SUM, &[body])[..4]].concat();
    let Ok(link) = GroupLink::parse(&bytes) else { return };
    let again = GroupLink::find(&link.to_text()).expect("what was encoded can be found");
    assert_eq!((link.group, link.token, link.relays), (again.group, again.token, again.relays));
    assert_eq!(link.service, again.service);
}

fn event(bytes: &[u8]) {
    let Ok(event) = Event::parse(bytes) else { return };
    let again = Event::sign(&IdentitySecret::from_seed([1; 32]), &event.stamp, &event.payload)
        .expect("what was parsed can be signed");
    assert_eq!((event.stamp, event.payload), (again.stamp, again.payload));
}
