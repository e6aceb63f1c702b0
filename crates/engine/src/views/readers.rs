//! The delays of a group and of a request to join. Each recipient is put to the rules of a private
//! chat, and only those who are not contacts need words of their own.

use core::time::Duration;
use std::collections::BTreeSet;

use tortalk_api::protocol::{
    ChatAction, ChatDelay, NoRouteReason, Notice, ProblemKind, Severity, Text, TorConsent,
};
use tortalk_groups::{Application, ApplicationState, Group, Standing};
use tortalk_keys::relay::{RelayAddress, RelayHost};
use tortalk_mesh::ContactStatus;
use tortalk_mesh::relay_io::DepositRefusal;
use tortalk_model::{IdentityKey, UnixMillis};
use tortalk_records::PacketRoute;
use tortalk_store::StoreError;

use super::causes::merge;
use super::facts::{Facts, end_of_period};
use crate::render::relays_of;
use crate::{Driver, Engine, routes};

/// The most people whom a notice names beside the first.
const NAMES_MAX: usize = 5;

/// The time within which a linked member normally passes a message on and brings its receipts.
const FORWARDING_TIME_MAX: Duration = Duration::from_secs(30);

/// A delay, with the facts about the first person whom it affects.
type Cause = (ChatDelay, Facts);

impl<D: Driver> Engine<D> {
    /// Returns every reason why the user's content or invitation waits.
    pub(super) fn group_delays(&self, group: &Group) -> Result<Vec<ChatDelay>, StoreError> {
        let causes = self.group_causes(group)?.0.into_iter().map(|(delay, _)| delay);
        Ok(causes.chain(self.absence_in(group)?).collect())
    }

    /// Returns the notices about delays in a group's chat, and the time until which they hold. One
    /// names the most serious cause, and has the others among its details.
    // req: INV-14
    pub(super) fn group_notices(
        &self,
        group: &Group,
    ) -> Result<(Vec<Notice>, Option<UnixMillis>), StoreError> {
        let (causes, valid_until) = self.group_causes(group)?;
        let due = causes.into_iter().filter_map(|(delay, facts)| facts.chat_notice(delay.notice));
        let absence = self.absence_in(group)?.map(|delay| delay.notice);
        Ok((merge(due.collect()).into_iter().chain(absence).collect(), valid_until))
    }

    /// Returns each cause that keeps the user's content or invitation from somebody, and the time
    /// until which they hold.
    // req: INV-12
    fn group_causes(&self, group: &Group) -> Result<(Vec<Cause>, Option<UnixMillis>), StoreError> {
        let waiting = self.waiting_readers(group);
        if waiting.is_empty() {
            return Ok((Vec::new(), None));
        }
        let wait = self.wait_in(group, &waiting)?;
        let host = Facts { wait, has_card: true, ..self.host_facts()? };
        let mut causes = Vec::<(Cause, Vec<String>)>::new();
        let now = self.driver.now();
        let newest = self.core.store.newest_entry(&group.id())?.filter(|_| group.has_synced_link());
        let forwarded_until = newest
            .filter(|entry| entry.annotations.group.as_ref().is_some_and(|part| part.is_own))
            .map(|entry| entry.message.at.saturating_add(FORWARDING_TIME_MAX))
            .filter(|until| now.wall < *until);
        for person in waiting {
            let Some((mut notice, facts)) = self.reader_notice(group, &person, &host) else {
                continue;
            };
            // Otherwise a remark would flash up after every message.
            if notice.severity == Severity::Neutral && forwarded_until.is_some() {
                continue;
            }
            // That page exists only for a contact.
            notice.actions.retain(|offer| offer.action != ChatAction::ShowRelays);
            let is_same = |delay: &ChatDelay| {
                let address = |one: &Notice| one.text.args.get("address").cloned();
                (&delay.notice.text.id, address(&delay.notice))
                    == (&notice.text.id, address(&notice))
            };
            match causes.iter_mut().find(|((delay, _), _)| is_same(delay)) {
                Some((_, others)) => others.push(facts.name),
                None => {
                    let delay = delay_of(&group.id(), &group.state().name, notice, &facts);
                    causes.push(((delay, facts), Vec::new()));
                }
            }
        }
        let delays = causes.into_iter().map(|((mut delay, facts), mut others)| {
            if others.len() > NAMES_MAX {
                others.splice(NAMES_MAX.., ["…".to_owned()]);
            }
            if !others.is_empty() {
                let also = Text::new("view-group-also-waiting").with("name", others.join(", "));
                delay.notice.details.insert(0, also);
            }
            (delay, facts)
        });
        let deadlines = wait.deadlines().chain(forwarded_until).chain([end_of_period(now).wall]);
        Ok((delays.collect(), deadlines.min()))
    }

