//! A conforming, sans-IO link endpoint.
//!
//! The vectors run against it. The peer that talks to targets is built from the same parts, but can
//! deviate; see [`crate::peer`].

use super::crypto::x25519_public;
use super::frame::{Frame, Frames, parse};
use super::noise::{Direction, Handshake, Keys, Role, common_version, version_list, versions_in};
use super::proofs::LinkAuth;
use super::v1::{self, FrameType};
use super::{ErrorClass, StackError, StackResult, decode, rule, tags};

/// Bytes that a peer may send before it is authenticated, lengths included.
pub const UNAUTHENTICATED_MAX: usize = 2048;

/// The identity of an endpoint.
#[derive(Debug, Clone)]
#[allow(missing_docs)] // named as proto/ names them
pub struct EndpointIdentity {
    pub identity_seed: [u8; 32],
    pub device_id: [u8; 8],
    pub instance_id: [u8; 16],
}

#[derive(Debug)]
enum State {
    First(Handshake),
    Second(Handshake),
    Auth,
    Up,
}

/// One endpoint of a link.
#[derive(Debug)]
pub struct LinkEndpoint {
    role: Role,
    who: EndpointIdentity,
    state: State,
    input: Vec<u8>,
    taken: usize,
    lists: [Vec<u8>; 2],
    version: u16,
    keys: Option<Keys>,
    frames: Frames,
    /// Frames passed to the application, in order of arrival.
    pub delivered: Vec<Frame>,
    /// The peer's identity, once it is authenticated.
    pub peer: Option<[u8; 32]>,
    /// As initiator: if set, the only identities to which it reveals its own.
    pub shown_to: Option<Vec<[u8; 32]>>,
    own_share: [u8; 32],
}

impl LinkEndpoint {
    /// Creates an endpoint; `secret` is its X25519 key. The first bytes to write are those returned
    /// by a first [`Self::flight`] with empty input.
    #[must_use]
    pub fn new(role: Role, who: EndpointIdentity, secret: [u8; 32]) -> Self {
        Self {
            role,
            who,
            state: State::First(Handshake::new(secret)),
            input: Vec::new(),
            taken: 0,
            lists: [Vec::new(), Vec::new()],
            version: 0,
            keys: None,
            frames: Frames::default(),
            delivered: Vec::new(),
            peer: None,
            shown_to: None,
            own_share: x25519_public(&secret),
        }
    }

    /// Returns Noise's `h`, once available.
    #[must_use]
    pub fn handshake_hash(&self) -> Option<[u8; 64]> {
        self.keys.as_ref().map(|keys| keys.handshake_hash)
    }

    /// Returns the initiator's first message.
    pub fn start(&mut self) -> Vec<u8> {
        let list = version_list(&[1]);
        let State::First(handshake) = &mut self.state else { return Vec::new() };
        if self.role == Role::Responder {
            return Vec::new();
        }
        let message = handshake.write_first(&list);
        self.lists[0] = list;
        self.state = State::Second(handshake.clone());
        with_length(&message)
    }

    /// Processes one flight and returns the bytes to write in response.
    ///
    /// # Errors
    ///
    /// Anything that section 4 rejects.
    pub fn flight(&mut self, bytes: &[u8]) -> StackResult<Vec<u8>> {
        self.input.extend_from_slice(bytes);
        let mut out = Vec::new();
        while let Some(part) = self.next_part()? {
            match std::mem::replace(&mut self.state, State::Up) {
                State::First(handshake) => out.extend(self.answer_first(handshake, &part)?),
                State::Second(handshake) => out.extend(self.handle_second(handshake, &part)?),
                State::Auth => out.extend(self.handle_auth(&part)?),
                State::Up => out.extend(self.handle_record(&part)?),
            }
        }
        Ok(out)
    }

    /// Returns the next complete handshake message or record body.
    fn next_part(&mut self) -> StackResult<Option<Vec<u8>>> {
        let Some(length) = self.input.first_chunk::<2>() else { return Ok(None) };
        let length = usize::from(u16::from_be_bytes(*length));
        match self.state {
            State::First(_) | State::Second(_) if !(1..=512).contains(&length) => {
                return Err(rule("LNK-15: invalid handshake message length"));
            }
            State::Auth | State::Up if length < 17 => {
                return Err(rule("LNK-25: a record without plaintext"));
            }
            _ => {}
        }
        if self.peer.is_none() && self.taken + length + 2 > UNAUTHENTICATED_MAX {
            return Err(rule("LNK-16: too many bytes"));
        }
        if self.input.len() < length + 2 {
            return Ok(None);
        }
        self.taken += length + 2;
        let part: Vec<u8> = self.input.drain(..length + 2).collect();
        Ok(Some(part[2..].to_vec()))
    }

    fn answer_first(&mut self, mut handshake: Handshake, part: &[u8]) -> StackResult<Vec<u8>> {
        self.lists[0] = handshake.read_first(part)?;
        let theirs = versions_in(&self.lists[0])?;
        self.lists[1] = version_list(&[1]);
        let (message, keys) = handshake.write_second(&self.lists[1]);
        self.version = common_version(&[1], &theirs)?;
        self.keys = Some(keys);
        self.state = State::Auth;
        Ok(with_length(&message))
    }

