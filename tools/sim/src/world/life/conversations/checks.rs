//! Compares what the users see with the model.

use tortalk_api::protocol::{ContentKind, Request, Response, TimelineItem};
use tortalk_mesh::Placement;
use tortalk_model::limits::CHAIN_GAP_SHOWN_AFTER;

use super::actions::Shown;
use super::{Delivery, Model, Removal, pair};
use crate::actions::{Action, unedited};
use crate::life::Event;
use crate::plan::Incident;
use crate::time::{HOUR, MINUTE, Moment, SECOND};
use crate::violation::{CheckFailure, CheckResult, Invariant, Violation};
use crate::world::World;

/// The largest page of a timeline. No run fills it.
const PAGE_MAX: usize = 500;
/// Timers that end within this time are awaited at the end of a run.
const AWAITED_TIMER_MAX_MS: u64 = 10 * MINUTE;
/// Time in which a resend request closes a gap. A node asks for one gap per hour (DLV-22).
const GAP_CLOSED_WITHIN_MS: u64 = HOUR + 15 * MINUTE;

impl World {
    /// Checks all running nodes, while changes may still be under way.
    pub(in crate::world::life) fn check_views_under_way(&mut self) -> Result<(), Violation> {
        self.check_views(Delivery::UnderWay)
    }

    /// Checks the reunited users' conversations, and again after all short timers have ended.
    pub(in crate::world::life) fn check_conversations(&mut self) -> Result<(), Violation> {
        if !self.life.model.is_active() {
            return Ok(());
        }
        self.check_views(Delivery::Complete)?;
        self.record_trace(format_args!("--- all texts are read"));
        for (user, contact) in self.relations() {
            self.read_all(user, contact)?;
        }
        let model = &self.life.model;
        let users = 0..model.users.len();
        let all = users.flat_map(|user| model.messages.keys().map(move |name| (user, name)));
        let ends = all.filter_map(|(user, name)| Some(model.expiry(user, name)?.1 + SECOND));
        let awaited = ends.filter(|end| *end <= self.now + AWAITED_TIMER_MAX_MS);
        self.run_until(awaited.fold(self.now + CHAIN_GAP_SHOWN_AFTER, Moment::max))?;
        self.check_gaps_close()?;
        self.check_views(Delivery::Complete)?;
        for (user, contact) in self.relations() {
            self.check_same_timer(user, contact)?;
        }
        Ok(())
    }

    /// Returns the texts and markers in all of a user's conversations, newest first.
    pub(super) fn texts_shown(&mut self, user: usize) -> Result<Vec<Shown>, Violation> {
        let mut texts = Vec::new();
        for item in self.timeline(user, None)? {
            match self.life.model.name_of(&item.message.message_id) {
                Some(name) => texts.push(Shown { name: name.clone(), item }),
                None if matches!(
                    item.kind,
                    ContentKind::Request | ContentKind::Timer | ContentKind::Call
                ) => {}
                None => {
                    let seen = format!("an item was never written: {item:?}");
                    return Err(self.violation(user, Invariant::Authentic, seen));
                }
            }
        }
        Ok(texts)
    }

    fn check_views(&mut self, delivery: Delivery) -> Result<(), Violation> {
        for user in 0..self.life.model.users.len() {
            if !self.devices[user].is_on() {
                continue;
            }
            let texts = self.texts_shown(user)?;
            let view = View { model: &self.life.model, user, texts: &texts, delivery };
            view.check(self.now).map_err(|e| e.into_violation(self.now, Some(user)))?;
            let files = self.check_files_shown(user, &texts);
            files.map_err(|e| e.into_violation(self.now, Some(user)))?;
            for request in [Request::Conversations, Request::Chats] {
                self.query(user, request)?;
            }
            for contact in 0..self.life.model.users.len() {
                self.check_settings(user, contact, delivery)?;
            }
            self.check_search(user, &texts)?;
        }
        Ok(())
    }

    /// Checks a conversation's timer and its place in the list.
    // req: ACT-16
    fn check_settings(
        &mut self,
        user: usize,
        contact: usize,
        delivery: Delivery,
    ) -> Result<(), Violation> {
        let Some(line) = self.conversation(user, contact)? else { return Ok(()) };
        let model = &self.life.model;
        let known = model.profile(user).identities.get(&contact);
        // A successor who was added without proof has an empty conversation.
        if known.is_some_and(|known| known.to_string() != line.identity) {
            return Ok(());
        }
        let allowed = model.allowed_timers(user, contact, delivery);
        if !allowed.contains(&line.timer_s) {
            let seen = format!("the timer with n{contact} is {}, not in {allowed:?}", line.timer_s);
            return Err(self.violation(user, Invariant::Agreement, seen));
        }
        let expected = model.profile(user).placements.get(&contact).copied().unwrap_or_default();
        let shown = [line.pinned, line.archived, line.deleted];
        let placements = [Placement::Pinned, Placement::Archived, Placement::Deleted];
        if shown == placements.map(|one| one == expected)
            || model.split.contains(&pair(user, contact))
        {
            return Ok(());
        }
        let seen = format!("the conversation with n{contact} is not {expected:?}");
        Err(self.violation(user, Invariant::Truth, seen))
    }

