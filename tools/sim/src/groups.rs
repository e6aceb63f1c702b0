//! Histories of one group, which person 0 creates.

mod guests;

use tortalk_api::protocol::{FileState, GroupAction};

use crate::measured::quiet;
use crate::plan::{Cards, CrashPoint, Friends, Person};
use crate::rng::SimRng;
use crate::time::{HOUR, MINUTE, SECOND};
use crate::{Outcome, Plan, TraceRetention};

pub use crate::world::groups::stage::Stage;

/// The routes between the people.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Network {
    /// Only on local networks. All start and end in one.
    Local,
    /// Through two relays. They never meet.
    Relays,
    /// Through the onion services of contacts. They meet in the end.
    Tor,
    /// On local networks, and half of them have a relay. They meet in the end.
    Mixed,
    /// Only the creator has a relay, and is far from everybody. They meet in the end.
    Guests,
}

/// Something that one person does. A node may refuse it.
#[derive(Debug, Clone, Copy)]
pub enum Act {
    /// Changes their own standing or that of the other person.
    Change(GroupAction),
    /// Renames the group.
    Rename,
    /// Changes its description.
    Describe,
    /// Pins the other person's last text, or unpins it.
    Pin(bool),
    /// Carries the group on in a new one.
    Continue,
    /// Changes the picture.
    Picture,
    /// Sets whether only admins may write.
    Announce(bool),
    /// Sets the timer.
    Timer(u32),
    /// Writes a text.
    Write,
    /// Writes a text of 20 KiB.
    WriteLong,
    /// Sets their limits of storage in KiB, for the group and for all groups.
    Limits(u64, u64),
    /// Checks the id of the first notice in their chat.
    Notice(Option<&'static str>),
    /// Sends a file of this many chunks, which then counts as their last text. 0 is inline.
    Attach(u64),
    /// Starts or resumes the other person's last file.
    Fetch,
    /// Pauses it.
    PauseFile,
    /// Cancels it.
    CancelFile,
    /// Removes their own copy of it.
    RemoveFile,
    /// Asks to join with the last link that the other person has made.
    Ask,
    /// Makes the relay of a link their own.
    KeepRelay,
    /// Writes to the other person privately.
    Tell,
    /// Starts another group with the other person, in which both write.
    OtherGroup,
    /// Replies to the other person's last text.
    Reply,
    /// Reacts to it.
    React,
    /// Edits their own last text.
    Edit,
    /// Deletes the other person's last text for everyone.
    Delete,
    /// Deletes it on their own device.
    DeleteHere,
    /// Reads it.
    Read,
    /// Clears the conversation.
    Clear,
    /// Deletes the conversation.
    Discard,
    /// Moves to the network with the other number.
    Move,
    /// Crashes, and stays off for this many milliseconds.
    Crash(CrashPoint, u64),
    /// Sets their clock off by this many milliseconds.
    Clock(i64),
    /// Makes a backup, which has no sealing keys.
    BackUp,
    /// Restores it.
    Restore,
    /// Changes the key of their store.
    NewPassphrase,
    /// Replaces their invite.
    NewInvite,
    /// Reports their key stolen.
    NewKey,
    /// Blocks the other person.
    Block,
    /// Removes them as a contact.
    RemoveContact,
    /// Signs any event on any past, and gives it to the other person alone.
    Forge,
    /// Asks the other person for the picture, even as an invitee or after a removal.
    Pry,
    /// Lets this many milliseconds pass.
    Wait(u64),
    /// Checks that the members agree now.
    Agree,
    /// Checks that they see this many members and texts.
    Counts(usize, usize),
    /// Checks that this many members have confirmed their last text.
    Confirmed(u32),
    /// Checks that their last text is shown as on this many devices, of that many.
    Delivered(u32, u32),
    /// Checks that they see this many lines about lapsed messages.
    Gaps(usize),
    /// Checks the state in which they see the other person's last file.
    Sees(FileState),
    /// Checks that this many requests to join wait for them.
    Requests(usize),
    /// Checks the blobs at all relays, and the pieces that were ever uploaded.
    Blobs(usize, u32),
    /// Checks whether they are connected to a relay.
    AtRelay(bool),
    /// Checks that nobody sends a packet for this many milliseconds.
    Idle(u64),
    /// Leaves every network, until they move to one.
    Unplug,
    /// Starts an adversary who records what is deposited at relays.
    Record,
    /// Gives that adversary their keys, which must open no timed text that is four days old.
    Seize,
    /// Checks that they see this many lines about members who have fetched messages again.
    Repeats(usize),
}

/// The people, and what they do.
#[derive(Debug, Clone)]
pub struct History {
    /// The seed of keys and latencies.
    pub seed: u64,
    /// Their network.
    pub network: Network,
    /// The number of people.
    pub people: usize,
    /// True if relays are sometimes full, and keep some blobs only briefly.
    pub loses_blobs: bool,
    /// The pairs of contacts.
    pub contacts: Vec<(usize, usize)>,
    /// Each step has its actor and another person.
    pub steps: Vec<(usize, Act, usize)>,
}

impl History {
    /// Starts a history in which all are contacts only of the creator. The first `members` join.
    pub fn star(network: Network, people: usize, members: usize) -> Self {
        let mut steps =
            Vec::from_iter((1..members).map(|one| (0, Act::Change(GroupAction::Add), one)));
        steps.push((0, Act::Wait(MINUTE), 0));
        steps.extend((1..members).map(|one| (one, Act::Change(GroupAction::Accept), 0)));
        steps.push((0, Act::Wait(2 * MINUTE), 0));
        Self {
            seed: 1,
            loses_blobs: false,
            network,
            people,
            contacts: (1..people).map(|one| (0, one)).collect(),
            steps,
        }
    }