    fn handle_second(&mut self, handshake: Handshake, part: &[u8]) -> StackResult<Vec<u8>> {
        let (payload, keys) = handshake.read_second(part)?;
        let theirs = versions_in(&payload)?;
        self.version = common_version(&[1], &theirs)?;
        if let Some(contacts) = &self.shown_to {
            let shares = [&self.own_share, part.first_chunk().expect("it was read")];
            let mut is_one = false;
            for contact in contacts {
                let pair = tags::pair(&self.who.identity_seed, contact)?;
                is_one |= tags::is_in(&payload, &tags::tag(&pair, shares));
            }
            if !is_one {
                return Err(StackError { class: ErrorClass::Policy, why: "DSC-39: not a contact" });
            }
        }
        self.lists[1] = payload;
        self.keys = Some(keys);
        self.state = State::Auth;
        Ok(self.own_auth())
    }

    fn signed_auth(&self, role: Role, m: &v1::Auth) -> LinkAuth<'_> {
        LinkAuth {
            role,
            identity: m.identity.as_slice().try_into().expect("its length was checked"),
            device_id: m.device_id.as_slice().try_into().expect("its length was checked"),
            instance_id: m.instance_id.as_slice().try_into().expect("its length was checked"),
            initiator_payload: &self.lists[0],
            responder_payload: &self.lists[1],
            handshake_hash: &self.keys.as_ref().expect("after the handshake").handshake_hash,
        }
    }

    fn own_auth(&mut self) -> Vec<u8> {
        let mut auth = v1::Auth {
            identity: super::crypto::public(&self.who.identity_seed).to_vec(),
            device_id: self.who.device_id.to_vec(),
            instance_id: self.who.instance_id.to_vec(),
            version: u32::from(self.version),
            signature: Vec::new(),
            earlier: Vec::new(),
        };
        let signature = self.signed_auth(self.role, &auth).sign(&self.who.identity_seed);
        auth.signature = signature.to_vec();
        self.record(&Frame::Auth(auth).bytes())
    }

    /// Encrypts frames into a record, after the handshake.
    pub fn send(&mut self, frames: &[u8]) -> Vec<u8> {
        self.record(frames)
    }

    /// Takes the last frame that was skipped for its unknown type.
    pub fn skipped(&mut self) -> Option<Vec<u8>> {
        self.frames.skipped.take()
    }

    /// Continues after a rejected frame, which a conforming endpoint must not do.
    pub fn reset_decoder(&mut self) {
        self.frames = Frames::default();
    }

    fn record(&mut self, plain: &[u8]) -> Vec<u8> {
        let role = self.role;
        direction(self.keys.as_mut().expect("after the handshake"), role).seal(plain)
    }

    fn open(&mut self, part: &[u8]) -> StackResult<Vec<u8>> {
        let role = self.role.other();
        direction(self.keys.as_mut().expect("after the handshake"), role)
            .open(part)
            .map_err(|_| super::noise::record_error())
    }

    fn handle_auth(&mut self, part: &[u8]) -> StackResult<Vec<u8>> {
        let plain = self.open(part)?;
        let fault = rule("LNK-27: not exactly one Auth");
        let head = plain.first_chunk::<6>().ok_or(fault)?;
        let length = u32::from_be_bytes(head[..4].try_into().expect("4 of 6")) as usize;
        let kind = u16::from_be_bytes([head[4], head[5]]);
        if kind != FrameType::Auth as u16 || plain.len() != length + 4 {
            return Err(fault);
        }
        let faults_of_frames = |refused: StackError| decode(refused.why);
        let Frame::Auth(auth) = parse(FrameType::Auth, &plain[6..]).map_err(faults_of_frames)?
        else {
            return Err(fault);
        };
        let identity = auth.identity.as_slice().try_into().expect("its length was checked");
        super::crypto::valid_key(&identity).map_err(|_| rule("LNK-28: invalid identity"))?;
        let signature = auth.signature.as_slice().try_into().expect("its length was checked");
        self.signed_auth(self.role.other(), &auth).verify(&signature)?;
        if auth.version != u32::from(self.version) {
            return Err(rule("LNK-30: wrong version"));
        }
        if identity == super::crypto::public(&self.who.identity_seed)
            && auth.instance_id == self.who.instance_id
        {
            return Err(StackError {
                class: ErrorClass::Policy,
                why: "LNK-31: the peer has our own identity",
            });
        }
        self.peer = Some(identity);
        if self.role == Role::Initiator {
            return Ok(Vec::new());
        }
        if !self.input.is_empty() {
            return Err(rule("LNK-32: early bytes"));
        }
        Ok(self.own_auth())
    }

    fn handle_record(&mut self, part: &[u8]) -> StackResult<Vec<u8>> {
        let plain = self.open(part)?;
        self.frames.put(&plain);
        let mut out = Vec::new();
        while let Some(frame) = self.frames.next().map_err(|refused| decode(refused.why))? {
            match frame {
                Frame::Auth(_) => return Err(rule("LNK-33: a second Auth")),
                Frame::Ping(ping) => {
                    let pong = Frame::Pong(v1::Pong { nonce: ping.nonce });
                    out.extend(self.record(&pong.bytes()));
                }
                Frame::Pong(_) | Frame::Bye(_) => {}
                frame => self.delivered.push(frame),
            }
        }
        Ok(out)
    }
}

fn direction(keys: &mut Keys, sender: Role) -> &mut Direction {
    match sender {
        Role::Initiator => &mut keys.forth,
        Role::Responder => &mut keys.back,
    }
}

/// Prefixes a handshake message with its length.
#[must_use]
pub fn with_length(message: &[u8]) -> Vec<u8> {
    [&(message.len() as u16).to_be_bytes(), message].concat()
}
