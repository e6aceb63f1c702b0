//! Tor invites (spec/invites.md): the services of our own, and dials to those of others.
//!
//! Their links are kept apart from all others, so they take no part in gossip, presence or file
//! transfers. `incoming::from_invites` has the exchange that runs on them.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use tortalk_keys::invite::InviteService;
use tortalk_keys::link_auth::Role;
use tortalk_keys::relay::OnionAddress;
use tortalk_model::limits::reach::{
    INVITE_LIFE, INVITE_LINK_LIFE, INVITE_LINKS_MAX, OPEN_INVITES_MAX,
};
use tortalk_model::limits::{EXPIRY_TOLERANCE, ONION_DIAL_INTERVAL, ONION_DIAL_WAIT_MAX};
use tortalk_model::{Backoff, EnvelopeId, IdentityKey, MessageId, MonoMillis, entropy};
use tortalk_records::OpenInvite;
use tortalk_wire::ByeReason;

use crate::mesh::CommandResult;
use crate::step::Step;
use crate::{
    CommandError, Event, LinkAction, LinkId, Mesh, OnionDial, Outcome, Read, Visibility, Write,
};

/// The longest backoff. It is short, because the inviter cannot dial us when they come online.
const REDIAL_WAIT_MAX: Duration = Duration::from_secs(120);

#[derive(Default)]
pub(crate) struct Invites {
    open: Vec<OpenInvite>,
    /// The invites that the driver was last told to serve.
    served: Vec<OpenInvite>,
    /// The services to which our requests go.
    targets: BTreeMap<IdentityKey, Target>,
    /// The dials in progress, by contact and service.
    dialling: BTreeSet<(IdentityKey, [u8; 32])>,
    pub(crate) links: BTreeMap<LinkId, InviteLink>,
}

struct Target {
    service: InviteService,
    dials: u32,
    next: MonoMillis,
}

/// A link at the service of an invite.
#[derive(Clone, Copy)]
pub(crate) struct InviteLink {
    pub(crate) role: Role,
    pub(crate) peer: IdentityKey,
    /// True once the inviter's intro card has arrived.
    pub(crate) has_card: bool,
    /// The request that we have sent and that is not acknowledged yet.
    pub(crate) unacked: Option<(MessageId, EnvelopeId)>,
    pub(crate) is_sent: bool,
    /// True once a request to join a group has crossed it.
    pub(crate) has_packet: bool,
    until: MonoMillis,
}

impl Invites {
    pub(super) fn load(open: Vec<OpenInvite>) -> Self {
        Self { open, ..Self::default() }
    }

    /// Closes the invites for which `is_over` holds.
    pub(crate) fn close<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        is_over: impl Fn(&OpenInvite) -> bool,
    ) {
        if self.open.iter().any(&is_over) {
            self.open.retain(|invite| !is_over(invite));
            step.write(Write::PutOpenInvites(self.open.clone()));
            // Tor does not tell at which service a link has arrived. The other holders dial again.
            self.close_links(step, |_, link| link.role == Role::Responder);
        }
    }

    pub(crate) fn close_links<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        is_over: impl Fn(LinkId, &InviteLink) -> bool,
    ) {
        for (id, _) in self.links.extract_if(.., |id, link| is_over(*id, link)) {
            step.ready.links.push(LinkAction::Close(id, ByeReason::Unspecified));
        }
    }

    /// Dials only hourly from now on, to learn of an acceptance that has not reached us.
    pub(crate) fn slow_down(&mut self, contact: &IdentityKey, now: MonoMillis) {
        if let Some(target) = self.targets.get_mut(contact) {
            target.next = now + ONION_DIAL_WAIT_MAX;
        }
    }

    /// Dials at once, because there is a new request.
    pub(crate) fn dial_again(&mut self, contact: &IdentityKey) {
        if let Some(target) = self.targets.get_mut(contact) {
            (target.dials, target.next) = (0, MonoMillis(0));
        }
    }

    pub(super) fn restart_dials(&mut self) {
        for target in self.targets.values_mut() {
            (target.dials, target.next) = (0, MonoMillis(0));
        }
    }

    pub(super) fn set_service_of(&mut self, contact: IdentityKey, service: Option<InviteService>) {
        if self.targets.get(&contact).map(|target| &target.service) != service.as_ref() {
            self.targets.remove(&contact);
            self.targets.extend(
                service.map(|service| (contact, Target { service, dials: 0, next: MonoMillis(0) })),
            );
        }
    }

    /// Returns true if the dial was to an invite.
    pub(super) fn end_dial(&mut self, dial: &OnionDial) -> bool {
        self.dialling.remove(&(dial.contact, dial.public))
    }
}

impl Mesh {
    /// Returns the service as an invite names it, if this node has keys for Tor.
    pub fn invite_service(&self, invite: &OpenInvite) -> Option<InviteService> {
        let onion = OnionAddress { public: invite.public, ..*self.links.own_onion()? };
        Some(InviteService::new(onion, invite.expires_at))
    }

