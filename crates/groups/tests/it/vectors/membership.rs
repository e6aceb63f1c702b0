//! Random histories, which `conformance/vectors/membership.py` evaluates independently.

use std::collections::{BTreeMap, BTreeSet};

use tortalk_groups::{Event, Log, Operation, Payload, Rejection};
use tortalk_keys::IdentitySecret;
use tortalk_model::hash::{label, labelled};
use tortalk_model::{IdentityKey, SignedHash};
use tortalk_testkit::vectors::{Outcome, Vector, Verdict, check};

use super::{NO_GROUP, person, stamp};

const ABOUT: &str = "Histories of control events (groups.md, section 4). `people` has five \
    identity keys; the seed of person i is 32 bytes of i + 1. Person 0 signs event 0, a create \
    with the name 0. `script` has the events from 1 on, each as op u8, author u8, target u8 and \
    bytes8(the numbers of its heads). The nonce of event n is 16 bytes of n, its sent_at and \
    chain_id are zeros, and op 70 sets the name to n in decimal digits. A script with a refused \
    event has the class `rule`. `states` has five bytes for each event: the owner, bit masks of \
    the admins, the admitted and the members, and the name as a number.";
const PEOPLE: u8 = 5;
const OPS: [u8; 16] = [65, 65, 65, 66, 66, 66, 66, 67, 67, 67, 68, 68, 69, 70, 71, 72];

/// A handover voids a demotion, and with it the removal that followed. Chance rarely gets there.
const VOIDED_DEMOTION: [[u8; 5]; 7] = [
    [65, 0, 1, 1, 0],
    [65, 0, 2, 1, 1],
    [67, 0, 1, 1, 2],
    [67, 0, 2, 1, 3],
    [68, 0, 2, 1, 4],
    [66, 1, 2, 1, 5],
    [69, 0, 1, 1, 4],
];

/// The start of the worked conflicts: persons 1 and 2 are members, and person 1 is an admin.
const START: [[u8; 5]; 5] =
    [[65, 0, 1, 1, 0], [65, 0, 2, 1, 1], [71, 1, 1, 1, 2], [71, 2, 2, 1, 2], [67, 0, 1, 1, 2]];
const START_STATES: [[u8; 5]; 5] =
    [[0, 0, 3, 1, 0], [0, 0, 7, 1, 0], [0, 0, 7, 3, 0], [0, 0, 7, 7, 0], [0, 2, 7, 7, 0]];

struct History {
    people: Vec<IdentitySecret>,
    log: Log,
    /// The accepted events, by number.
    events: BTreeMap<u8, Event>,
    states: Vec<[u8; 5]>,
}

impl History {
    fn new() -> Self {
        let create = Payload::Control(Operation::Create("0".to_owned()));
        let (first, mut log) = (
            Event::sign(&person(0), &stamp(NO_GROUP, Vec::new(), 0), &create).unwrap(),
            Log::default(),
        );
        log.insert(&first).unwrap();
        Self {
            people: (0..PEOPLE).map(person).collect(),
            log,
            events: [(0, first)].into(),
            states: Vec::new(),
        }
    }

    fn sign(&self, step: &[u8]) -> Event {
        let (number, target) =
            (self.states.len() as u8 + 1, self.people[usize::from(step[2])].public());
        let operation = match step[0] {
            65 => Operation::Admit(target),
            66 => Operation::Remove(target),
            67 => Operation::Promote(target),
            68 => Operation::Demote(target),
            69 => Operation::Handover(target),
            70 => Operation::Rename(number.to_string()),
            71 => Operation::Join,
            _ => Operation::Leave,
        };
        let heads = step[4..].iter().map(|head| self.events[head].hash).collect();
        Event::sign(
            &self.people[usize::from(step[1])],
            &stamp(self.events[&0].group(), heads, number),
            &Payload::Control(operation),
        )
        .unwrap()
    }

    fn play(&mut self, step: &[u8]) -> Result<(), Rejection> {
        let event = self.sign(step);
        self.log.insert(&event)?;
        self.events.insert(self.states.len() as u8 + 1, event);
        let state = self.log.state();
        let number = |key: &IdentityKey| {
            self.people.iter().position(|one| one.public() == *key).unwrap() as u8
        };
        let mask = |set: &BTreeSet<IdentityKey>| set.iter().map(|key| 1_u8 << number(key)).sum();
        self.states.push([
            number(&state.owner.unwrap()),
            mask(&state.admins),
            mask(&state.admitted),
            mask(&state.members),
            state.name.parse().unwrap(),
        ]);
        Ok(())
    }

    /// Draws an event on the current heads, or on a view that lacks some of the last events.
    fn draw(&self, dice: [u8; 32]) -> Vec<u8> {
        let (op, author) = (OPS[usize::from(dice[0]) % OPS.len()], dice[1] % PEOPLE);
        let heads: BTreeSet<u8> = if dice[3] < 100 {
            let current: Vec<SignedHash> = self.log.heads();
            self.events
                .iter()
                .filter(|(_, one)| current.contains(&one.hash))
                .map(|(number, _)| *number)
                .collect()
        } else {
            dice[4..6]
                .iter()
                .map(|back| *self.events.keys().nth_back(usize::from(back % 10)).unwrap_or(&0))
                .collect()
        };
        [op, author, if op < 70 { dice[2] % PEOPLE } else { author }, heads.len() as u8]
            .into_iter()
            .chain(heads)
            .collect()
    }
}

