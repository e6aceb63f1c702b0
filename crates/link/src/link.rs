//! The state machine of one link.

mod established;
mod purpose;

use core::fmt;
use core::time::Duration;
use std::collections::VecDeque;
use std::sync::Arc;

use tortalk_keys::acquaintance::{Acquaintances, TagKeys};
use tortalk_keys::link_auth::Role;
use tortalk_model::MonoMillis;
use tortalk_model::entropy::Entropy;
use tortalk_model::limits::{
    HANDSHAKE_BYTES_MAX, KEY_EXCHANGE_TIMEOUT, LINK_LIFE_MAX, SUITE_1_PUBLIC_BYTES,
    UNAUTHENTICATED_BYTES_MAX,
};
use tortalk_wire::{Auth, Bye, ByeReason, Frame, FrameDecoder, Ping, Pong};

use crate::auth::{self, LinkSelf, PeerAuth};
use crate::deframer::Deframer;
use crate::error::{LinkError, PeerViolation};
use crate::handshake::Handshake;
use crate::hybrid::{KemKey, KemSeed};
use crate::keepalive::Keepalive;
use crate::requests::FileRequests;
use crate::session::{Session, TAG, written_len};
use crate::tags;
use crate::versions;
use established::Pacing;
use purpose::Purpose;

/// An event reported by a link to its owner.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum LinkEvent {
    /// The peer has authenticated. A responder must now call [`Link::admit`] or close. For an
    /// initiator the link is up.
    Authenticated(PeerAuth),
    /// A frame from the authenticated peer. `Auth`, `Ping` and `Pong` are handled internally. A
    /// `Bye` is the last event.
    Frame(Frame),
}

/// One end of a link.
///
/// The owner writes [`Link::take_output`] to the socket, passes received bytes to [`Link::receive`]
/// and then drains [`Link::next_event`], and calls [`Link::tick`] at [`Link::next_deadline`]. It
/// applies backpressure by checking [`Link::output_len`].
pub struct Link {
    me: LinkSelf,
    role: Role,
    phase: Phase,
    /// Responder only: keys for the tags by which contacts recognise us.
    tags: Option<TagKeys>,
    /// Initiator only: if set, we reveal our identity only to these contacts.
    shown_to: Option<Arc<Acquaintances>>,
    /// The succession statements for our `Auth`, and those in the peer's.
    statements: Vec<u8>,
    peer_statements: Vec<u8>,
    /// Set if version 2 is offered, until it is used.
    kem_seed: Option<KemSeed>,
    purpose: Purpose,
    deframer: Deframer,
    /// Bytes received before the peer authenticated.
    unauthenticated: usize,
    /// Messages that are ready for the socket.
    out: Vec<u8>,
    /// Encoded frames awaiting encryption.
    frames: Vec<u8>,
    /// Nonce of the newest unanswered ping (LNK-48).
    pong_owed: Option<u64>,
    bye_sent: bool,
    file_requests: FileRequests,
    events: VecDeque<LinkEvent>,
    handshake_hash: Option<[u8; 64]>,
    peer: Option<PeerAuth>,
    timers: Timers,
    keepalive: Keepalive,
    pacing: Pacing,
}

enum Phase {
    /// Awaiting the peer's handshake message.
    Handshake { state: Box<Handshake>, our_payload: Vec<u8> },
    /// Awaiting the peer's `Auth`.
    Auth(Box<Session>),
    /// Hybrid responder only: this peer is authenticated; awaiting its X-Wing key.
    KemKey(Box<Session>, PeerAuth, KemSeed),
    /// Hybrid initiator only: awaiting the ciphertext, which precedes the peer's `Auth`.
    KemCiphertext(Box<Session>, KemKey),
    /// Responder only: awaiting the owner's decision. Holds the record that precedes our `Auth`.
    Policy(Box<Session>, Vec<u8>),
    /// Both sides are authenticated.
    Up(Box<Session>),
    /// No more input is accepted.
    Closed,
}

