//! The node's implementation of [`Driver`]: inputs from channels, effects on tokio tasks.

use std::sync::Arc;

use tortalk_engine::files::TransferUpdate;
use tortalk_engine::{Core, Driver, EngineInput, Responder};
use tortalk_keys::acquaintance::Acquaintances;
use tortalk_mesh::errand_io::UplinkAction;
use tortalk_mesh::{
    Access, Dial, Input, LinkAction, OnionDial, OpenInvite, RelayAction, Transport,
};
use tortalk_model::entropy::Entropy;
use tortalk_model::{MailboxKey, Now};
use tortalk_net::event::NetEvent;
use tortalk_net::links::onion::Onion;
use tortalk_net::links::{DialError, LinkCommand};
use tortalk_net::onions;
use tortalk_net::relays::Relays;
use tortalk_transfer::{LinkScope, ResponseSender};

use super::{DriverEvent, NodeDriver};

use crate::control::event::{EventLine, NodeEvent};
use crate::control::protocol::{CallRoute, RequestError, Response};
use crate::entropy::OsEntropy;
use crate::profile::{FileError, KeySet};

/// Sends a request's result to the task that waits for it.
pub(crate) struct ChannelResponder(ResponseSender);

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
        self.context.clock.now()
    }

    fn entropy(&mut self) -> Box<dyn Entropy + Send> {
        Box::new(OsEntropy)
    }

    fn keys(&mut self) -> &mut KeySet {
        self.profile.keys_mut()
    }

    fn location(&self) -> Option<Vec<u8>> {
        self.profile.location()
    }

    fn next_input(&mut self, core: &Core) -> Option<EngineInput<ChannelResponder>> {
        self.room = None;
        let event = self.received.take().or_else(|| self.context.inputs.try_recv().ok())?;
        Some(self.translate(core, event))
    }

    fn apply_links(&mut self, actions: Vec<LinkAction>) {
        self.table.apply(actions);
    }

    fn apply_relays(&mut self, actions: Vec<RelayAction>) {
        let Some(relays) = &mut self.context.relays else { return };
        for action in actions {
            relays.apply(action);
        }
    }

    fn set_intro_mailbox(&mut self, mailbox: MailboxKey) {
        self.context.relays.iter_mut().for_each(|relays| relays.set_intro_mailbox(mailbox));
    }

    fn disconnect_relays(&mut self) {
        self.drop_relay_connections();
    }

    fn dial(&mut self, Dial { address, audience }: Dial) {
        let Some(links) = self.context.links.clone() else { return };
        let to_self = self.context.to_self.clone();
        self.context.runtime.spawn(async move {
            let ended = match links.dial_for(address, audience).await {
                Err(DialError::Unrecognised) => Input::Unrecognised { address },
                dialled => Input::Dialled { address, reached: dialled.is_ok() },
            };
            // Sending fails only if the node has stopped.
            let _ended = to_self.send(DriverEvent::Mesh(ended)).await;
        });
    }

    fn dial_onion(&mut self, dial: OnionDial) {
        let Some(links) = self.context.links.clone() else { return };
        let keys = self.profile.keys().onion_client_keys();
        let service = Onion { public: dial.public, port: dial.port };
        let to_self = self.context.to_self.clone();
        self.context.runtime.spawn(async move {
            // The state machine learns the result from the link itself.
            let _linked = links.dial_onion(service, &keys).await;
            let ended = DriverEvent::Mesh(Input::OnionDialled(dial));
            // The node may have stopped.
            let _ended = to_self.send(ended).await;
        });
    }

    fn serve_invites(&mut self, invites: Vec<OpenInvite>) {
        self.context.onions.set_invites(invites);
    }

    fn dial_invite(&mut self, dial: OnionDial) {
        let Some(links) = self.context.links.clone() else { return };
        let to_self = self.context.to_self.clone();
        self.context.runtime.spawn(async move {
            let _linked = links.dial_invite(Onion { public: dial.public, port: dial.port }).await;
            let _ended = to_self.send(DriverEvent::Mesh(Input::OnionDialled(dial))).await;
        });
    }

    fn set_acquaintances(&mut self, acquaintances: Arc<Acquaintances>) {
        let Some(links) = self.context.links.clone() else { return };
        links.set_acquaintances(Arc::clone(&acquaintances));
        self.context.runtime.spawn_blocking(move || {
            acquaintances.prepare();
            links.start_accepting();
        });
    }

    fn set_onion_access(&mut self, access: Access) {
        self.context.onions.set_access(access);
    }

    fn serve_pool(&mut self, is_served: bool) {
        self.context.links.iter().for_each(|links| links.serve_pool(is_served));
    }

    fn dial_pool(&mut self, address: std::net::SocketAddr) {
        if let Some(links) = self.context.links.clone() {
            self.context.runtime.spawn(links.dial_pool(address));
        }
    }

    fn run_errands(&mut self, action: UplinkAction) {
        let Some(links) = &self.context.links else { return };
        if action == UplinkAction::Stop {
            self.errands = None;
            return;
        }
        let (egress, runtime) =
            (std::sync::Arc::clone(links.egress()), self.context.runtime.clone());
        let new = || tortalk_net::relays::Errands::new(egress, links.event_sender(), runtime);
        self.errands.get_or_insert_with(new).apply(action);
    }

    fn send_beacon(&mut self) {
        self.context.beacon.notify_one();
    }

    fn update_transfers(&mut self, updates: Vec<TransferUpdate>) {
        self.context.transfers.update(updates);
    }

    fn order_call(&mut self, order: tortalk_call::Order) {
        self.context.calls.order(order);
    }

    fn punch(&mut self, action: tortalk_mesh::PunchAction) {
        self.apply_punch(action);
    }

    fn emit(&mut self, event: EventLine) {
        if let (NodeEvent::DirectLink { link }, Some(links)) = (&event.event, &self.context.links) {
            self.attempts.observe(links, link);
        }
        // Having no subscribers is not an error.
        let _subscribers = self.context.events.send(event);
    }
}