    /// Returns the reason that a request to join has no route to the admin.
    // req: INV-12
    pub(crate) fn join_delay(&self, one: &Application) -> Result<Option<ChatDelay>, StoreError> {
        let (link, now) = (&one.link, end_of_period(self.driver.now()));
        let route = self.core.mesh.packet_route(&link.admin, now);
        if one.state >= ApplicationState::Sent || route == PacketRoute::Link {
            return Ok(None);
        }
        let title = crate::groups::link_title(link);
        let mut facts = self.recipient_facts(&link.admin, &link.relays, &self.host_facts()?);
        if !self.is_accepted(&link.admin) {
            facts.name.clone_from(&title);
        }
        let has_service = link.service.is_some() && facts.tor != TorConsent::Unavailable;
        let notice = if has_service && !self.is_accepted(&link.admin) {
            facts.no_route = (facts.tor != TorConsent::On).then_some(NoRouteReason::NeedsTor);
            facts.route_delay()
        } else if facts.is_unaddressed() && !self.is_accepted(&link.admin) {
            let notice = facts.warning("view-group-join-no-route");
            Some(facts.with_off_grid(notice.with_action(ChatAction::ExchangeInvites)))
        } else {
            facts.route_delay()
        };
        Ok(notice.map(|notice| delay_of(&link.group, &title, notice, &facts)))
    }

    /// Returns the reason that messages wait for people who are not in the group.
    fn absence_in(&self, group: &Group) -> Result<Option<ChatDelay>, StoreError> {
        let state = group.state();
        let has_admin = state.admins.iter().any(|one| state.members.contains(one));
        let lost = state.owner.filter(|owner| self.core.groups.is_retired(owner) && !has_admin);
        let notice = match lost {
            _ if group.standing() != Standing::Member => None,
            Some(owner) => Some(Notice::new(
                Severity::Warning,
                Text::new("view-group-owner-lost").with("name", self.member_name(&owner)),
            )),
            None if state.members.len() == 1 && state.admitted.len() > 1 => {
                let newest = self.core.store.newest_entry(&group.id())?;
                let part = newest.and_then(|entry| entry.annotations.group);
                part.filter(|part| part.is_own && !part.event.is_empty())
                    .map(|_| Notice::new(Severity::Neutral, Text::new("view-group-nobody-joined")))
            }
            None => None,
        };
        Ok(notice.map(|notice| delay_of(&group.id(), &state.name, notice, &Facts::default())))
    }

    /// An invitee gets content only after joining, so only their invitation can lack a route.
    fn waiting_readers(&self, group: &Group) -> BTreeSet<IdentityKey> {
        let state = group.state();
        if group.standing() != Standing::Member || self.core.state.is_stale() {
            return BTreeSet::new();
        }
        let members = group.unserved().into_iter().filter(|one| state.members.contains(one));
        let invitees = group
            .awaited()
            .filter(|one| state.admitted.contains(one) && !state.members.contains(one));
        let is_written_to = |one: &IdentityKey| {
            !self.core.groups.is_retired(one)
                && (self.is_accepted(one) || self.core.mesh.contact(one).is_none())
        };
        members.chain(invitees.copied()).filter(is_written_to).collect()
    }

