//! A fixture for NAT traversal: Alice runs the state machine, and her contacts are puppets that
//! exchange signals with her through one relay. The test plays her driver.

use core::net::SocketAddr;
use core::time::Duration;

use tortalk_keys::link_auth::Role;
use tortalk_mesh::punch_io::DirectState;
use tortalk_mesh::{
    Command, CommandError, Consent, Event, Input, LinkAction, LinkId, PeerAuth, PunchAction,
    PunchInput, Transport,
};
use tortalk_model::envelope::Envelope;
use tortalk_model::limits::FEATURE_NAT;
use tortalk_model::nat::{Endpoint, NatKind, Signal, SignalKind};
use tortalk_model::{IdentityKey, SessionId, UnixMillis};
use tortalk_seal::{Body, OpenedMessage, open};

use crate::puppet::{HASH, Puppet};
use crate::relay_net::RelayNet;
use crate::test_node::{START_MS, TestNode};

pub(crate) const PUBLIC: &str = "11.22.33.44:40000";
/// The first contact.
pub(crate) const BOB: usize = 0;

pub(crate) struct Signalling {
    pub(crate) net: RelayNet,
    pub(crate) contacts: Vec<Puppet>,
    links: u64,
}

impl Signalling {
    /// Creates Alice with Bob as her contact, on a host that allows direct links.
    pub(crate) fn new() -> Self {
        Self::with_contacts([Puppet::new(1)])
    }

    pub(crate) fn with_contacts(puppets: impl IntoIterator<Item = Puppet>) -> Self {
        let mut net = RelayNet::new(&[("alice", &[0])], 1);
        net.world.pace = Duration::from_secs(60);
        let mut rig = Self { net, contacts: puppets.into_iter().collect(), links: 0 };
        for who in 0..rig.contacts.len() {
            rig.net.relays[0].mailboxes.entry(rig.contacts[who].contact.public()).or_default();
            rig.import_card(who, START_MS, vec![0, 1 << (FEATURE_NAT - 8)]);
        }
        rig.drive(PunchInput::Allowed(true));
        rig
    }

    pub(crate) fn import_card(&mut self, who: usize, seq: u64, features: Vec<u8>) {
        self.contacts[who].features = features;
        let card =
            self.contacts[who].card_with_relays(seq, vec![self.net.relays[0].address.clone()]);
        let import = Command::ImportCard { card: card.into_bytes(), name: format!("puppet {who}") };
        self.command(import).expect("a valid card");
    }

    pub(crate) fn alice(&mut self) -> &mut TestNode {
        &mut self.net.world.people[0]
    }

    pub(crate) fn identity(&self, who: usize) -> IdentityKey {
        self.contacts[who].identity.public()
    }

    pub(crate) fn now(&self) -> UnixMillis {
        self.net.world.now.wall
    }

    pub(crate) fn state(&self, who: usize) -> DirectState {
        self.net.world.people[0].mesh.direct_status(&self.identity(who)).state
    }

    pub(crate) fn wait(&mut self, seconds: u64) {
        self.net.advance(Duration::from_secs(seconds));
    }

    /// Feeds Alice an input, and returns the link actions of that step.
    pub(crate) fn feed(&mut self, input: Input) -> Vec<LinkAction> {
        let now = self.net.world.now;
        let (actions, _) = self.alice().step(vec![input], now);
        self.net.run();
        actions
    }

    pub(crate) fn drive(&mut self, input: PunchInput) -> Vec<LinkAction> {
        self.feed(Input::Punch(input))
    }

    /// Runs a command, and returns the link actions of that step.
    pub(crate) fn command(&mut self, command: Command) -> Result<Vec<LinkAction>, CommandError> {
        let now = self.net.world.now;
        let (outcome, actions) = self.alice().command(command, now);
        self.net.run();
        outcome.map(|_| actions)
    }

    pub(crate) fn set_consent(&mut self, who: usize, consent: Consent) -> Vec<LinkAction> {
        let contact = self.identity(who);
        self.command(Command::SetConsent { contact, consent }).expect("a contact")
    }

    pub(crate) fn connect(&mut self, who: usize) -> Result<(), CommandError> {
        self.command(Command::Connect { contact: self.identity(who) }).map(drop)
    }

    pub(crate) fn disconnect(&mut self, who: usize) -> Vec<LinkAction> {
        self.command(Command::Disconnect { contact: self.identity(who) }).expect("a contact")
    }

    /// Seals a contact's signal for Alice.
    pub(crate) fn seal(&mut self, who: usize, signal: Signal, sent_at: UnixMillis) -> Envelope {
        let (alice, puppet) = (&self.net.world.people[0], &mut self.contacts[who]);
        let message = puppet.message_at(alice.identity(), Body::Signal(signal), sent_at);
        puppet.seal(alice, &message)
    }

    /// Puts an envelope into Alice's mailbox, and lets her pull it.
    pub(crate) fn deliver(&mut self, envelope: &Envelope) {
        self.net.relays[0].plant(envelope.header().mailbox, envelope.as_bytes().to_vec());
        self.net.run();
    }

