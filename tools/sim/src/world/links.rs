//! Simulated connections: packets in flight and connection failures.

mod call_data;
mod cuts;

use core::net::SocketAddr;
use core::time::Duration;
use std::collections::VecDeque;

use tortalk_engine::connection::{CloseReason, Connection, STALL_TIMEOUT};
use tortalk_keys::link_auth::Role;
use tortalk_link::{Link, LinkError};
use tortalk_mesh::{
    Audience, Dial, Input, LinkAction, LinkId, OnionDial, PeerAuth, Transport as LinkWay,
};
use tortalk_model::entropy::Entropy as _;
use tortalk_model::limits::{AUTH_TIMEOUT, AUTH_TIMEOUT_OVER_TOR, LINK_DEAD_AFTER, LINK_LIFE_MAX};
use tortalk_model::{Envelope, InstanceId, MailboxKey};
use tortalk_wire::{Bye, ByeReason, Frame, Msg};

use super::{SimEvent, World};
use crate::device::device_at;
use crate::ledger::Forwarder;
use crate::plan::WireKind;
use crate::time::{Moment, SECOND};
use crate::violation::{CheckResult, Violation};

/// Timeout for an unanswered dial.
const DIAL_TIMEOUT_MS: u64 = 3 * SECOND;
/// Per-record overhead and payload size, in bytes.
const RECORD_OVERHEAD: usize = 18;
const RECORD_BYTES: usize = 16 * 1024;

/// A TCP connection. Its number is the state machine's link id.
pub(super) struct SimLink {
    /// The two endpoints, initiator first.
    ends: [Endpoint; 2],
    /// The outgoing direction of each endpoint.
    ways: [Direction; 2],
    /// Handshake hash for mailbox proofs, used when there is no link state machine to compute it.
    hash: [u8; 64],
    to: DialTarget,
    made: Moment,
    /// True if the initiator did not recognise the responder as a contact.
    is_unrecognised: bool,
    /// Number of packets until the connection breaks.
    cut_after: Option<u32>,
}

/// The target of a dial.
#[derive(Clone, Copy)]
enum DialTarget {
    Address(SocketAddr),
    /// A peer's onion service.
    Onion(OnionDial),
    Invite(OnionDial),
    /// A neighbour, for a pool link.
    Pool(SocketAddr),
    /// A path through NATs, with the peer's address as the initiator and the responder see it.
    Punched([SocketAddr; 2]),
}

impl DialTarget {
    const fn auth_within(self) -> Duration {
        match self {
            Self::Address(_) | Self::Pool(_) | Self::Punched(_) => AUTH_TIMEOUT,
            Self::Onion(_) | Self::Invite(_) => AUTH_TIMEOUT_OVER_TOR,
        }
    }

    /// Returns the input that reports the dial's result to the state machine, if it has dialled.
    const fn dialled(self, reached: bool) -> Option<Input> {
        match self {
            Self::Address(address) => Some(Input::Dialled { address, reached }),
            Self::Onion(dial) | Self::Invite(dial) => Some(Input::OnionDialled(dial)),
            Self::Punched(_) | Self::Pool(_) => None,
        }
    }
}

struct Endpoint {
    device: usize,
    wire: Wire,
    /// True once the state machine has been told that the link is up.
    up: bool,
    /// True once it has closed or broken, or its process has stopped.
    gone: bool,
    /// Time of the link state machine's next tick.
    tick: Moment,
    /// The remote end, once known.
    peer: Option<PeerAuth>,
}

enum Wire {
    Frames,
    Bytes(Box<Connection>),
}

#[derive(Default)]
struct Direction {
    packets: VecDeque<Packet>,
    /// Arrival time of the last packet.
    last: Moment,
    /// Number of arrivals held back by a partition.
    held_back: usize,
    /// Time since which this direction has been blocked.
    blocked: Option<Moment>,
}

enum Packet {
    /// The initiator's identity, in place of a handshake.
    Hello(PeerAuth),
    /// The responder's identity, sent when it admits the initiator.
    Welcome(PeerAuth),
    Frames(Vec<Frame>),
    Bytes(Vec<u8>),
    /// The end of the stream.
    Fin,
}

