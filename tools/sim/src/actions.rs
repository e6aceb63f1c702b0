//! Actions: replies, reactions, edits, deletions, timers and changes to the chat list.
//!
//! They run like [life events](crate::life) and together with them. A run with an action also
//! compares what each user sees with a model of the conversations.
//!
//! [`pairs`] lists every ordered pair that has an action, and [`plan`] samples longer sequences.

use clap::ValueEnum;

use crate::life::{self, Case, Event, LifeEvent, LifeStep, Presence, Route};
use crate::plan::{CrashPoint, Incident, Misbehaviour, Plan, RelayLoss};
use crate::rng::SimRng;
use crate::time::{HOUR, MINUTE, Moment, SECOND};

/// Separates a text from the number of its edit.
pub(crate) const EDIT_MARK: &str = " edit ";

/// An action of one user in the conversation with a contact.
///
/// In a [`Case`], the target is the suitable message that was last acted on, so that two actions
/// meet. If there is none, it is the oldest, which is in the users' backups. An action that undoes
/// something first does it, unless it is already in force.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Action {
    /// The actor replies to a text of the contact.
    Reply,
    /// The actor reacts to a text of the contact.
    React,
    /// The actor reacts to their own text.
    ReactOwn,
    /// The actor removes their reaction to a text of the contact.
    Unreact,
    /// The actor edits a text.
    Edit,
    /// The actor writes a text and edits it at once.
    EditNew,
    /// The actor forwards a text to the contact.
    Forward,
    /// The actor deletes their own text on their device.
    DeleteOwn,
    /// The actor deletes a text of the contact.
    DeleteTheirs,
    /// The actor writes a text and deletes it on their device at once.
    DeleteNew,
    /// The actor deletes a text for everyone.
    Retract,
    /// The actor writes a text and deletes it for everyone at once.
    RetractNew,
    /// The actor sets the timer to 2 minutes.
    TimerOn,
    /// The actor changes the timer to 30 seconds.
    TimerChange,
    /// The actor turns the timer off.
    TimerOff,
    /// Both sides set different timers in the same millisecond.
    TimerBoth,
    /// The actor reads all texts of the contact.
    Read,
    /// The actor clears the conversation.
    Clear,
    /// The actor deletes the conversation.
    DeleteConversation,
    /// The actor removes the contact and deletes the conversation.
    RemoveWithHistory,
    /// The actor pins or unpins the conversation.
    Pin,
    /// The actor archives or unarchives the conversation.
    Archive,
    /// The actor writes a note to self.
    Note,
}

/// Lists every ordered pair of two actions, or of an action and a life event, in the variants of
/// [`life::pairs`]. Two actions have the same presence, so that they cross when both are offline.
pub fn pairs() -> Vec<Case> {
    let actions = Action::value_variants().iter().copied().map(Event::Action);
    let life_events = LifeEvent::value_variants().iter().copied().map(Event::Life);
    let mut cases = life::pairs_of(&actions.chain(life_events).collect::<Vec<_>>());
    cases.retain(|case| case.steps.iter().any(LifeStep::is_action));
    for case in cases.iter_mut().filter(|case| case.steps.iter().all(LifeStep::is_action)) {
        case.steps[1].presence = case.steps[0].presence;
    }
    cases
}

/// Samples 8 to 24 steps among two or three users, at intervals from a millisecond to an hour. In
/// two thirds of the plans some of them are life events, and two thirds have injected failures.
pub fn plan(seed: u64) -> Plan {
    let mut dice = SimRng::branch(seed, 31);
    let route = *dice.pick(&Route::GENERAL);
    let users = if dice.chance(400) { 3 } else { 2 };
    let life_events_per_thousand = *dice.pick(&[0, 100, 250]);
    let mut incidents = Vec::new();
    let (mut at, mut presence) = (Moment(life::FIRST_EVENT_MS), Presence::Online);
    for number in 0..dice.between(8..=24) {
        let longest = *dice.pick(&[10, 10, SECOND, 5 * SECOND, 5 * SECOND, MINUTE, 3 * MINUTE]);
        let longest = if dice.chance(15) { HOUR } else { longest };
        at = at + dice.between(1..=longest);
        if dice.chance(400) {
            presence = *dice.pick(Presence::value_variants());
        }
        let actor = dice.index(users);
        let mut contact = (actor + 1 + dice.index(users - 1)) % users;
        let event = if number > 0 && dice.chance(life_events_per_thousand) {
            Event::Life(sample_life_event(&mut dice))
        } else {
            contact = if dice.chance(80) { actor } else { contact };
            Event::Action(*dice.pick(Action::value_variants()))
        };
        let target = dice.chance(400).then(|| dice.next());
        incidents.push((at, Incident::Life(LifeStep { actor, contact, event, presence, target })));
    }
    life::add_calls(seed, &mut incidents);
    with_failures(seed, &mut dice, (route, users), incidents)
}

