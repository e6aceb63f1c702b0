//! Runs the switchboard beside the engine (spec/calls.md).
//!
//! It has a queue of effects and WebSockets of its own, so the worker can drive it while a step's
//! writes are being committed. The engine's orders reach it only after that commit.

mod bridge;

use core::time::Duration;
use std::collections::BTreeMap;

use tortalk_api::protocol::{CallRoute, Request};
use tortalk_call::{Action, BridgeFailure, BridgeId, Order, Report, Route, Switchboard};
use tortalk_engine::{EngineInput, Responder as _};
use tortalk_mesh::LinkId;
use tortalk_relay_client::call_bridge::BridgeEvent;

use crate::SocketId;
use crate::driver::{CLIENT, Inputs};
use crate::io::{Io, Reply};
use crate::links::{CallEvent, Links};
use crate::settings::SettingsFile;
use bridge::Bridge;

pub(crate) struct Calls {
    pub(crate) io: Io,
    switchboard: Switchboard<Reply>,
    bridges: BTreeMap<BridgeId, Bridge>,
    /// The orders that wait for the commit of their step.
    pub(crate) orders: Vec<Order>,
    /// The switchboard limits the rate of these two, which wait for the next step.
    reports: Vec<Report>,
    for_links: Vec<(LinkId, Vec<u8>)>,
}

impl Calls {
    pub(crate) fn new(io: Io) -> Self {
        let now = io.now().mono;
        let mut switchboard = Switchboard::new(now);
        // The engine runs only while its page is open, and the page can always ring.
        switchboard.request(CLIENT.number(), &Request::TakeCalls, Reply(io.clone(), None), now);
        let (bridges, orders, reports, for_links) = Default::default();
        Self { io, switchboard, bridges, orders, reports, for_links }
    }

    pub(crate) fn request(&mut self, request: &Request, id: u64) {
        let reply = Reply(self.io.clone(), Some(id));
        self.switchboard.request(CLIENT.number(), request, reply, self.io.now().mono);
    }

    /// Handles a message of a bridge's WebSocket, or with `None` its end.
    pub(crate) fn on_message(
        &mut self,
        socket: SocketId,
        bytes: Option<&[u8]>,
        settings: &SettingsFile,
    ) {
        let Some((&id, bridge)) = self.bridges.iter_mut().find(|(_, it)| it.owns(socket)) else {
            return;
        };
        let now = self.io.now().mono;
        match bridge.on_message(socket, bytes, &self.io, settings) {
            Some(BridgeEvent::Closed(failure)) => self.end_bridge(id, failure),
            Some(_) if bridge.is_closing() => {}
            Some(BridgeEvent::Opened) => {
                self.switchboard.on_bridge_opened(id, CallRoute::Relay, now);
            }
            Some(BridgeEvent::Data(data)) => {
                self.switchboard.receive(Route::Bridge(id), &data, now);
            }
            _ => {}
        }
    }

    /// Exchanges what is pending with the links and the engine, as a part of a step.
    ///
    /// A link is one encrypted stream, so packets cannot overtake frames that await a commit.
    pub(crate) fn exchange(&mut self, links: &mut Links, inputs: &mut Inputs) {
        for (LinkId(link), event) in links.call_events.drain(..) {
            match event {
                CallEvent::Up(peer) => self.switchboard.add_link(link, peer, CallRoute::Local),
                CallEvent::Data(data) => {
                    self.switchboard.receive(Route::Link(link), &data, self.io.now().mono);
                }
                CallEvent::Down => self.switchboard.remove_link(link),
            }
        }
        self.for_links.drain(..).for_each(|(link, data)| links.send_call_data(link, data));
        inputs.extend(self.reports.drain(..).map(EngineInput::Call));
    }

    pub(crate) const fn needs_step(&self) -> bool {
        !self.reports.is_empty() || !self.for_links.is_empty()
    }

    /// Executes the engine's orders, once the state on which they depend is stored.
    pub(crate) fn release_orders(&mut self) {
        for order in self.orders.drain(..) {
            self.switchboard.order(order, self.io.now().mono);
        }
    }

    /// Performs what is due, and returns the time until more is, unless there is no call.
    pub(crate) fn poll(&mut self, settings: &SettingsFile) -> Option<Duration> {
        let now = self.io.now().mono;
        let expired = self.bridges.iter().filter(|(_, bridge)| bridge.has_expired(now));
        for id in Vec::from_iter(expired.map(|(id, _)| *id)) {
            self.end_bridge(id, BridgeFailure::Temporary);
        }
        let output = self.switchboard.poll(now);
        output.actions.into_iter().for_each(|action| self.perform(action, settings));
        output.responses.into_iter().for_each(|(reply, result)| reply.respond(result));
        self.switchboard.deadline().map(|deadline| deadline.since(now))
    }

    fn perform(&mut self, action: Action, settings: &SettingsFile) {
        let now = self.io.now().mono;
        match action {
            Action::Send(Route::Link(link), data) => self.for_links.push((LinkId(link), data)),
            Action::Send(Route::Bridge(id), data) => {
                if let Some(bridge) = self.bridges.get_mut(&id) {
                    bridge.send(data);
                }
            }
            Action::OpenBridge(id, target) => match Bridge::open(target, &self.io, settings) {
                Some(bridge) => drop(self.bridges.insert(id, bridge)),
                None => self.switchboard.on_bridge_closed(id, BridgeFailure::Temporary, now),
            },
            Action::CloseBridge(id) => {
                let closing = self.bridges.remove(&id).and_then(|bridge| bridge.close(now));
                self.bridges.extend(closing.map(|bridge| (id, bridge)));
            }
            Action::Report(report) => self.reports.push(report),
            _ => {}
        }
    }

    fn end_bridge(&mut self, id: BridgeId, failure: BridgeFailure) {
        if self.bridges.remove(&id).is_some_and(|bridge| !bridge.is_closing()) {
            self.switchboard.on_bridge_closed(id, failure, self.io.now().mono);
        }
    }
}