impl World {
    /// Handles a state machine's request to dial an address.
    pub(super) fn dial(&mut self, device: usize, Dial { address, audience }: Dial) {
        let wait = match self.listener_at(device, address) {
            Some(to) => {
                self.connect(device, to, DialTarget::Address(address), audience);
                return;
            }
            None => DIAL_TIMEOUT_MS,
        };
        let ended = Input::Dialled { address, reached: false };
        self.queue.add(self.now + wait, SimEvent::Input(device, Box::new(ended)));
    }

    pub(super) fn dial_pool(&mut self, device: usize, address: SocketAddr) {
        if let Some(to) =
            self.listener_at(device, address).filter(|to| self.devices[*to].pool.is_some())
        {
            self.connect(device, to, DialTarget::Pool(address), Audience::Anyone);
        }
    }

    /// Handles a state machine's request to dial a contact's onion service.
    pub(super) fn dial_over_tor(&mut self, device: usize, dial: OnionDial) {
        let to = DialTarget::Onion(dial);
        let other = (0..self.devices.len()).find(|other| {
            self.devices[*other].serves(&dial.public, &self.devices[device])
                && !self.is_offline(device, *other)
        });
        self.finish_onion_dial(device, other, to, dial);
    }

    pub(super) fn dial_invite(&mut self, device: usize, dial: OnionDial) {
        let other = self
            .devices
            .iter()
            .position(|other| other.is_on() && other.invites.contains(&dial.public));
        let other = other.filter(|other| !self.is_offline(device, *other));
        self.finish_onion_dial(device, other, DialTarget::Invite(dial), dial);
    }

    fn finish_onion_dial(
        &mut self,
        device: usize,
        other: Option<usize>,
        to: DialTarget,
        dial: OnionDial,
    ) {
        match other {
            Some(other) => self.connect(device, other, to, Audience::Anyone),
            None => {
                let ended = SimEvent::Input(device, Box::new(Input::OnionDialled(dial)));
                self.queue.add(self.now + DIAL_TIMEOUT_MS, ended);
            }
        }
    }

    /// Opens a link on a path that probes have opened.
    pub(super) fn connect_punched(&mut self, from: usize, other: usize, seen_at: [SocketAddr; 2]) {
        self.connect(from, other, DialTarget::Punched(seen_at), Audience::Anyone);
    }

    /// Returns true if either device has no network.
    pub(super) fn is_offline(&self, a: usize, b: usize) -> bool {
        [a, b].iter().any(|device| self.devices[*device].network().is_none())
    }

    /// Returns true if no packets get from one end of a connection to the other.
    fn is_cut_off(&self, to: DialTarget, from: usize, other: usize) -> bool {
        match to {
            DialTarget::Address(_) | DialTarget::Pool(_) => self.is_blocked(from, other),
            DialTarget::Onion(_) | DialTarget::Invite(_) | DialTarget::Punched(_) => {
                self.is_offline(from, other)
            }
        }
    }

    fn listener_at(&self, device: usize, address: SocketAddr) -> Option<usize> {
        let to = device_at(address)?;
        let other = self.devices.get(to)?;
        let there = other.address() == Some(address) && other.is_on();
        let reached = there && !self.is_blocked(device, to) && !self.is_blocked(to, device);
        reached.then_some(to)
    }

