//! Devices whose switchboards are joined by links and bridges, in virtual time.

use std::collections::BTreeMap;

use data_encoding::BASE64;
use tortalk_api::protocol::{CallOutcome, CallRoute, CallState, Request, RequestError, Response};
use tortalk_call::keys::{Join, OfferSecret};
use tortalk_call::{
    Action, BridgeFailure, BridgeId, BridgeTarget, Order, Peer, Reach, Report, Route, Setup,
    Status, Switchboard,
};
use tortalk_keys::IdentitySecret;
use tortalk_keys::relay::{RelayAddress, RelayHost};
use tortalk_model::{IdentityKey, MailboxKey, MessageId, MonoMillis, RelayKey};
use tortalk_seal::CallOffer;
use tortalk_testkit::Seeded;

pub(crate) const ADA: usize = 0;
pub(crate) const BEN: usize = 1;
/// A linked device of Ben.
pub(crate) const PHONE: usize = 2;
pub(crate) const CLEO: usize = 3;
pub(crate) const CLIENT: u64 = 1;

pub(crate) struct Device {
    pub(crate) board: Switchboard<()>,
    /// Its reports, oldest first.
    pub(crate) statuses: Vec<Status>,
    /// The first byte of each frame that its client has got.
    pub(crate) heard: Vec<u8>,
    /// The time, route and length of what it has sent.
    pub(crate) sent: Vec<(u64, Route, usize)>,
    /// The ports of the relays at which it has asked for a bridge.
    pub(crate) asked: Vec<u16>,
    pub(crate) bridges: BTreeMap<BridgeId, BridgeTarget>,
    /// The byte with which its microphone fills the frames.
    pub(crate) voice: Option<u8>,
    pub(crate) relays: Vec<u16>,
    pub(crate) errors: Vec<RequestError>,
}

pub(crate) struct World {
    pub(crate) now: u64,
    pub(crate) devices: Vec<Device>,
    /// The delay of the links and of the bridges. `None` loses everything.
    pub(crate) link_delay: Option<u64>,
    pub(crate) bridge_delay: Option<u64>,
    /// The ports of the relays that refuse bridges.
    pub(crate) failing: BTreeMap<u16, BridgeFailure>,
    in_flight: Vec<(u64, usize, Route, Vec<u8>)>,
    entropy: Seeded,
    last_number: u64,
}

/// An offer on its way.
pub(crate) struct Offer(pub(crate) MessageId, CallOffer, usize);

fn secret(device: usize) -> IdentitySecret {
    IdentitySecret::from_seed([device as u8 + 1; 32])
}

pub(crate) fn person(device: usize) -> IdentityKey {
    secret(if device == PHONE { BEN } else { device }).public()
}

impl World {
    /// Returns devices that take calls, and have no routes.
    pub(crate) fn new() -> Self {
        let device = |_| {
            let mut board = Switchboard::new(MonoMillis(0));
            board.request(CLIENT, &Request::TakeCalls, (), MonoMillis(0));
            let (statuses, heard, sent, asked, bridges, voice, relays, errors) = Default::default();
            Device { board, statuses, heard, sent, asked, bridges, voice, relays, errors }
        };
        Self {
            now: 10_000,
            devices: (0..4).map(device).collect(),
            link_delay: Some(10),
            bridge_delay: Some(40),
            failing: BTreeMap::new(),
            in_flight: Vec::new(),
            entropy: Seeded::new(1),
            last_number: 0,
        }
    }

    /// Returns devices that are all on one network.
    pub(crate) fn linked() -> Self {
        let mut world = Self::new();
        (0..4).for_each(|one| (0..one).for_each(|other| world.link(one, other, CallRoute::Local)));
        world
    }

    /// A link has the number of the device at its other end.
    pub(crate) fn link(&mut self, one: usize, other: usize, kind: CallRoute) {
        for (from, to) in [(one, other), (other, one)] {
            self.devices[from].board.add_link(to as u64, secret(to).public(), kind);
        }
    }

    /// Returns these devices, each at the relays of the callee.
    pub(crate) fn reach(&self, devices: &[usize], callee: Option<usize>) -> Reach {
        let mut reach = Reach::default();
        for &device in devices {
            let callee = callee.unwrap_or(device);
            let mailbox = (MailboxKey::from_bytes([callee as u8; 32]), [9; 32]);
            let mut peer = Peer::new(secret(device).public(), mailbox);
            peer.relays.extend(self.devices[callee].relays.iter().map(|&port| {
                let key = RelayKey::from_bytes(*secret(port.into()).public().as_bytes());
                RelayAddress::new(RelayHost::Name("relay.example".into()), port, key)
                    .expect("valid")
            }));
            reach.peers.push(peer);
        }
        reach
    }

    pub(crate) fn place(&mut self, from: usize, to: &[usize]) -> Offer {
        self.last_number += 1;
        let (id, callee) = (MessageId::from_bytes([self.last_number as u8; 32]), person(to[0]));
        let secret =
            OfferSecret::new(&secret(from).public(), (&person(from), &callee), &mut self.entropy);
        let (offer, setup) = (
            secret.offer().clone(),
            Setup::new(self.last_number, id, callee, self.reach(to, None)),
        );
        self.order(from, Order::Place(setup, Box::new(secret), CLIENT, person(from)));
        Offer(id, offer, from)
    }

