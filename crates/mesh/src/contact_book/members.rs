//! The people who share a group with us. The driver supplies them, and none of it is stored here.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use tortalk_keys::MailboxSecret;
use tortalk_keys::card::Card;
use tortalk_keys::device::DeviceAddress;
use tortalk_keys::invite::GroupLink;
use tortalk_keys::member_card::MemberCard;
use tortalk_keys::relay::RelayAddress;
use tortalk_model::MailboxKey;
use tortalk_model::limits::CARRY_AHEAD_MAX;
use tortalk_model::{Envelope, EnvelopeId, IdentityKey, Now, UnixMillis};

use super::ContactBook;
use crate::clocks::{CLOCK_ERROR_MAX, PeerClock};

#[derive(Default)]
pub(crate) struct Members {
    /// Our member card and its mailbox, once we have joined a group.
    pub(crate) own: Option<(MemberCard, MailboxSecret)>,
    pub(crate) cards: BTreeMap<IdentityKey, Arc<MemberCard>>,
    /// The current members of our groups.
    pub(crate) fellows: BTreeSet<IdentityKey>,
    /// The drops of the members' devices whose cards were asked for.
    pub(crate) wanted: BTreeMap<IdentityKey, DeviceAddress>,
    /// The user's devices, for our card.
    pub(crate) own_devices: Vec<DeviceAddress>,
    /// The admins whom we ask to let us join, each with their link and their intro card.
    pub(crate) admins: BTreeMap<IdentityKey, (GroupLink, Option<Card>)>,
    /// The held envelopes that are packets, with their recipients.
    pub(crate) held: BTreeMap<EnvelopeId, IdentityKey>,
    /// The earliest clock that has refused a packet for each recipient in this run.
    slow_clocks: BTreeMap<IdentityKey, PeerClock>,
    /// The held packets that have to be sealed again, by such a clock or for another relay.
    pub(crate) outdated: Vec<EnvelopeId>,
    /// The held packets that no relay may get.
    pub(crate) kept_from_relays: BTreeSet<EnvelopeId>,
    /// True if a relay has brought an envelope without a key since the last repair.
    pub(crate) has_unopened: bool,
    /// True if the user takes no contact requests through groups.
    pub(crate) refuses_requests: bool,
    /// The contacts whose [`ContactBook::member_route`] has changed since the last input. True if
    /// one card has replaced another.
    pub(crate) changed_routes: BTreeMap<IdentityKey, bool>,
}

impl ContactBook {
    /// Returns true for a person whom the user has added by nothing but their identity, and who has
    /// not accepted yet.
    pub(crate) fn is_known_by_identity(&self, person: &IdentityKey) -> bool {
        self.accepted(person).is_some_and(|known| {
            known.contact_card().is_none()
                && known.contact.invite.is_none()
                && known.contact.recovery.before.is_none()
        })
    }

    /// Returns the member card that takes the place of an invite for our request to this person.
    // req: REQ-60
    pub(crate) fn member_route(&self, to: &IdentityKey) -> Option<&MemberCard> {
        self.members.fellow_card(to).filter(|_| self.is_known_by_identity(to))
    }
}

impl Members {
    pub(crate) fn fellow_card(&self, person: &IdentityKey) -> Option<&MemberCard> {
        self.cards.get(person).filter(|_| self.fellows.contains(person)).map(Arc::as_ref)
    }

    /// Returns the name under which a fellow member appears in our groups, if they have one.
    // req: REQ-66
    pub(crate) fn name_of(&self, person: &IdentityKey) -> Option<&str> {
        let name = self.fellow_card(person).map(|card| &*card.details.name);
        name.filter(|name| !super::names::is_blank(name))
    }

    /// Returns the relays of a person's mailbox, if we know it from a member card or a link.
    pub(crate) fn relays_of(
        &self,
        person: &IdentityKey,
        mailbox: MailboxKey,
    ) -> Option<&[RelayAddress]> {
        match (self.cards.get(person), self.admins.get(person)) {
            (Some(card), _) if card.mailbox == mailbox => Some(&card.details.relays),
            (_, Some((link, _))) if link.intro_mailbox == mailbox => Some(&link.relays),
            _ => None,
        }
    }

    /// Notes that a relay or a carrier, whose clock shows `reported`, has refused an envelope for
    /// its expiry. Each repetition needs a clock that is a day earlier, so a liar causes few.
    // req: GRP-40
    pub(crate) fn record_expiry_refusal(
        &mut self,
        envelope: &Envelope,
        reported: UnixMillis,
        now: Now,
    ) {
        let Some(to) = self.held.get(&envelope.id()).copied() else { return };
        if now.wall.saturating_sub(CLOCK_ERROR_MAX) <= reported
            && reported.saturating_add(CARRY_AHEAD_MAX) < envelope.header().expires_at
        {
            let reported = self.time_for_expiry(&to, reported, now);
            self.slow_clocks.insert(to, PeerClock { reported, at: now.mono });
            self.outdated.push(envelope.id());
        }
    }

    /// Returns the time from which the life of a packet for this person counts.
    pub(crate) fn time_for_expiry(
        &self,
        to: &IdentityKey,
        theirs: UnixMillis,
        now: Now,
    ) -> UnixMillis {
        self.slow_clocks.get(to).map_or(theirs, |clock| theirs.min(clock.now(now)))
    }

    pub(crate) fn own_mailbox(&self) -> Option<&MailboxSecret> {
        self.own.as_ref().map(|(_, secret)| secret)
    }
}
