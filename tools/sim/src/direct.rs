//! Direct links through NATs: consent, attempts, and failures of their signals.
//!
//! The real engine decides on consent and exchanges the signals through the relays. A model of the
//! driver gathers the candidates and opens the links.

use core::fmt;
use core::ops::AddAssign;

use clap::ValueEnum;

use crate::actions;
use crate::files::FileAction;
use crate::life::{self, Event, LifeStep, Presence, Route};
use crate::plan::{Incident, Plan};
use crate::rng::SimRng;
use crate::time::{DAY, MINUTE, Moment, SECOND};

/// An action of one user on direct links with a contact, or a failure of an attempt.
///
/// For a failure, the actor first disconnects and the two then [agree](Self::Agree). It hits the
/// actor's next signal, or the one after it if the step's target is odd.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum DirectAction {
    /// The actor sets the consent to never.
    Never,
    /// The actor sets it to ask.
    Ask,
    /// The actor sets it to always.
    Always,
    /// The actor starts an attempt or accepts a request.
    Connect,
    /// Both sides connect in the same millisecond, so that their requests cross.
    ConnectBoth,
    /// The actor connects, and the contact accepts a second later.
    Agree,
    /// The actor declines, ends an attempt, or closes the link.
    Disconnect,
    /// The actor switches Safety on or off. Only its effect on direct links is modelled.
    Safety,
    /// The actor joins the contact's network until the next step.
    Visit,
    /// The actor sends a file that is large enough to start an attempt.
    SendHuge,
    /// All nodes are stopped for a day. The relays then deliver every earlier signal.
    DayLater,
    /// The relay loses a signal.
    LoseSignal,
    /// The relay delivers a signal a second time.
    RepeatSignal,
    /// The relay holds a signal back for up to 90 seconds, so that later ones overtake it.
    DelaySignal,
    /// The actor's client is modified, and adds private addresses to its offer or answer.
    OfferPrivate,
    /// The actor's driver cannot gather candidates.
    GatheringFails,
    /// The actor's driver never reports a result.
    DriverHangs,
    /// No probe passes the actor's NAT.
    NoPath,
}

/// The number of times that runs have reached each situation.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Coverage {
    /// Signals that nodes have sent.
    pub signals: u64,
    /// Punched links that an answerer has admitted, without those of the final check.
    pub links: u64,
    /// Requests that were repeated because they had crossed, without those of the final check.
    pub crossings: u64,
    /// Requests that a transfer has sent.
    pub automatic: u64,
    /// Signals that were lost.
    pub lost: u64,
    /// Signals that were delayed or delivered twice.
    pub replayed: u64,
    /// Signals that were delivered a day late.
    pub stale: u64,
    /// Offers and answers with private candidates.
    pub private: u64,
}

impl AddAssign for Coverage {
    fn add_assign(&mut self, other: Self) {
        self.signals += other.signals;
        self.links += other.links;
        self.crossings += other.crossings;
        self.automatic += other.automatic;
        self.lost += other.lost;
        self.replayed += other.replayed;
        self.stale += other.stale;
        self.private += other.private;
    }
}

impl fmt::Display for Coverage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { signals, links, crossings, automatic, lost, replayed, stale, private } = self;
        write!(
            f,
            "{links} punched links, {crossings} crossings, {automatic} automatic requests; \
             {signals} signals: {lost} lost, {replayed} delayed or repeated, {stale} a day old, \
             {private} with private candidates"
        )
    }
}

/// Samples 8 to 20 steps, many of them while an attempt is under way. Two thirds of the plans have
/// life events, and two thirds have injected failures.
pub fn plan(seed: u64) -> Plan {
    let mut dice = SimRng::branch(seed, 33);
    let route =
        *dice.pick(&[Route::Relay, Route::Relay, Route::Relays, Route::Relays, Route::Parted]);
    let users = if dice.chance(200) { 3 } else { 2 };
    let life_events_per_thousand = *dice.pick(&[0, 100, 250]);
    let mut incidents = Vec::new();
    let mut at = Moment(life::FIRST_EVENT_MS);
    for number in 0..dice.between(8..=20) {
        let longest = *dice.pick(&[30, 300, 3 * SECOND, 3 * SECOND, 20 * SECOND, 2 * MINUTE]);
        at = at + dice.between(1..=longest);
        let presence = if dice.chance(150) {
            *dice.pick(Presence::value_variants())
        } else {
            Presence::Online
        };
        let involved = if dice.chance(200) { users } else { 2 };
        let actor = dice.index(involved);
        let contact = (actor + 1 + dice.index(involved - 1)) % involved;
        let event = if number == 0 {
            Event::Direct(*dice.pick(&[
                DirectAction::Always,
                DirectAction::Agree,
                DirectAction::ConnectBoth,
            ]))
        } else if dice.chance(life_events_per_thousand) {
            Event::Life(actions::sample_life_event(&mut dice))
        } else {
            sample_action(&mut dice)
        };
        let target = dice.chance(800).then(|| dice.next());
        incidents.push((at, Incident::Life(LifeStep { actor, contact, event, presence, target })));
        if event == Event::Direct(DirectAction::DayLater) {
            at = at + DAY;
        }
    }
    let mut plan = actions::with_failures(seed, &mut dice, (route, users), incidents);
    // A wrong clock can delay the recovery from a life event beyond the limit for texts.
    if life_events_per_thousand > 0 {
        plan.incidents.retain(|(_, incident)| !matches!(incident, Incident::Clock { .. }));
    }
    plan
}

/// Samples an action. Those that lead to an attempt are more likely.
fn sample_action(dice: &mut SimRng) -> Event {
    use DirectAction::{Agree, Always, Ask, Connect, ConnectBoth, Disconnect};
    match dice.below(20) {
        0 => Event::File(*dice.pick(&[FileAction::StartFile, FileAction::CancelFile])),
        1..9 => Event::Direct(*dice.pick(&[Agree, Always, Ask, Connect, ConnectBoth, Disconnect])),
        _ => Event::Direct(*dice.pick(DirectAction::value_variants())),
    }
}