struct Timers {
    started: MonoMillis,
    /// Time allowed for mutual authentication, from the start.
    auth_timeout: Duration,
    age_reported: bool,
}

impl Link {
    /// Creates one end of a link that offers all [`crate::SUPPORTED_VERSIONS`], and so has
    /// post-quantum keys if the peer does too. Otherwise it is like [`Link::initiator`] or
    /// [`Link::responder`].
    pub fn hybrid(
        role: Role,
        me: LinkSelf,
        auth_within: Duration,
        now: MonoMillis,
        entropy: &mut dyn Entropy,
    ) -> Self {
        let seed = KemSeed::generate(entropy);
        Self::new(role, me, (auth_within, Some(seed), Purpose::Talk), now, entropy)
    }

    /// Creates a dialling side that offers only version 1. Its first output is available at once.
    ///
    /// The link closes unless both sides authenticate within `auth_timeout` of the connection being
    /// established: 5 s, or 30 s over Tor (TOR-51).
    pub fn initiator(
        me: LinkSelf,
        auth_within: Duration,
        now: MonoMillis,
        entropy: &mut dyn Entropy,
    ) -> Self {
        Self::new(Role::Initiator, me, (auth_within, None, Purpose::Talk), now, entropy)
    }

    /// Creates an accepting side that offers only version 1. It sends nothing until it has
    /// received a message. See [`Link::initiator`] for `auth_timeout`.
    // req: LNK-07, LIM-03
    pub fn responder(
        me: LinkSelf,
        auth_within: Duration,
        now: MonoMillis,
        entropy: &mut dyn Entropy,
    ) -> Self {
        Self::new(Role::Responder, me, (auth_within, None, Purpose::Talk), now, entropy)
    }

    fn new(
        role: Role,
        me: LinkSelf,
        (auth_within, kem_seed, purpose): (Duration, Option<KemSeed>, Purpose),
        now: MonoMillis,
        entropy: &mut dyn Entropy,
    ) -> Self {
        let mut state = Box::new(Handshake::new(role, entropy));
        let our_payload = versions::payload(purpose.versions(kem_seed.as_ref()));
        let out = match role {
            Role::Initiator => {
                state.write(&our_payload).expect("no share of the peer is in it yet")
            }
            Role::Responder => Vec::new(),
        };
        Self {
            me,
            role,
            phase: Phase::Handshake { state, our_payload },
            tags: None,
            shown_to: None,
            statements: Vec::new(),
            peer_statements: Vec::new(),
            kem_seed,
            purpose,
            deframer: Deframer::default(),
            unauthenticated: 0,
            out,
            frames: Vec::new(),
            pong_owed: None,
            bye_sent: false,
            file_requests: FileRequests::default(),
            events: VecDeque::new(),
            handshake_hash: None,
            peer: None,
            timers: Timers { started: now, auth_timeout: auth_within, age_reported: false },
            keepalive: Keepalive::new(now),
            pacing: Pacing::default(),
        }
    }

    /// Responder only: sends tags that let `contacts` recognise us before they identify themselves.
    /// If there are too many, each link gets a different subset. Call before receiving anything.
    #[must_use]
    pub fn known_to(mut self, contacts: &Acquaintances, entropy: &mut dyn Entropy) -> Self {
        self.tags = Some(contacts.sample_tag_keys(entropy));
        self
    }

    /// Initiator only: reveals our identity only to `contacts`. The link closes with
    /// [`LinkError::Unrecognised`] if the responder sends no tag from one of them.
    #[must_use]
    pub fn shown_to(mut self, contacts: Arc<Acquaintances>) -> Self {
        self.shown_to = Some(contacts);
        self
    }

