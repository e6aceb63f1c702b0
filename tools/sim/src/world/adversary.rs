//! A passive adversary who records every envelope and copies profiles (spec/key-chains.md).
//!
//! It has every sealing key, so only the key chains stand between it and a message.

pub(super) mod loot;

use std::collections::{BTreeMap, BTreeSet};

use tortalk_mesh::{Evidence, Read as _, RelayAction, Write};
use tortalk_model::message_id::message_id;
use tortalk_model::{Envelope, EnvelopeId, MessageId};
use tortalk_seal::capsule::ReceivedCapsule;
use tortalk_seal::{Body, BodyType, OpenedMessage, Unsealed, unseal};

use super::World;
use crate::device::{Round, internal_error};
use crate::rng::SimRng;
use crate::secrecy::Tally;
use crate::violation::{CheckFailure, CheckResult, Invariant};
use loot::Loot;

/// The chance, in thousandths, that a profile is copied after it has changed.
const COPY_CHANCE: u64 = 30;
/// The round trips after which a copy opens nothing new.
const ROUND_TRIPS: u32 = 2;

#[derive(Default)]
pub(super) struct Adversary {
    /// Chooses the moments of the copies. Without it, there is no adversary.
    pub(super) dice: Option<SimRng>,
    pub(super) tally: Tally,
    seen: BTreeSet<EnvelopeId>,
    /// Each distinct ciphertext, in the order of its first appearance.
    recording: Vec<Recorded>,
    /// The messages that each device has stored.
    received: BTreeSet<(usize, MessageId)>,
    /// The texts without a timer.
    ordinary: BTreeSet<MessageId>,
    /// The messages that were sent with the seal alone, perhaps after a chained version (KCH-24).
    unchained: BTreeSet<MessageId>,
    /// Those, and the targets of such edits, with their senders.
    readable: BTreeSet<(usize, MessageId)>,
    /// The users whose profiles were rolled back or duplicated.
    exempt: BTreeSet<usize>,
    copies: Vec<ProfileCopy>,
}

struct Recorded {
    /// The sender and the recipient.
    users: (usize, usize),
    id: MessageId,
    capsule: ReceivedCapsule,
}

struct ProfileCopy {
    user: usize,
    loot: Loot,
    /// The length of the recording when it was made.
    made_at: usize,
    /// By direction, the round trips since then, and the length of the recording after the last.
    trips: BTreeMap<(usize, usize), (u32, usize)>,
}

impl World {
    /// Records the envelopes of one commit, and tries each new ciphertext with the earlier copies.
    pub(super) fn eavesdrop(&mut self, device: usize, round: &Round) -> CheckResult {
        if self.adversary.dice.is_none() {
            return Ok(());
        }
        let user = self.devices[device].user;
        self.adversary.exempt.extend(self.devices[device].is_thief().then_some(user));
        for write in &round.writes {
            match write {
                Write::PutEnvelope(held) => self.record_envelope(user, &held.envelope)?,
                Write::PutOutgoing(message)
                    if [BodyType::TEXT, BodyType::REPLY].contains(&message.body_type) =>
                {
                    self.adversary.ordinary.insert(message.message_id);
                }
                Write::PutIncoming(message) | Write::PutAction { action: message, .. } => {
                    self.adversary.received.insert((device, message.message_id));
                }
                Write::AddEvidence { message_id, evidence: Evidence::Receipt { .. } } => {
                    self.adversary.count_round_trip(message_id);
                }
                Write::RestoredAt(_) => self.adversary.exempt.extend([user]),
                _ => {}
            }
        }
        round.relays.iter().try_for_each(|action| match action {
            RelayAction::Deposit { envelope, .. } => self.record_envelope(user, envelope),
            _ => Ok(()),
        })
    }

    fn record_envelope(&mut self, from: usize, envelope: &Envelope) -> CheckResult {
        if !self.adversary.seen.insert(envelope.id()) {
            return Ok(());
        }
        let unsealed = self.devices.iter().find_map(|device| {
            let secret = device.keyring().sealing_secret(envelope.header().key_id)?;
            Some((device.user, unseal(envelope, secret, &device.identity()).ok()?))
        });
        match unsealed {
            Some((to, Unsealed::Capsule(capsule))) => self.adversary.record((from, to), *capsule),
            Some((_, Unsealed::Message(opened))) if opened.body().lifetime().is_some() => {
                Err(exposed("a disappearing message has only the seal"))
            }
            Some((_, Unsealed::Message(opened))) => {
                self.adversary.record_unchained(from, &opened);
                Ok(())
            }
            _ => Ok(()),
        }
    }