impl NodeDriver {
    pub(super) fn emit_event(&mut self, event: NodeEvent) {
        self.has_network_changed = true;
        self.emit(EventLine { at: self.context.clock.wall().0, event });
    }

    /// Handles the host's part of an event and returns the engine's part.
    fn translate(&mut self, core: &Core, event: DriverEvent) -> EngineInput<ChannelResponder> {
        match event {
            DriverEvent::Request(asker, request, answer) => {
                EngineInput::Request(asker, request, ChannelResponder(answer))
            }
            DriverEvent::File(input) => EngineInput::File(input.map_responder(ChannelResponder)),
            DriverEvent::Call(report) => EngineInput::Call(report),
            DriverEvent::Mesh(input) | DriverEvent::Net(NetEvent::Mesh(input)) => {
                if matches!(input, Input::AddressUp) {
                    self.context.relays.iter().for_each(Relays::try_now);
                }
                EngineInput::Mesh(input)
            }
            DriverEvent::Net(NetEvent::LinkUp {
                link,
                orders,
                own,
                role,
                peer,
                handshake_hash,
                way,
            }) => {
                if !matches!(way, Transport::Invite | Transport::Pool(_)) {
                    let port =
                        self.context.transfers.connect(link, peer.identity, self.scope_of(way));
                    // The link may have just closed. Its LinkDown follows.
                    let _ended = orders.send(LinkCommand::Files(port));
                    self.context.calls.connect(link, (peer.identity, self.route_of(way)), &orders);
                }
                self.table.insert(link, orders);
                EngineInput::LinkUp { link, own, role, peer, handshake_hash, way }
            }
            DriverEvent::Net(NetEvent::Frames { link, frames, weight, _room: room }) => {
                self.room = Some(room);
                EngineInput::Frames { link, frames, weight }
            }
            DriverEvent::Net(NetEvent::LinkDown { link }) => {
                self.table.remove(link);
                EngineInput::LinkDown { link }
            }
            DriverEvent::Moved(instance_id) => {
                if let Some(links) = &self.context.links {
                    links.set_instance_id(instance_id);
                }
                EngineInput::Moved(instance_id)
            }
            DriverEvent::Net(NetEvent::Relay(report)) => {
                let weight = report.weight();
                // Reports from a connection that was closed meanwhile are dropped.
                let input =
                    self.context.relays.as_mut().and_then(|relays| relays.accept_report(report));
                input.map_or(EngineInput::Handled { weight }, |input| EngineInput::Relay {
                    input,
                    weight,
                })
            }
            DriverEvent::Net(NetEvent::OwnRelay { authority, learned }) => {
                self.on_relay_key(core, &authority, learned);
                EngineInput::Handled { weight: 0 }
            }
            DriverEvent::Net(NetEvent::WantOnionKeys) => match self.install_onion_keys() {
                Ok(input) => EngineInput::Mesh(input),
                Err(error) => {
                    tracing::error!("links over Tor are unavailable: {error}");
                    EngineInput::Handled { weight: 0 }
                }
            },
        }
    }

    fn scope_of(&self, transport: Transport) -> LinkScope {
        match (transport, &self.context.links) {
            (Transport::Address(address), Some(links))
                if links.egress().is_local_address(&address) =>
            {
                LinkScope::Local
            }
            _ => LinkScope::Remote,
        }
    }

    fn route_of(&self, transport: Transport) -> CallRoute {
        let has_safety = self.context.links.as_ref().is_some_and(|it| it.egress().is_strict());
        match (transport, self.scope_of(transport)) {
            (_, LinkScope::Local) => CallRoute::Local,
            (Transport::Onion, _) => CallRoute::Tor,
            // With Safety on, any other address is reached through an exit.
            (Transport::Address(_), _) if has_safety => CallRoute::Tor,
            _ => CallRoute::Direct,
        }
    }

    /// Supplies the onion keys, generating them if necessary. Returns the input that puts the
    /// service's address into our cards.
    pub(super) fn install_onion_keys(&mut self) -> Result<Input, FileError> {
        let keys = self.profile.onion_keys(&mut OsEntropy)?;
        self.context.onions.set_keys(keys.clone());
        Ok(Input::OnionUp(onions::address_of(keys)))
    }
}
