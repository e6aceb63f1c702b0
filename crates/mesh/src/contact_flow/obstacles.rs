//! The reasons why a waiting message or request has no route.

use tortalk_keys::card::{Card, MailboxKind};
use tortalk_keys::relay::RelayHost;
use tortalk_model::{IdentityKey, Now};
use tortalk_seal::BodyType;

use crate::contact_book::ContactState;
use crate::{Evidence, Mesh, Read, Visibility};

/// The most pending messages of a contact that are searched for one that the user has written.
const EXAMINED_MAX: usize = 8;

/// What keeps messages from a contact who is not linked. Carriers may deliver them all the same.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Obstacle {
    /// Their invite names neither an onion service nor a relay.
    LocalInvite,
    /// Their Tor invite has expired before our request arrived.
    InviteExpired,
    /// Their invite or relay can be reached only through Tor, which we do not use now.
    NeedsTor,
    /// They have no relay, and we do not use Tor now.
    NoRelay,
    /// They have neither a relay nor an onion service.
    NoAddress,
    /// The service of their Tor invite has not taken our request yet.
    InviteSilent,
    /// Their onion service has not answered yet.
    Offline,
    /// They have a relay, but their answers cannot reach us.
    NoWayBack,
    /// We are visible to nobody, and so make no links.
    Invisible,
    /// Their relays have no room for a message.
    RelayFull,
}

impl Mesh {
    /// Returns the contacts for whom something waits without a route, ordered by identity.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    // req: INV-09
    pub fn obstacles<R: Read>(
        &self,
        now: Now,
        store: &R,
    ) -> Result<Vec<(IdentityKey, Obstacle)>, R::Error> {
        self.obstacles_of(None, now, store)
    }

    /// Like [`Self::obstacles`], for one contact or for all.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    pub fn obstacles_of<R: Read>(
        &self,
        only: Option<&IdentityKey>,
        now: Now,
        store: &R,
    ) -> Result<Vec<(IdentityKey, Obstacle)>, R::Error> {
        let mut obstacles = Vec::new();
        for known in self.contact_book.one_or_all(only) {
            let identity = known.contact.identity;
            if !self.contact_book.is_accepted(&identity)
                || !self.links.open_ids_for(&identity).is_empty()
            {
                continue;
            }
            let mut is_waiting = known.card.is_none() && known.contact.requested.is_none();
            let mut holders = Vec::new();
            for id in store.oldest_unfinished(&identity, EXAMINED_MAX)? {
                let Some(message) = store.outgoing(&id)? else { continue };
                is_waiting |= message.counter > 0;
                if message.body_type == BodyType::CONTACT_REQUEST {
                    is_waiting = true;
                    holders.extend(message.evidence.iter().filter_map(|evidence| match evidence {
                        Evidence::Handed { peer, .. } => Some(*peer),
                        _ => None,
                    }));
                }
            }
            if is_waiting {
                obstacles.extend(self.obstacle(known, &holders, now).map(|why| (identity, why)));
            }
        }
        Ok(obstacles)
    }

    /// Returns what would keep a message from a contact who is not linked, even if none waits.
    pub fn obstacle_to(&self, contact: &IdentityKey, now: Now) -> Option<Obstacle> {
        self.obstacle(self.contact_book.accepted(contact)?, &[], now)
    }

    /// `holders` are the peers who have stored our pending request.
    fn obstacle(
        &self,
        known: &ContactState,
        holders: &[IdentityKey],
        now: Now,
    ) -> Option<Obstacle> {
        let (identity, has_tor) = (&known.contact.identity, self.dials_over_tor());
        if self.has_working_relay(identity) {
            if self.lacks_room_at_relays(identity) {
                return Some(Obstacle::RelayFull);
            }
            return (!has_tor && !self.relays.has_own() && !self.config.awaits_relays)
                .then_some(Obstacle::NoWayBack);
        }
        let relays = self.relays_of(identity, MailboxKind::Intro);
        let has_onion =
            known.contact_card().and_then(Card::contact).map(|part| part.onion.is_some());
        let is_delivered = holders.contains(identity);
        Some(match known.invite_service() {
            _ if self.config.visibility == Visibility::Nobody && relays.is_empty() => {
                Obstacle::Invisible
            }
            Some(service) if service.expires_at <= now.wall && !is_delivered => {
                Obstacle::InviteExpired
            }
            Some(_) if !has_tor => Obstacle::NeedsTor,
            Some(_) if is_delivered => return None,
            Some(_) => Obstacle::InviteSilent,
            None if !has_tor
                && relays.iter().any(|relay| matches!(relay.host(), RelayHost::Onion(_))) =>
            {
                Obstacle::NeedsTor
            }
            // Failed relays are among the `problems`.
            None if !relays.is_empty() => return None,
            None => match has_onion {
                None if holders.is_empty() => Obstacle::LocalInvite,
                None => return None,
                Some(false) => Obstacle::NoAddress,
                Some(true) if has_tor => Obstacle::Offline,
                Some(true) => Obstacle::NoRelay,
            },
        })
    }
}
