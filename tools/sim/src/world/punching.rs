//! A model of the driver for NAT traversal, for runs with [direct links](crate::direct).
//!
//! `consent` follows what the users have allowed, and `signals` checks and disturbs the signals.

mod consent;
mod signals;

use core::net::SocketAddr;
use std::collections::BTreeMap;

use tortalk_mesh::{Input, PunchAction, PunchInput};
use tortalk_model::entropy::Entropy as _;
use tortalk_model::limits::nat::PROBING_MAX;
use tortalk_model::nat::{Endpoint, NatKind};
use tortalk_model::{IdentityKey, InstanceId, SessionId};

use super::{SimEvent, World};
use crate::direct::{Coverage, DirectAction};
use crate::time::{MINUTE, Moment, SECOND};
use crate::violation::{CheckFailure, CheckResult, Invariant};
pub(super) use consent::Choice;
use signals::SentSignal;

/// The first two bytes of every public candidate.
const PUBLIC_NETWORK: [u8; 2] = [11, 22];
/// Candidates that no node may offer or probe.
const PRIVATE_CANDIDATES: [([u8; 4], u16); 3] =
    [([192, 168, 1, 20], 40_000), ([127, 0, 0, 1], 9050), ([11, 22, 0, 1], 53)];
/// Time for gathering, the answer and probing together.
const SOCKET_LIFE_MAX_MS: u64 = 2 * MINUTE + SECOND;

/// The ground truth about direct links. It stays empty in other runs.
#[derive(Default)]
pub(super) struct Punching {
    pub(super) is_active: bool,
    /// The pending failure of each device, with the number of signals that it lets pass first.
    pub(super) faults: BTreeMap<usize, (DirectAction, u64)>,
    pub(super) coverage: Coverage,
    /// The users' latest commands in the current run of each node, by device and contact.
    choices: BTreeMap<(usize, IdentityKey), Choice>,
    sockets: BTreeMap<(usize, IdentityKey), Socket>,
    signals: Vec<SentSignal>,
}

/// The driver's state of one attempt.
struct Socket {
    session: SessionId,
    opened: Moment,
    endpoint: Endpoint,
    /// The certificate hash of the offer that it answers.
    offer: Option<[u8; 32]>,
    is_reachable: bool,
}

impl World {
    /// Executes a state machine's actions of NAT traversal, in order.
    pub(super) fn apply_punches(&mut self, device: usize, actions: &[PunchAction]) -> CheckResult {
        for (index, action) in actions.iter().enumerate() {
            match action {
                // A later input of the same batch has ended the attempt.
                PunchAction::Start { contact, .. } | PunchAction::Answered { contact, .. }
                    if actions[index..].contains(&PunchAction::Stop(*contact)) => {}
                PunchAction::Start { contact, session, offer } => {
                    self.use_consent(device, contact)?;
                    self.check_punch_follows_answer(device);
                    offer.as_deref().map(check_candidates).transpose()?;
                    let offer = offer.as_ref().map(|offer| offer.certificate_hash);
                    self.open_socket(device, *contact, *session, offer)?;
                }
                PunchAction::Answered { contact, answer } => {
                    self.check_consent(device, contact, "probes")?;
                    check_candidates(answer)?;
                    self.probe(device, *contact, answer)?;
                }
                PunchAction::Stop(contact) => {
                    self.punching.sockets.remove(&(device, *contact));
                }
            }
        }
        Ok(())
    }

    /// Forgets the attempts of a state machine that is built again.
    pub(super) fn reset_punching(&mut self, device: usize) {
        self.punching.sockets.retain(|(of, _), _| *of != device);
        self.punching.choices.retain(|(of, _), _| *of != device);
    }

    /// Tells a node that it has left its network, which ends its user's single consents.
    pub(super) fn leave_network(&mut self, device: usize) {
        if !self.punching.is_active {
            return;
        }
        let choices = &mut self.punching.choices;
        choices.retain(|(of, _), choice| *of != device || *choice == Choice::Declined);
        let instance_id = InstanceId::from_bytes(self.net.bytes());
        self.devices[device].report_move(instance_id);
        self.wake_soon(device);
    }

