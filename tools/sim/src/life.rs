//! Life events: changes that users make to their keys, backups, relays and contacts.
//!
//! A [`Case`] is a sequence of such events between users who want to stay in touch. They write to
//! each other before and after every event. Afterwards they are all online with a common route, and
//! the run checks [liveness](crate::Invariant::Liveness), [safety](crate::Invariant::Safety) and
//! [truth](crate::Invariant::Truth).
//!
//! [`pairs`] lists every ordered pair of events, and [`plan`] samples longer sequences from a seed.

mod names;

use clap::ValueEnum;

pub use names::ParseCaseError;

use crate::actions::Action;
use crate::direct::DirectAction;
use crate::files::FileAction;
use crate::measured::quiet;
use crate::plan::{
    Cards, CrashPoint, FinalPhase, Friends, Incident, Person, Plan, RelayLoss, WireKind,
};
use crate::rng::SimRng;
use crate::time::{HOUR, MINUTE, Moment, SECOND};

/// Time of the first event. The users are contacts by then, and each has a backup.
pub(crate) const FIRST_EVENT_MS: u64 = MINUTE;
/// Interval between the events of a [`Case`].
const EVENT_INTERVAL_MS: u64 = 40 * SECOND;
/// Time after the last injected failure in which dead links and relay backoffs run out.
pub(crate) const FAILURES_FADE_MS: u64 = 3 * MINUTE;

/// An event in the life of one user, the actor. Some concern one of the actor's contacts.
///
/// An event that undoes something first does it, unless it is already in force. Whatever still
/// keeps the users apart after the last event is undone then.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum LifeEvent {
    /// `address --new`. A stranger then tries the withdrawn invite.
    NewInvite,
    /// The actor blocks the contact.
    Block,
    /// The actor unblocks the contact.
    Unblock,
    /// The actor removes the contact.
    Remove,
    /// The actor adds the removed contact with their current invite.
    Add,
    /// The actor adds the removed contact with their oldest invite, and then with the current one.
    AddOldInvite,
    /// `recovery new --replace`.
    NewCode,
    /// `recovery stolen`.
    Stolen,
    /// `recovery stolen`, while a thief runs a copy of the profile and writes with it.
    StolenThief,
    /// `recovery stolen` with a wrong code.
    StolenWrongCode,
    /// `init --lost` on a new device, after which the actor adds all contacts again.
    Lost,
    /// The same, while a thief runs the lost device and writes with it.
    LostThief,
    /// The same with a wrong code, which the actor corrects with `recovery lost` later.
    LostWrongCode,
    /// The actor makes a backup, which omits the sealing keys.
    Backup,
    /// The actor restores the latest backup. Offline, and in a run without actions, they also
    /// review its outbox and cancel half of it.
    Restore,
    /// The actor moves the profile to another computer.
    Move,
    /// The actor adds a relay.
    RelayAdded,
    /// The actor removes their first relay and any adopted ones, which keep running.
    RelayRemoved,
    /// The actor's first relay shuts down permanently, and the actor configures another.
    RelayGone,
    /// The actor's first relay gets a new key and database, and the actor configures it again.
    RelayNewKey,
    /// The actor becomes visible to contacts only.
    VisibleContacts,
    /// The actor becomes invisible.
    VisibleNobody,
    /// The invisible actor becomes visible to everyone.
    VisibleEveryone,
    /// The actor's computer restarts with its clock in 1970.
    #[value(name = "clock-1970")]
    Clock1970,
    /// The actor cancels a text and sends it again. In a run with actions, it is edited first.
    Resend,
    /// The actor changes the passphrase.
    Passphrase,
    /// The actor chooses another picture, or removes theirs.
    Picture,
    /// The actor switches Web Push on or off, and so gets quiet envelopes or stops getting them.
    Push,
    /// The actor calls the contact, who mostly answers. The call may last until the next event.
    Call,
}

/// The users who are online during an event, and until the next one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Presence {
    /// All.
    Online,
    /// Only the actor. The others have quit.
    Alone,
    /// None. Their nodes run without a network.
    Offline,
}

/// The routes that the users share.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Route {
    /// One LAN and no relay.
    Link,
    /// Separate networks and one relay for all.
    Relay,
    /// Separate networks and one relay each.
    Relays,
    /// One LAN and one relay for all.
    Both,
    /// Like `Both` during the events, and like `Relay` afterwards.
    Parted,
    /// Onion services and no relay. The users meet on one LAN, and then move to separate networks.
    Tor,
}

