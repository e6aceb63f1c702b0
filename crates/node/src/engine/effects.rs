//! The node's implementation of [`Driver`]: inputs from channels, effects on tokio tasks.

use std::sync::Arc;

use tortalk_engine::{Core, Driver, Responder};
use tortalk_keys::acquaintance::Acquaintances;
use tortalk_mesh::{Access, Dial, Input, LinkAction, OnionDial, RelayAction};
use tortalk_model::Now;
use tortalk_model::entropy::Entropy;
use tortalk_net::event::NetEvent;
use tortalk_net::links::DialError;
use tortalk_net::links::onion::Onion;
use tortalk_net::relays::Relays;

use super::{Answering, EngineInput, NodeDriver};
use crate::control::event::{EventLine, NodeEvent};
use crate::control::protocol::{RequestError, Response};
use crate::entropy::OsEntropy;
use crate::profile::KeySet;

/// Sends a request's result to the task that waits for it.
pub(crate) struct ChannelResponder(Answering);

impl Responder for ChannelResponder {
    fn respond(self, result: Result<Response, RequestError>) {
        let _gave_up = self.0.send(result);
    }

    fn is_closed(&self) -> bool {
        self.0.is_closed()
    }
}

impl Driver for NodeDriver {
    type Responder = ChannelResponder;

    fn now(&self) -> Now {
        self.around.clock.now()
    }

    fn entropy(&mut self) -> Box<dyn Entropy + Send> {
        Box::new(OsEntropy)
    }

    fn keys(&mut self) -> &mut KeySet {
        self.profile.keys_mut()
    }

    fn location(&self) -> Option<Vec<u8>> {
        self.profile.place()
    }

    fn next_input(&mut self, core: &Core) -> Option<tortalk_engine::EngineInput<ChannelResponder>> {
        self.room = None;
        let event = self.received.take().or_else(|| self.around.inputs.try_recv().ok())?;
        Some(self.translate(core, event))
    }

    fn apply_links(&mut self, actions: Vec<LinkAction>) {
        self.table.apply(actions);
    }

    fn apply_relays(&mut self, actions: Vec<RelayAction>) {
        let Some(relays) = &mut self.around.relays else { return };
        for action in actions {
            relays.apply(action);
        }
    }

    fn disconnect_relays(&mut self) {
        self.lose_relays();
    }

    fn dial(&mut self, Dial { address, audience }: Dial) {
        let Some(links) = self.around.links.clone() else { return };
        let to_self = self.around.to_self.clone();
        self.around.runtime.spawn(async move {
            let ended = match links.dial_for(address, audience).await {
                Err(DialError::Unrecognised) => Input::Unrecognised { address },
                dialled => Input::Dialled { address, reached: dialled.is_ok() },
            };
            // A node that has ended need not know.
            let _ended = to_self.send(EngineInput::Mesh(ended)).await;
        });
    }

    fn dial_onion(&mut self, dial: OnionDial) {
        let (Some(links), keys) = (self.around.links.clone(), self.around.onions.keys()) else {
            return;
        };
        let service = Onion { public: dial.public, port: dial.port };
        let to_self = self.around.to_self.clone();
        self.around.runtime.spawn(async move {
            if let Some(keys) = keys {
                // What came of it the machine knows by the link.
                let _linked = links.dial_onion(service, &keys.client).await;
            }
            let ended = EngineInput::Mesh(Input::OnionDialled(dial));
            // A node that has ended need not know.
            let _ended = to_self.send(ended).await;
        });
    }

    fn set_acquaintances(&mut self, acquaintances: Arc<Acquaintances>) {
        let Some(links) = self.around.links.clone() else { return };
        links.get_acquainted(Arc::clone(&acquaintances));
        self.around.runtime.spawn_blocking(move || {
            acquaintances.prepare();
            links.begin_to_answer();
        });
    }

    fn set_onion_access(&mut self, access: Access) {
        self.around.onions.let_in(access);
    }

    fn send_beacon(&mut self) {
        self.around.beacon.notify_one();
    }

    fn emit(&mut self, event: EventLine) {
        // Nobody listening is no fault.
        let _heard_by = self.around.events.send(event);
    }
}

impl NodeDriver {
    pub(super) fn tell(&mut self, event: NodeEvent) {
        self.emit(EventLine { at: self.around.clock.wall().0, event });
    }

    /// Handles the host's part of an event and returns the engine's part.
    fn translate(
        &mut self,
        core: &Core,
        event: EngineInput,
    ) -> tortalk_engine::EngineInput<ChannelResponder> {
        use tortalk_engine::EngineInput as In;
        match event {
            EngineInput::Request(asker, request, answer) => {
                In::Request(asker, request, ChannelResponder(answer))
            }
            EngineInput::Mesh(input) | EngineInput::Net(NetEvent::Mesh(input)) => {
                if matches!(input, Input::AddressUp) {
                    self.around.relays.iter().for_each(Relays::try_now);
                }
                In::Mesh(input)
            }
            EngineInput::Net(NetEvent::LinkUp {
                link,
                orders,
                own,
                role,
                peer,
                handshake_hash,
                way,
            }) => {
                self.table.insert(link, orders);
                In::LinkUp { link, own, role, peer, handshake_hash, way }
            }
            EngineInput::Net(NetEvent::Frames { link, frames, weight, _room: room }) => {
                self.room = Some(room);
                In::Frames { link, frames, weight }
            }
            EngineInput::Net(NetEvent::LinkDown { link }) => {
                self.table.remove(link);
                In::LinkDown { link }
            }
            EngineInput::Moved(instance_id) => {
                if let Some(links) = &self.around.links {
                    links.rename(instance_id);
                }
                In::Moved(instance_id)
            }
            EngineInput::Net(NetEvent::Relay(report)) => {
                let weight = report.weight();
                // Reports from a connection that was closed meanwhile are dropped.
                let input = self.around.relays.as_mut().and_then(|relays| relays.take(report));
                input.map_or(In::Handled { weight }, |input| In::Relay { input, weight })
            }
            EngineInput::Net(NetEvent::OwnRelay { authority, learned }) => {
                self.learned(core, &authority, learned);
                In::Handled { weight: 0 }
            }
            EngineInput::Net(NetEvent::WantOnionKeys) => {
                self.give_onion_keys();
                In::Handled { weight: 0 }
            }
        }
    }

    /// There is a Tor that links can use: its keys are needed.
    fn give_onion_keys(&mut self) {
        match self.profile.onion_keys(&mut OsEntropy) {
            Ok(keys) => self.around.onions.have_keys(keys.clone()),
            Err(error) => tracing::error!("links over Tor are unavailable: {error}"),
        }
    }
}