    fn connect(&mut self, from: usize, other: usize, to: DialTarget, audience: Audience) {
        let id = self.next_cable;
        self.next_cable += 1;
        let (Some(dialler), Some(answerer)) =
            (self.devices[from].link_self(), self.devices[other].link_self())
        else {
            return;
        };
        let hello = PeerAuth {
            identity: dialler.identity.public(),
            device_id: dialler.device_id,
            instance_id: dialler.instance_id,
        };
        let within = to.auth_within();
        let [mine, theirs] = [from, other].map(|device| self.devices[device].now(self.now).mono);
        let wires = match self.plan.wire {
            WireKind::Frames => [Wire::Frames, Wire::Frames],
            WireKind::Bytes if matches!(to, DialTarget::Pool(_)) => {
                let responder =
                    Link::hybrid(Role::Responder, answerer, within, theirs, &mut self.net);
                [Link::to_pool(within, mine, &mut self.net), responder.open_to_pool(&mut self.net)]
                    .map(|link| Wire::Bytes(Box::new(Connection::new(link, STALL_TIMEOUT))))
            }
            WireKind::Bytes => {
                let mut initiator =
                    Link::hybrid(Role::Initiator, dialler, within, mine, &mut self.net)
                        .with_succession(&self.devices[from].acquaintances());
                if audience == Audience::Contacts {
                    initiator = initiator.shown_to(self.devices[from].acquaintances());
                }
                let responder =
                    Link::hybrid(Role::Responder, answerer, within, theirs, &mut self.net)
                        .known_to(&self.devices[other].acquaintances(), &mut self.net);
                [initiator, responder]
                    .map(|link| Wire::Bytes(Box::new(Connection::new(link, STALL_TIMEOUT))))
            }
        };
        let [first, second] = wires;
        let end = |device, wire| Endpoint {
            device,
            wire,
            up: false,
            gone: false,
            tick: Moment(u64::MAX),
            peer: None,
        };
        let cable = SimLink {
            ends: [end(from, first), end(other, second)],
            ways: [Direction::default(), Direction::default()],
            hash: self.net.bytes(),
            to,
            made: self.now,
            is_unrecognised: false,
            cut_after: None,
        };
        self.cables.insert(id, cable);
        self.queue.add(self.now + within, SimEvent::CheckTimeouts(id));
        self.queue.add(self.now + LINK_LIFE_MAX, SimEvent::CheckTimeouts(id));
        match self.plan.wire {
            // A handshake takes one more round trip before its last message.
            WireKind::Frames => {
                let delay = self.latency() + self.latency();
                self.enqueue_packet(id, 0, Packet::Hello(hello), delay);
            }
            WireKind::Bytes => self.flush(id, 0),
        }
    }

    /// Executes a state machine's link actions, in order.
    pub(super) fn apply_link_actions(
        &mut self,
        device: usize,
        actions: Vec<LinkAction>,
    ) -> CheckResult {
        let mut open: Option<(u64, Vec<Frame>)> = None;
        for action in actions {
            match action {
                LinkAction::Send(LinkId(id), frame) => {
                    if let Some((last, frames)) = &mut open
                        && *last == id
                    {
                        frames.push(frame);
                        continue;
                    }
                    if let Some((last, frames)) = open.replace((id, vec![frame])) {
                        self.send(device, last, frames)?;
                    }
                }
                other => {
                    if let Some((last, frames)) = open.take() {
                        self.send(device, last, frames)?;
                    }
                    self.act_on_link(device, other);
                }
            }
        }
        if let Some((last, frames)) = open {
            self.send(device, last, frames)?;
        }
        Ok(())
    }

    fn act_on_link(&mut self, device: usize, action: LinkAction) {
        match action {
            LinkAction::Admit(LinkId(id)) => self.admit(device, id),
            LinkAction::Close(LinkId(id), reason) => self.close(device, id, reason),
            LinkAction::Drop(LinkId(id)) => {
                if let Some(side) = self.side_of(device, id) {
                    self.close_endpoint(id, side);
                    self.send_fin(id, side);
                }
            }
            LinkAction::Send(..) => {}
        }
    }

    fn admit(&mut self, device: usize, id: u64) {
        let Some(side) = self.side_of(device, id) else { return };
        let Some(me) = self.devices[device].link_self() else { return };
        let Some(cable) = self.cables.get_mut(&id) else { return };
        self.punching.coverage.links += u64::from(matches!(cable.to, DialTarget::Punched(_)));
        match &mut cable.ends[side].wire {
            Wire::Frames => {
                let welcome = PeerAuth {
                    identity: me.identity.public(),
                    device_id: me.device_id,
                    instance_id: me.instance_id,
                };
                let delay = self.latency();
                self.enqueue_packet(id, side, Packet::Welcome(welcome), delay);
            }
            Wire::Bytes(connection) => {
                let now = self.devices[device].now(self.now).mono;
                connection.admit(&[], now).expect("a simulated socket holds no unread bytes");
                self.flush(id, side);
            }
        }
    }

    fn close(&mut self, device: usize, id: u64, reason: ByeReason) {
        if let Some(side) = self.side_of(device, id) {
            self.transmit_frames(id, side, vec![Frame::Bye(Bye { reason })]);
            self.close_endpoint(id, side);
            self.send_fin(id, side);
        }
    }