    /// Initiator only: sends the succession statements of `contacts` with our `Auth`, so that a
    /// responder who admits only contacts can recognise us.
    // req: REQ-56
    #[must_use]
    pub fn with_succession(mut self, contacts: &Acquaintances) -> Self {
        self.statements = contacts.statements().to_vec();
        self
    }

    /// Returns the unverified succession statements that came with the peer's `Auth`.
    pub fn peer_statements(&self) -> &[u8] {
        &self.peer_statements
    }

    /// Returns this side's role.
    pub const fn role(&self) -> Role {
        self.role
    }

    /// Returns the handshake hash once the handshake is complete. Mailbox proofs are bound to it
    /// (LNK-03).
    pub const fn handshake_hash(&self) -> Option<&[u8; 64]> {
        self.handshake_hash.as_ref()
    }

    /// Returns the peer's identity once it has authenticated.
    pub const fn peer(&self) -> Option<&PeerAuth> {
        self.peer.as_ref()
    }

    /// Returns the oldest pending event. Events remain available after the link closes.
    pub fn next_event(&mut self) -> Option<LinkEvent> {
        self.events.pop_front()
    }

    /// Processes bytes from the TCP stream, split at any point.
    ///
    /// # Errors
    ///
    /// [`LinkError`], which closes the link. Frames received before the error are still delivered
    /// as events.
    pub fn receive(&mut self, mut bytes: &[u8], now: MonoMillis) -> Result<(), LinkError> {
        if matches!(self.phase, Phase::Closed) {
            return Err(LinkError::Closed);
        }
        self.check_auth_timeout(now)?;
        self.receive_messages(&mut bytes, now).map_err(|error| self.fail(error))
    }

    /// Responder only: accepts the authenticated peer and queues our `Auth`, which brings the link
    /// up. Does nothing in any other state.
    // req: LNK-09
    pub fn admit(&mut self) {
        match core::mem::replace(&mut self.phase, Phase::Closed) {
            Phase::Policy(mut session, ciphertext) => {
                self.out.extend(ciphertext);
                auth::write(&self.me, self.role, &self.statements, &mut session, &mut self.out);
                self.phase = Phase::Up(session);
            }
            other => self.phase = other,
        }
    }

    /// Queues a frame, to be sent once both sides are authenticated. Small frames share a record.
    ///
    /// Does nothing after a `Bye`, on a closed link, or for `Auth`, which the link sends itself.
    pub fn send(&mut self, frame: &Frame) {
        let own = matches!(frame, Frame::Auth(_));
        debug_assert!(!own, "only the link itself may send Auth");
        // req: LNK-14
        if self.bye_sent || own || matches!(self.phase, Phase::Closed) {
            return;
        }
        if let Frame::File(frame) = frame {
            self.file_requests.on_sent(frame);
        }
        self.queue(frame);
        self.bye_sent = matches!(frame, Frame::Bye(_));
    }

    /// Takes all bytes that are ready for the socket.
    pub fn take_output(&mut self) -> Vec<u8> {
        self.encrypt();
        core::mem::take(&mut self.out)
    }

    /// Like [`Link::take_output`], but writes into `spare`, which saves an allocation.
    pub fn exchange_output(&mut self, mut spare: Vec<u8>) -> Vec<u8> {
        spare.clear();
        if self.out.is_empty() {
            self.out = spare;
        }
        self.take_output()
    }

    /// Returns how much of the piece that is now arriving has been received, in bytes.
    pub fn partial_piece_bytes(&self) -> usize {
        match &self.phase {
            Phase::Up(session) => session
                .decoder
                .partial_piece_bytes()
                .max(self.pacing.receiver.partial_piece_bytes()),
            _ => 0,
        }
    }

    /// Returns true if [`Link::take_output`] would return any bytes.
    pub fn has_output(&self) -> bool {
        self.output_len() > 0
    }