/// The events that contacts can follow over Tor alone. The others need a contact request from a
/// stranger, whom an onion service does not admit, or they add a route.
const EVENTS_OVER_TOR: [LifeEvent; 14] = [
    LifeEvent::NewInvite,
    LifeEvent::Block,
    LifeEvent::Unblock,
    LifeEvent::Stolen,
    LifeEvent::StolenThief,
    LifeEvent::StolenWrongCode,
    LifeEvent::Backup,
    LifeEvent::Restore,
    LifeEvent::Move,
    LifeEvent::VisibleContacts,
    LifeEvent::Resend,
    LifeEvent::Passphrase,
    LifeEvent::Picture,
    LifeEvent::Call,
];

/// A life event or an action.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Event {
    /// A change of keys, backups, relays or contacts.
    Life(LifeEvent),
    /// A change of a message or a conversation.
    Action(Action),
    /// An action on a file.
    File(FileAction),
    /// An action on a direct link.
    Direct(DirectAction),
}

/// One event with its circumstances.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LifeStep {
    /// The user who acts.
    pub actor: usize,
    /// The contact whom the event concerns, if it concerns one. An action whose contact is the
    /// actor applies to the notes to self.
    pub contact: usize,
    /// The event.
    pub event: Event,
    /// The users who are online.
    pub presence: Presence,
    /// A random number that chooses an action's target, or `None` for the default of [`Action`].
    pub target: Option<u64>,
}

impl LifeStep {
    pub(crate) const fn is_action(&self) -> bool {
        matches!(self.event, Event::Action(_) | Event::File(_) | Event::Direct(_))
    }
}

/// A sequence of events between Alice and Bob. Its text form names the route and then each
/// step: `relay/bob:new-invite:online/alice:stolen:alone`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Case {
    /// The routes that they share.
    pub route: Route,
    /// The events, in order.
    pub steps: Vec<LifeStep>,
}

impl Case {
    /// Returns the plan that runs this case.
    pub fn plan(&self) -> Plan {
        let times = (0..).map(|number| Moment(FIRST_EVENT_MS + number * EVENT_INTERVAL_MS));
        let incidents = times.zip(self.steps.iter().copied().map(Incident::Life)).collect();
        let has_third = self.steps.iter().any(|step| step.contact == names::THIRD_USER);
        self.route.plan(1, 2 + usize::from(has_third), incidents)
    }
}

impl Route {
    /// The routes on which every event applies.
    pub(crate) const GENERAL: [Self; 5] =
        [Self::Link, Self::Relay, Self::Relays, Self::Both, Self::Parted];

    /// Returns true if the users have relays.
    pub(crate) const fn has_relays(self) -> bool {
        !matches!(self, Self::Link | Self::Tor)
    }

    /// Returns true if the users share a LAN during the events.
    pub(crate) const fn starts_on_lan(self) -> bool {
        matches!(self, Self::Link | Self::Both | Self::Parted)
    }

    /// Returns true if the users share a LAN after the events.
    pub(crate) const fn ends_on_lan(self) -> bool {
        matches!(self, Self::Link | Self::Both)
    }

    pub(crate) fn plan(self, seed: u64, users: usize, incidents: Vec<(Moment, Incident)>) -> Plan {
        let person = |user| Person {
            place: Some(if self.starts_on_lan() || self == Self::Tor { 0 } else { user }),
            relays: match self {
                Self::Link | Self::Tor => Vec::new(),
                Self::Relays => vec![user],
                Self::Relay | Self::Both | Self::Parted => vec![0],
            },
            tor: self == Self::Tor,
            ..Person::default()
        };
        let people: Vec<Person> = (0..users).map(person).collect();
        let friends = (1..users).flat_map(|b| (0..b).map(move |a| (a, b)));
        let friends = friends.map(|(a, b)| Friends { a, b, cards: Cards::Later }).collect();
        let last = incidents.last().map_or(FIRST_EVENT_MS, |(at, _)| at.0);
        Plan {
            relays: people.iter().flat_map(|person| &person.relays).max().map_or(0, |max| max + 1),
            people,
            // Visibility is decided in the real handshake.
            wire: WireKind::Bytes,
            beacons_lost: 0,
            incidents,
            then: FinalPhase::Reunite(self),
            ..quiet(seed, friends, last + EVENT_INTERVAL_MS)
        }
    }
}

