//! Name collisions and their resolution.

use tortalk_api::protocol::ContactLine;
use tortalk_mesh::Write;

use super::*;

impl Bench {
    fn contact(&mut self, request: Request) -> Result<ContactLine, RequestError> {
        self.ask(request).map(|answer| match answer {
            Response::Contact { contact } => contact,
            other => panic!("{other:?}"),
        })
    }
}

fn of(who: &str) -> Request {
    Request::Contact { who: who.to_owned() }
}

#[test]
fn a_taken_name_gets_a_number_and_the_answer_and_an_event_say_so() {
    let mut bench = Bench::new();
    let bob = bench.add(7).to_string();
    let other = bench.add(8).to_string();
    bench.drain_events();
    let rename = Request::Rename { who: "P8 ".into(), name: " P7".into() };
    let contact = bench.contact(rename).unwrap();
    assert_eq!((contact.name.as_str(), contact.wanted_name.as_deref()), ("P7 (2)", Some("P7")));
    let (name, wanted) = ("P7 (2)".to_owned(), "P7".to_owned());
    let said = NodeEvent::NameTaken { identity: other.clone(), name, wanted };
    assert!(bench.drain_events().contains(&said));
    // The collision is reported once, and both names resolve.
    let contact = bench.contact(of("p7 (2)")).unwrap();
    assert_eq!((contact.identity, contact.wanted_name), (other, None));
    assert_eq!(bench.contact(of("p7")).unwrap().identity, bob);
}

#[test]
fn two_who_have_one_name_since_an_earlier_build_are_reached_by_digits() {
    let mut bench = Bench::new();
    let people = [bench.add(7), bench.add(8)];
    let mut second = bench.engine.core.contact(&people[1]).unwrap().unwrap().clone();
    second.name = "P7 ".to_owned();
    bench.engine.core.store.begin().unwrap();
    bench.engine.core.store.apply(&[Write::PutContact(Box::new(second))]).unwrap();
    bench.engine.core.store.commit().unwrap();
    bench.engine.core.contacts = None;
    let error = bench.contact(of("p7")).unwrap_err();
    assert_eq!(error.kind, ErrorKind::AmbiguousWho);
    for identity in people.map(|identity| identity.to_string()) {
        assert!(error.message.contains(&identity[..16]), "{}", error.message);
        assert_eq!(bench.contact(of(&identity[..16])).unwrap().identity, identity);
    }
}