    pub(crate) fn deliver(&mut self, Offer(id, offer, from): &Offer, to: usize) {
        self.last_number += 1;
        let people = (&person(*from), &person(to));
        let join = Join::new(offer, people, &secret(to), &mut self.entropy).expect("it is valid");
        let setup =
            Setup::new(self.last_number, *id, person(*from), self.reach(&[*from], Some(to)));
        self.order(to, Order::Join(setup, Box::new(join)));
    }

    /// Calls, and waits until these devices could ring.
    pub(crate) fn ring(&mut self, from: usize, to: &[usize]) -> Offer {
        let offer = self.place(from, to);
        to.iter().for_each(|device| self.deliver(&offer, *device));
        self.run(500);
        offer
    }

    /// Lets Ada and Ben talk, with the voices 0xaa and 0xbb.
    pub(crate) fn talk(&mut self) -> Offer {
        (self.devices[ADA].voice, self.devices[BEN].voice) = (Some(0xaa), Some(0xbb));
        let offer = self.ring(ADA, &[BEN]);
        self.act(BEN, |call| Request::Answer { call });
        self.run(500);
        assert_eq!([self.state(ADA), self.state(BEN)], [Some(CallState::Talking); 2]);
        offer
    }

    pub(crate) fn order(&mut self, device: usize, order: Order) {
        self.devices[device].board.order(order, MonoMillis(self.now));
        self.poll(device);
    }

    /// Makes a request about the call that a device shows.
    pub(crate) fn act(&mut self, device: usize, request: impl FnOnce(u64) -> Request) {
        let request = request(self.shown(device).expect("it has a call").number);
        self.devices[device].board.request(CLIENT, &request, (), MonoMillis(self.now));
        self.poll(device);
    }

    pub(crate) fn shown(&self, device: usize) -> Option<&Status> {
        self.devices[device].statuses.iter().rfind(|status| status.is_shown)
    }

    pub(crate) fn state(&self, device: usize) -> Option<CallState> {
        self.shown(device).map(|status| status.state)
    }

    pub(crate) fn route(&self, device: usize) -> Option<CallRoute> {
        self.shown(device)?.route
    }

    pub(crate) fn outcomes(&self, device: usize) -> Vec<CallOutcome> {
        let results = self.devices[device].statuses.iter().filter_map(|status| status.result);
        results.map(|result| result.outcome).collect()
    }

    pub(crate) fn run(&mut self, millis: u64) {
        for _ in 0..millis / 10 {
            self.now += 10;
            let now = MonoMillis(self.now);
            let due = Vec::from_iter(self.in_flight.extract_if(.., |(at, ..)| *at <= now.0));
            for (_, to, route, bytes) in due {
                self.devices[to].board.receive(route, &bytes, now);
                self.poll(to);
            }
            for device in 0..self.devices.len() {
                let is_live = self.state(device).is_some_and(|state| state != CallState::Ended);
                if let Some(voice) =
                    self.devices[device].voice.filter(|_| is_live && now.0.is_multiple_of(20))
                {
                    self.act(device, |call| Request::SendAudio {
                        call,
                        data: BASE64.encode(&[voice; 60]),
                    });
                    self.act(device, |call| Request::ReceiveAudio { call });
                } else if self.devices[device].board.deadline().is_some_and(|at| at <= now) {
                    self.poll(device);
                }
            }
        }
    }

    fn poll(&mut self, from: usize) {
        let now = MonoMillis(self.now);
        let output = self.devices[from].board.poll(now);
        for (_, response) in output.responses {
            match response {
                Ok(Response::Audio(audio)) => {
                    let frames =
                        audio.frames.iter().map(|frame| BASE64.decode(frame.data.as_bytes()));
                    self.devices[from].heard.extend(frames.map(|frame| frame.expect("base64")[0]));
                }
                response => self.devices[from].errors.extend(response.err()),
            }
        }
        for action in output.actions {
            let device = &mut self.devices[from];
            match action {
                Action::Send(route, bytes) => {
                    device.sent.push((now.0, route, bytes.len()));
                    if let Some((delay, to, route)) = self.other_end(from, route) {
                        self.in_flight.push((now.0 + delay, to, route, bytes));
                    }
                }
                Action::OpenBridge(id, target) => {
                    device.asked.push(target.relay.port());
                    match self.failing.get(&target.relay.port()) {
                        Some(failure) => device.board.on_bridge_closed(id, *failure, now),
                        None => {
                            device.board.on_bridge_opened(id, CallRoute::Relay, now);
                            device.bridges.insert(id, *target);
                        }
                    }
                }
                Action::CloseBridge(id) => drop(device.bridges.remove(&id)),
                Action::Report(Report::Status(status)) => device.statuses.push(status),
                _ => {}
            }
        }
    }

    fn other_end(&self, from: usize, route: Route) -> Option<(u64, usize, Route)> {
        let Route::Bridge(id) = route else {
            let Route::Link(to) = route else { return None };
            return Some((self.link_delay?, to as usize, Route::Link(from as u64)));
        };
        let ours = &self.devices[from].bridges[&id];
        self.devices.iter().enumerate().find_map(|(to, device)| {
            let pairs = |it: &BridgeTarget| {
                (it.token, it.stamp) == (ours.token, ours.stamp) && it.side != ours.side
            };
            let (id, _) = device.bridges.iter().find(|(_, target)| pairs(target))?;
            Some((self.bridge_delay?, to, Route::Bridge(*id)))
        })
    }
}