    fn send(&mut self, device: usize, id: u64, frames: Vec<Frame>) -> CheckResult {
        let Some(side) = self.side_of(device, id) else { return Ok(()) };
        for frame in &frames {
            if let Frame::Msg(msg) = frame {
                let envelope = Envelope::id_of(msg.envelope.as_slice());
                let bytes = frame.encode().len();
                self.ledger.record_sent(&envelope, bytes);
                self.check_forwarded_ttl(device, id, msg)?;
                let name = self.ledger.envelope_name(&envelope);
                let ttl = msg.ttl;
                self.record_trace(format_args!("n{device} c{id} msg {name} ttl {ttl}"));
            }
        }
        self.transmit_frames(id, side, frames);
        Ok(())
    }

    /// Checks the TTL of an envelope sent to a peer other than its recipient.
    fn check_forwarded_ttl(&mut self, device: usize, id: u64, msg: &Msg) -> CheckResult {
        let Ok(envelope) = Envelope::parse(msg.envelope.as_slice().to_vec()) else {
            return Ok(());
        };
        let Some(&to) = self.devices[device].peers.get(&LinkId(id)) else { return Ok(()) };
        if self.owners.get(&envelope.header().mailbox) == Some(&to) {
            return Ok(());
        }
        let giver = Forwarder {
            device: self.devices[device].user,
            honest: self.devices[device].liar.is_none(),
        };
        self.ledger.check_forward(giver, to, &envelope.id(), msg.ttl)
    }

    /// Transmits frames.
    fn transmit_frames(&mut self, id: u64, side: usize, frames: Vec<Frame>) {
        let Some(cable) = self.cables.get_mut(&id) else { return };
        match &mut cable.ends[side].wire {
            Wire::Frames => {
                let plain: usize = frames.iter().map(|frame| frame.encode().len()).sum();
                self.bytes += (plain + plain.div_ceil(RECORD_BYTES) * RECORD_OVERHEAD) as u64;
                let delay = self.latency();
                self.enqueue_packet(id, side, Packet::Frames(frames), delay);
            }
            Wire::Bytes(connection) => {
                frames.iter().for_each(|frame| connection.send(frame));
                self.flush(id, side);
            }
        }
    }

    /// Transmits a link state machine's pending output.
    fn flush(&mut self, id: u64, side: usize) {
        let Some(cable) = self.cables.get_mut(&id) else { return };
        let device = &self.devices[cable.ends[side].device];
        let Wire::Bytes(connection) = &mut cable.ends[side].wire else { return };
        let bytes = connection.take_output();
        let deadline = connection.poll(device.now(self.now).mono).ok();
        let tick = deadline.map(|mono| device.clock.moment_of(mono));
        if let Some(tick) = tick
            && tick < cable.ends[side].tick
        {
            cable.ends[side].tick = tick;
            self.queue.add(tick.max(self.now), SimEvent::CheckTimeouts(id));
        }
        if !bytes.is_empty() {
            self.bytes += bytes.len() as u64;
            let delay = self.latency();
            self.enqueue_packet(id, side, Packet::Bytes(bytes), delay);
        }
    }

    fn enqueue_packet(&mut self, id: u64, from: usize, packet: Packet, delay: u64) {
        let Some(cable) = self.cables.get_mut(&id) else { return };
        let way = &mut cable.ways[from];
        let at = (self.now + delay).max(way.last);
        way.last = at;
        way.packets.push_back(packet);
        self.queue.add(at, SimEvent::Arrive { cable: id, from });
    }

    /// Delivers the next packet in one direction, unless that direction is blocked.
    pub(super) fn arrive(&mut self, id: u64, from: usize) -> Result<(), Violation> {
        let Some(cable) = self.cables.get(&id) else { return Ok(()) };
        let (sender, receiver) = (cable.ends[from].device, cable.ends[1 - from].device);
        let blocked = self.is_cut_off(cable.to, sender, receiver);
        let Some(cable) = self.cables.get_mut(&id) else { return Ok(()) };
        let way = &mut cable.ways[from];
        if blocked {
            way.held_back += 1;
            return Ok(());
        }
        let Some(mut packet) = way.packets.pop_front() else { return Ok(()) };
        let cut = match &mut cable.cut_after {
            Some(0) => {
                cuts::halve(&mut packet);
                true
            }
            Some(left) => {
                *left -= 1;
                false
            }
            None => false,
        };
        if !cable.ends[1 - from].gone {
            self.handle_packet(id, 1 - from, packet);
        }
        if cut {
            self.record_trace(format_args!("c{id} cut"));
            self.break_connection(id);
        }
        Ok(())
    }