/// Lists every ordered pair of events, by the same user and by different users. Each pair runs
/// three times: over a link, through relays, and with both.
///
/// The variants of these routes and the [`Presence`] rotate, so that two events meet on every
/// [`Route`], and each of them with every presence.
pub fn pairs() -> Vec<Case> {
    pairs_of(&LifeEvent::value_variants().iter().copied().map(Event::Life).collect::<Vec<_>>())
}

/// Lists every ordered pair of the events that apply on [`Route::Tor`], by the same user and by
/// different users. Two users who both replace their keys have no route left (spec/tor.md, 7.5).
pub fn pairs_over_tor() -> Vec<Case> {
    let changes_key = |case: &Case, user| {
        let is_change =
            |event| matches!(event, Event::Life(LifeEvent::Stolen | LifeEvent::StolenThief));
        case.steps.iter().any(|step| step.actor == user && is_change(step.event))
    };
    let cases = pairs_of(&EVENTS_OVER_TOR.map(Event::Life)).into_iter();
    let cases = cases.filter(|case| !(changes_key(case, 0) && changes_key(case, 1)));
    cases.map(|case| Case { route: Route::Tor, ..case }).collect()
}

pub(crate) fn pairs_of(events: &[Event]) -> Vec<Case> {
    let presences = Presence::value_variants();
    let mut cases = Vec::new();
    for (i, &first) in events.iter().enumerate() {
        for (j, &second) in events.iter().enumerate() {
            for actor in [0, 1] {
                let routes = if (i + j + actor) % 2 == 0 {
                    [Route::Link, Route::Relay, Route::Parted]
                } else {
                    [Route::Link, Route::Relays, Route::Both]
                };
                for (k, route) in routes.into_iter().enumerate() {
                    let step = |actor: usize, event, turn: usize| LifeStep {
                        actor,
                        contact: 1 - actor,
                        event,
                        presence: presences[turn % presences.len()],
                        target: None,
                    };
                    let steps =
                        vec![step(0, first, j + k), step(actor, second, i + (1 + actor) * k)];
                    cases.push(Case { route, steps });
                }
            }
        }
    }
    cases
}

/// Samples three to eight life events among two or three users, at intervals from a second to two
/// hours. Half of the plans also have crashes, broken links, new addresses and relay outages.
pub fn plan(seed: u64) -> Plan {
    // Three events have their own dice, so that the seeds that tests have selected keep the others.
    let mut push_dice = SimRng::branch(seed, 67);
    let (mut dice, mut picture_dice) = (SimRng::branch(seed, 30), SimRng::branch(seed, 39));
    let mut events = LifeEvent::value_variants().to_vec();
    events.retain(|event| !matches!(event, LifeEvent::Picture | LifeEvent::Push | LifeEvent::Call));
    let route = *dice.pick(&Route::GENERAL);
    let users = if dice.chance(300) { 3 } else { 2 };
    let mut incidents = Vec::new();
    let mut at = Moment(FIRST_EVENT_MS);
    for _ in 0..dice.between(3..=8) {
        let actor = dice.index(users);
        let contact = (actor + 1 + dice.index(users - 1)) % users;
        let event = Event::Life(*dice.pick(&events));
        let presence = *dice.pick(Presence::value_variants());
        let step = LifeStep { actor, contact, event, presence, target: None };
        incidents.push((at, Incident::Life(step)));
        if picture_dice.chance(100) {
            let event = Event::Life(LifeEvent::Picture);
            incidents.push((at, Incident::Life(LifeStep { event, ..step })));
        }
        if push_dice.chance(100) {
            incidents.push((
                at,
                Incident::Life(LifeStep { event: Event::Life(LifeEvent::Push), ..step }),
            ));
        }
        let longest = *dice.pick(&[5 * SECOND, MINUTE, MINUTE, 10 * MINUTE, 2 * HOUR]);
        at = at + dice.between(SECOND..=longest);
    }
    add_calls(seed, &mut incidents);
    incidents.extend(off_grid_incidents(seed, users, at));
    let failures = if dice.chance(500) { dice.between(1..=6) } else { 0 };
    for _ in 0..failures {
        let (when, device) = (Moment(dice.between(FIRST_EVENT_MS..=at.0)), dice.index(users));
        let gone_ms = dice.between(SECOND..=MINUTE);
        match dice.below(if route == Route::Link { 3 } else { 5 }) {
            0 => {
                incidents.push((when, Incident::Crash { device, point: CrashPoint::Idle, gone_ms }))
            }
            1 => incidents.push((when, Incident::Cut { nth: dice.next(), after: 0 })),
            2 => incidents.push((when, Incident::NewAddress { device })),
            3 => incidents.push((when, Incident::RelayLoses { relay: 0, what: RelayLoss::All })),
            _ => {
                incidents.push((when, Incident::Relay { relay: 0, is_up: false }));
                incidents.push((when + gone_ms, Incident::Relay { relay: 0, is_up: true }));
            }
        }
    }
    incidents.sort_by_key(|(at, _)| *at);
    let mut plan = route.plan(seed, users, incidents);
    if failures > 0 {
        plan.heal_at = plan.heal_at + FAILURES_FADE_MS;
    }
    plan
}