    /// Returns the number of bytes that [`Link::take_output`] would return.
    pub fn output_len(&self) -> usize {
        // req: LNK-10
        if !matches!(self.phase, Phase::Up(_)) {
            return self.out.len();
        }
        let pong = self.pong().map_or(0, |pong| pong.encode().len());
        self.out.len() + written_len(self.frames.len() + pong, self.pacing.record_bytes())
    }

    /// Runs the timers: closes the link on an authentication or idle timeout, and queues pings.
    ///
    /// # Errors
    ///
    /// [`LinkError::Timeout`] and [`LinkError::Dead`] close the link. [`LinkError::Aged`] does not,
    /// and is reported once.
    pub fn tick(&mut self, now: MonoMillis) -> Result<(), LinkError> {
        if matches!(self.phase, Phase::Closed) {
            return Ok(());
        }
        self.check_auth_timeout(now)?;
        if !matches!(self.phase, Phase::Up(_)) {
            return Ok(());
        }
        // req: LNK-49
        if now >= self.keepalive.dead_at() {
            return Err(self.fail(LinkError::Dead));
        }
        // req: LNK-46
        if now >= self.keepalive.ping_at() {
            let nonce = self.keepalive.next_ping(now);
            self.send(&Frame::Ping(Ping { nonce }));
        }
        // req: LNK-50
        if !self.timers.age_reported && now >= self.timers.started + LINK_LIFE_MAX {
            self.timers.age_reported = true;
            return Err(LinkError::Aged);
        }
        Ok(())
    }

    /// Returns when [`Link::tick`] is next due, or `None` if the link is closed.
    pub fn next_deadline(&self) -> Option<MonoMillis> {
        let timers = &self.timers;
        match self.phase {
            Phase::Closed => None,
            Phase::Up(_) => {
                let life = (!timers.age_reported).then(|| timers.started + LINK_LIFE_MAX);
                life.into_iter().chain([self.keepalive.dead_at(), self.keepalive.ping_at()]).min()
            }
            _ => Some(timers.started + timers.auth_timeout),
        }
    }

    // req: LNK-45
    fn allow_for_key_exchange(&mut self) {
        self.timers.auth_timeout = self.timers.auth_timeout.max(KEY_EXCHANGE_TIMEOUT);
    }

    fn check_auth_timeout(&mut self, now: MonoMillis) -> Result<(), LinkError> {
        let up = matches!(self.phase, Phase::Up(_) | Phase::Closed);
        let late = now >= self.timers.started + self.timers.auth_timeout;
        // req: LNK-45, LIM-01, TOR-51
        if !up && late {
            return Err(self.fail(LinkError::Timeout));
        }
        Ok(())
    }

    fn receive_messages(&mut self, input: &mut &[u8], now: MonoMillis) -> Result<(), LinkError> {
        while !input.is_empty() {
            // req: LNK-32
            if matches!(self.phase, Phase::Policy(..)) {
                return Err(PeerViolation::Early.into());
            }
            let Some(length) = self.deframer.length(input) else { break };
            self.check_length(length)?;
            let Some(mut message) = self.deframer.message(length, input) else { break };
            self.unauthenticated = self.unauthenticated.saturating_add(2 + length);
            match core::mem::replace(&mut self.phase, Phase::Closed) {
                Phase::Handshake { state, our_payload } => {
                    self.on_handshake(*state, our_payload, &message)?;
                }
                Phase::Auth(session) => self.on_first_record(session, &mut message, now)?,
                Phase::KemKey(session, peer, seed) => {
                    self.on_kem_key((session, peer, seed), &mut message, now)?;
                }
                Phase::KemCiphertext(mut session, key) => {
                    let plain = session.cipher.read(&mut message).ok_or(PeerViolation::Record)?;
                    // req: LNK-54
                    session.cipher.mix(&*key.decapsulate(plain)?);
                    self.phase = Phase::Auth(session);
                }
                Phase::Up(session) => self.on_record(session, &mut message, now)?,
                Phase::Policy(..) | Phase::Closed => break,
            }
            self.deframer.recycle(message);
            // Ignore anything after a `Bye`.
            if matches!(self.phase, Phase::Closed) {
                break;
            }
        }
        Ok(())
    }