    fn handle_packet(&mut self, id: u64, side: usize, packet: Packet) {
        match packet {
            Packet::Hello(peer) | Packet::Welcome(peer) => self.link_up(id, side, peer, None),
            Packet::Frames(frames) => {
                for frame in frames {
                    self.handle_frame(id, side, frame);
                }
            }
            Packet::Bytes(bytes) => self.handle_bytes(id, side, &bytes),
            Packet::Fin => {
                self.close_endpoint(id, side);
                self.send_fin(id, side);
            }
        }
    }

    fn handle_bytes(&mut self, id: u64, side: usize, bytes: &[u8]) {
        let Some(cable) = self.cables.get_mut(&id) else { return };
        let mono = self.devices[cable.ends[side].device].now(self.now).mono;
        let Wire::Bytes(connection) = &mut cable.ends[side].wire else { return };
        let result = connection.receive(bytes, mono);
        let (peer, received) = (connection.take_peer(), connection.take_frames());
        let call_data = connection.take_call_data().map(Frame::Call);
        let hash = connection.link().handshake_hash().copied();
        let statements = connection.link().peer_statements().to_vec();
        let device = cable.ends[side].device;
        cable.is_unrecognised |= result == Err(CloseReason::Rejected(LinkError::Unrecognised));
        if let Some(peer) = peer {
            if !statements.is_empty() {
                self.enqueue_input(
                    device,
                    Input::Succession { identity: peer.identity, statements },
                );
            }
            let peer = PeerAuth {
                identity: peer.identity,
                device_id: peer.device_id,
                instance_id: peer.instance_id,
            };
            self.link_up(id, side, peer, hash);
        }
        for frame in received.into_iter().flat_map(|received| received.frames).chain(call_data) {
            self.handle_frame(id, side, frame);
        }
        self.flush(id, side);
        if result.is_err() {
            self.close_endpoint(id, side);
            self.send_fin(id, side);
        }
    }

    fn link_up(&mut self, id: u64, side: usize, peer: PeerAuth, hash: Option<[u8; 64]>) {
        let Some(cable) = self.cables.get_mut(&id) else { return };
        let handshake_hash = hash.unwrap_or(cable.hash);
        let to = cable.to;
        let role = if side == 0 { Role::Initiator } else { Role::Responder };
        let way = match (to, role) {
            (DialTarget::Onion(_), _) => LinkWay::Onion,
            (DialTarget::Invite(_), _) => LinkWay::Invite,
            (DialTarget::Punched(seen_at), _) => LinkWay::Punched(seen_at[side]),
            (DialTarget::Pool(address), Role::Initiator) => LinkWay::Pool(address),
            (DialTarget::Pool(address), Role::Responder) => {
                LinkWay::Pool(self.devices[cable.ends[0].device].address().unwrap_or(address))
            }
            (DialTarget::Address(address), Role::Initiator) => LinkWay::Address(address),
            (DialTarget::Address(address), Role::Responder) => {
                let dialler = &self.devices[cable.ends[0].device];
                LinkWay::Address(dialler.address().unwrap_or(address))
            }
        };
        let other = self.devices[cable.ends[1 - side].device].user;
        let end = &mut cable.ends[side];
        (end.up, end.peer) = (true, Some(peer));
        self.routes_dirty = true;
        let device = end.device;
        // Devices linked only over Tor still receive each other's beacons.
        if let DialTarget::Address(_) = to {
            *self.devices[device].linked.entry(peer.instance_id).or_default() += 1;
        }
        self.record_trace(format_args!("n{device} c{id} up, with n{other}"));
        let link = LinkId(id);
        self.devices[device].peers.insert(link, other);
        self.enqueue_input(device, Input::LinkUp { link, role, peer, handshake_hash, way });
        if let Some(dialled) = to.dialled(true).filter(|_| side == 0) {
            self.enqueue_input(device, dialled);
        }
        let mailboxes: Vec<MailboxKey> = self.owners.keys().copied().collect();
        if let Some(liar) =
            self.devices[device].liar.as_mut().filter(|_| !matches!(to, DialTarget::Pool(_)))
        {
            let junk = liar.junk_for_new_link(link, &mailboxes);
            // Byzantine devices are exempt from the checks.
            let _anything = self.apply_link_actions(device, junk);
        }
    }