    /// Returns a history in which strangers at relays join by an open link, `gap_ms` apart. It
    /// lasts beyond the first retries.
    pub fn crowd(people: usize, gap_ms: u64) -> Self {
        let mut steps = vec![(0, Act::Change(GroupAction::OpenLink), 0), (0, Act::Wait(MINUTE), 0)];
        steps.extend((1..people).flat_map(|one| [(one, Act::Ask, 0), (0, Act::Wait(gap_ms), 0)]));
        steps.push((0, Act::Wait(10 * SECOND), 0));
        steps.extend((0..people).map(|one| (one, Act::Counts(people, 0), 0)));
        steps.push((0, Act::Wait(70 * MINUTE), 0));
        Self { contacts: Vec::new(), steps, ..Self::star(Network::Relays, people, 1) }
    }

    /// Draws a history of four to six people, up to two of them hostile, or one of guests.
    pub fn random(seed: u64) -> Self {
        if SimRng::branch(seed, 85).chance(150) {
            return Self::random_guests(seed);
        }
        let mut dice = SimRng::branch(seed, 70);
        let (people, network) = (
            4 + dice.index(3),
            *dice.pick(&[
                Network::Local,
                Network::Local,
                Network::Relays,
                Network::Tor,
                Network::Mixed,
            ]),
        );
        let mut history =
            Self { seed, loses_blobs: true, ..Self::star(network, people, people - 1) };
        history.contacts.extend([(1, people - 1), (2, people - 1)]);
        history.steps.extend([
            (0, Act::Change(GroupAction::Promote), 1),
            (0, Act::Change(GroupAction::Promote), 2),
            (dice.index(people), Act::BackUp, 0),
            (0, Act::Wait(MINUTE), 0),
        ]);
        let hostile = Vec::from_iter((0..dice.index(3)).map(|_| dice.index(people)));
        if dice.chance(300) {
            history.steps.push((0, Act::Change(GroupAction::ShareHistory), 0));
        }
        for remaining in (0..dice.between(20..=50)).rev() {
            let (mut actor, mut other, mut act) =
                (dice.index(people), dice.index(people), random_act(&mut dice));
            // Little can follow it, so it comes late.
            if remaining < 8 && dice.chance(25) {
                (actor, act) = (0, Act::Change(GroupAction::Close));
            }
            match act {
                Act::Forge if hostile.is_empty() => continue,
                Act::Forge => actor = *dice.pick(&hostile),
                Act::Move | Act::Block | Act::Change(GroupAction::Block)
                    if network == Network::Relays =>
                {
                    continue;
                }
                Act::Move | Act::Ask => other %= 3,
                Act::Change(
                    GroupAction::Add
                    | GroupAction::Remove
                    | GroupAction::RevokeLink
                    | GroupAction::Purge
                    | GroupAction::ShareHistory
                    | GroupAction::StopSharingHistory,
                )
                | Act::Describe
                | Act::Pin(_)
                | Act::Continue => actor %= 3,
                Act::Change(
                    GroupAction::Promote
                    | GroupAction::Demote
                    | GroupAction::Handover
                    | GroupAction::HandOverAndLeave,
                ) if dice.chance(700) => actor = 0,
                _ => {}
            }
            if matches!(act, Act::Ask) {
                actor = *dice.pick(&[actor, people - 1]);
                history.steps.push((
                    other,
                    Act::Change(*dice.pick(&[GroupAction::Link, GroupAction::OpenLink])),
                    0,
                ));
            }
            history.steps.extend([
                (actor, act, other),
                (0, Act::Wait(*dice.pick(&[0, 5, 100, 3 * SECOND, MINUTE])), 0),
            ]);
            history.steps.extend(match act {
                Act::Change(GroupAction::Add) => Some((other, Act::Change(GroupAction::Accept), 0)),
                Act::Ask => Some((
                    other,
                    Act::Change(*dice.pick(&[
                        GroupAction::Approve,
                        GroupAction::Approve,
                        GroupAction::Reject,
                    ])),
                    actor,
                )),
                Act::NewKey => Some((actor, *dice.pick(&[Act::Edit, Act::Delete]), actor)),
                Act::Attach(_) => Some((other, Act::Fetch, actor)),
                _ => None,
            });
        }
        history
    }