/// Returns a history, its script, and a script that ends with a refused event.
fn random(seed: u8) -> (History, Vec<u8>, Vec<u8>) {
    let (mut history, mut script, mut refused, mut dice) =
        (History::new(), Vec::new(), Vec::new(), [seed; 32]);
    let mut has_conflict = false;
    for step in VOIDED_DEMOTION.iter().filter(|_| seed == 0) {
        history.play(step).unwrap();
        script.extend(step);
    }
    while history.states.len() < 56 {
        dice = labelled(label::SIGNED_HASH, &[&dice]);
        let step = history.draw(dice);
        // Joins and leaves are nearly always allowed, and would crowd out the rest.
        if step[0] >= 71 && dice[7] >= 100 {
            continue;
        }
        match history.play(&step) {
            Ok(()) => script.extend(step),
            Err(why) if !has_conflict && history.states.len() < 16 => {
                (refused, has_conflict) =
                    ([&script[..], &step].concat(), why == Rejection::Conflict)
            }
            Err(_) => {}
        }
    }
    (history, script, refused)
}

/// Returns the worked conflicts of groups.md, and three events that cannot follow their start.
fn conflicts() -> Vec<Vector> {
    let script = |steps: &[[u8; 5]]| [START.as_flattened(), steps.as_flattened()].concat();
    let worked = |id, comment, steps: &[[u8; 5]], states: &[[u8; 5]]| {
        Vector::ok(id, &["GRP-06"], comment)
            .hex("script", script(steps))
            .gives_hex("states", [START_STATES.as_flattened(), states.as_flattened()].concat())
    };
    let refused = |id, req, comment, steps: &[[u8; 5]]| {
        Vector::refused(id, &[req], comment, Verdict::Rule).hex("script", script(steps))
    };
    let people = Vec::from_iter((0..PEOPLE).flat_map(|one| *person(one).public().as_bytes()));
    let vectors = [
        worked(
            "conflict-demotion",
            "an admin removes a member while being demoted, and the removal is void",
            &[[66, 1, 2, 1, 5], [68, 0, 1, 1, 5]],
            &[[0, 2, 3, 3, 0], [0, 0, 7, 7, 0]],
        ),
        worked(
            "conflict-promotion",
            "an admin removes a member who is being promoted, and the removal is void",
            &[[66, 1, 2, 1, 5], [67, 0, 2, 1, 5]],
            &[[0, 2, 3, 3, 0], [0, 6, 7, 7, 0]],
        ),
        worked(
            "conflict-handover",
            "the owner hands over to a member who leaves, and the handover voids a removal",
            &[[72, 2, 2, 1, 5], [69, 0, 2, 1, 5], [66, 0, 1, 1, 5]],
            &[[0, 2, 3, 3, 0], [2, 2, 7, 3, 0], [2, 2, 7, 3, 0]],
        ),
        refused(
            "removal-after-demotion",
            "GRP-04",
            "a removal follows its author's demotion",
            &[[68, 0, 1, 1, 5], [66, 1, 2, 1, 6]],
        ),
        refused(
            "removal-after-promotion",
            "GRP-04",
            "an admin's removal follows the promotion of its target",
            &[[67, 0, 2, 1, 5], [66, 1, 2, 1, 6]],
        ),
        refused(
            "removal-after-handover",
            "GRP-04",
            "a removal follows its author's handover",
            &[[69, 0, 2, 1, 5], [66, 0, 1, 1, 6]],
        ),
    ];
    vectors.map(|vector| vector.hex("people", &people)).into()
}

#[test]
fn vectors() {
    let vectors = (0..64).flat_map(|seed| {
        let (history, script, refused) = random(seed);
        let people = Vec::from_iter(history.people.iter().flat_map(|one| *one.public().as_bytes()));
        [
            Vector::ok(&format!("history-{seed}"), &["GRP-06"], "a random history")
                .hex("script", script)
                .gives_hex("states", history.states.as_flattened()),
            Vector::refused(
                &format!("refused-{seed}"),
                &["GRP-04", "GRP-05"],
                "the last event is refused",
                Verdict::Rule,
            )
            .hex("script", refused),
        ]
        .map(|vector| vector.hex("people", &people))
    });
    check("membership.json", ABOUT, vectors.chain(conflicts()).collect(), |vector| {
        let (mut history, mut script) = (History::new(), vector.bytes("script"));
        while !script.is_empty() {
            if history.play(script.drain(..4 + usize::from(script[3])).as_slice()).is_err() {
                return Verdict::Rule.into();
            }
        }
        Outcome::ok().hex("states", history.states.as_flattened())
    });
}

// req: GRP-06
#[test]
fn the_order_of_arrival_decides_nothing() {
    for (history, ..) in (100..132).map(random) {
        let (mut log, mut waiting) =
            (Log::default(), Vec::from_iter(history.events.values().rev()));
        for _ in 0..waiting.len() {
            waiting.retain(|event| log.insert(event).is_err());
        }
        let visible = |log: &Log| {
            let state = log.state();
            (state.owner, state.admins, state.admitted, state.members, state.name)
        };
        assert!(waiting.is_empty());
        assert_eq!(visible(&log), visible(&history.log));
    }
}

// req: GRP-04
#[test]
fn the_two_hundredth_person_is_the_last() {
    let History { mut log, events, people, .. } = History::new();
    for number in 1..=200 {
        let admit = Payload::Control(Operation::Admit(person(number).public()));
        let event =
            Event::sign(&people[0], &stamp(events[&0].group(), log.heads(), number), &admit)
                .unwrap();
        assert_eq!(log.insert(&event).is_ok(), number < 200);
    }
}