/// Returns the plan for these steps. In two thirds of the plans, failures are added around them.
pub(crate) fn with_failures(
    seed: u64,
    dice: &mut SimRng,
    (route, users): (Route, usize),
    mut incidents: Vec<(Moment, Incident)>,
) -> Plan {
    let at = incidents.last().map_or(Moment(life::FIRST_EVENT_MS), |(at, _)| *at);
    let failures = if dice.chance(667) { dice.between(1..=8) } else { 0 };
    for _ in 0..failures {
        // Failures start around a step, when messages are under way.
        let when = dice.pick(&incidents).0.min(at) + dice.below(2 * SECOND);
        incidents.extend(sample_failure(dice, when, route, users));
    }
    incidents.sort_by_key(|(at, _)| *at);
    let mut plan = route.plan(seed, users, incidents);
    plan.latency_ms = *dice.pick(&[(1, 5), (1, 5), (5, 100)]);
    for person in &mut plan.people {
        person.read_receipts = dice.chance(500);
    }
    if failures > 0 {
        plan.heal_at = plan.heal_at + life::FAILURES_FADE_MS;
        plan.people[dice.index(users)].lie = dice.chance(300).then_some(Misbehaviour::Replays);
    }
    plan
}

/// Returns a text as it was before any edit.
pub(crate) fn unedited(text: &str) -> &str {
    text.split(EDIT_MARK).next().unwrap_or(text)
}

/// Samples a life event. Those that can lose or bring back messages are more likely.
pub(crate) fn sample_life_event(dice: &mut SimRng) -> LifeEvent {
    use LifeEvent::{Add, Backup, Lost, Restore, Stolen, StolenThief, Unblock};
    let likely = [Backup, Restore, Restore, Stolen, StolenThief, Lost, Add, Unblock];
    // Calls have their own dice.
    let mut all = LifeEvent::value_variants().to_vec();
    all.retain(|event| *event != LifeEvent::Call);
    let events = if dice.chance(500) { &likely[..] } else { &all };
    *dice.pick(events)
}

/// Samples a failure, with the incident that ends it.
fn sample_failure(
    dice: &mut SimRng,
    at: Moment,
    route: Route,
    users: usize,
) -> Vec<(Moment, Incident)> {
    let (device, gone_ms) = (dice.index(users), dice.between(SECOND..=MINUTE));
    let end = at + gone_ms;
    match dice.below(if route == Route::Link { 6 } else { 8 }) {
        0 | 1 => {
            use CrashPoint::{BeforeCommit, BeforeOutput, Idle, MidOutput};
            let point = *dice.pick(&[BeforeCommit, BeforeOutput, MidOutput, Idle]);
            vec![(at, Incident::Crash { device, point, gone_ms })]
        }
        2 => vec![(at, Incident::Cut { nth: dice.next(), after: *dice.pick(&[0, 1, 3]) })],
        3 => {
            let offset_ms = dice.between(10 * MINUTE..=3 * HOUR).cast_signed();
            let offset_ms = *dice.pick(&[offset_ms, -offset_ms]);
            vec![(at, Incident::Clock { device, offset_ms })]
        }
        // With three users, the third becomes a carrier.
        4 => {
            let (other, end) = ((device + 1) % users, end + MINUTE);
            let partition = |from, to, stands| Incident::Partition { from, to, stands };
            [(device, other), (other, device)]
                .into_iter()
                .flat_map(|(a, b)| [(at, partition(a, b, true)), (end, partition(a, b, false))])
                .collect()
        }
        5 => vec![(at, Incident::NewAddress { device })],
        6 => vec![(at, Incident::RelayLoses { relay: 0, what: RelayLoss::All })],
        _ => {
            let relay = |is_up| Incident::Relay { relay: 0, is_up };
            vec![(at, relay(false)), (end, relay(true))]
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn every_pair_has_a_name_and_two_actions_cross_offline() {
        let mut crossing = BTreeSet::new();
        for case in pairs() {
            assert_eq!(case.to_string().parse().as_ref(), Ok(&case));
            if let [first, second] = case.steps[..]
                && let (Event::Action(one), Event::Action(other)) = (first.event, second.event)
                && first.actor != second.actor
                && [first.presence, second.presence] == [Presence::Offline; 2]
            {
                crossing.insert((one as u8, other as u8));
            }
        }
        assert_eq!(crossing.len(), Action::value_variants().len().pow(2));
    }
}
