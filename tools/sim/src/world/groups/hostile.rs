//! Members who know every past, and sign what they like on any of them.

use tortalk_groups::{Event, Item, Operation, Packet, Payload, Stamp};
use tortalk_mesh::{Input, LinkId};
use tortalk_model::entropy::array;
use tortalk_model::{ChainId, IdentityKey, Nonce, UnixMillis};
use tortalk_seal::Body;
use tortalk_wire::{Frame, Msg};

use crate::world::World;

impl World {
    /// Gives `victim` a packet of forged events, if the two are linked.
    pub(super) fn forge(&mut self, user: usize, victim: usize) -> Option<()> {
        let id = self.group.id?;
        self.link_from(user, victim)?;
        self.group.hostile.insert(user);
        let events = (0..4)
            .filter_map(|_| self.forged_event(id, user))
            .map(|event| Item::Event(event.as_bytes().to_vec()));
        let packet = Packet::new(id, events.collect());
        self.inject(user, victim, &packet)
    }

    /// Asks `victim` for the picture, if the two are linked and `victim` knows of one.
    pub(super) fn ask_for_picture(&mut self, user: usize, victim: usize) -> Option<()> {
        let wanted = Item::AvatarWanted(self.group_at(victim)?.state().avatar?);
        self.inject(user, victim, &Packet::new(self.group.id?, vec![wanted]))
    }

    fn link_from(&self, user: usize, victim: usize) -> Option<LinkId> {
        self.devices[victim].peers.iter().find(|(_, peer)| **peer == user).map(|(link, _)| *link)
    }

    fn inject(&mut self, user: usize, victim: usize, packet: &Packet) -> Option<()> {
        let (link, body) = (self.link_from(user, victim)?, Body::Group(packet.to_bytes()));
        let (own, theirs, sent_at) =
            (self.devices[user].keyring(), self.devices[victim].keyring(), self.now.wall());
        let draft = tortalk_seal::Draft {
            audience: theirs.identity.public(),
            device_id: own.device_id,
            nonce: Nonce::from_bytes(array(&mut self.net)),
            sent_at,
            chain_id: ChainId::from_bytes([0; 8]),
            counter: 0,
            body,
        };
        let signed = tortalk_seal::SignedMessage::sign(&own.identity, draft).ok()?;
        let to = tortalk_seal::Recipient {
            mailbox: theirs.intro_mailbox.public(),
            key: theirs.sealing.last()?.secret.public(),
        };
        let sealed = tortalk_seal::seal(&signed, &to, sent_at, &mut self.net).ok()?;
        let frame = Frame::Msg(Msg {
            ttl: 0,
            stamp: Default::default(),
            envelope: (&sealed.envelope).into(),
        });
        self.enqueue_input(victim, Input::Frame { link, frame });
        Some(())
    }

    fn forged_event(&mut self, id: IdentityKey, user: usize) -> Option<Event> {
        use Operation::{Admit, Demote, Handover, Join, Leave, Promote, Remove, Rename};
        let dice = &mut self.net;
        let (one, heads) =
            (dice.pick(&self.devices).identity(), dice.pick(&self.group.pasts).clone());
        let mut stamp =
            Stamp::new(id, heads, Nonce::from_bytes(array(dice)), UnixMillis(dice.next()));
        let mut payload = Payload::Control(
            dice.pick(&[
                Admit(one),
                Admit(one),
                Remove(one),
                Promote(one),
                Demote(one),
                Handover(one),
                Rename("forged".to_owned()),
                Join,
                Leave,
            ])
            .clone(),
        );
        if dice.chance(400) {
            (stamp.counter, payload) =
                (*dice.pick(&[1, 2, u32::MAX]), Payload::Content(Body::Text("forged".to_owned())));
        }
        if payload == Payload::Control(Admit(one)) {
            self.group.backdated.insert(one);
        }
        self.record_trace(format_args!("step: n{user} forges {payload:?}"));
        Event::sign(&self.devices[user].keyring().identity, &stamp, &payload).ok()
    }
}
