//! Attachments: sending files, and controlling and disturbing their transfers.
//!
//! A file is a message of the [conversation model](crate::actions), so replies, reactions, timers
//! and deletions apply to it too. The real engine keeps the records and sends the reports, and
//! the real scheduler decides how the pieces move.

use clap::ValueEnum;

use crate::actions::{self, Action};
use crate::life::{self, Event, LifeStep, Presence, Route};
use crate::plan::{Incident, Plan};
use crate::rng::SimRng;
use crate::time::{MINUTE, Moment, SECOND};

/// An action of one user on a file in the conversation with a contact.
///
/// The target is chosen as for an [`Action`], among the files of both directions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum FileAction {
    /// The actor sends a file that fits into its message.
    SendInline,
    /// The actor sends a file that the recipient fetches automatically.
    SendFile,
    /// The actor sends a file that is fetched only on request.
    SendLarge,
    /// The actor sends a file as a reply.
    SendReply,
    /// The actor sets the timer and sends a file.
    SendTimed,
    /// The actor sends a file as a note to self.
    SendNote,
    /// The actor starts or resumes a transfer.
    StartFile,
    /// The same, and a new download goes into a folder.
    StartToFolder,
    /// The actor pauses a transfer.
    PauseFile,
    /// The actor withdraws or declines a file.
    CancelFile,
    /// The actor removes their copy of a file.
    RemoveFile,
    /// The actor cancels the delivery of a file's message.
    CancelDelivery,
    /// The source of a file that the actor has sent disappears, or returns.
    SourceLost,
    /// The actor's disk has no more room for downloads, or has room again.
    DiskFull,
}

/// Samples 8 to 24 steps, most of them while a file is under way. Two thirds of the plans have life
/// events, and two thirds have injected failures.
pub fn plan(seed: u64) -> Plan {
    let mut dice = SimRng::branch(seed, 32);
    let route = *dice.pick(&Route::GENERAL);
    let users = if dice.chance(200) { 3 } else { 2 };
    let life_events_per_thousand = *dice.pick(&[0, 100, 200]);
    let mut incidents = Vec::new();
    let (mut at, mut presence) = (Moment(life::FIRST_EVENT_MS), Presence::Online);
    for number in 0..dice.between(8..=24) {
        let longest = *dice.pick(&[10, SECOND, 3 * SECOND, 3 * SECOND, 20 * SECOND, 2 * MINUTE]);
        at = at + dice.between(1..=longest);
        if dice.chance(300) {
            presence = *dice.pick(Presence::value_variants());
        }
        // A third user mostly carries messages, so that the steps meet in one conversation.
        let involved = if dice.chance(200) { users } else { 2 };
        let actor = dice.index(involved);
        let contact = (actor + 1 + dice.index(involved - 1)) % involved;
        let event = if number == 0 {
            Event::File(*dice.pick(&[FileAction::SendFile, FileAction::SendLarge]))
        } else if dice.chance(life_events_per_thousand) {
            Event::Life(actions::sample_life_event(&mut dice))
        } else {
            sample_action(&mut dice)
        };
        let target = dice.chance(300).then(|| dice.next());
        incidents.push((at, Incident::Life(LifeStep { actor, contact, event, presence, target })));
    }
    let mut plan = actions::with_failures(seed, &mut dice, (route, users), incidents);
    // A wrong clock can delay the recovery from a life event beyond the limit for texts.
    if life_events_per_thousand > 0 {
        plan.incidents.retain(|(_, incident)| !matches!(incident, Incident::Clock { .. }));
    }
    plan
}

/// Samples an action. Those that control a transfer or delete its message are more likely.
fn sample_action(dice: &mut SimRng) -> Event {
    use Action::{Clear, DeleteOwn, DeleteTheirs, Read, Retract};
    use FileAction::{CancelFile, PauseFile, RemoveFile, SendFile, StartFile};
    let controls = [SendFile, StartFile, StartFile, StartFile, PauseFile, CancelFile, RemoveFile];
    match dice.below(10) {
        0 => Event::Action(*dice.pick(Action::value_variants())),
        1 => Event::Action(*dice.pick(&[DeleteOwn, DeleteTheirs, Retract, Clear, Read])),
        2..6 => Event::File(*dice.pick(&controls)),
        _ => Event::File(*dice.pick(FileAction::value_variants())),
    }
}