    /// Checks that a search finds the newest text, and no item for a removed one.
    fn check_search(&mut self, user: usize, texts: &[Shown]) -> Result<(), Violation> {
        self.devices[user].finish_background_work();
        let model = &self.life.model;
        let removed = model.profile(user).removed.keys().map(|name| &model.messages[name].text);
        let newest = texts.iter().find_map(|shown| shown.item.message.text.as_ref());
        let words: Vec<String> = removed.chain(newest).map(|t| unedited(t).to_owned()).collect();
        for word in words {
            let has_word = |item: &&TimelineItem| {
                item.message.text.as_deref().is_some_and(|text| unedited(text) == word)
            };
            let expected = texts.iter().map(|shown| &shown.item).filter(has_word).count();
            let found = self.timeline(user, Some(word.clone()))?.len();
            if found != expected {
                let seen = format!("a search for {word} finds {found} items, not {expected}");
                return Err(self.violation(user, Invariant::Erasure, seen));
            }
        }
        Ok(())
    }

    // req: ACT-19
    fn check_same_timer(&mut self, user: usize, contact: usize) -> Result<(), Violation> {
        let ours = self.conversation(user, contact)?.map(|line| line.timer_s);
        let theirs = self.conversation(contact, user)?.map(|line| line.timer_s);
        if ours == theirs {
            return Ok(());
        }
        let seen = format!("the timer is {ours:?} here, but {theirs:?} for n{contact}");
        Err(self.violation(user, Invariant::Agreement, seen))
    }

    /// Checks that deleted messages leave no gap. A life event or a removal can lose the notice
    /// that names them, and the gap then lasts until a resend request is answered.
    // req: ACT-11, ACT-14
    fn check_gaps_close(&mut self) -> Result<(), Violation> {
        let may_lose_notices = self.plan.incidents.iter().any(|(_, incident)| {
            matches!(incident, Incident::Life(step)
                if matches!(step.event, Event::Life(_) | Event::Action(Action::RemoveWithHistory)))
        });
        for (user, contact) in self.relations() {
            let (mut missing, mut since) = (self.missing(user, contact)?, self.now);
            while missing > 0 {
                if !may_lose_notices || self.now.since(since) >= GAP_CLOSED_WITHIN_MS {
                    let seen = format!("{missing} messages of n{contact} are shown as missing");
                    return Err(self.violation(user, Invariant::Truth, seen));
                }
                self.run_until(self.now + 5 * MINUTE)?;
                let left = self.missing(user, contact)?;
                if left < missing {
                    (missing, since) = (left, self.now);
                }
            }
        }
        Ok(())
    }

    /// Returns the number of messages in a contact's current chain that a user sees as missing. A
    /// notice never names an earlier chain (DLV-36), which a node tracks if it has arrived last.
    fn missing(&mut self, user: usize, contact: usize) -> Result<u64, Violation> {
        let tracked = self.entry(user, contact).and_then(|entry| entry.their_chain.as_ref());
        if tracked.map(|chain| chain.chain_id) != self.entry(contact, user).map(|e| e.chain_id) {
            return Ok(0);
        }
        let identity = self.identity_of(contact).to_string();
        match self.command(user, Request::Contacts)? {
            Response::Contacts { contacts } => {
                let lines = contacts.iter().filter(|line| line.identity == identity);
                Ok(lines.map(|line| line.missing).sum())
            }
            other => Err(self.unexpected(user, &other)),
        }
    }

    fn timeline(
        &mut self,
        user: usize,
        search: Option<String>,
    ) -> Result<Vec<TimelineItem>, Violation> {
        let (with, before, below, after, limit) = (None, None, None, None, Some(PAGE_MAX));
        match self.query(user, Request::Timeline { with, before, below, after, limit, search })? {
            Response::Timeline { items } if items.len() < PAGE_MAX => Ok(items),
            other => Err(self.unexpected(user, &other)),
        }
    }

    /// Runs a request whose response must have no removed text.
    fn query(&mut self, user: usize, request: Request) -> Result<Response, Violation> {
        let response = self.command(user, request)?;
        let checked = self.check_no_removed_text(user, &response);
        checked.map(|()| response).map_err(|e| e.into_violation(self.now, Some(user)))
    }
}

/// The texts and markers that one user sees.
struct View<'a> {
    model: &'a Model,
    user: usize,
    texts: &'a [Shown],
    delivery: Delivery,
}

