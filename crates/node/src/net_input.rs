//! Converts the events of the network drivers into inputs of the engine.

use tortalk_net::event::NetEvent;

use crate::engine::EngineInput;

impl From<NetEvent> for EngineInput {
    fn from(event: NetEvent) -> Self {
        match event {
            NetEvent::Mesh(input) => Self::Mesh(input),
            NetEvent::LinkUp { link, orders, own, role, peer, handshake_hash, way } => {
                Self::LinkUp { link, orders, own, role, peer, handshake_hash, way }
            }
            NetEvent::Frames { link, frames, weight, _room } => {
                Self::Frames { link, frames, weight, _room }
            }
            NetEvent::LinkDown { link } => Self::LinkDown { link },
            NetEvent::Relay(report) => Self::Relay(report),
            NetEvent::OwnRelay { authority, learned } => Self::OwnRelay { authority, learned },
            NetEvent::WantOnionKeys => Self::WantOnionKeys,
        }
    }
}