    /// Validates a message's length before buffering its bytes.
    fn check_length(&self, length: usize) -> Result<(), LinkError> {
        let handshake = matches!(self.phase, Phase::Handshake { .. });
        // req: LNK-15
        if handshake && !(1..=HANDSHAKE_BYTES_MAX).contains(&length) {
            return Err(LinkError::Handshake);
        }
        if matches!(self.phase, Phase::KemKey(..)) {
            // The peer is authenticated, and a long `Auth` may have used up most of its budget.
            let is_key = length == SUITE_1_PUBLIC_BYTES + TAG;
            return if is_key { Ok(()) } else { Err(PeerViolation::KeyExchange.into()) };
        }
        let up = matches!(self.phase, Phase::Up(_));
        // req: LNK-16
        if !up && self.unauthenticated + 2 + length > UNAUTHENTICATED_BYTES_MAX {
            return Err(PeerViolation::Budget.into());
        }
        // req: LNK-25
        if !handshake && length <= TAG {
            return Err(PeerViolation::RecordLength(length).into());
        }
        Ok(())
    }

    fn on_handshake(
        &mut self,
        mut state: Handshake,
        mut our_payload: Vec<u8>,
        message: &[u8],
    ) -> Result<(), LinkError> {
        let their_payload = state.read(message).map_err(|_| LinkError::Handshake)?;
        let theirs = versions::parse(&their_payload).map_err(|_| LinkError::Handshake)?;
        if self.become_anonymous(&theirs) {
            our_payload = versions::payload(&theirs);
        }
        let their_share = *message.first_chunk().expect("it was read");
        if let Some(keys) = self.tags.take() {
            let tags = keys.tags([&their_share, &state.share()]);
            our_payload.extend_from_slice(tags.as_flattened());
        }
        // The responder answers even without a common version, so that its list tells the initiator
        // what went wrong (LNK-24).
        if self.role == Role::Responder {
            self.out = state.write(&our_payload).map_err(|_| LinkError::Handshake)?;
        }
        let version =
            versions::highest_common(self.purpose.versions(self.kem_seed.as_ref()), &theirs);
        let highest = theirs.iter().copied().max().unwrap_or(0);
        // req: LNK-23
        if version.is_none() {
            return Err(LinkError::NoCommonVersion { highest });
        }
        if let Some(contacts) = self.shown_to.take() {
            let later = &their_payload[1 + 2 * theirs.len()..];
            let is_contact =
                tags::has_contact_tag(&contacts, later, [&state.share(), &their_share]);
            // req: DSC-39
            if !is_contact {
                return Err(LinkError::Unrecognised);
            }
        }
        let (cipher, handshake_hash) = state.finish();
        self.handshake_hash = Some(handshake_hash);
        let (initiator_payload, responder_payload) = match self.role {
            Role::Initiator => (our_payload, their_payload),
            Role::Responder => (their_payload, our_payload),
        };
        let mut session = Box::new(Session {
            cipher,
            version: version.unwrap_or(0),
            initiator_payload,
            responder_payload,
            handshake_hash,
            decoder: FrameDecoder::new(),
        });
        self.kem_seed.take_if(|_| version != Some(versions::HYBRID));
        // The initiator wants the link, so it authenticates first.
        if self.role == Role::Initiator {
            auth::write(&self.me, self.role, &self.statements, &mut session, &mut self.out);
            if let Some(key) = self.kem_seed.take().map(KemSeed::into_key) {
                session.cipher.write(key.public(), &mut self.out);
                self.allow_for_key_exchange();
                self.phase = Phase::KemCiphertext(session, key);
                return Ok(());
            }
        }
        self.phase = Phase::Auth(session);
        Ok(())
    }