    /// Lets a contact send a signal, a millisecond after whatever has happened before.
    pub(crate) fn signal(&mut self, who: usize, session: SessionId, kind: SignalKind) {
        self.net.advance(Duration::from_millis(1));
        let envelope = self.seal(who, Signal::new(session, kind), self.now());
        self.deliver(&envelope);
    }

    /// Empties a contact's mailbox.
    pub(crate) fn take_mail(&mut self, who: usize) -> Vec<(Envelope, OpenedMessage)> {
        let puppet = &self.contacts[who];
        let mailbox = self.net.relays[0].mailboxes.entry(puppet.contact.public()).or_default();
        let opened = core::mem::take(&mut mailbox.queue).into_values().map(|bytes| {
            let envelope = Envelope::parse(bytes).expect("an envelope");
            let opened = open(&envelope, &puppet.sealing, &puppet.identity.public());
            (envelope, opened.expect("it is for the puppet"))
        });
        opened.collect()
    }

    /// Empties a contact's mailbox, and returns the signals in it.
    pub(crate) fn take_signals(&mut self, who: usize) -> Vec<Signal> {
        let signals =
            self.take_mail(who).into_iter().filter_map(|(_, opened)| match opened.body() {
                Body::Signal(signal) => Some(signal.clone()),
                _ => None,
            });
        signals.collect()
    }

    /// Takes Alice's only signal, which must be a request, and returns its session.
    #[track_caller]
    pub(crate) fn take_request(&mut self, who: usize) -> SessionId {
        match &self.take_signals(who)[..] {
            [Signal { session, kind: SignalKind::Request, .. }] => *session,
            other => panic!("one request is expected, not {other:?}"),
        }
    }

    /// Takes the actions for Alice's driver.
    pub(crate) fn take_actions(&mut self) -> Vec<PunchAction> {
        let events = core::mem::take(&mut self.alice().events).into_iter();
        let actions = events.filter_map(|event| match event {
            Event::Punch(action) => Some(action),
            _ => None,
        });
        actions.collect()
    }

    /// Asserts that Alice has neither signalled to Bob nor instructed her driver since the last
    /// time that these were taken.
    #[track_caller]
    pub(crate) fn assert_silent(&mut self) {
        assert_eq!((self.take_signals(BOB), self.take_actions()), (vec![], vec![]));
    }

    pub(crate) fn gathered(&mut self, who: usize, session: SessionId, candidates: &[&str]) {
        let (contact, endpoint) = (self.identity(who), endpoint(candidates));
        self.drive(PunchInput::Gathered { contact, session, endpoint });
    }

    /// Brings Alice to the state *offered* with Bob, and discards her output.
    pub(crate) fn offer(&mut self) -> SessionId {
        self.connect(BOB).expect("no obstacle");
        let session = self.take_request(BOB);
        self.signal(BOB, session, SignalKind::Ready);
        self.gathered(BOB, session, &[PUBLIC]);
        assert_eq!((self.take_signals(BOB).len(), self.take_actions().len()), (1, 1));
        session
    }

    /// Brings Alice to the state *probing* with Bob, and discards her output.
    pub(crate) fn probe(&mut self) {
        let session = self.offer();
        self.signal(BOB, session, SignalKind::Answer(endpoint(&[PUBLIC])));
        assert!(matches!(self.take_actions()[..], [PunchAction::Answered { .. }]));
    }

    /// Opens a punched link with Bob, and discards Alice's output.
    pub(crate) fn punch(&mut self) -> LinkId {
        self.probe();
        let (link, _) = self.link(BOB, Role::Initiator, punched());
        assert_eq!(self.state(BOB), DirectState::Up);
        self.take_actions();
        link
    }

    /// Reports a link with a contact, and returns the link actions of that step.
    pub(crate) fn link(
        &mut self,
        who: usize,
        role: Role,
        way: Transport,
    ) -> (LinkId, Vec<LinkAction>) {
        self.links += 1;
        let (link, Puppet { device_id, instance_id, .. }) =
            (LinkId(self.links), &self.contacts[who]);
        let identity = self.identity(who);
        let peer = PeerAuth { identity, device_id: *device_id, instance_id: *instance_id };
        (link, self.feed(Input::LinkUp { link, role, peer, handshake_hash: HASH, way }))
    }
}

pub(crate) const fn session(number: u8) -> SessionId {
    SessionId::from_bytes([number; 16])
}

pub(crate) fn endpoint(candidates: &[&str]) -> Box<Endpoint> {
    let candidates = candidates.iter().map(|text| text.parse().expect("an address")).collect();
    Box::new(Endpoint::new([1; 32], [2; 32], NatKind::CONE, candidates))
}

pub(crate) fn punched() -> Transport {
    Transport::Punched(PUBLIC.parse().expect("an address"))
}

pub(crate) fn local() -> Transport {
    Transport::Address(SocketAddr::from(([192, 168, 1, 7], 45454)))
}
