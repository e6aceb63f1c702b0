//! The end of a run with life events, and the check of liveness.
//!
//! The users come online, correct their clocks, replace dead relays, and unblock or add each other.
//! Each then writes a text, and all owed texts must arrive in time. If they do not, both users must
//! be told that they are cut off, and the texts must arrive in time once they exchange invites.

use std::collections::BTreeMap;

use tortalk_api::protocol::Request;
use tortalk_mesh::{Contact, ContactStatus, Retirement, Visibility};

use super::Text;
use crate::life::Route;
use crate::plan::FinalPhase;
use crate::stalls::{BY_ANY_MAX_MS, BY_LINK_MAX_MS};
use crate::time::{DAY, HOUR, MINUTE, Moment, SECOND};
use crate::violation::{Invariant, Violation};
use crate::world::World;

/// Interval at which users look at their screens while they wait for a text.
const POLL_MS: u64 = 100;
/// Time within which users who are cut off must be told. Silence counts as a problem after a day.
const TOLD_WITHIN_MS: u64 = DAY + HOUR;
/// Time for which users who are cut off keep their nodes running. It covers the first timed retry
/// and the first regular read of a card drop.
pub(super) const KEPT_RUNNING_MS: u64 = 90 * MINUTE;
/// Time in which a link times out after its users have left their common network.
pub(super) const LINK_FADES_MS: u64 = 90 * SECOND;
/// The backoff that dials to an onion service can reach during two events (TOR-49).
const ONION_BACKOFF_MS: u64 = 80 * SECOND;
/// Time for a node to register at its relays, so that its invite names them.
const REGISTRATION_MS: u64 = 3 * SECOND;

impl World {
    pub(super) fn reunite(&mut self, route: Route) -> Result<(), Violation> {
        self.record_trace(format_args!("--- reunion"));
        self.restore_routes(route)?;
        self.restore_contacts()?;
        self.write_round()?;
        if let Some(pair) = self.wait_for_texts()? {
            self.repair(pair)?;
        }
        self.run_until(self.now + BY_ANY_MAX_MS)?;
        self.record_trace(format_args!("--- reunited"));
        self.life.is_reunited = true;
        self.write_round()?;
        if let Some((from, _)) = self.wait_for_texts()? {
            let seen = format!("the users talked, but then {}", self.describe_missing());
            return Err(self.violation(from, Invariant::Liveness, seen));
        }
        self.check_promises(route)
    }

    /// Brings all users online, with a correct clock and a route to each other.
    fn restore_routes(&mut self, route: Route) -> Result<(), Violation> {
        let users = 0..self.life.users.len();
        let home = |user| Some(if route.ends_on_lan() { 0 } else { user + 1 });
        if route == Route::Parted {
            for user in users.clone() {
                self.move_device(user, self.devices[user].place.and_then(|_| home(user)));
            }
            self.run_until(self.now + LINK_FADES_MS)?;
        }
        for user in users {
            // Until it restarts, a node uses the clock that a contact had on their last link
            // (GSP-22), by which a new key may not be valid yet.
            if route == Route::Parted && self.life.model.had_wrong_clock() {
                self.quit(user)?;
            }
            self.devices[user].clock.set(self.now, 0);
            if self.devices[user].place.is_none() {
                self.move_device(user, home(user));
            }
            self.ensure_running(user)?;
            for address in self.devices[user].relays().to_vec() {
                let relay = self.relay_number(&address);
                if self.relays[relay].gone.is_some() {
                    self.change_relays(user, Some(relay), None)?;
                }
            }
            if route.has_relays() && self.devices[user].relays().is_empty() {
                self.add_new_relay(user)?;
            }
            if route == Route::Link && self.devices[user].visibility == Visibility::Nobody {
                self.set_visibility(user, Visibility::Contacts)?;
            }
            self.wake(user)?;
        }
        Ok(())
    }

    /// Makes all users unblock or add the contacts whom they want.
    fn restore_contacts(&mut self) -> Result<(), Violation> {
        let mut missing = Vec::new();
        for (user, contact) in self.relations() {
            self.unblock_contact(user, contact)?;
            self.life.users[user].refused.remove(&contact);
            if self.entry(user, contact).is_none()
                || self.life.users[user].to_add_again.contains(&contact)
            {
                missing.push((user, contact));
            }
        }
        if !missing.is_empty() {
            self.run_until(self.now + REGISTRATION_MS)?;
        }
        missing
            .into_iter()
            .try_for_each(|(user, contact)| self.add_with_current_invite(user, contact))
    }

