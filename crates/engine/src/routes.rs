//! Tor invites, and the reasons why messages have no route.

use data_encoding::HEXLOWER;
use tortalk_api::protocol::{
    ErrandLine, ErrorKind, NoRoute, NoRouteReason, PoolLine, RequestError, Routes, TorConsent,
    TorInvite, UplinkLine, UplinkState,
};
use tortalk_keys::invite::Invite;
use tortalk_mesh::errand_io::UplinkFailure;
use tortalk_mesh::{Command, Obstacle, OpenInvite, Read as _};
use tortalk_store::StoreError;

use crate::requests::PlanError;
use crate::{Driver, Engine};

impl<D: Driver> Engine<D> {
    pub(crate) fn routes(&mut self) -> Result<Routes, StoreError> {
        let (mut routes, now) = (Routes::default(), self.driver.now());
        routes.tor = self.driver.tor_consent();
        routes.addresses = self.driver.own_addresses();
        routes.invite_page = self.invite_page(self.own_invite()?.relays());
        routes.has_relay = self.has_relay()?;
        routes.group_relays = self.group_relays();
        for invite in self.core.store.open_invites()? {
            routes.invites.push(self.tor_invite(&invite)?);
        }
        if self.core.state.is_stale() {
            return Ok(routes);
        }
        routes.nearby_incomplete = self.core.mesh.is_nearby_incomplete(now);
        routes.pool = self.core.mesh.pool_status().map(|status| {
            let mut line = PoolLine::default();
            (line.wrappers, line.bytes) = (status.wrappers as u64, status.bytes as u64);
            (line.neighbours, line.preparing) = (status.neighbours as u64, status.preparing as u64);
            line.clock_offset_ms = status.clock_offset_ms;
            line
        });
        routes.cut_off = self.core.mesh.is_beyond_reach(None);
        (routes.errands, routes.uplink) = (self.errand_line(), self.uplink_line());
        for (identity, obstacle) in self.core.mesh.obstacles(now, &self.core.store)? {
            let name = self.core.name_of(&identity)?;
            routes.waiting.push(NoRoute::new(
                identity.to_string(),
                name,
                reason(obstacle, routes.tor),
            ));
        }
        Ok(routes)
    }

    fn errand_line(&self) -> Option<ErrandLine> {
        let (status, mut line) =
            (self.core.mesh.errand_status(self.driver.now())?, ErrandLine::default());
        (line.in_use, line.waiting) = (status.is_in_use, status.waiting as u64);
        line.answered = status.has_answer;
        let own = self.core.config.relays.iter().chain(self.core.mesh.adopted_relays());
        let old = own.filter(|relay| self.driver.runs_errands(relay) == Some(false));
        line.old_relays = old.map(crate::relays::format_relay_address).collect();
        Some(line)
    }

    fn uplink_line(&self) -> Option<UplinkLine> {
        let (status, mut line) =
            (self.core.mesh.uplink_status(self.driver.now())?, UplinkLine::default());
        line.daily_bytes = self.core.mesh.errand_terms().uplink.as_ref()?.daily_bytes;
        (line.used_bytes, line.waiting) = (status.usage.bytes, status.waiting as u64);
        (line.errands, line.answers) = (status.usage.errands, status.usage.answers);
        line.state = match status.failure {
            _ if status.is_limited => UplinkState::Limited,
            _ if self.driver.lacks_tor_for_uplink() => UplinkState::NoTor,
            Some(UplinkFailure::NoTor) => UplinkState::NoTor,
            Some(_) => UplinkState::Unreachable,
            None if status.has_unlisted => UplinkState::Unlisted,
            None => UplinkState::Ready,
        };
        Some(line)
    }

    pub(crate) fn has_relay(&self) -> Result<bool, StoreError> {
        let config = &self.core.config;
        Ok(config.awaits_relays
            || !config.relays.is_empty()
            || !self.core.store.adopted_relays()?.is_empty())
    }