    pub(crate) fn open_invite<R: Read>(&mut self, step: &mut Step<'_, R>) -> CommandResult {
        if self.config.visibility == Visibility::Nobody {
            return Err(CommandError::Invisible);
        }
        self.links.own_onion().ok_or(CommandError::NoOnionKeys)?;
        let open = &mut self.links.invites.open;
        if open.len() >= OPEN_INVITES_MAX {
            return Err(CommandError::TooManyInvites);
        }
        // req: INV-02
        let seed = entropy::array(&mut *self.entropy);
        let expires_at = step.now.wall.saturating_add(INVITE_LIFE);
        let invite = OpenInvite::new(seed, self.keyring.intro_mailbox.public(), expires_at);
        open.push(invite.clone());
        step.write(Write::PutOpenInvites(open.clone()));
        Ok(Outcome::Invite(invite))
    }

    /// Returns true if a link at an invite's service is taken into use.
    // req: INV-04
    pub(crate) fn admit_invite_link(
        &mut self,
        id: LinkId,
        role: Role,
        peer: IdentityKey,
        now: MonoMillis,
    ) -> bool {
        let invites = &self.links.invites;
        let inbound = invites.links.values().filter(|link| link.role == Role::Responder).count();
        let is_welcome = match role {
            Role::Initiator => invites.dialling.iter().any(|(contact, _)| *contact == peer),
            Role::Responder => {
                !invites.served.is_empty() && !invites.open.is_empty() && inbound < INVITE_LINKS_MAX
            }
        };
        if !is_welcome || peer == self.me() || self.contact_book.is_blocked(&peer) {
            return false;
        }
        let until = now + INVITE_LINK_LIFE;
        let link = InviteLink {
            role,
            peer,
            has_card: false,
            unacked: None,
            is_sent: false,
            has_packet: false,
            until,
        };
        self.links.invites.links.insert(id, link);
        true
    }

    /// Ends the invites and links that are over, and emits the services and dials that are due.
    pub(crate) fn serve_invites<R: Read>(&mut self, step: &mut Step<'_, R>) {
        let (now, invites) = (step.now, &mut self.links.invites);
        // An invite that was opened while the clock was ahead must not stay open for longer.
        let latest = now.wall.saturating_add(INVITE_LIFE + EXPIRY_TOLERANCE);
        // req: INV-03
        invites.close(step, |invite| {
            invite.expires_at <= now.wall
                || (invite.expires_at > latest && !now.wall.is_unset())
                || invite.mailbox != self.keyring.intro_mailbox.public()
        });
        let is_hidden = self.config.visibility == Visibility::Nobody;
        invites.close_links(step, |_, link| is_hidden || now.mono >= link.until);
        let wanted = if is_hidden { &[][..] } else { &invites.open };
        if invites.served != wanted {
            invites.served = wanted.to_vec();
            step.ready.events.push(Event::ServeInvites(wanted.to_vec()));
        }
        let due = self.invite_dial_times().filter(|(_, at)| *at <= now.mono);
        for (contact, _) in due.collect::<Vec<_>>() {
            self.dial_invite(step, contact);
        }
    }

    pub(crate) fn invites_deadline(&self) -> Option<MonoMillis> {
        let links = self.links.invites.links.values().map(|link| link.until);
        links.chain(self.invite_dial_times().map(|(_, at)| at)).min()
    }

    fn invite_dial_times(&self) -> impl Iterator<Item = (IdentityKey, MonoMillis)> {
        let Invites { targets, links, .. } = &self.links.invites;
        let may_dial = self.dials_over_tor() && !self.links.is_at_dial_limit();
        targets.iter().filter(move |_| may_dial).filter_map(|(contact, target)| {
            let is_linked =
                self.links.is_linked(contact) || links.values().any(|link| link.peer == *contact);
            let allowed = self.links.onions.dials.next(&target.service.onion.public)?;
            (!is_linked).then_some((*contact, allowed.max(target.next)))
        })
    }

    fn dial_invite<R: Read>(&mut self, step: &mut Step<'_, R>, contact: IdentityKey) {
        let (now, is_full) = (step.now, self.links.is_at_dial_limit());
        let Some(target) = self.links.invites.targets.get_mut(&contact) else { return };
        // req: INV-07
        if target.service.expires_at <= now.wall {
            return self.links.invites.slow_down(&contact, now.mono);
        }
        let OnionAddress { public, port, .. } = target.service.onion;
        if !is_full && self.links.onions.dials.request(public, now.mono) {
            target.next =
                now.mono + Backoff::new(ONION_DIAL_INTERVAL, REDIAL_WAIT_MAX).nth(target.dials);
            target.dials = target.dials.saturating_add(1);
            self.links.invites.dialling.insert((contact, public));
            step.ready.events.push(Event::DialInvite(OnionDial { contact, public, port }));
        }
    }
}