impl View<'_> {
    fn check(&self, now: Moment) -> CheckResult {
        let profile = self.model.profile(self.user);
        for name in profile.stored.iter().filter(|name| !self.model.is_split(name)) {
            let count = self.texts.iter().filter(|shown| shown.name == *name).count();
            match (profile.removed.get(name) == Some(&Removal::Erased), count) {
                (true, 0) | (false, 1) => {}
                // req: ACT-13
                (true, _) => return fail(Invariant::Erasure, name, "is shown after its deletion"),
                (false, 0) => return fail(Invariant::NothingLost, name, "has vanished"),
                (false, _) => return fail(Invariant::OnceOnly, name, "is shown twice"),
            }
        }
        for shown in self.texts {
            self.check_timer(shown, now)?;
            if !self.model.is_split(&shown.name) {
                self.check_marker(shown)?;
                if shown.item.kind != ContentKind::Deleted {
                    self.check_text(shown)?;
                    self.check_reactions(shown)?;
                    self.check_quote(shown)?;
                }
            }
        }
        Ok(())
    }

    // req: ACT-17, ACT-18
    fn check_timer(&self, Shown { name, item }: &Shown, now: Moment) -> CheckResult {
        let lifetime = self.model.messages[name].lifetime;
        // A split conversation can have a second copy, with a timer of its own.
        let is_split = self.model.is_split(name);
        if item.timer_s != lifetime && !(is_split && lifetime.is_none()) {
            let seen = format!("has the timer {:?}, not {lifetime:?}", item.timer_s);
            return fail(Invariant::Expiry, name, &seen);
        }
        match self.model.expiry(self.user, name) {
            Some((_, latest)) if now > latest && !is_split => {
                fail(Invariant::Expiry, name, &format!("is still shown after {latest}"))
            }
            _ => Ok(()),
        }
    }

    // req: ACT-10, ACT-15
    fn check_marker(&self, Shown { name, item }: &Shown) -> CheckResult {
        let deletions = &self.model.messages[name].deletions;
        let is_due = self.model.profile(self.user).removed.contains_key(name)
            || deletions.iter().any(|one| self.model.is_known(one, self.user, self.delivery));
        let has_content = item.message.text.is_some()
            || item.edited
            || item.reply_to.is_some()
            || !item.reactions.is_empty();
        match item.kind {
            ContentKind::Deleted if deletions.is_empty() => {
                fail(Invariant::Agreement, name, "is a marker, but was not deleted")
            }
            ContentKind::Deleted if has_content => {
                fail(Invariant::Erasure, name, "is a marker with content")
            }
            ContentKind::Deleted => Ok(()),
            _ if is_due => fail(Invariant::Erasure, name, "is deleted for everyone, but shown"),
            _ => Ok(()),
        }
    }

    // req: ACT-08
    fn check_text(&self, Shown { name, item }: &Shown) -> CheckResult {
        let message = &self.model.messages[name];
        let allowed = self.model.allowed(message.edits.iter(), self.user, self.delivery);
        let shown = (item.message.text.as_deref(), item.edited);
        if allowed.iter().any(|edit| shown == (edit.or(Some(&message.text)), edit.is_some())) {
            return Ok(());
        }
        fail(Invariant::Agreement, name, &format!("is {shown:?}, but its edit is in {allowed:?}"))
    }

    /// Returns true if a reply or reaction may name this text by an id that the user cannot know.
    fn may_miss(&self, name: &str) -> bool {
        self.model.messages[name].is_signed_again && self.model.forgetful.contains(&self.user)
    }

    // req: ACT-09, ACT-23
    fn check_reactions(&self, shown: &Shown) -> CheckResult {
        let message = &self.model.messages[&shown.name];
        let delivery = if self.may_miss(&shown.name) { Delivery::UnderWay } else { self.delivery };
        for (direction, is_own) in [("out", true), ("in", false)] {
            let changes = message.reactions.iter();
            let changes = changes.filter(|change| (change.author == self.user) == is_own);
            let allowed = self.model.allowed(changes, self.user, delivery);
            let emoji = shown.reaction(direction);
            if !allowed.iter().any(|one| one.filter(|one| !one.is_empty()) == emoji) {
                let seen = format!("has the reaction {emoji:?} ({direction}), not in {allowed:?}");
                return fail(Invariant::Agreement, &shown.name, &seen);
            }
        }
        Ok(())
    }

    fn check_quote(&self, Shown { name, item }: &Shown) -> CheckResult {
        let (target, quote) = match (&self.model.messages[name].reply_to, &item.reply_to) {
            (None, None) => return Ok(()),
            (Some(target), Some(quote)) => (target, quote),
            _ => return fail(Invariant::Agreement, name, "has lost or gained a quote"),
        };
        let found = self.texts.iter().find(|shown| shown.name == *target);
        let expected = found.and_then(|shown| shown.item.message.text.as_ref());
        let may_miss = self.may_miss(target) && quote.row.is_none();
        if quote.text.as_ref() == expected || may_miss {
            return Ok(());
        }
        fail(Invariant::Agreement, name, &format!("quotes {:?}, not {expected:?}", quote.text))
    }
}

fn fail(invariant: Invariant, name: &str, seen: &str) -> CheckResult {
    Err(CheckFailure::new(invariant, format!("{name} {seen}")))
}