    /// Returns the invite without an onion service.
    pub(crate) fn own_invite(&self) -> Result<Invite, StoreError> {
        let intro_mailbox = self.core.keyring.intro_mailbox.public();
        Ok(Invite::Full {
            identity: self.core.keyring.identity.public(),
            intro_mailbox,
            read_key: self.core.keyring.intro_read_key,
            relays: self.core.config.relays_for_invite(intro_mailbox, &self.core.store)?,
        })
    }

    pub(crate) fn tor_invite(&self, open: &OpenInvite) -> Result<TorInvite, StoreError> {
        let mut line = TorInvite::default();
        (line.id, line.expires_at) = (id_of(open), open.expires_at.0);
        line.online = self.driver.is_invite_online(&open.public);
        if let Some(service) = self.core.mesh.invite_service(open) {
            line.address = self.own_invite()?.with_service(service).to_text();
        }
        Ok(line)
    }

    // req: TOR-54
    pub(crate) fn plan_open_invite(&mut self) -> Result<Command, PlanError> {
        let (kind, message) = match self.apply_implied_consent()? {
            TorConsent::On => return Ok(Command::OpenInvite),
            TorConsent::Unavailable => (ErrorKind::Unsupported, "this device cannot use Tor"),
            _ => (ErrorKind::NotAllowed, "this invite needs Tor: allow it with `tortalk tor on`"),
        };
        Err(PlanError::Refused(RequestError::new(kind, message)))
    }

    pub(crate) fn plan_close_invite(&self, id: &str) -> Result<Command, PlanError> {
        let open = self.core.store.open_invites()?;
        let invite = open.iter().find(|invite| id_of(invite).eq_ignore_ascii_case(id.trim()));
        invite.map(|invite| Command::CloseInvite(invite.public)).ok_or_else(|| {
            let message = "no open invite has this id: `tortalk invites` lists them";
            PlanError::Refused(RequestError::new(ErrorKind::BadAddress, message))
        })
    }

    /// Switches Tor on for contacts if the user's onion relay shows their consent.
    pub(crate) fn apply_implied_consent(&mut self) -> Result<TorConsent, PlanError> {
        if self.driver.tor_consent() == TorConsent::Implied {
            self.driver.enable_tor_for_contacts().map_err(PlanError::Refused)?;
        }
        Ok(self.driver.tor_consent())
    }
}

fn id_of(invite: &OpenInvite) -> String {
    HEXLOWER.encode(&invite.public[..4])
}

pub(crate) const fn reason(obstacle: Obstacle, tor: TorConsent) -> NoRouteReason {
    match (obstacle, tor) {
        (Obstacle::NeedsTor | Obstacle::NoRelay | Obstacle::NoWayBack, TorConsent::On) => {
            NoRouteReason::TorNotReady
        }
        (
            Obstacle::NeedsTor
            | Obstacle::NoRelay
            | Obstacle::LocalInvite
            | Obstacle::InviteExpired,
            TorConsent::Unavailable,
        )
        | (Obstacle::NoAddress, _) => NoRouteReason::NoAddress,
        (Obstacle::LocalInvite, _) => NoRouteReason::LocalInvite,
        (Obstacle::InviteExpired, _) => NoRouteReason::InviteExpired,
        (Obstacle::NeedsTor, _) => NoRouteReason::NeedsTor,
        (Obstacle::NoRelay, _) => NoRouteReason::NoRelay,
        (Obstacle::InviteSilent, _) => NoRouteReason::InviteSilent,
        (Obstacle::Offline, _) => NoRouteReason::Offline,
        (Obstacle::NoWayBack, _) => NoRouteReason::NoWayBack,
        (Obstacle::Invisible, _) => NoRouteReason::Invisible,
        (Obstacle::RelayFull, _) => NoRouteReason::RelayFull,
        _ => NoRouteReason::Other,
    }
}
