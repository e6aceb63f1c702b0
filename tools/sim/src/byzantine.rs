//! Byzantine carriers. They run the real state machine, but its writes and frames are tampered with
//! on the way out.

use std::collections::VecDeque;

use tortalk_mesh::{LinkAction, LinkId, Purpose, Read as _, Write};
use tortalk_model::entropy::Entropy as _;
use tortalk_model::envelope::EnvelopeHeader;
use tortalk_model::limits::{SUITE_1, SUITE_1_ENC_BYTES, SUITE_1_TAG_BYTES};
use tortalk_model::{Envelope, KeyId, MailboxKey, PurgeHash, UnixMillis};
use tortalk_store::Store;
use tortalk_wire::{EnvelopeBytes, Frame, Msg, StampBytes};

use crate::plan::Misbehaviour;
use crate::rng::SimRng;
use crate::time::DAY;

/// Number of messages a replaying device keeps for replay.
const REPLAY_BUFFER_LEN: usize = 16;
/// Range for the number of junk envelopes sent on a new link.
const JUNK: (u64, u64) = (1, 40);
/// Size of an occasional flood, which exceeds one peer's share of a carry store.
const FLOOD: u64 = 700;
/// Limit on links that get junk, because a device that is disconnected for it redials.
const JUNK_LINKS_MAX: u32 = 60;
const TAMPERED_MAX: u32 = 600;

/// A device's Byzantine behaviour and its state.
pub(crate) struct ByzantineCarrier {
    pub(crate) lie: Misbehaviour,
    replay_buffer: VecDeque<Msg>,
    /// Remaining new links on which to send junk.
    greetings: u32,
    /// Remaining frames to tamper with.
    twists: u32,
    dice: SimRng,
}

impl ByzantineCarrier {
    pub(crate) const fn new(lie: Misbehaviour, dice: SimRng) -> Self {
        Self {
            lie,
            replay_buffer: VecDeque::new(),
            greetings: JUNK_LINKS_MAX,
            twists: TAMPERED_MAX,
            dice,
        }
    }

    /// Returns true if this write is dropped instead of stored.
    pub(crate) fn drops(&self, write: &Write) -> bool {
        self.lie == Misbehaviour::Forgets && is_carrying(write)
    }

    /// Returns the link actions to perform in place of the state machine's.
    pub(crate) fn tamper(&mut self, actions: Vec<LinkAction>, store: &Store) -> Vec<LinkAction> {
        let mut twisted = Vec::new();
        for action in actions {
            let LinkAction::Send(link, Frame::Msg(mut msg)) = action else {
                twisted.push(action);
                continue;
            };
            let id = Envelope::id_of(msg.envelope.as_slice());
            let held = store.envelope(&id).ok().flatten();
            let carried = held.is_some_and(|held| held.purpose == Purpose::Carried);
            if self.twists == 0 {
                twisted.push(LinkAction::Send(link, Frame::Msg(msg)));
                continue;
            }
            self.twists -= u32::from(carried || self.lie == Misbehaviour::Replays);
            match self.lie {
                Misbehaviour::Withholds if carried => continue,
                Misbehaviour::Corrupts if carried => msg = self.corrupted(&msg),
                Misbehaviour::Replays => self.replay(link, &msg, &mut twisted),
                _ => {}
            }
            twisted.push(LinkAction::Send(link, Frame::Msg(msg)));
        }
        twisted
    }

    /// Returns unsolicited junk for a new link with a peer that owns these mailboxes.
    pub(crate) fn junk_for_new_link(
        &mut self,
        link: LinkId,
        mailboxes: &[MailboxKey],
    ) -> Vec<LinkAction> {
        if self.lie != Misbehaviour::Junk || self.greetings == 0 {
            return Vec::new();
        }
        self.greetings -= 1;
        let flood = self.dice.chance(100);
        let count = if flood { FLOOD } else { self.dice.between(JUNK.0..=JUNK.1) };
        (0..count)
            .filter_map(|_| self.junk(mailboxes))
            .map(|msg| LinkAction::Send(link, Frame::Msg(msg)))
            .collect()
    }

    fn corrupted(&mut self, msg: &Msg) -> Msg {
        let mut bytes = msg.envelope.as_slice().to_vec();
        let at = self.dice.index(bytes.len());
        bytes[at] ^= 1 << self.dice.below(8);
        let envelope = EnvelopeBytes::try_from(bytes).unwrap_or_else(|_| msg.envelope.clone());
        Msg { ttl: msg.ttl, stamp: msg.stamp.clone(), envelope }
    }

    fn replay(&mut self, link: LinkId, msg: &Msg, out: &mut Vec<LinkAction>) {
        for _ in 0..self.dice.between(0..=2) {
            if let Some(old) = self.replay_buffer.get(self.dice.index(self.replay_buffer.len())) {
                out.push(LinkAction::Send(link, Frame::Msg(old.clone())));
            }
        }
        self.replay_buffer.push_back(msg.clone());
        if self.replay_buffer.len() > REPLAY_BUFFER_LEN {
            self.replay_buffer.pop_front();
        }
    }

    /// Returns a well-formed envelope that cannot be opened.
    fn junk(&mut self, mailboxes: &[MailboxKey]) -> Option<Msg> {
        let dice = &mut self.dice;
        let known = !mailboxes.is_empty() && dice.chance(500);
        let mailbox =
            if known { *dice.pick(mailboxes) } else { MailboxKey::from_bytes(dice.bytes()) };
        let days = dice.between(1..=14);
        let header = EnvelopeHeader {
            suite: SUITE_1,
            mailbox,
            key_id: KeyId::from_bytes(dice.bytes()),
            expires_at: UnixMillis(crate::time::START.0 + days * DAY).ceil_to_hour(),
            purge_hash: PurgeHash::from_bytes(dice.bytes()),
            ext: Vec::new(),
        };
        let mut sealed = vec![0; SUITE_1_ENC_BYTES + 256 + SUITE_1_TAG_BYTES];
        dice.fill(&mut sealed);
        let envelope = Envelope::build(&header, &sealed).ok()?;
        let ttl = u8::try_from(dice.below(256)).unwrap_or(0);
        let stamp = StampBytes::default();
        Some(Msg { ttl, stamp, envelope: EnvelopeBytes::from(&envelope) })
    }
}

/// Returns true if a write stores an envelope carried for others.
pub(crate) fn is_carrying(write: &Write) -> bool {
    matches!(write, Write::PutEnvelope(held) if held.purpose == Purpose::Carried)
}
