//! Tests of the tags by which contacts recognise a responder before identifying themselves
//! (spec/discovery.md, section 4).

use std::sync::Arc;

use crate::common::{initiator, is_authenticated, pass, person, responder};
use tortalk_keys::recovery::Statement;
use tortalk_link::{Acquaintance, Acquaintances, Link, LinkError};
use tortalk_model::limits::EARLIER_MAX;
use tortalk_testkit::Seeded;

/// Returns the contact set of `me`.
fn contacts(me: u8, others: impl IntoIterator<Item = u8>) -> Arc<Acquaintances> {
    let with =
        |other| Arc::new(Acquaintance::new(person(me).identity, person(other).identity.public()));
    let contacts: Acquaintances = others.into_iter().map(with).collect();
    contacts.prepare();
    Arc::new(contacts)
}

/// Returns a responder with these contacts that samples its tags from `seed`.
fn known_to(me: u8, others: impl IntoIterator<Item = u8>, seed: u64) -> Link {
    responder(me).known_to(&contacts(me, others), &mut Seeded::new(seed))
}

/// Dials `responder` as user 1, who reveals its identity only to users 2 and 3.
fn dial(responder: &mut Link) -> Result<(), LinkError> {
    let mut dialler = initiator(1).shown_to(contacts(1, [2, 3]));
    pass(&mut dialler, responder, usize::MAX).expect("an honest first message");
    let answered = pass(responder, &mut dialler, usize::MAX);
    if answered.is_err() {
        assert_eq!(dialler.output_len(), 0, "not another byte");
    }
    answered?;
    pass(&mut dialler, responder, usize::MAX).expect("an honest Auth");
    let peer = is_authenticated(responder).expect("it has shown itself");
    assert_eq!(peer.identity, person(1).identity.public());
    responder.admit();
    pass(responder, &mut dialler, usize::MAX).map(|_| ())
}

// req: DSC-39, LNK-51
#[test]
fn contacts_only_initiator_reveals_nothing_to_others() {
    assert_eq!(dial(&mut known_to(2, [1], 1)), Ok(()));
    assert_eq!(dial(&mut known_to(3, 1..40, 1)), Ok(()));
    let unrecognised = Err(LinkError::Unrecognised);
    assert_eq!(
        dial(&mut known_to(4, [1], 1)),
        unrecognised,
        "they know us, and we do not know them"
    );
    assert_eq!(
        dial(&mut known_to(2, [5, 6], 1)),
        unrecognised,
        "a contact who has not accepted us"
    );
    assert_eq!(
        dial(&mut known_to(2, [], 1)),
        unrecognised,
        "a contact who wants to be seen by nobody"
    );
    assert_eq!(dial(&mut responder(2)), unrecognised, "a program that has no tags");
}

// req: LNK-51
#[test]
fn tags_rotate_and_hide_the_contact_count() {
    let (many, mut entropy) = (contacts(2, 1..=250), Seeded::new(1));
    let mut is_known = || dial(&mut responder(2).known_to(&many, &mut entropy)).is_ok();
    let known = (0..100).filter(|_| is_known()).count();
    assert!((5..=40).contains(&known), "48 of 250, a hundred times: {known}");
    for others in [0, 1, 48, 49, 250] {
        let mut link = known_to(2, 1..=others, 1);
        pass(&mut initiator(1), &mut link, usize::MAX).expect("an honest first message");
        assert_eq!(link.output_len(), 2 + 32 + 3 + 48 * 8 + 16, "{others} contacts");
    }
}

// req: REQ-56
#[test]
fn the_longest_chain_of_statements_arrives_before_admission() {
    let statement = Statement::self_revocation(&person(9).identity);
    for count in [0, 1, EARLIER_MAX] {
        let ours = Acquaintances::default().with_statements(&vec![statement; count]);
        let (mut dialler, mut answerer) = (initiator(1).with_succession(&ours), responder(2));
        pass(&mut dialler, &mut answerer, usize::MAX).expect("an honest first message");
        pass(&mut answerer, &mut dialler, usize::MAX).expect("an honest second message");
        pass(&mut dialler, &mut answerer, usize::MAX).expect("an honest Auth");
        assert!(is_authenticated(&mut answerer).is_some());
        assert_eq!(answerer.peer_statements(), statement.to_bytes().repeat(count));
    }
}