    /// Sometimes copies a device's profile, and tries the whole recording with it.
    pub(super) fn consider_seizure(&mut self, device: usize) -> CheckResult {
        let (adversary, user) = (&mut self.adversary, self.devices[device].user);
        let is_due = adversary.dice.as_mut().is_some_and(|dice| dice.chance(COPY_CHANCE));
        let Some(core) = self.devices[device].core().filter(|_| is_due) else { return Ok(()) };
        let (store, ids) = (core.store(), adversary.recording.iter().map(|one| one.id));
        let loot = Loot::take(store, ids).map_err(|error| internal_error(&*error))?;
        // The delivery details call a message chained if it has a key.
        for (_, id) in adversary.readable.iter().filter(|(from, _)| *from == user) {
            let (_, key) = store.protection(id).map_err(|e| internal_error(&e))?;
            if key.is_some() && !adversary.exempt.contains(&user) {
                return Err(exposed("a message is shown as chained, but the seal alone opens it"));
            }
        }
        for Recorded { users: (from, to), id, capsule } in &adversary.recording {
            if ![*from, *to].contains(&user)
                || adversary.is_exempt((*from, *to))
                || adversary.unchained.contains(id)
            {
                continue;
            }
            let is_marker = store.annotations(id).map_err(|e| internal_error(&e))?.deleted;
            let is_deleted = is_marker || store.is_deleted(id).map_err(|e| internal_error(&e))?;
            let has_arrived = adversary.received.contains(&(device, *id));
            // A recipient erases a key on arrival, which is earlier than any deletion.
            let is_erased = if *to == user { has_arrived } else { is_deleted };
            match loot.open(capsule) {
                Some(_) if is_erased => return Err(exposed("a copy opens an erased message")),
                Some(_) => adversary.tally.opened += 1,
                None if is_erased && is_deleted => {
                    adversary.tally.deleted += 1;
                    adversary.tally.ordinary += u64::from(adversary.ordinary.contains(id));
                }
                None => {}
            }
        }
        let (made_at, trips) = (adversary.recording.len(), BTreeMap::new());
        adversary.copies.push(ProfileCopy { user, loot, made_at, trips });
        adversary.tally.copies += 1;
        self.record_trace(format_args!("n{device} is copied"));
        Ok(())
    }
}

impl Adversary {
    fn is_exempt(&self, (from, to): (usize, usize)) -> bool {
        self.exempt.contains(&from) || self.exempt.contains(&to)
    }

    fn record_unchained(&mut self, from: usize, opened: &OpenedMessage) {
        let fields = opened.message().fields();
        self.unchained.insert(opened.message_id());
        if let Body::Edit { nonce, .. } = &fields.body {
            self.readable.insert((from, message_id(&fields.sender, &fields.audience, nonce)));
        } else if fields.body.is_user_visible() {
            self.readable.insert((from, opened.message_id()));
        }
    }

    fn record(&mut self, users: (usize, usize), capsule: ReceivedCapsule) -> CheckResult {
        self.tally.stale += capsule.stale_slots().len() as u64;
        let is_new = self.recording.iter().all(|known| known.capsule.slot() != capsule.slot());
        let Some(id) = capsule.slot().filter(|_| is_new).map(|slot| slot.message_id) else {
            return Ok(());
        };
        let is_checked = !self.is_exempt(users);
        for copy in
            self.copies.iter().filter(|it| is_checked && [users.0, users.1].contains(&it.user))
        {
            let has_healed = copy.trips.get(&users).is_some_and(|(trips, _)| *trips >= ROUND_TRIPS);
            match copy.loot.open(&capsule) {
                Some(_) if has_healed => {
                    return Err(exposed("a copy opens a message two round trips later"));
                }
                Some(_) => self.tally.opened += 1,
                None => self.tally.later += u64::from(has_healed),
            }
        }
        self.recording.push(Recorded { users, id, capsule });
        Ok(())
    }

    /// A round trip is a chained message that was written after the last one, and its receipt.
    fn count_round_trip(&mut self, confirmed: &MessageId) {
        let sent_at = self.recording.iter().position(|one| one.id == *confirmed);
        let Some(sent_at) = sent_at.filter(|_| !self.unchained.contains(confirmed)) else { return };
        for copy in &mut self.copies {
            let trips =
                copy.trips.entry(self.recording[sent_at].users).or_insert((0, copy.made_at));
            if sent_at >= trips.1 {
                *trips = (trips.0 + 1, self.recording.len());
            }
        }
    }
}

fn exposed(seen: &str) -> CheckFailure {
    CheckFailure::new(Invariant::Secrecy, seen)
}
