//! Contact names.

use tortalk_mesh::{Command, CommandError, Contact, Event, Outcome, Read as _, Write};
use tortalk_model::IdentityKey;

use crate::world::World;

fn add(identity: IdentityKey, name: &str) -> Command {
    Command::AddContact { identity, name: name.to_owned(), invite: None, text: String::new() }
}

fn contact(world: &World, of: usize, whom: usize) -> Contact {
    world.people[of].mesh.contact(&world.identity(whom)).expect("a contact").clone()
}

fn name(world: &World, of: usize, whom: usize) -> String {
    let name = contact(world, of, whom).name;
    let stored = world.people[of].store.contacts().expect("readable");
    assert!(stored.iter().any(|stored| stored.name == name), "{name} is not stored");
    name
}

fn digits(world: &World, whom: usize) -> String {
    world.identity(whom).to_string()[..8].to_owned()
}

/// Links every user with the first.
fn link_all(world: &mut World) {
    for other in 1..world.people.len() {
        world.connect(0, other);
    }
    world.run();
}

#[test]
fn unnamed_contact_takes_the_name_on_their_card() {
    let mut world = World::new(&["alice", " Bob", "", "Carol"]);
    for (person, given) in [(1, ""), (2, " "), (3, "Caro ")] {
        let identity = world.identity(person);
        world.command(0, add(identity, given)).expect("a new contact");
    }
    assert_eq!(name(&world, 0, 1), digits(&world, 1));
    link_all(&mut world);
    assert_eq!(name(&world, 0, 1), "Bob");
    assert_eq!(name(&world, 0, 2), digits(&world, 2), "they give no name");
    assert_eq!(name(&world, 0, 3), "Caro", "the user has named them");
    // A name is kept once it is set. A contact without one gets it now.
    for person in [1, 2] {
        world.command(person, Command::SetOwnName { name: "Robert".into() }).expect("a name");
    }
    world.run();
    assert_eq!([name(&world, 0, 1), name(&world, 0, 2)], ["Bob", "Robert"]);
}

#[test]
fn placeholder_name_from_an_earlier_build_is_replaced() {
    let mut world = World::pair();
    let was = Contact { name: digits(&world, 1), ..contact(&world, 0, 1) };
    assert!(was.card.is_some());
    let store = &mut world.people[0].store;
    store.begin().expect("begins");
    store.apply(&[Write::PutContact(Box::new(was))]).expect("applies");
    store.commit().expect("commits");
    world.restart(0);
    assert_eq!(name(&world, 0, 1), "bob");
}

#[test]
fn nobody_gets_a_name_that_another_contact_has() {
    let mut world = World::new(&["alice", "Bob", "BOB ", "Ju\u{308}rgen", "Dora"]);
    link_all(&mut world);
    let [bob, other, jurgen, dora] = [1, 2, 3, 4].map(|person| world.identity(person));
    assert_eq!(world.command(0, add(bob, "")), Ok(Outcome::Contact(bob)));
    let taken = |identity, wanted: &str| {
        Ok(Outcome::ContactOfOtherName { identity, wanted: wanted.to_owned() })
    };
    // Collisions through a card's name, a user-chosen name and a rename.
    assert_eq!(world.command(0, add(other, "")), taken(other, "BOB"));
    assert_eq!(name(&world, 0, 2), "BOB (2)");
    assert_eq!(world.command(0, add(jurgen, " bob")), taken(jurgen, "bob"));
    assert_eq!(name(&world, 0, 3), "bob (3)");
    let rename = |identity, name: &str| Command::Rename { identity, name: name.to_owned() };
    assert_eq!(world.command(0, rename(jurgen, "")), Err(CommandError::NameEmpty));
    assert_eq!(world.command(0, rename(jurgen, " ")), Err(CommandError::NameEmpty));
    assert_eq!(world.command(0, rename(jurgen, "Jürgen")), Ok(Outcome::Contact(jurgen)));
    assert_eq!(world.command(0, add(dora, "JU\u{308}RGEN")), taken(dora, "JU\u{308}RGEN"));
    assert_eq!(world.command(0, add(dora, "jürgen")), taken(dora, "jürgen"), "once more");
    assert_eq!(name(&world, 0, 4), "jürgen (2)");
    // A contact can be renamed to another spelling of its own name.
    assert_eq!(world.command(0, rename(bob, "bob")), Ok(Outcome::Contact(bob)));
    let said = world.people[0].events.iter().any(|event| {
        *event == Event::NameTaken { identity: other, name: "BOB (2)".into(), wanted: "BOB".into() }
    });
    assert!(said, "{:?}", world.people[0].events);
}

#[test]
fn a_long_name_has_room_for_its_number() {
    let mut world = World::new(&["alice", "bob", "carol"]);
    let long = "ß".repeat(32);
    for person in [1, 2] {
        let identity = world.identity(person);
        world.command(0, add(identity, &long)).expect("a new contact");
    }
    assert_eq!(name(&world, 0, 2), format!("{} (2)", "ß".repeat(30)));
}

// req: IDN-49
#[test]
fn joiners_are_preserved_but_ignored_in_comparison() {
    let (family, persian) = ("👨\u{200d}👩\u{200d}👧", "علی\u{200c}رضا");
    let mut world = World::new(&["alice", family, persian, "علیرضا"]);
    link_all(&mut world);
    for person in [1, 2, 3] {
        let identity = world.identity(person);
        world.command(0, add(identity, "")).expect("a new contact");
    }
    let names = [1, 2, 3].map(|person| name(&world, 0, person));
    assert_eq!(names, [family, persian, "علیرضا (2)"]);
}