    /// Runs until all owed texts have arrived. Returns the writer and recipient of a late one.
    fn wait_for_texts(&mut self) -> Result<Option<(usize, usize)>, Violation> {
        let mut since = self.now;
        let (mut linked_since, mut excused_until) = (BTreeMap::new(), BTreeMap::new());
        let is_over_tor = self.plan.then == FinalPhase::Reunite(Route::Tor);
        let allowed = BY_ANY_MAX_MS + if is_over_tor { ONION_BACKOFF_MS } else { 0 };
        loop {
            if self.answer_requests()? {
                since = self.now;
                linked_since.clear();
            }
            let waiting = self.waiting_pairs();
            if waiting.is_empty() {
                return Ok(None);
            }
            linked_since.retain(|&(from, to), _| self.is_linked(from, to));
            for (from, to) in waiting {
                let mut deadline = since + allowed;
                if self.is_linked(from, to) {
                    let linked: Moment = *linked_since.entry((from, to)).or_insert(self.now);
                    deadline = deadline.min(linked + BY_LINK_MAX_MS);
                }
                if self.now < deadline {
                    continue;
                }
                let until = match excused_until.get(&(from, to)) {
                    Some(known) => *known,
                    None => self.may_be_late_until(from, to)?,
                };
                excused_until.insert((from, to), until);
                if until.is_none_or(|until| self.now >= until) {
                    return Ok(Some((from, to)));
                }
            }
            self.run_until(self.now + POLL_MS)?;
        }
    }

    /// Handles texts that did not arrive in time, which is acceptable only between users who are
    /// both told that they are cut off.
    fn repair(&mut self, (from, _): (usize, usize)) -> Result<(), Violation> {
        let (since, missing) = (self.now, self.describe_missing());
        self.record_trace(format_args!("--- {missing}"));
        let late = self.waiting_pairs();
        let late_texts: Vec<String> = self.missing_texts().map(|(name, _)| name.clone()).collect();
        loop {
            self.answer_requests()?;
            let waited = Moment(self.now.since(since));
            let waiting = self.waiting_pairs();
            let is_over = |pair: &&(usize, usize)| {
                !waiting.contains(pair) && !self.have_expired(&late_texts, **pair)
            };
            if let Some((from, _)) = late.iter().find(is_over) {
                let seen = format!("late by {waited}: {missing}");
                return Err(self.violation(*from, Invariant::Liveness, seen));
            }
            let mut untold = Vec::new();
            for &(from, to) in &late {
                for (user, contact) in [(from, to), (to, from)] {
                    if !untold.contains(&user)
                        && self.problems_with(user, contact)?.is_empty()
                        && !self.cannot_be_told(user, contact)?
                    {
                        untold.push(user);
                    }
                }
            }
            if untold.is_empty() {
                break;
            }
            if waited.0 >= TOLD_WITHIN_MS {
                let seen = format!("the users {untold:?} are not told: {missing}");
                return Err(self.violation(from, Invariant::Liveness, seen));
            }
            if waited.0 < KEPT_RUNNING_MS {
                self.run_until(self.now + (waited.0 / 2).clamp(SECOND, 15 * MINUTE))?;
            } else {
                self.stay_away_until(since + TOLD_WITHIN_MS)?;
            }
        }
        self.record_trace(format_args!("--- both are told, and exchange invites"));
        self.life.was_repaired = true;
        for (user, contact) in self.relations() {
            if late.contains(&(user, contact)) || late.contains(&(contact, user)) {
                self.add_with_current_invite(user, contact)?;
            }
        }
        let Some((from, _)) = self.wait_for_texts()? else { return Ok(()) };
        let seen = format!("invites were exchanged, but {}", self.describe_missing());
        Err(self.violation(from, Invariant::Liveness, seen))
    }

    /// Returns true if the writer's node has deleted all of a pair's texts among `names` before
    /// they arrived. A thief's receipt starts their timers.
    fn have_expired(&self, names: &[String], pair: (usize, usize)) -> bool {
        let texts = names.iter().map(|name| (name, &self.life.texts[name]));
        let mut texts = texts.filter(|(_, text)| (text.from, text.to) == pair);
        texts.all(|(name, text)| !text.is_there && self.life.model.is_removed(text.from, name))
    }