/// In one plan in four, a call precedes a third of the steps between two users.
pub(crate) fn add_calls(seed: u64, incidents: &mut Vec<(Moment, Incident)>) {
    let mut dice = SimRng::branch(seed, 89);
    let chance = if dice.chance(250) { 333 } else { 0 };
    for (at, incident) in core::mem::take(incidents) {
        if let Incident::Life(step) = incident
            && step.actor != step.contact
            && dice.chance(chance)
        {
            let call = LifeStep { event: Event::Life(LifeEvent::Call), ..step };
            let back = LifeStep { actor: step.contact, contact: step.actor, ..call };
            incidents.push((at, Incident::Life(*dice.pick(&[call, back]))));
        }
        incidents.push((at, incident));
    }
}

/// In one plan in four, users switch carrying for everyone, sending through neighbours and sharing
/// their internet, and share a stick.
pub(crate) fn off_grid_incidents(
    seed: u64,
    users: usize,
    until: Moment,
) -> Vec<(Moment, Incident)> {
    let mut dice = SimRng::branch(seed, 40);
    let count = if dice.chance(250) { 12 } else { 0 };
    let incident = |_| {
        let (at, device) = (Moment(dice.between(FIRST_EVENT_MS..=until.0)), dice.index(users));
        let pool_kib = dice.chance(800).then_some(1024);
        (
            at,
            if dice.chance(500) {
                Incident::Stick { device }
            } else {
                Incident::Carry { device, pool_kib }
            },
        )
    };
    let mut incidents = Vec::from_iter((0..count).map(incident));
    incidents.extend((0..count / 2).map(|_| {
        let (at, device) = (Moment(dice.between(FIRST_EVENT_MS..=until.0)), dice.index(users));
        match (dice.chance(500), dice.chance(800)) {
            (true, is_on) => (at, Incident::UseNeighbours { device, is_on }),
            (false, is_on) => (at, Incident::ShareInternet { device, is_on }),
        }
    }));
    incidents
}

/// Returns every ordered triple of life events, each with random actors and a random route. Half of
/// the blocks and removals concern a third user, which changes the mailbox that the other one
/// knows.
pub fn triples() -> Vec<Case> {
    let (events, mut dice) = (LifeEvent::value_variants(), SimRng::new(3));
    let case = |number: usize| {
        let step = |place| {
            let (event, actor) =
                (events[number / events.len().pow(place) % events.len()], dice.index(2));
            let is_third =
                matches!(event, LifeEvent::Block | LifeEvent::Remove) && dice.chance(500);
            let contact = if is_third { names::THIRD_USER } else { 1 - actor };
            LifeStep {
                actor,
                contact,
                event: Event::Life(event),
                presence: *dice.pick(Presence::value_variants()),
                target: None,
            }
        };
        Case { steps: (0..3).map(step).collect(), route: *dice.pick(&Route::GENERAL) }
    };
    (0..events.len().pow(3)).map(case).collect()
}

#[cfg(test)]
mod tests {
    use std::collections::{BTreeMap, BTreeSet};

    use super::*;

    #[test]
    fn every_ordered_pair_meets_every_route_and_presence() {
        let mut seen: BTreeMap<_, [BTreeSet<u8>; 4]> = BTreeMap::new();
        for Case { route, steps } in pairs() {
            let [first, second] = steps[..] else { panic!("a pair has two steps") };
            let pair = format!("{:?} {:?}", first.event, second.event);
            let met = [
                route as u8,
                first.presence as u8,
                second.presence as u8,
                u8::from(first.actor == second.actor),
            ];
            for (set, value) in seen.entry(pair).or_default().iter_mut().zip(met) {
                set.insert(value);
            }
        }
        assert_eq!(seen.len(), LifeEvent::value_variants().len().pow(2));
        assert!(seen.values().all(|sets| sets.each_ref().map(BTreeSet::len) == [5, 3, 3, 2]));
    }
}