    /// Checks that a running node has no socket that has outlived all timeouts.
    pub(super) fn check_sockets_closed(&self, device: usize) -> CheckResult {
        let is_overdue = |((of, _), socket): (&(usize, IdentityKey), &Socket)| {
            *of == device && self.now.since(socket.opened) >= SOCKET_LIFE_MAX_MS
        };
        if self.devices[device].is_on() && self.punching.sockets.iter().any(is_overdue) {
            return Err(CheckFailure::new(Invariant::Bounded, "an attempt keeps its socket open"));
        }
        Ok(())
    }

    fn open_socket(
        &mut self,
        device: usize,
        contact: IdentityKey,
        session: SessionId,
        offer: Option<[u8; 32]>,
    ) -> CheckResult {
        use DirectAction::{DriverHangs, GatheringFails, NoPath};
        self.record_trace(format_args!("n{device} gathers candidates"));
        let fault = self.take_fault(device, &[GatheringFails, DriverHangs, NoPath]);
        let endpoint = self.sample_endpoint();
        let gathered = self.now + self.net.between(20..=SECOND);
        let mut report = |at, input| {
            self.queue.add(at, SimEvent::Input(device, Box::new(Input::Punch(input))));
        };
        match fault {
            Some(DriverHangs) => {}
            Some(GatheringFails) => report(gathered, PunchInput::Failed { contact, session }),
            _ => {
                let endpoint = Box::new(endpoint.clone());
                report(gathered, PunchInput::Gathered { contact, session, endpoint });
                if offer.is_some() {
                    report(gathered + PROBING_MAX, PunchInput::Failed { contact, session });
                }
            }
        }
        self.queue.add(self.now + SOCKET_LIFE_MAX_MS, SimEvent::CheckSockets(device));
        let (opened, is_reachable) = (self.now, fault.is_none());
        let socket = Socket { session, opened, endpoint, offer, is_reachable };
        match self.punching.sockets.insert((device, contact), socket) {
            Some(_) => Err(CheckFailure::new(Invariant::Bounded, "two attempts with one contact")),
            None => Ok(()),
        }
    }

    /// Samples a public candidate, and sometimes a private one after it.
    fn sample_endpoint(&mut self) -> Endpoint {
        let ([a, b], [c, d]) = (PUBLIC_NETWORK, self.net.bytes());
        let mut candidates = vec![SocketAddr::from(([a, b, c, d], 40_000))];
        if self.net.chance(300) {
            candidates.push(SocketAddr::from(*self.net.pick(&PRIVATE_CANDIDATES)));
        }
        Endpoint::new(self.net.bytes(), self.net.bytes(), NatKind::CONE, candidates)
    }

    /// Connects an offerer to the answerer, if that still has the socket of the same attempt.
    fn probe(&mut self, device: usize, contact: IdentityKey, answer: &Endpoint) -> CheckResult {
        let Some(ours) = self.punching.sockets.get(&(device, contact)) else {
            return Err(CheckFailure::new(Invariant::NoInternalError, "an answer has no attempt"));
        };
        let failed = Input::Punch(PunchInput::Failed { contact, session: ours.session });
        self.queue.add(self.now + PROBING_MAX, SimEvent::Input(device, Box::new(failed)));
        let found = self.punching.sockets.iter().find(|(_, theirs)| {
            theirs.endpoint.certificate_hash == answer.certificate_hash
                && theirs.offer == Some(ours.endpoint.certificate_hash)
        });
        if let Some((&(other, _), theirs)) = found
            && ours.is_reachable
            && theirs.is_reachable
        {
            let seen_at = [theirs, ours].map(|socket| socket.endpoint.candidates[0]);
            self.connect_punched(device, other, seen_at);
        }
        Ok(())
    }

    /// Takes a device's pending failure if it is one of `kinds`.
    fn take_fault(&mut self, device: usize, kinds: &[DirectAction]) -> Option<DirectAction> {
        let (fault, _) = *self.punching.faults.get(&device)?;
        self.punching.faults.extract_if(device..=device, |_, _| kinds.contains(&fault)).next()?;
        Some(fault)
    }
}

/// Checks that an endpoint has none of the private candidates.
// req: NAT-12
fn check_candidates(endpoint: &Endpoint) -> CheckResult {
    let mut private = PRIVATE_CANDIDATES.into_iter().map(SocketAddr::from);
    match private.find(|address| endpoint.candidates.contains(address)) {
        Some(address) => {
            Err(CheckFailure::new(Invariant::Addresses, format!("{address} is a candidate")))
        }
        None => Ok(()),
    }
}