    /// Stops all running nodes, and starts them again at `until`.
    pub(super) fn stay_away_until(&mut self, until: Moment) -> Result<(), Violation> {
        let running: Vec<usize> =
            (0..self.devices.len()).filter(|device| self.devices[*device].is_on()).collect();
        running.iter().for_each(|device| self.stop_node(*device));
        self.run_until(until)?;
        running.into_iter().try_for_each(|device| self.ensure_running(device))
    }

    /// Makes the users do their part where a new identity cannot be proved to them: they accept
    /// its request, and remove and block the old identity. Returns true if a user acted.
    fn answer_requests(&mut self) -> Result<bool, Violation> {
        let mut has_acted = false;
        for (user, contact) in self.relations() {
            let identity = self.identity_of(contact);
            if self.entries(user, contact).any(|entry| self.is_provable(entry, contact)) {
                continue;
            }
            let mesh = self.devices[user].core().map(tortalk_engine::Core::mesh);
            if mesh.is_some_and(|mesh| mesh.requests().any(|asks| asks.identity == identity)) {
                let (who, name) = (identity.to_string(), String::new());
                self.command(user, Request::Accept { who, name })?;
                has_acted = true;
            }
            if self.entry(user, contact).is_some_and(|entry| entry.identity == identity) {
                has_acted |= self.drop_old_identities(user, contact)?;
                self.decline_old_requests(user, contact)?;
            }
        }
        Ok(has_acted)
    }

    /// Declines the requests of a contact's earlier identities. While an unproved successor's
    /// request is pending, the node warns about the revoked key (REQ-55).
    fn decline_old_requests(&mut self, user: usize, contact: usize) -> Result<(), Violation> {
        let (current, identities) =
            (self.identity_of(contact), &self.life.users[contact].identities);
        let requests =
            self.devices[user].core().into_iter().flat_map(|core| core.mesh().requests());
        let senders = requests.map(|request| request.identity);
        let old: Vec<_> =
            senders.filter(|one| *one != current && identities.contains(one)).collect();
        for identity in old {
            self.command(user, Request::Decline { who: identity.to_string() })?;
        }
        Ok(())
    }

    /// Removes and blocks a contact's earlier identities that the node could not connect with the
    /// current one. The user gives up the texts written to them. Returns true if there were any.
    fn drop_old_identities(&mut self, user: usize, contact: usize) -> Result<bool, Violation> {
        let current = self.identity_of(contact);
        let mesh = self.devices[user].core().map(tortalk_engine::Core::mesh);
        let earlier = self.life.users[contact].identities.iter().filter(|one| **one != current);
        let unconnected = earlier.filter_map(|identity| mesh?.contact(identity)).filter(|entry| {
            entry.standing != ContactStatus::Unwanted
                && !matches!(entry.recovery.ended, Some(Retirement::Moved(_)))
        });
        let unconnected: Vec<String> = unconnected.map(|old| old.identity.to_string()).collect();
        for who in &unconnected {
            self.command(user, Request::Remove { who: who.clone() })?;
            self.command(user, Request::Block { who: who.clone() })?;
            for text in self.life.texts.values_mut() {
                text.is_owed &= (text.from, text.to) != (user, contact) || text.identity == current;
            }
        }
        Ok(!unconnected.is_empty())
    }

    /// Returns true if an entry is an earlier identity of `user`, and has the recovery hash that
    /// proves the succession.
    pub(super) fn is_provable(&self, entry: &Contact, user: usize) -> bool {
        let predecessors = &self.life.users[user].predecessors;
        entry.recovery.hash.is_some_and(|hash| predecessors.contains(&(entry.identity, hash)))
    }

    /// Returns the owed texts that have not arrived.
    fn missing_texts(&self) -> impl Iterator<Item = (&String, &Text)> {
        self.life.texts.iter().filter(|(_, text)| text.is_owed && !text.is_there)
    }

    /// Returns the writers and recipients of the owed texts that have not arrived.
    fn waiting_pairs(&self) -> Vec<(usize, usize)> {
        let mut pairs: Vec<_> =
            self.missing_texts().map(|(_, text)| (text.from, text.to)).collect();
        pairs.sort_unstable();
        pairs.dedup();
        pairs
    }

    /// Lists the owed texts that have not arrived, with the states that their writers see.
    fn describe_missing(&self) -> String {
        let described = self.missing_texts().map(|(content, text)| {
            let state = self.state_of(text.from, content).map_or("unknown", |state| state.word());
            format!("{content} n{}>n{} ({state})", text.from, text.to)
        });
        format!("missing {}", described.collect::<Vec<_>>().join(", "))
    }
}