    fn on_first_record(
        &mut self,
        mut session: Box<Session>,
        record: &mut [u8],
        now: MonoMillis,
    ) -> Result<(), LinkError> {
        let plain = session.cipher.read(record).ok_or(PeerViolation::Record)?;
        let peer = auth::verify(&self.me, self.role, &session, plain)?;
        self.peer_statements = Auth::statements_in(plain);
        match (self.role, self.kem_seed.take()) {
            (Role::Initiator, _) => self.report_peer(peer, Phase::Up(session), now),
            (Role::Responder, None) => {
                self.report_peer(peer, Phase::Policy(session, Vec::new()), now)
            }
            (Role::Responder, Some(seed)) => {
                self.allow_for_key_exchange();
                self.phase = Phase::KemKey(session, peer, seed);
            }
        }
        Ok(())
    }

    fn on_kem_key(
        &mut self,
        (mut session, peer, seed): (Box<Session>, PeerAuth, KemSeed),
        record: &mut [u8],
        now: MonoMillis,
    ) -> Result<(), LinkError> {
        let plain = session.cipher.read(record).ok_or(PeerViolation::Record)?;
        // req: LNK-54
        let (ciphertext, secret) = seed.encapsulate(plain)?;
        let mut answer = Vec::new();
        session.cipher.write(&ciphertext, &mut answer);
        session.cipher.mix(&secret);
        self.report_peer(peer, Phase::Policy(session, answer), now);
        Ok(())
    }

    fn report_peer(&mut self, peer: PeerAuth, next: Phase, now: MonoMillis) {
        (self.peer, self.phase) = (Some(peer), next);
        self.events.push_back(LinkEvent::Authenticated(peer));
        self.keepalive = Keepalive::new(now);
    }

    /// Closes the link, keeping only output that the peer is allowed to see.
    fn fail(&mut self, error: LinkError) -> LinkError {
        let told = matches!(
            error,
            LinkError::Frame(_)
                | LinkError::Peer(
                    PeerViolation::SecondAuth
                        | PeerViolation::Unrequested
                        | PeerViolation::WrongLink
                        | PeerViolation::TooManyRequests
                )
        );
        if told && matches!(self.phase, Phase::Up(_)) {
            // req: LNK-43
            self.send(&Frame::Bye(Bye { reason: ByeReason::Protocol }));
            self.encrypt();
        } else if !matches!(error, LinkError::NoCommonVersion { .. }) {
            // req: LNK-20
            self.out.clear();
        }
        self.frames.clear();
        self.phase = Phase::Closed;
        error
    }

    /// Encrypts the queued frames into records if the link is up.
    fn encrypt(&mut self) {
        let pong = self.pong();
        if let Phase::Up(session) = &mut self.phase {
            if let Some(pong) = pong {
                self.pong_owed = None;
                pong.encode_to(&mut self.frames);
            }
            if !self.frames.is_empty() {
                self.keepalive.on_output();
            }
            session.cipher.write_in(self.pacing.record_bytes(), &self.frames, &mut self.out);
            self.frames.clear();
        }
    }

    /// Returns the pending pong, if it can still be sent.
    // req: LNK-47
    fn pong(&self) -> Option<Frame> {
        let nonce = self.pong_owed.filter(|_| !self.bye_sent)?;
        Some(Frame::Pong(Pong { nonce }))
    }
}

impl fmt::Debug for Link {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let phase = match self.phase {
            Phase::Handshake { .. } => "handshake",
            Phase::Auth(_) => "auth",
            Phase::KemKey(..) | Phase::KemCiphertext(..) => "key exchange",
            Phase::Policy(..) => "policy",
            Phase::Up(_) => "up",
            Phase::Closed => "closed",
        };
        f.debug_struct("Link")
            .field("role", &self.role)
            .field("phase", &phase)
            .field("peer", &self.peer)
            .finish_non_exhaustive()
    }
}