    fn handle_frame(&mut self, id: u64, side: usize, mut frame: Frame) {
        if let Frame::Pool(tortalk_wire::PoolFrame::Give { wrappers, .. }) = &mut frame
            && self
                .cables
                .get(&id)
                .is_some_and(|cable| self.devices[cable.ends[1 - side].device].withholds_wrappers)
        {
            wrappers.clear();
        }
        let Some(end) = self.cables.get(&id).map(|cable| &cable.ends[side]) else { return };
        let swallowed = self.devices[end.device].drops_envelopes && matches!(frame, Frame::Msg(_));
        match frame {
            _ if !end.up || end.gone || swallowed => {}
            Frame::Call(data) => self.deliver_call_data(id, side, data.as_slice()),
            frame => self.enqueue_input(end.device, Input::Frame { link: LinkId(id), frame }),
        }
    }

    /// Closes one endpoint, and notifies its state machine if that knew of the link.
    fn close_endpoint(&mut self, id: u64, side: usize) {
        let Some(cable) = self.cables.get_mut(&id) else { return };
        let to = cable.to;
        let failed_dial = match to {
            DialTarget::Address(address) if cable.is_unrecognised => {
                Some(Input::Unrecognised { address })
            }
            _ => to.dialled(false),
        };
        let end = &mut cable.ends[side];
        if core::mem::replace(&mut end.gone, true) {
            return;
        }
        let (device, was_up, peer) = (end.device, end.up, end.peer.map(|it| it.instance_id));
        self.routes_dirty = true;
        if was_up {
            self.record_trace(format_args!("n{device} c{id} down"));
            if let DialTarget::Address(_) = to {
                self.unlink(device, peer);
            }
            self.devices[device].peers.remove(&LinkId(id));
            self.enqueue_input(device, Input::LinkDown { link: LinkId(id) });
        } else if let Some(failed_dial) = failed_dial.filter(|_| side == 0) {
            self.enqueue_input(device, failed_dial);
        }
        self.remove_if_closed(id);
    }

    fn unlink(&mut self, device: usize, peer: Option<InstanceId>) {
        let linked = &mut self.devices[device].linked;
        if let Some(peer) = peer
            && let Some(count) = linked.get_mut(&peer)
        {
            *count -= 1;
            if *count == 0 {
                linked.remove(&peer);
            }
        }
    }

    /// Sends a FIN to the other endpoint.
    fn send_fin(&mut self, id: u64, side: usize) {
        let delay = self.latency();
        self.enqueue_packet(id, side, Packet::Fin, delay);
    }

    fn remove_if_closed(&mut self, id: u64) {
        if self.cables.get(&id).is_some_and(|cable| cable.ends.iter().all(|end| end.gone)) {
            self.cables.remove(&id);
        }
    }

    fn break_connection(&mut self, id: u64) {
        self.close_endpoint(id, 0);
        self.close_endpoint(id, 1);
    }

    /// Checks a connection's timeouts: authentication, idle time and age.
    pub(super) fn check_timeouts(&mut self, id: u64) {
        let Some(cable) = self.cables.get(&id) else { return };
        let age = self.now.since(cable.made);
        let late = u128::from(age) >= cable.to.auth_within().as_millis();
        let old = u128::from(age) >= LINK_LIFE_MAX.as_millis();
        for side in [0, 1] {
            let Some(cable) = self.cables.get_mut(&id) else { return };
            let blocked = cable.ways[1 - side].blocked;
            let end = &mut cable.ends[side];
            let device = &self.devices[end.device];
            if end.gone || device.asleep {
                continue;
            }
            let over = match &mut end.wire {
                Wire::Frames => {
                    let silent = blocked.is_some_and(|since| {
                        u128::from(self.now.since(since)) >= LINK_DEAD_AFTER.as_millis()
                    });
                    silent || old || (late && !end.up)
                }
                Wire::Bytes(connection) => {
                    // Skip an endpoint that is not due, or the scheduled checks would multiply.
                    if end.tick > self.now {
                        continue;
                    }
                    end.tick = Moment(u64::MAX);
                    connection.tick(device.now(self.now).mono).is_err()
                }
            };
            self.flush(id, side);
            if over {
                self.close_endpoint(id, side);
                self.send_fin(id, side);
            }
        }
    }