    fn reader_notice(
        &self,
        group: &Group,
        person: &IdentityKey,
        host: &Facts,
    ) -> Option<(Notice, Facts)> {
        let route = self.core.mesh.packet_route(person, end_of_period(self.driver.now()));
        if route == PacketRoute::Link {
            return None;
        }
        let card = self.core.groups.cards().get(person);
        let relays = card.map(|card| self.core.groups.usable_relays(card)).unwrap_or_default();
        let facts = self.recipient_facts(person, &relays, host);
        let id = match route {
            PacketRoute::Missing if !facts.has_no_network() => "view-group-no-key",
            _ if facts.is_unaddressed() && !self.is_accepted(person) => "view-group-no-address",
            _ => {
                // req: GKY-16
                let for_key = || {
                    let notice =
                        Notice::new(Severity::Neutral, facts.text("view-group-awaits-key"));
                    group.awaits_key_of(person).then_some(notice)
                };
                return facts.route_delay().or_else(for_key).map(|notice| (notice, facts));
            }
        };
        let mut notice = facts
            .warning(id)
            .with_detail("view-group-no-address-advice")
            .with_action(ChatAction::ExchangeInvites);
        // This is the usual way in a group without relays.
        if group.has_synced_link() {
            notice.severity = Severity::Neutral;
        }
        // Without their key, there is nothing to carry.
        Some((
            if route == PacketRoute::Missing { notice } else { facts.with_off_grid(notice) },
            facts,
        ))
    }

    /// Returns the facts about a person who is not linked, and whose member card or link names
    /// these relays.
    fn recipient_facts(&self, person: &IdentityKey, named: &[RelayAddress], host: &Facts) -> Facts {
        let (mesh, mut relays) = (&self.core.mesh, named.to_vec());
        let contact = mesh.contact(person).filter(|_| self.is_accepted(person));
        relays.extend(contact.into_iter().flat_map(relays_of).filter(|one| !named.contains(one)));
        let has_relay = relays.iter().any(|relay| !mesh.has_relay_failed(relay));
        let needs_tor = !matches!(host.tor, TorConsent::On | TorConsent::Unavailable)
            && relays.iter().any(|relay| matches!(relay.host(), RelayHost::Onion(_)));
        let refusal = mesh.relay_refusal(person);
        let no_route = match contact {
            _ if has_relay => refusal.map(|_| NoRouteReason::RelayFull),
            _ if needs_tor => Some(NoRouteReason::NeedsTor),
            _ if !relays.is_empty() => None,
            Some(_) => mesh
                .obstacle_to(person, end_of_period(self.driver.now()))
                .map(|obstacle| routes::reason(obstacle, host.tor)),
            None => Some(NoRouteReason::NoAddress),
        };
        let status = |relay| self.driver.contact_relay_status(&self.core, relay);
        Facts {
            name: self.member_name(person),
            is_waiting: true,
            relays: relays.iter().map(status).collect(),
            problem: (!has_relay && !relays.is_empty()).then_some(ProblemKind::RelaysUnreachable),
            no_route,
            is_relay_busy: refusal == Some(DepositRefusal::Busy),
            ..host.clone()
        }
    }

    fn is_accepted(&self, person: &IdentityKey) -> bool {
        self.core.mesh.contact(person).is_some_and(|one| one.standing == ContactStatus::Accepted)
    }
}

impl Facts {
    /// True if the lack of a relay is the cause, and not the lack of a network.
    fn is_unaddressed(&self) -> bool {
        self.relays.is_empty() && !self.has_no_network()
    }
}

fn delay_of(group: &IdentityKey, name: &str, notice: Notice, facts: &Facts) -> ChatDelay {
    let mut delay = ChatDelay::default();
    (delay.identity, delay.name, delay.is_group) = (group.to_string(), name.to_owned(), true);
    (delay.notice, delay.reason) = (notice, facts.no_route);
    delay
}