    /// Runs the steps, ends all failures, and waits until all agree. Also returns the number
    /// of copies of messages that were then compared.
    pub fn run(&self, keep: TraceRetention) -> (Outcome, u64) {
        crate::world::groups::run(&self.plan(), self, keep)
    }

    pub(crate) fn plan(&self) -> Plan {
        let person = |one: usize| Person {
            place: Some(match self.network {
                Network::Guests if one > 0 => one % 2,
                Network::Relays | Network::Tor | Network::Guests => 10 + one,
                Network::Local | Network::Mixed => 0,
            }),
            relays: match (self.network, one % 2) {
                (Network::Relays, relay) | (Network::Mixed, relay @ 0) => vec![relay],
                (Network::Guests, _) if one == 0 => vec![0],
                _ => Vec::new(),
            },
            tor: self.network == Network::Tor,
            ..Person::default()
        };
        let friends =
            self.contacts.iter().map(|&(a, b)| Friends { a, b, cards: Cards::Exchanged }).collect();
        Plan {
            people: (0..self.people).map(person).collect(),
            relays: 2,
            ..quiet(self.seed, friends, 0)
        }
    }
}

fn random_act(dice: &mut SimRng) -> Act {
    use GroupAction::{Accept, Add, Decline, Demote, Handover, Leave, Promote, Remove};
    let point = *dice.pick(&[
        CrashPoint::BeforeCommit,
        CrashPoint::BeforeOutput,
        CrashPoint::MidOutput,
        CrashPoint::Idle,
    ]);
    let offset = *dice.pick(&[-40 * 24, -3, 5, 400 * 24]) * HOUR as i64;
    match dice.below(28) {
        0..5 => Act::Write,
        5..9 => Act::Change(*dice.pick(&[
            Accept, Accept, Add, Add, Add, Add, Remove, Remove, Promote, Demote, Handover, Leave,
            Decline,
        ])),
        9..12 => *dice.pick(&[
            Act::Reply,
            Act::React,
            Act::Edit,
            Act::Delete,
            Act::DeleteHere,
            Act::Read,
        ]),
        12..14 => Act::Move,
        14..16 => Act::Forge,
        16 => *dice.pick(&[
            Act::Rename,
            Act::Picture,
            Act::Announce(true),
            Act::Announce(false),
            Act::Timer(60),
            Act::Timer(0),
            Act::Clear,
            Act::Discard,
        ]),
        17 => *dice.pick(&[
            Act::Crash(point, SECOND),
            Act::Crash(point, 3 * MINUTE),
            Act::Clock(offset),
        ]),
        18 => Act::Attach(*dice.pick(&[0, 2, 2, 42])),
        19 => *dice.pick(&[
            Act::Attach(2),
            Act::Fetch,
            Act::PauseFile,
            Act::CancelFile,
            Act::RemoveFile,
        ]),
        20 => Act::Ask,
        21 => *dice.pick(&[
            Act::Attach(2),
            Act::Change(GroupAction::RevokeLink),
            Act::Change(GroupAction::Withdraw),
        ]),
        22..24 => *dice.pick(&[Act::Describe, Act::Pin(true), Act::Pin(true), Act::Pin(false)]),
        24..26 => *dice.pick(&[
            Act::Change(GroupAction::ShareHistory),
            Act::Change(GroupAction::StopSharingHistory),
            Act::Change(GroupAction::Purge),
            Act::Change(GroupAction::Purge),
            Act::Change(GroupAction::HandOverAndLeave),
            Act::Change(GroupAction::Message),
            Act::Change(GroupAction::Message),
            Act::Change(GroupAction::Block),
            Act::Continue,
        ]),
        _ => *dice.pick(&[
            Act::BackUp,
            Act::Restore,
            Act::Restore,
            Act::NewPassphrase,
            Act::NewInvite,
            Act::NewKey,
            Act::Block,
            Act::RemoveContact,
        ]),
    }
}