    /// Re-evaluates connections after partitions or networks have changed: unblocked ones resume,
    /// and blocked ones time out later.
    pub(super) fn on_topology_change(&mut self) {
        self.routes_dirty = true;
        let ids: Vec<u64> = self.cables.keys().copied().collect();
        for id in ids {
            for from in [0, 1] {
                let Some(cable) = self.cables.get(&id) else { break };
                let (a, b) = (cable.ends[from].device, cable.ends[1 - from].device);
                let blocked = self.is_cut_off(cable.to, a, b);
                let delay = self.latency();
                let Some(cable) = self.cables.get_mut(&id) else { break };
                let way = &mut cable.ways[from];
                match (way.blocked, blocked) {
                    (None, true) => {
                        way.blocked = Some(self.now);
                        self.queue.add(self.now + LINK_DEAD_AFTER, SimEvent::CheckTimeouts(id));
                    }
                    (Some(_), false) => {
                        way.blocked = None;
                        let at = (self.now + delay).max(way.last);
                        way.last = at;
                        for _ in 0..core::mem::take(&mut way.held_back) {
                            self.queue.add(at, SimEvent::Arrive { cable: id, from });
                        }
                    }
                    _ => {}
                }
            }
        }
    }

    /// Drops a device's connections after its process stopped or its network went away. `how`
    /// determines whether peers notice immediately.
    pub(super) fn lose_links(&mut self, device: usize, how: Loss) {
        let ids: Vec<u64> = self.cables.keys().copied().collect();
        for id in ids {
            let Some(side) = self.side_of(device, id) else { continue };
            match how {
                Loss::Notified => {
                    self.close_endpoint(id, side);
                    self.send_fin(id, side);
                }
                Loss::Silent => {
                    self.close_endpoint(id, side);
                    // Like a partition: no more packets arrive from this side.
                    if let Some(cable) = self.cables.get_mut(&id) {
                        cable.ways[side].packets.clear();
                        cable.ways[side].blocked.get_or_insert(self.now);
                        self.queue.add(self.now + LINK_DEAD_AFTER, SimEvent::CheckTimeouts(id));
                    }
                }
            }
        }
    }

    /// Checks all connections of a device that has resumed from a suspend.
    pub(super) fn check_all_timeouts(&mut self, device: usize) {
        for id in self.cables.keys().copied().collect::<Vec<_>>() {
            if let Some(side) = self.side_of(device, id) {
                // The link state machine's deadline may have passed.
                if let Some(cable) = self.cables.get_mut(&id) {
                    cable.ends[side].tick = self.now;
                }
                self.check_timeouts(id);
            }
        }
    }

    /// Returns true if two devices have an established connection that passes packets.
    pub(super) fn is_linked(&self, a: usize, b: usize) -> bool {
        self.cables.values().any(|cable| {
            let [first, second] = &cable.ends;
            let theirs = [(a, b), (b, a)].contains(&(first.device, second.device));
            theirs
                && !matches!(cable.to, DialTarget::Pool(_))
                && cable.ends.iter().all(|end| end.up && !end.gone)
                && cable.ways.iter().all(|way| way.blocked.is_none())
        })
    }

    /// Returns the device at the other end of a link, if packets pass in both directions.
    pub(super) fn responsive_peer(&self, device: usize, link: LinkId) -> Option<usize> {
        let cable = self.cables.get(&link.0)?;
        let other = &cable.ends[1 - self.side_of(device, link.0)?];
        let is_open = cable.ways.iter().all(|way| way.blocked.is_none());
        (is_open && other.up && !other.gone).then_some(other.device)
    }

    fn side_of(&self, device: usize, id: u64) -> Option<usize> {
        let ends = &self.cables.get(&id)?.ends;
        ends.iter().position(|end| end.device == device && !end.gone)
    }
}

/// The way a device's links end.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Loss {
    /// Peers are notified.
    Notified,
    /// Peers are not notified.
    Silent,
}
